/* SPDX-License-Identifier: MIT */
/* limitcmd: commands about speed: limits, priorities, the queue, and why. */
#ifndef P2P_ENGINE_LIMITCMD_H
#define P2P_ENGINE_LIMITCMD_H

#include "util/speed.h"

struct command;
struct core;
struct err;

void limitcmd_list(struct core *c, const struct command *command);
void limitcmd_set(struct core *c, const struct command *command);
void limitcmd_queue(struct core *c, const struct command *command);
void limitcmd_why(struct core *c, const struct command *command);

/* `pause --all` and `resume --all`. `switch_relay` passes the new state on to
 * the hosted tracker, and returns 0 or an error code. */
typedef int (*limitcmd_relay_fn)(const struct core *c, struct err *e);
void limitcmd_switch(struct core *c, const struct command *command,
                     limitcmd_relay_fn switch_relay);

/* Add a warning to the answer if transfers of the command's group or item are
 * paused in direction `d`. Returns whether they are. */
bool limitcmd_warn_of_pause(struct core *c, const struct command *command,
                            enum speed_direction d);

#endif /* P2P_ENGINE_LIMITCMD_H */
