/* SPDX-License-Identifier: MIT */
/* pending: downloads that were requested but have no transfer yet. A pending
 * download that cannot start is stored in profile.db, is listed as a row of the
 * index, and starts by itself when the obstacle is gone. The code also calls a
 * pending download an "order". See docs/internals/download.md. */
#ifndef P2P_ENGINE_LOCAL_COPIES_H
#define P2P_ENGINE_LOCAL_COPIES_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/local_copies/copy_request.h"

struct catalog_file;
struct command;
struct core;
struct err;
struct listing;
struct manifest;
struct open_request;

/* local_copies_open() creates c->pending. local_copies_load() restores the
 * stored downloads; call it after the items are loaded. local_copies_close()
 * frees everything; call it after the workers have ended. */
void local_copies_open(struct core *c);
void local_copies_load(struct core *c);
void local_copies_close(struct core *c);

/* Call when the engine stops, before the transfers are shut down. Posts the
 * outstanding result notices, and abandons all attempts to start a download.
 * Those downloads stay pending. */
void local_copies_stop(struct core *c);

/* Starts a download at once, without queueing it. The command `request` is
 * answered when the item is downloaded, when the download is refused, or when
 * it has to wait for a tracker or a disk. */
void local_copies_start(struct core *c, const struct copy_request *w,
                        uint64_t request);

/* Like local_copies_start(), for a known version, so that neither the file list
 * nor the manifest is fetched. `l` must be a listing that is valid in the
 * group, and `m` its manifest. Takes ownership of `m`. */
void local_copies_start_known(struct core *c, const struct copy_request *w,
                              const struct listing *l, const char *publisher,
                              struct manifest *m, uint64_t request);

/* Queues a download of `f` that no command waits for. Its result is reported in
 * a notice, or to `w->on_result`, until which the returned handle is valid.
 * Returns NULL if the index is full. `e->code` must be 0 on entry. */
struct open_request *local_copies_enqueue(struct core *c,
                                          const struct copy_request *w,
                                          const struct catalog_file *f,
                                          struct err *e);

/* Registers the callbacks of the follow rules; `f` is borrowed. */
void local_copies_set_follower(struct core *c, const struct pending_follower *f,
                               void *arg);
void *local_copies_follower_arg(const struct core *c);

/* The owner wants no result any more. A download that has not begun is dropped;
 * one that has a transfer goes on. */
void local_copies_cancel(struct open_request *o);

/* Re-examines the held downloads, because a tracker, a group or a disk may be
 * available again. */
void local_copies_retry(struct core *c);

/* A version has left the list. Its pending downloads fail, unless it was
 * replaced and they can take the next one (request_run_replaced()). */
void local_copies_unpublished(struct core *c, const uint8_t hash[32],
                              bool is_replaced);
/* The user is no longer in `group`. Its pending downloads fail. */
void local_copies_group_lost(struct core *c, const char *group);
/* The logged-in user has changed. Posts a notice that counts the downloads
 * which must wait for the next login, and calls local_copies_retry(). */
void local_copies_user_changed(struct core *c);

/* Returns which of --keep and --no-keep a `get` or `follow` command has. */
enum keep_choice local_copies_keep_choice(const struct command *command);

/* Refuses a command that has both --keep and --no-keep: answers it with an
 * error, and returns true. With --keep alone, warns if a setting lets the trash
 * delete replaced files anyway. */
bool local_copies_refuse_options(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_LOCAL_COPIES_H */
