/* SPDX-License-Identifier: MIT */
/* groupescrow: the escrows (trust/escrow.h) that this computer keeps in the
 * notes of a group, and who keeps ours.
 */
#ifndef P2P_ENGINE_GROUPESCROW_H
#define P2P_ENGINE_GROUPESCROW_H

#include <jansson.h>
#include <stdbool.h>

struct card;
struct core;
struct escrow;
struct group;

/* The tracker has our history: exchange them. */
void groupescrow_sync(struct group *g);

/* The push group.escrows. */
void groupescrow_push(struct core *c, const char *pin, json_t *params);

/* The text of that of this card, which `out` gets, too; or NULL. */
const char *groupescrow_get(const struct group *g, const struct card *of,
                            struct escrow *out);

/* Has this computer a box under five words, to make ours from? */
bool groupescrow_is_possible(const struct group *g);

/* Has the tracker said that this member keeps that of our present password? */
bool groupescrow_is_held_by(const struct group *g, const char *user_id);

#endif /* P2P_ENGINE_GROUPESCROW_H */
