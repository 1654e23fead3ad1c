/* SPDX-License-Identifier: MIT */
/* provenance: decides who owns a file in a copy, and records where files came
 * from when no index row says so: edits and additions that an update left in a
 * copy, withdrawn originals, reverted files, and mass changes. Functions
 * block. */
#ifndef P2P_ENGINE_PROVENANCE_H
#define P2P_ENGINE_PROVENANCE_H

#include <stdbool.h>
#include <stdint.h>

struct index_row;
struct item_record;
struct kept_file;
struct listing;
struct map;
struct profiledb;
struct storage_stamp;

/* The author's files are updated and removed with their copy. A kept file was
 * deleted by the author, and stays because of --keep. A leftover is a file of
 * the author's that stayed when the user excluded it. Only the user's files
 * count as changes or additions. */
enum file_owner { OWNER_AUTHOR, OWNER_KEPT, OWNER_LEFTOVER, OWNER_USER };

/* The single rule that decides a file's owner. No I/O. `is_selected`: the
 * copy's version has a file at this path, and it is selected. `listed`: the
 * file's entry in the list of kept.h, or NULL. `is_unmodified`: the file has
 * the selected content or, if it is not selected, the listed content or that of
 * any version. */
enum file_owner provenance_owner(bool is_selected,
                                 const struct kept_file *listed,
                                 bool is_unmodified);

/* Which leftovers are hashed to detect an edit: none, those with a new mtime,
 * or all. Without a hash, a new mtime counts as an edit. */
enum hashing { HASH_NONE, HASH_TOUCHED, HASH_ALL };

/* provenance_owner() for the unselected file at `path` below `dir`. A leftover
 * is examined on disk to see whether it was edited. */
enum file_owner provenance_find_owner(const struct kept_file *listed, int dir,
                                      const char *path, enum hashing which);

/* Record that an update left the author's file `path` ("NAME/...") in place,
 * because the user has edited it or is writing to it. */
void provenance_note_edit(struct profiledb *db, const struct item_record *copy,
                          const char *path);

/* Call before an update puts a new file of the author's at `path` below `dir`.
 * A file that is there already is recorded as the user's, unless it is a
 * recorded edit, or `copy` is not a complete download of all files. */
void provenance_note_arrival(struct profiledb *db,
                             const struct item_record *copy, int dir,
                             const char *path);

/* Whether provenance_note_edit() has recorded the file `inside`, a path
 * relative to the copy's folder. */
bool provenance_is_edit(struct profiledb *db, const struct item_record *copy,
                        const char *inside);

/* Record the file at `path` below `dir` as the user's, by its size and
 * mtime. */
void provenance_note_own(struct profiledb *db, int dir, const char *path);

/* Whether a file with this size and mtime is recorded as the user's: it was
 * restored from the trash, or displaced by a new file of the author's. */
bool provenance_is_own(struct profiledb *db, const struct storage_stamp *file);

/* Record the path and author of an original whose item is withdrawn, before its
 * row is removed. */
void provenance_note_original(struct profiledb *db,
                              const struct index_row *row);

/* Whether such a withdrawn original is at `path`, and its author is not the
 * user id `by`. If nothing exists at the path any more, the record is
 * deleted. */
bool provenance_is_original(struct profiledb *db, const char *path,
                            const char *by);

/* Record that `revert` restores this file of a served directory while its disk
 * is missing. */
void provenance_note_revert(struct profiledb *db, const struct index_row *row);
/* Returns the set of row->copy keys recorded that way below `directory`;
 * map_free(set, NULL). */
struct map *provenance_load_reverts(struct profiledb *db,
                                    const char *directory);
void provenance_forget_reverts(struct profiledb *db, const char *directory);

/* The state of a mass change (masschange.h) that this computer has published.
 * `way_back` is the hash of the version to return to. */
enum provenance_damage {
    PROVENANCE_NO_DAMAGE,
    PROVENANCE_DAMAGED, /* the only state with a `way_back` */
    PROVENANCE_UNDONE,  /* another computer has undone it */
};
void provenance_set_damage(struct profiledb *db, const struct listing *item,
                           enum provenance_damage state,
                           const uint8_t *way_back);
enum provenance_damage provenance_get_damage(struct profiledb *db,
                                             const struct listing *item,
                                             uint8_t *way_back /* or NULL */);

#endif /* P2P_ENGINE_PROVENANCE_H */
