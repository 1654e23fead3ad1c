/* SPDX-License-Identifier: MIT */
/* download_hook: runs the program of the setting download.command once for each
 * completed download, one run at a time. A run that fails, or that is dropped
 * because the engine ends, becomes a status note. */
#ifndef P2P_ENGINE_DOWNLOAD_HOOK_H
#define P2P_ENGINE_DOWNLOAD_HOOK_H

struct command;
struct core;
struct item_record;

/* Create c->download_hook, after c->diary. `program` may be NULL or "". */
void download_hook_open(struct core *c, const char *program);
void download_hook_set_program(struct core *c, const char *program);

/* Drop the queue, before status_stop(). A running program is left alone. */
void download_hook_stop(struct core *c);
void download_hook_close(struct core *c);

/* Queue a run for a copy whose files are in place. */
void download_hook_add(struct core *c, const struct item_record *r);

/* COMMAND_WAIT with COMMAND_OPTION_LOCAL: answered after the last run. */
void download_hook_wait(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_DOWNLOAD_HOOK_H */
