/* SPDX-License-Identifier: MIT */
/* formertracker: tells a group's former tracker that the group has moved.
 *
 * That tracker may have been offline during the move, and members may still
 * connect to it. It gets the membership log up to the entry that moved the
 * group, and no later entries.
 */
#ifndef P2P_ENGINE_FORMERTRACKER_H
#define P2P_ENGINE_FORMERTRACKER_H

struct core;
struct group;

/* Send those entries to the former tracker. Does nothing unless it still has to
 * be told and we are logged in there. */
void formertracker_tell(struct group *g);

/* Stop dialling this tracker's DHT name, unless a group on that tracker may
 * still need it. `pin` may be NULL. */
void formertracker_retire_name(struct core *c, const char *pin);

/* If a group has moved away from the primary tracker, returns the pin of a
 * tracker that no group has left; otherwise, or if there is none, NULL. New
 * groups are created there, since the former tracker may have been stolen. */
const char *formertracker_find_substitute(const struct core *c);

/* Stop treating this tracker as a former one, because the user has chosen
 * it. */
void formertracker_accept(struct core *c, const char *pin);

#endif /* P2P_ENGINE_FORMERTRACKER_H */
