/* SPDX-License-Identifier: MIT */
/* handlers: the function that does each kind of command. */
#ifndef P2P_ENGINE_HANDLERS_H
#define P2P_ENGINE_HANDLERS_H

struct command;
struct core;

void handlers_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_HANDLERS_H */
