/* SPDX-License-Identifier: MIT */
/* hash_reuse: compares a scanned tree with the stored record of a local item,
 * usually the previous version. The scan reuses the item's hashes for unchanged
 * files, and keeps the item's entries for files that it cannot read at the
 * moment. For worker threads.
 *
 * A "file number" is an index into the files of the item's manifest.
 */
#ifndef P2P_ENGINE_HASH_REUSE_H
#define P2P_ENGINE_HASH_REUSE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct bitfield;
struct err;
struct item_record;
struct manifest;
struct manifest_file;
struct map;
struct profiledb;
struct storage_stamp;
struct tree;
struct tree_file;

enum {
    /* An automatic scan never stops for this many vanished files or fewer. */
    HASH_REUSE_VANISHED_MIN = 20
};

struct hash_reuse {
    struct profiledb *db;
    struct item_record *record;
    struct map *paths;  /* local path -> struct manifest_file; lazy */
    uint32_t *inodes;   /* hash table by inode: file number plus 1 */
    struct map *others; /* set of link and directory paths */
    /* Files that hash_reuse_keep() found under an unpublished name: file number
     * plus 1 -> the new path. */
    struct map *hidden;
};

/* Load the item `key`. Returns NULL if its record is unreadable or the item is
 * incomplete. If `parsed` is the item's manifest, it saves parsing that again;
 * it may be NULL. */
struct hash_reuse *hash_reuse_load(struct profiledb *db, struct index_key key,
                                   const struct manifest *parsed);
void hash_reuse_free(struct hash_reuse *c); /* NULL is allowed */

/* Whether the item has a file, link or directory at this local path. */
bool hash_reuse_has(const struct hash_reuse *c, const char *path);

/* Whether the file had the content listed in the manifest when its stamp was
 * stored. */
bool hash_reuse_is_intact(const struct hash_reuse *c, uint32_t file);
/* Add the item's entry for a file, or for a link or empty directory, to `t`,
 * without looking at the disk. */
struct tree_file *hash_reuse_add_file(const struct hash_reuse *c,
                                      struct tree *t, uint32_t file);
void hash_reuse_add_extra(const struct hash_reuse *c, struct tree *t,
                          size_t extra);

/* Whether the entry at `path` below `top` is one that the item has under the
 * same name, in a directory that has since been renamed. One unchanged file at
 * or below `path` is proof enough. */
bool hash_reuse_has_moved(const struct hash_reuse *c, const char *top,
                          const char *path);

/* Returns the number, plus 1, of the item's file at this path of `t`; or 0. */
uint32_t hash_reuse_at(const struct hash_reuse *c, const struct tree *t,
                       const char *path);

/* Look up a file by its stamp, under whatever name. Returns its number plus 1,
 * or 0. The result is only a hint: inodes are reused, and mtimes can be set. */
uint32_t hash_reuse_find(const struct hash_reuse *c,
                         const struct storage_stamp *stamp);

/* Like hash_reuse_find(), but returns 0 if the content is known to differ. It
 * is still a guess, so never reuse hashes because of it. */
uint32_t hash_reuse_guess_renamed(const struct hash_reuse *c,
                                  const struct storage_stamp *stamp);

/* Whether the file has changed within the last `quiet_ms`. Renaming one of the
 * item's files does not count. */
bool hash_reuse_is_fresh(const struct hash_reuse *c,
                         const struct storage_stamp *stamp, int64_t quiet_ms);

/* Call this before `now` replaces the stamps of `r`. Each missing file gets
 * storage_stamp_gone() of its old stamp, so that it can be recognized
 * elsewhere. It keeps its ctime only if it was intact. */
void hash_reuse_note_gone(const struct item_record *r,
                          struct storage_stamp *now);

/* Set `source` in each file of `t` whose hashes can be reused. Returns true if
 * the tree has exactly the item's files, each with its stored stamp. */
bool hash_reuse_match(const struct hash_reuse *c, struct tree *t);

/* Whether the tree has exactly the item's files, links and empty directories,
 * all unchanged. Call it after hash_reuse_keep(). */
bool hash_reuse_is_same(const struct hash_reuse *c, const struct tree *t);

/* Whether a new version of `size` bytes needs longer pieces than the item
 * has. */
bool hash_reuse_is_outgrown(const struct hash_reuse *c, uint64_t size);
/* Compute the Merkle piece layer of the item's file `f` for the longer piece
 * length `length`; free() it. */
uint8_t *hash_reuse_layer(const struct hash_reuse *c,
                          const struct manifest_file *f, uint32_t length);

/* Keep bit rot ("decay") from being published as an edit. If a file of `t` is
 * recorded as a corrupted form of one of the item's files, it takes that file's
 * hashes and is reported as left out. This function recognizes it by its stamp,
 * before hashing. */
void hash_reuse_skip_decayed(const struct hash_reuse *c, struct tree *t,
                             size_t file);
/* The same after hashing, by the file's Merkle `root`. Returns true if the file
 * is recognized, or if the item already has this very content. */
bool hash_reuse_keep_decayed(const struct hash_reuse *c, struct tree *t,
                             size_t file, const uint8_t root[32]);

/* Returns the pieces of `m`, the manifest of `t`, that can be served: all but
 * those that bit rot may have damaged. bitfield_free() the result. */
struct bitfield *hash_reuse_find_good(const struct hash_reuse *c,
                                      const struct tree *t,
                                      const struct manifest *m);

/* Whether any file of the item is missing from `t` and not covered by t->held.
 * Files at or below the paths in the set `expected` do not count. */
bool hash_reuse_misses_files(const struct hash_reuse *c, const struct tree *t,
                             const struct map *expected);

/* Call this after tree_finish(). It adds to `t` the item's entries that are
 * missing from it but must not be published as deleted: those at or below
 * t->held, below a mount point whose disk is absent, or at or below the
 * recently changed paths in the set `recent`.
 *
 * `recent` is NULL unless a watch publishes the version automatically. In that
 * case, unchanged files that have moved below t->temporary are kept too, and
 * there are two more errors: P2P_EVERIFY while files are being deleted, and
 * P2P_ERANGE if most files have vanished. Returns 0 or a negative error code.
 */
int hash_reuse_keep(const struct hash_reuse *c, struct tree *t,
                    const struct map *recent, struct err *e);

#endif /* P2P_ENGINE_HASH_REUSE_H */
