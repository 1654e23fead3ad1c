/* SPDX-License-Identifier: MIT */
/* limitcmd: commands about speed: limits, priorities, the queue, and why. */
#ifndef P2P_ENGINE_LIMITCMD_H
#define P2P_ENGINE_LIMITCMD_H

struct command;
struct core;

void limitcmd_list(struct core *c, const struct command *command);
void limitcmd_set(struct core *c, const struct command *command);
void limitcmd_queue(struct core *c, const struct command *command);
void limitcmd_why(struct core *c, const struct command *command);

/* `pause --all` and `resume --all`. `relay` says that the hosted tracker
 * relays; or NULL. */
void limitcmd_switch(struct core *c, const struct command *command,
                     const char *relay);

/* Before a command runs that may wait for a pause. */
void limitcmd_warn_of_pause(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_LIMITCMD_H */
