/* SPDX-License-Identifier: MIT */
/* trashcmd: the commands `trash` and `restore`. */
#ifndef P2P_ENGINE_TRASHCMD_H
#define P2P_ENGINE_TRASHCMD_H

struct command;
struct core;

/* Run either command as a task, which sends the reply. */
void trashcmd_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_TRASHCMD_H */
