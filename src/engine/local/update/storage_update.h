/* SPDX-License-Identifier: MIT */
/* storage_update: the storage of a download, which updates its path from what
 * lies there (the base) to the wanted version. Files that are there already
 * count as placed, and storage_finish() ends in apply_update(). With nothing at
 * the path, it ends in a single rename. For workers. */
#ifndef P2P_ENGINE_STORAGE_UPDATE_H
#define P2P_ENGINE_STORAGE_UPDATE_H

#include <stdbool.h>
#include <stdint.h>

struct diff_counts;
struct err;
struct filejob_wish;
struct item_record;
struct profiledb;
struct storage;

/* The filejob_opener for downloads: finds the base, the missing files and their
 * local sources, and creates the storage. A new record `r` gets its local
 * names, and inherits the selection of its base. Returns 0 or a negative error
 * code. */
int storage_update_open(struct profiledb *db, struct item_record *r,
                        struct filejob_wish *w, struct storage **out,
                        struct err *e);

/* After storage_finish(): false if files on disk have changed meanwhile, so
 * that more must be downloaded. Any thread. */
bool storage_update_is_done(const struct storage *s);

/* Whether the download has changed anything at its path. Any thread, after
 * storage_finish(). */
bool storage_update_has_written(const struct storage *s);

/* Whether a base is stored for this download. Any thread, after
 * storage_finish(). */
bool storage_update_has_base(const struct storage *s);

/* If the download has replaced another version, returns true, with the
 * differences in `out`. Any thread, after storage_finish(). */
bool storage_update_changes(const struct storage *s, struct diff_counts *out);

/* How many files went to the trash because their author deleted them. Any
 * thread, after storage_finish(). */
unsigned storage_update_removed(const struct storage *s);

/* The size of the files that an update is to replace or remove. Worker. */
uint64_t storage_update_dropped_bytes(const struct storage *s);

/* Take the pending message about the user's own files, for free(); NULL if
 * there is none. With a message, `is_conflict` (may be NULL) is true unless it
 * is only about files that --keep has kept. Any thread. */
char *storage_update_take_notice(struct storage *s, bool *is_conflict);

#endif /* P2P_ENGINE_STORAGE_UPDATE_H */
