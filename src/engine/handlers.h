/* SPDX-License-Identifier: MIT */
/* handlers: the function that does each kind of command. */
#ifndef P2P_ENGINE_HANDLERS_H
#define P2P_ENGINE_HANDLERS_H

struct command;
struct core;

void handlers_run(struct core *c, const struct command *command);

/* The engine stops: end the commands that have no object of their module. */
void handlers_cancel_all(struct core *c);

#endif /* P2P_ENGINE_HANDLERS_H */
