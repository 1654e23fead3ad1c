/* SPDX-License-Identifier: MIT */
/* formertracker: tells the tracker that a group has left. It may have been off
 * then, and members still go there. It gets the history up to the entry that
 * led away, and nothing that came after.
 */
#ifndef P2P_ENGINE_FORMERTRACKER_H
#define P2P_ENGINE_FORMERTRACKER_H

struct core;
struct group;

/* Does nothing unless that is still to do, and we are logged in there. */
void formertracker_tell(struct group *g);

/* That tracker's name in the DHT is not called any more, unless a group there
 * still has it. `pin` may be NULL. */
void formertracker_retire_name(struct core *c, const char *pin);

/* If a group has left the primary, the pin of a tracker that no group has left;
 * else NULL. The former one may be a thief's, so new groups go there instead.
 */
const char *formertracker_find_substitute(const struct core *c);

/* The user has chosen this tracker, so it no longer counts as left. */
void formertracker_accept(struct core *c, const char *pin);

#endif /* P2P_ENGINE_FORMERTRACKER_H */
