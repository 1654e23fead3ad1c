/* SPDX-License-Identifier: MIT */
/* groupsync: making the tracker's history of a group and ours equal.
 *
 *   read from our last entry on --it goes on there--> equal
 *     | it is shorter            | it is another one
 *   hand over the rest --it is another one--> read all of it
 *                                               | an owner has settled for ours
 *                                             hand ours over; else: parted
 */
#ifndef P2P_ENGINE_GROUPSYNC_H
#define P2P_ENGINE_GROUPSYNC_H

#include <stdint.h>

#include "engine/group/history/groupwait.h"

struct entry;
struct groupsync;

struct groupsync *groupsync_new(struct group *g);
void groupsync_free(struct groupsync *s); /* who waits is told */

void groupsync_start(struct groupsync *s, group_ready_cb cb, void *arg);
void groupsync_doubt(struct groupsync *s);
void groupsync_forget(struct groupsync *s, const void *arg);

/* The tracker has this entry, which is taken over, with this number. */
void groupsync_take(struct groupsync *s, uint32_t number, struct entry *entry);

/* A member has an entry of a kind that only a later version knows. */
void groupsync_warn_unknown(struct group *g);

/* The tracker has all that we have. */
void groupsync_agree(struct groupsync *s);

#endif /* P2P_ENGINE_GROUPSYNC_H */
