/* SPDX-License-Identifier: MIT */
/* plan_certificate: what the creator of a group leaves here for its members.
 *
 * One certificate for each (trust/root.h); it goes when the member goes. The
 * tracker does not read them: members check what they get.
 */
#ifndef P2P_TRACKER_PLAN_CERTIFICATE_H
#define P2P_TRACKER_PLAN_CERTIFICATE_H

#include <stdbool.h>
#include <stdint.h>

struct card;
struct mutation;
struct effects;
struct err;
struct registry;

bool plan_certificate_is_creator(const struct registry *r, const char *group_id,
                                 const char *user_id);

/* Has this member none for the key of his card, or an old one? */
bool plan_certificate_is_due(const struct registry *r, const char *group_id,
                             const struct card *member, int64_t now);

/* Keep those that are due; the others are no error. */
int plan_certificate_put(const struct registry *r, const struct mutation *c,
                         struct effects *out, struct err *e);

#endif /* P2P_TRACKER_PLAN_CERTIFICATE_H */
