/* SPDX-License-Identifier: MIT */
/* storage_update: the storage of a download, which brings its place from what
 * lies there, the base, to the wanted version. Its placed files are those that
 * are there already, and storage_finish() ends in apply_update(). With nothing
 * at the place, that is one rename. For workers.
 */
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

/* A filejob_opener. A new record gets its names, and the choice of its base. */
int storage_update_open(struct profiledb *db, struct item_record *r,
                        struct filejob_wish *w, struct storage **out,
                        struct err *e);

/* Add the selection of `old`, another version, to that of `r`. No I/O. */
void storage_update_inherit_choice(struct item_record *r,
                                   const struct item_record *old);

/* After storage_finish(): false when the disk has changed meanwhile, so that
 * more must be downloaded. Any thread. */
bool storage_update_is_done(const struct storage *s);

/* Is one stored for it? Any thread, after storage_finish(). */
bool storage_update_has_base(const struct storage *s);

/* False unless it has replaced another version. Any thread, after
 * storage_finish(). */
bool storage_update_changes(const struct storage *s, struct diff_counts *out,
                            uint8_t base[32]);

/* The files that their author deleted, and that went to the trash. Likewise. */
unsigned storage_update_removed(const struct storage *s);

/* The size of the files that an update is to replace or remove. Worker. */
uint64_t storage_update_dropped_bytes(const struct storage *s);

/* What the user is to be told about his own files, once; free(). Or NULL. Any
 * thread. With a notice, `is_conflict` (may be NULL) says if he has edited. */
char *storage_update_take_notice(struct storage *s, bool *is_conflict);

#endif /* P2P_ENGINE_STORAGE_UPDATE_H */
