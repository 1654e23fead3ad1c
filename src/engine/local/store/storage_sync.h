/* SPDX-License-Identifier: MIT */
/* storage_sync: recovery from a failed storage_sync(), and syncing many small
 * downloads at once.
 *
 * Linux reports a failed write-back only once, and may keep the lost data in
 * the page cache. So neither a second sync nor a hash proves anything: a piece
 * that was not synced counts only after it has been written again.
 */
#ifndef P2P_ENGINE_STORAGE_SYNC_H
#define P2P_ENGINE_STORAGE_SYNC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct err;
struct storage;

/* After a failed sync, returns the pieces written since the last successful one
 * (bitfield_free()); otherwise NULL. Once a sync has failed, all later ones
 * fail until this is called. Any thread. */
struct bitfield *storage_take_lost(struct storage *s);

/* Whether a piece was written since the last successful sync. Any thread. */
bool storage_has_unsynced(struct storage *s);

/* Read a piece from an earlier run and write it back, because its sync may have
 * failed. Returns false if that fails, or the piece's hash does not match
 * afterwards. Worker. */
bool storage_rewrite_piece(struct storage *s, uint32_t piece);

/* ---- Many small downloads end together ----------------------------------- */

struct storage_task {
    struct storage *storage;
    struct err *err; /* err->code gets the result */
};

/* Returns the disk job lane (disk.h) for the storage's file system, if the item
 * is a file of one piece on a local disk. Otherwise NULL. Any thread. */
const void *storage_lane(const struct storage *s);

/* storage_sync() for several storages of one lane, with a single syncfs()
 * unless they are few. Returns false, with nothing done, if syncfs() would wait
 * for other programs' data or might miss a write error. Worker. */
bool storage_sync_all(const struct storage_task *tasks, size_t count);

#endif /* P2P_ENGINE_STORAGE_SYNC_H */
