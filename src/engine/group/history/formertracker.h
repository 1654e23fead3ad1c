/* SPDX-License-Identifier: MIT */
/* formertracker: tells the tracker that a group has left. It may have been off
 * then, and members still go there. It gets the history up to the entry that
 * led away, and nothing that came after.
 */
#ifndef P2P_ENGINE_FORMERTRACKER_H
#define P2P_ENGINE_FORMERTRACKER_H

struct group;

/* Does nothing unless that is still to do, and we are logged in there. */
void formertracker_tell(struct group *g);

#endif /* P2P_ENGINE_FORMERTRACKER_H */
