/* SPDX-License-Identifier: MIT */
/* movecmd: moving a group to another tracker.
 *
 * The new one gets the history first, so that a refusal changes nothing. The
 * entry that names it goes to the old one, where the members listen; when that
 * is of no use, to the new one, and members hear it from each other.
 */
#ifndef P2P_ENGINE_MOVECMD_H
#define P2P_ENGINE_MOVECMD_H

#include <jansson.h>
#include <stdbool.h>

#include "trust/invitation.h"

struct command;
struct core;
struct group;
struct roster_member;

/* "LINE SIGNATURE": our tracker, as group.hosts passes it on; free() it. */
char *movecmd_sign_offer(const struct core *c, const struct invitation *own);

/* In an answer of group.hosts, the first member (of this name, unless NULL) who
 * has signed a line that reaches as far as the group's address; or NULL. */
const struct roster_member *movecmd_find_offer(const struct group *g,
                                               json_t *answer, const char *name,
                                               char line[INVITATION_MAX]);

/* The user wants the group to stay on this computer. */
bool movecmd_is_declined(const struct group *g);

/* `own` as for invitecmd_make(). */
void movecmd_run(struct core *c, const struct command *command,
                 const struct invitation *own);

#endif /* P2P_ENGINE_MOVECMD_H */
