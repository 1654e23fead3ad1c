/* SPDX-License-Identifier: MIT */
/* chores: what a member's program does for a group without being asked: it
 * brings in a new password, ends invitations that are over, and does again what
 * was lost with a history that does not count any more.
 */
#ifndef P2P_ENGINE_CHORES_H
#define P2P_ENGINE_CHORES_H

struct group;

void chores_run(struct group *g);

/* Be out on this computer now, and sign that when the tracker answers. */
void chores_leave_later(struct group *g);

#endif /* P2P_ENGINE_CHORES_H */
