/* SPDX-License-Identifier: MIT */
/* handlers: for each kind of command, its function and what it needs. */
#ifndef P2P_ENGINE_HANDLERS_H
#define P2P_ENGINE_HANDLERS_H

struct command;
struct core;

void handlers_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_HANDLERS_H */
