/* SPDX-License-Identifier: MIT */
/* olditem: imports an item of release 0.1, which is a directory with these
 * files:
 *
 *   item             key = value: group, name, path, run or paused, signature
 *   info, layers     the manifest
 *   stamps           size, mtime, inode and device of each hashed file, and
 *                    the pieces that matched
 *   chosen           a bit for each file: whether it is selected
 *   receipt, peers   JSON; one address a line
 *   journal, leaves  as in the current format
 *   data/            of a removed item: the files that `undo` brings back
 */
#ifndef P2P_ENGINE_OLDITEM_H
#define P2P_ENGINE_OLDITEM_H

#include <stdbool.h>
#include <stdint.h>

/* The profile's directory for records that could not be upgraded. Each start
 * warns while it exists. */
#define OLDITEM_KEPT "not-upgraded"

struct err;
struct item_record;
struct profiledb;

/* Read the item in `directory` into the zeroed `r`. Returns 0 or an error code;
 * after a failure `r` has the parts that could be read. */
int olditem_read(const char *directory, const uint8_t hash[32],
                 struct item_record *r, struct err *e);

/* If the item's files are missing, remember the likely mount point of their
 * disk. */
void olditem_infer_mount(struct profiledb *db, const struct item_record *r);

/* Queue the item's database rows; none of its files is changed. Returns 0, or
 * an error code with `e` naming the item if possible. Import removed items
 * first, since one may have been downloaded again. */
int olditem_import(struct profiledb *db, const char *path,
                   const uint8_t hash[32], bool is_removed, struct err *e);

/* Move the parts that do not go into the database (journal, leaves and data/)
 * to their new paths. Call this once the item's rows are durable. Returns 0 or
 * an error code. */
int olditem_move_files(struct profiledb *db, const char *path,
                       const uint8_t hash[32], bool is_removed);

/* Delete the item's old files and its directory. Unknown files are kept, and
 * then so is the directory. */
void olditem_delete(const char *path);

#endif /* P2P_ENGINE_OLDITEM_H */
