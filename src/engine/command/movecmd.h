/* SPDX-License-Identifier: MIT */
/* movecmd: moving a group to another tracker.
 *
 * The new one gets the history first, so that a refusal changes nothing. The
 * entry that names it goes to the old one, where the members listen; when that
 * is of no use, to the new one, and members hear it from each other.
 */
#ifndef P2P_ENGINE_MOVECMD_H
#define P2P_ENGINE_MOVECMD_H

struct command;
struct core;
struct invitation;

/* `own` as for invitecmd_make(). */
void movecmd_run(struct core *c, const struct command *command,
                 const struct invitation *own);

#endif /* P2P_ENGINE_MOVECMD_H */
