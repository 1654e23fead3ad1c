/* SPDX-License-Identifier: MIT */
/* hash_reuse: lets a scan reuse a local item's hashes for unchanged files, and
 * its entries for files that are inaccessible now. Workers. */
#ifndef P2P_ENGINE_HASH_REUSE_H
#define P2P_ENGINE_HASH_REUSE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct bitfield;
struct err;
struct item_record;
struct leftout;
struct manifest;
struct manifest_file;
struct map;
struct profiledb;
struct storage_stamp;
struct tree;
struct tree_file;

enum {
    HASH_REUSE_VANISHED_MIN = 20 /* fewer files may vanish without a question */
};

struct hash_reuse {
    struct profiledb *db;
    struct item_record *record;
    struct map *paths;  /* local path -> struct manifest_file; filled at need */
    uint32_t *inodes;   /* a hash table of file numbers plus 1, half full */
    struct map *others; /* a set: links and directories */
    struct map
        *hidden; /* hash_reuse_keep(): file number plus 1 -> its new path */
};

/* NULL when its record is unreadable, or it is not complete. `parsed` (or NULL)
 * spares parsing if it is the item's manifest. */
struct hash_reuse *hash_reuse_load(struct profiledb *db, struct index_key key,
                                   const struct manifest *parsed);
void hash_reuse_free(struct hash_reuse *c); /* NULL is allowed */

/* Has it this path, as an entry or as a directory? */
bool hash_reuse_has(const struct hash_reuse *c, const char *path);

/* May it have files that a scan left out, but that stay once published? */
bool hash_reuse_may_keep(const struct hash_reuse *c, const struct leftout *l);

/* Did the file have its listed content when its stamp was taken? */
bool hash_reuse_is_intact(const struct hash_reuse *c, uint32_t file);
struct tree_file *hash_reuse_add_file(const struct hash_reuse *c,
                                      struct tree *t, uint32_t file);
void hash_reuse_add_extra(const struct hash_reuse *c, struct tree *t,
                          size_t extra);

/* Has it the entry at `path` below `top` under the same name, in a directory
 * that was renamed since? One unchanged file at or below it shows that. */
bool hash_reuse_has_moved(const struct hash_reuse *c, const char *top,
                          const char *path);

/* The number of the file at this path of `t`, plus 1; or 0. */
uint32_t hash_reuse_at(const struct hash_reuse *c, const struct tree *t,
                       const char *path);

/* The number of the file that this one may be under another name, plus 1; or 0.
 * It is a hint: inodes are used again, and dates can be set. */
uint32_t hash_reuse_find(const struct hash_reuse *c,
                         const struct storage_stamp *stamp);

/* The same, unless its content is known to differ; for reports only. */
uint32_t hash_reuse_guess_renamed(const struct hash_reuse *c,
                                  const struct storage_stamp *stamp);

/* Whether the file was written within the last `quiet_ms`. */
bool hash_reuse_is_fresh(const struct hash_reuse *c,
                         const struct storage_stamp *stamp, int64_t quiet_ms);

/* Before `now` replaces the stamps of `r`: a file that is gone gets
 * storage_stamp_gone(), with a ctime only if it was intact. */
void hash_reuse_note_gone(const struct item_record *r,
                          struct storage_stamp *now);

/* Set `source` in the files whose hashes are known. True when the tree has the
 * item's files and no others, each with the stamp that is stored. */
bool hash_reuse_match(const struct hash_reuse *c, struct tree *t);

/* After hash_reuse_keep(): whether the tree has the item's entries. */
bool hash_reuse_is_same(const struct hash_reuse *c, const struct tree *t);

/* Does a version of `size` bytes need longer pieces? */
bool hash_reuse_is_outgrown(const struct hash_reuse *c, uint64_t size);
/* The piece layer of one of its files, for longer pieces; free(). */
uint8_t *hash_reuse_layer(const struct hash_reuse *c,
                          const struct manifest_file *f, uint32_t length);

/* A file of `t` that is recorded as the decay of one of the item's takes that
 * one's hashes, and is named as left out: before hashing by its stamp, or after
 * it by its `root`. False when the item has no entry for it. */
void hash_reuse_skip_decayed(const struct hash_reuse *c, struct tree *t,
                             size_t file);
bool hash_reuse_keep_decayed(const struct hash_reuse *c, struct tree *t,
                             size_t file, const uint8_t root[32]);

/* The pieces of `m`, the manifest of `t`, that fit; bitfield_free(). */
struct bitfield *hash_reuse_find_good(const struct hash_reuse *c,
                                      const struct tree *t,
                                      const struct manifest *m);

/* Is a file of the item neither in `t` nor held there? Files at or below the
 * paths in the set `expected` do not count. */
bool hash_reuse_misses_files(const struct hash_reuse *c, const struct tree *t,
                             const struct map *expected);

/* After tree_finish(): put back what lies at t->held, below a mount point
 * without its disk, or at `recent`. With that set (else NULL) nobody asked for
 * the version: unchanged files that moved below t->temporary stay too.
 * P2P_EVERIFY while files are being deleted, P2P_ERANGE when most have
 * vanished. */
int hash_reuse_keep(const struct hash_reuse *c, struct tree *t,
                    const struct map *recent, struct err *e);

#endif /* P2P_ENGINE_HASH_REUSE_H */
