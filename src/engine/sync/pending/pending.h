/* SPDX-License-Identifier: MIT */
/* pending: downloads that were requested but have no transfer yet. A pending
 * download that cannot start is stored in profile.db, is listed as a row of the
 * index, and starts by itself when the obstacle is gone. The code also calls a
 * pending download an "order". See docs/internals/download.md. */
#ifndef P2P_ENGINE_PENDING_H
#define P2P_ENGINE_PENDING_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/pending/pending_request.h"

struct catalog_file;
struct command;
struct core;
struct err;
struct listing;
struct manifest;
struct pending_item;

/* pending_open() creates c->pending. pending_load() restores the stored
 * downloads; call it after the items are loaded. pending_close() frees
 * everything; call it after the workers have ended. */
void pending_open(struct core *c);
void pending_load(struct core *c);
void pending_close(struct core *c);

/* Call when the engine stops, before the transfers are shut down. Posts the
 * outstanding result notices, and abandons all attempts to start a download.
 * Those downloads stay pending. */
void pending_stop(struct core *c);

/* Starts a download at once, without queueing it. The command `request` is
 * answered when the item is downloaded, when the download is refused, or when
 * it has to wait for a tracker or a disk. */
void pending_start(struct core *c, const struct pending_request *w,
                   uint64_t request);

/* Like pending_start(), for a known version, so that neither the file list nor
 * the manifest is fetched. `l` must be a listing that is valid in the group,
 * and `m` its manifest. Takes ownership of `m`. */
void pending_start_known(struct core *c, const struct pending_request *w,
                         const struct listing *l, const char *publisher,
                         struct manifest *m, uint64_t request);

/* Queues a download of `f` that no command waits for. Its result is reported in
 * a notice, or to `w->on_result`, until which the returned handle is valid.
 * Returns NULL if the index is full. `e->code` must be 0 on entry. */
struct pending_item *pending_enqueue(struct core *c,
                                     const struct pending_request *w,
                                     const struct catalog_file *f,
                                     struct err *e);

/* Registers the callbacks of the follow rules; `f` is borrowed. */
void pending_set_follower(struct core *c, const struct pending_follower *f,
                          void *arg);
void *pending_follower_arg(const struct core *c);

/* The owner wants no result any more. A download that has not begun is dropped;
 * one that has a transfer goes on. */
void pending_cancel(struct pending_item *o);

/* Re-examines the held downloads, because a tracker, a group or a disk may be
 * available again. */
void pending_retry(struct core *c);

/* A version has left the list. Its pending downloads fail, unless it was
 * replaced and they can take the next one (pending_run_replaced()). */
void pending_unpublished(struct core *c, const uint8_t hash[32],
                         bool is_replaced);
/* The user is no longer in `group`. Its pending downloads fail. */
void pending_group_lost(struct core *c, const char *group);
/* The logged-in user has changed. Posts a notice that counts the downloads
 * which must wait for the next login, and calls pending_retry(). */
void pending_user_changed(struct core *c);

/* Returns which of --keep and --no-keep a `get` or `follow` command has. */
enum keep_choice pending_keep_choice(const struct command *command);

/* Refuses a command that has both --keep and --no-keep: answers it with an
 * error, and returns true. With --keep alone, warns if a setting lets the trash
 * delete replaced files anyway. */
bool pending_refuse_options(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_PENDING_H */
