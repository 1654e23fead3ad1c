/* SPDX-License-Identifier: MIT */
/* groupcmd: the commands that make, change and end a group. */
#ifndef P2P_ENGINE_GROUPCMD_H
#define P2P_ENGINE_GROUPCMD_H

struct core;
struct err;
struct history;
struct command;
struct invitation;

void groupcmd_create(struct core *c, const struct command *command);
void groupcmd_delete(struct core *c, const struct command *command);
void groupcmd_set_role(struct core *c, const struct command *command);
void groupcmd_remove_member(struct core *c, const struct command *command);
void groupcmd_settle(struct core *c, const struct command *command);
void groupcmd_history(struct core *c, const struct command *command);

/* `own` is the line of this profile's tracker, or NULL. A screen, and a command
 * with `number` 1, are told if the group goes on meeting there. */
void groupcmd_leave(struct core *c, const struct command *command,
                    const struct invitation *own);
void groupcmd_transfer(struct core *c, const struct command *command,
                       const struct invitation *own);

/* Put the first entry of a group of mine into the empty history `h`. */
int groupcmd_sign_first(struct core *c, const char *pin, const char *name,
                        const char *random, struct history *h, struct err *err);

#endif /* P2P_ENGINE_GROUPCMD_H */
