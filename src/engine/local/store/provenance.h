/* SPDX-License-Identifier: MIT */
/* provenance: whose a file in a copy is, and where files came from if no row
 * says so: edits and additions that an update left in a copy, withdrawn
 * originals, reverted files, and mass changes. Blocks.
 */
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

/* The author's files are updated and removed with their copy. A kept file stays
 * because of --keep, and a leftover is a file of the author's that an exclusion
 * has left behind. Only the user's files are changes, or additions. */
enum file_owner { OWNER_AUTHOR, OWNER_KEPT, OWNER_LEFTOVER, OWNER_USER };

/* The one rule for this question; no I/O. `is_selected`: the copy's version has
 * the file's path, and selects it. `listed`: its entry in the list of kept.h,
 * or NULL. `is_unmodified`: it has the selected content, or else the listed
 * content or that of any version. */
enum file_owner provenance_owner(bool is_selected,
                                 const struct kept_file *listed,
                                 bool is_unmodified);

/* Which leftovers are hashed: none, those with a new date, or all. Without a
 * hash, a new date counts as an edit. */
enum hashing { HASH_NONE, HASH_TOUCHED, HASH_ALL };

/* The same for the file at `path` below `dir`, which is not selected. */
enum file_owner provenance_find_owner(const struct kept_file *listed, int dir,
                                      const char *path, enum hashing which);

/* `path` ("NAME/...") was the author's file, and has left her folder. */
void provenance_note_edit(struct profiledb *db, const struct item_record *copy,
                          const char *path);

/* A new file of hers is about to take `path` below `dir`. */
void provenance_note_arrival(struct profiledb *db,
                             const struct item_record *copy, int dir,
                             const char *path);

/* `inside` is relative to the copy. */
bool provenance_is_edit(struct profiledb *db, const struct item_record *copy,
                        const char *inside);

/* Record the file at `path` below `dir` as the user's, by its size and date. */
void provenance_note_own(struct profiledb *db, int dir, const char *path);

/* Whether the user has restored this file from the trash, or it was the user's
 * own when it had to give way to a new file of the author's. */
bool provenance_is_own(struct profiledb *db, const struct storage_stamp *file);

/* The item of this original is withdrawn, and its row is about to go. */
void provenance_note_original(struct profiledb *db,
                              const struct index_row *row);

/* Whether such an original lies at `path`, and is not by the user id `by`. A
 * note is dropped once nothing lies at its path. */
bool provenance_is_original(struct profiledb *db, const char *path,
                            const char *by);

/* `revert` brings back this served file while its disk is away. The set has
 * the row->copy of those below `directory`; map_free(). */
void provenance_note_revert(struct profiledb *db, const struct index_row *row);
struct map *provenance_load_reverts(struct profiledb *db,
                                    const char *directory);
void provenance_forget_reverts(struct profiledb *db, const char *directory);

/* Of a mass change that this computer has published. */
enum provenance_damage {
    PROVENANCE_NO_DAMAGE,
    PROVENANCE_DAMAGED, /* only this has a way back, the hash of a version */
    PROVENANCE_UNDONE,  /* by another computer */
};
void provenance_set_damage(struct profiledb *db, const struct listing *item,
                           enum provenance_damage state,
                           const uint8_t *way_back);
enum provenance_damage provenance_get_damage(struct profiledb *db,
                                             const struct listing *item,
                                             uint8_t *way_back /* or NULL */);

#endif /* P2P_ENGINE_PROVENANCE_H */
