/* SPDX-License-Identifier: MIT */
/* carry: what a tree that is shared takes over from an item that is here: the
 * hashes of unchanged files, and the entries that cannot be seen now. Workers.
 */
#ifndef P2P_ENGINE_CARRY_H
#define P2P_ENGINE_CARRY_H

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
    CARRY_VANISHED_MIN = 20 /* fewer files may vanish without a question */
};

struct carry {
    struct profiledb *db;
    struct item_record *record;
    struct map *paths;  /* local path -> struct manifest_file; filled at need */
    uint32_t *inodes;   /* a hash table of file numbers plus 1, half full */
    struct map *others; /* a set: links and directories */
    struct map *hidden; /* carry_keep(): file number plus 1 -> its new path */
};

/* NULL when its record is unreadable, or it is not complete. `parsed` (or NULL)
 * spares parsing if it is the item's manifest. */
struct carry *carry_load(struct profiledb *db, struct index_key key,
                         const struct manifest *parsed);
void carry_free(struct carry *c); /* NULL is allowed */

/* Has it this path, as an entry or as a directory? */
bool carry_has(const struct carry *c, const char *path);

/* May it have files that a scan left out, but that stay once published? */
bool carry_may_keep(const struct carry *c, const struct leftout *l);

/* Did the file have its listed content when its stamp was taken? */
bool carry_is_intact(const struct carry *c, uint32_t file);
struct tree_file *carry_add_file(const struct carry *c, struct tree *t,
                                 uint32_t file);
void carry_add_extra(const struct carry *c, struct tree *t, size_t extra);

/* Has it the entry at `path` below `top` under the same name, in a directory
 * that was renamed since? One unchanged file at or below it shows that. */
bool carry_has_moved(const struct carry *c, const char *top, const char *path);

/* The number of the file at this path of `t`, plus 1; or 0. */
uint32_t carry_at(const struct carry *c, const struct tree *t,
                  const char *path);

/* The number of the file that this one may be under another name, plus 1; or 0.
 * It is a hint: inodes are used again, and dates can be set. */
uint32_t carry_find(const struct carry *c, const struct storage_stamp *stamp);

/* The same, unless its content is known to differ; for reports only. */
uint32_t carry_guess_renamed(const struct carry *c,
                             const struct storage_stamp *stamp);

/* Whether the file was written within the last `quiet_ms`. */
bool carry_is_fresh(const struct carry *c, const struct storage_stamp *stamp,
                    int64_t quiet_ms);

/* Before `now` replaces the stamps of `r`: a file that is gone gets
 * storage_stamp_gone(), with a ctime only if it was intact. */
void carry_note_gone(const struct item_record *r, struct storage_stamp *now);

/* Set `source` in the files whose hashes are known. True when the tree has the
 * item's files and no others, each with the stamp that is stored. */
bool carry_match(const struct carry *c, struct tree *t);

/* After carry_keep(): would its manifest have the entries of the item's? */
bool carry_is_same(const struct carry *c, const struct tree *t);

/* Does a version of `size` bytes need longer pieces? */
bool carry_is_outgrown(const struct carry *c, uint64_t size);
/* The piece layer of one of its files, for longer pieces; free(). */
uint8_t *carry_layer(const struct carry *c, const struct manifest_file *f,
                     uint32_t length);

/* A file of `t` that is recorded as the decay of one of the item's takes that
 * one's hashes, and is named as left out: before hashing by its stamp, or after
 * it by its `root`. False when the item has no entry for it. */
void carry_skip_decayed(const struct carry *c, struct tree *t, size_t file);
bool carry_keep_decayed(const struct carry *c, struct tree *t, size_t file,
                        const uint8_t root[32]);

/* The pieces of `m`, the manifest of `t`, that fit; bitfield_free(). */
struct bitfield *carry_find_good(const struct carry *c, const struct tree *t,
                                 const struct manifest *m);

/* Is a file of the item neither in `t` nor held there? */
bool carry_misses_files(const struct carry *c, const struct tree *t);

/* After tree_finish(): put back what lies at t->held, below a mount point
 * without its disk, or at `recent`. With that set (else NULL) nobody asked for
 * the version: unchanged files that moved below t->temporary stay too.
 * P2P_EVERIFY while files are being deleted, P2P_ERANGE when most have
 * vanished. */
int carry_keep(const struct carry *c, struct tree *t, const struct map *recent,
               struct err *e);

#endif /* P2P_ENGINE_CARRY_H */
