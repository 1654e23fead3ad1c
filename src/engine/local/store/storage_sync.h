/* SPDX-License-Identifier: MIT */
/* storage_sync: what a failed storage_sync() means for the pieces.
 *
 * Linux reports a failed write-back once, and may keep the lost data in the
 * page cache. So neither a second sync nor a hash proves anything: a piece that
 * was not synced counts only after it was written again.
 */
#ifndef P2P_ENGINE_STORAGE_SYNC_H
#define P2P_ENGINE_STORAGE_SYNC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct err;
struct storage;

/* The pieces written to since the last good sync (bitfield_free()), or NULL
 * when no sync has failed. Every sync fails until this call. Any thread. */
struct bitfield *storage_take_lost(struct storage *s);

/* Was a piece written to since the last good sync? Any thread. */
bool storage_has_unsynced(struct storage *s);

/* Write a piece of an earlier run over itself, because its sync may have
 * failed. False when that fails, or its hash does not match then. Worker. */
bool storage_rewrite_piece(struct storage *s, uint32_t piece);

/* ---- Many small downloads end together ----------------------------------- */

struct storage_task {
    struct storage *storage;
    struct err *err; /* its code is the result */
};

/* For a file of one piece on a local disk: a lane (disk.h) that stands for its
 * file system. Otherwise NULL. Any thread. */
const void *storage_lane(const struct storage *s);

/* storage_sync() for storages of one lane, with one syncfs() unless they are
 * few. False when that would wait for others' data; nothing is done then. */
bool storage_sync_all(const struct storage_task *tasks, size_t count);

#endif /* P2P_ENGINE_STORAGE_SYNC_H */
