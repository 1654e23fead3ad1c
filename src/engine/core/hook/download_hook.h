/* SPDX-License-Identifier: MIT */
/* download_hook: runs the program of the setting download.command once for each
 * completed download, one run at a time. A run that fails, holds up others, or
 * has not ended when the engine does, becomes a status note. */
#ifndef P2P_ENGINE_DOWNLOAD_HOOK_H
#define P2P_ENGINE_DOWNLOAD_HOOK_H

struct command;
struct core;
struct item_record;
struct rows;

/* The cause of the one command_failed note that ends by itself. */
#define DOWNLOAD_HOOK_BLOCKING "blocking"

/* Create c->download_hook, after c->diary. `program` may be NULL or "". */
void download_hook_open(struct core *c, const char *program);
void download_hook_set_program(struct core *c, const char *program);

/* Drop the queue, before status_stop(). A running program is left alone. */
void download_hook_stop(struct core *c);
void download_hook_close(struct core *c);

/* Queue a run for a copy whose files are in place. */
void download_hook_add(struct core *c, const struct item_record *r);

/* Add the note about a run that holds up others, if there is one. */
void download_hook_add_status(const struct core *c, struct rows *list);

/* COMMAND_WAIT with COMMAND_OPTION_LOCAL: answered after the last run. */
void download_hook_wait(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_DOWNLOAD_HOOK_H */
