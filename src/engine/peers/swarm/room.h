/* SPDX-License-Identifier: MIT */
/* room: is there enough room on the disk for what a swarm loads? A worker
 * looks, since the disk may be a slow one: before anything comes, every second
 * while it comes, and every few seconds while the swarm is parked for want of
 * room.
 */
#ifndef P2P_ENGINE_ROOM_H
#define P2P_ENGINE_ROOM_H

#include <stdbool.h>

struct swarm;

/* Look now; parks the swarm or lets it go on, and looks again later. */
void room_look(struct swarm *s);

/* True while a look decides whether the rest fits. Nothing is requested then:
 * on a disk without holes, one block takes the room of its whole file. */
bool room_is_in_doubt(const struct swarm *s);

/* The swarm goes away; a look under way ends alone. */
void room_forget(struct swarm *s);

#endif /* P2P_ENGINE_ROOM_H */
