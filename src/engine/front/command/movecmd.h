/* SPDX-License-Identifier: MIT */
/* movecmd: moving a group to another tracker.
 *
 * The new one gets the history first, so that a refusal changes nothing. The
 * entry that names it goes to the old one, where the members listen; when that
 * is of no use, to the new one, and members hear it from each other.
 */
#ifndef P2P_ENGINE_MOVECMD_H
#define P2P_ENGINE_MOVECMD_H

#include <stdbool.h>

struct command;
struct core;
struct group;
struct invitation;

/* The user wants the group to stay on this computer. */
bool movecmd_is_declined(const struct group *g);

/* That tracker has only our card, and one with the password answers. */
bool movecmd_can_bring_password(const struct core *c, const char *pin);

/* `own` as for invitecmd_make(). */
void movecmd_run(struct core *c, const struct command *command,
                 const struct invitation *own);

#endif /* P2P_ENGINE_MOVECMD_H */
