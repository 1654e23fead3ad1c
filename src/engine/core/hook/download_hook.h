/* SPDX-License-Identifier: MIT */
/* download_hook: runs the program of the setting download.command once for each
 * completed download, one run at a time. A status note reports a run that
 * fails, blocks the queue, or has not finished when the engine stops. */
#ifndef P2P_ENGINE_DOWNLOAD_HOOK_H
#define P2P_ENGINE_DOWNLOAD_HOOK_H

struct command;
struct core;
struct item_record;
struct rows;

/* Cause of the command_failed note about a run that blocks the queue. Unlike
 * the other causes, it disappears without being dismissed. */
#define DOWNLOAD_HOOK_BLOCKING "blocking"

/* Create c->download_hook, after c->diary. `program` may be NULL or "". */
void download_hook_open(struct core *c, const char *program);
void download_hook_set_program(struct core *c, const char *program);

/* Drop the queue, and record a note about the unfinished runs. A running
 * program is not killed. Call this before status_stop(). */
void download_hook_stop(struct core *c);
void download_hook_close(struct core *c);

/* Queue a run for a download whose files have their final names. Does nothing
 * if no program is set. */
void download_hook_add(struct core *c, const struct item_record *r);

/* If a run blocks the queue or a wait for it, add a note about that to
 * `list`. */
void download_hook_add_status(const struct core *c, struct rows *list);

/* Handle COMMAND_WAIT with COMMAND_OPTION_LOCAL. The engine's own front end is
 * answered when all runs have ended. Any other is answered at once, since it
 * may be the hook program itself. */
void download_hook_wait(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_DOWNLOAD_HOOK_H */
