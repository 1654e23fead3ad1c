/* SPDX-License-Identifier: MIT */
/* plan_card: what a card (trust/card.h) changes in the tracker's state: it
 * makes an account, gives it a new password, or brings back one that was lost.
 */
#ifndef P2P_TRACKER_PLAN_CARD_H
#define P2P_TRACKER_PLAN_CARD_H

#include <stdbool.h>
#include <stdint.h>

struct mutation;
struct effects;
struct err;
struct record_user;
struct registry;

enum { PLAN_CARD_USERS = 1000000 };

/* List the effects of a card; none when it is here already. 0 or a code with a
 * sentence. */
int plan_card_put(const struct registry *r, const struct mutation *c,
                  struct effects *out, struct err *e);

/* An operator deletes an account; its card cannot bring it back. */
void plan_card_drop(const struct record_user *u, int64_t now,
                    struct effects *out);

/* Does it bring the first box of an account? `known` may be NULL. */
bool plan_card_fills(const struct record_user *known, const struct mutation *c);

#endif /* P2P_TRACKER_PLAN_CARD_H */
