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

#endif /* P2P_ENGINE_LIMITCMD_H */
