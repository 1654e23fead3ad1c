/* SPDX-License-Identifier: MIT */
/* groupescrow: exchanges a group's escrows through its tracker.
 *
 * An escrow (trust/escrow.h) lets an owner or admin recover the account with
 * the five recovery words when its tracker is gone. This computer stores the
 * escrows in the group's notes, along with which members store ours.
 */
#ifndef P2P_ENGINE_GROUPESCROW_H
#define P2P_ENGINE_GROUPESCROW_H

#include <jansson.h>
#include <stdbool.h>

struct card;
struct core;
struct escrow;
struct group;

/* Exchange escrows with the group's tracker. Call this once the tracker has our
 * membership log. */
void groupescrow_sync(struct group *g);

/* Handle the push group.escrows from the tracker with this pin. */
void groupescrow_push(struct core *c, const char *pin, json_t *params);

/* Returns the text of the stored escrow that belongs to the card `of`, and
 * parses it into `out`. Returns NULL if there is none. */
const char *groupescrow_get(const struct group *g, const struct card *of,
                            struct escrow *out);

/* Whether we can make our own escrow: this computer must have the account's
 * seed encrypted with five generated words. */
bool groupescrow_is_possible(const struct group *g);

/* Whether the tracker has reported that this member stores the escrow for our
 * current password. */
bool groupescrow_is_held_by(const struct group *g, const char *user_id);

#endif /* P2P_ENGINE_GROUPESCROW_H */
