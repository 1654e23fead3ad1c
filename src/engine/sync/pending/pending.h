/* SPDX-License-Identifier: MIT */
/* pending: downloads that were requested but have no transfer yet. One that
 * cannot start is stored in profile.db, shown as a row of the index, and
 * started when the obstacle is gone. See docs/internals/download.md. */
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

/* c->pending: make it, read it after the items, and release it after the
 * workers. */
void pending_open(struct core *c);
void pending_load(struct core *c);
void pending_close(struct core *c);

/* The engine ends: commands are answered, their downloads are kept. Before the
 * transfers are shut down. */
void pending_stop(struct core *c);

/* Begins at once. `request` is answered when the file is there, when it is
 * refused, or when the download has to wait for a tracker or a disk. */
void pending_start(struct core *c, const struct pending_request *w,
                   uint64_t request);

/* The same without a tracker: `l` counts in the group, and `m`, which is taken,
 * is what it names. */
void pending_start_known(struct core *c, const struct pending_request *w,
                         const struct listing *l, const char *publisher,
                         struct manifest *m, uint64_t request);

/* Store a download that waits for its turn; its end is told in a notice.
 * P2P_ETOOBIG when the index is full. */
int pending_enqueue(struct core *c, const struct pending_request *w,
                    const struct catalog_file *f, struct err *e);

void pending_set_follower(struct core *c, const struct pending_follower *f,
                          void *arg);
void *pending_follower_arg(const struct core *c);

/* One that has a transfer goes on. */
void pending_cancel_followed(struct core *c, const uint8_t hash[32]);

/* A tracker, a group or a disk may be back. */
void pending_retry(struct core *c);

/* These end downloads, or hold them, with a notice. */
void pending_unpublished(struct core *c, const uint8_t hash[32]);
void pending_group_lost(struct core *c, const char *group);
void pending_user_changed(struct core *c);

/* The option --keep or --no-keep of `get` or `follow`. */
enum keep_choice pending_keep_choice(const struct command *command);

/* Check --keep and --no-keep. True: it has sent an error. */
bool pending_refuse_options(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_PENDING_H */
