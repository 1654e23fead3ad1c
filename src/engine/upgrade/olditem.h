/* SPDX-License-Identifier: MIT */
/* olditem: an item of release 0.1, a directory with these files:
 *
 *   item             key = value: group, name, place, wish, signature
 *   info, layers     the manifest
 *   stamps           of each file that was hashed, and the pieces that fitted
 *   chosen           a bit for each file
 *   receipt, peers   JSON; an address a line
 *   journal, leaves  as today
 *   data/            of a removed item, what 'undo' brings back
 */
#ifndef P2P_ENGINE_OLDITEM_H
#define P2P_ENGINE_OLDITEM_H

#include <stdbool.h>
#include <stdint.h>

#define OLDITEM_KEPT "not-upgraded" /* each start warns while it is there */

struct err;
struct item_record;
struct profiledb;

/* Fill the zeroed `r`; after a failure it has what could be read. */
int olditem_read(const char *directory, const uint8_t hash[32],
                 struct item_record *r, struct err *e);

/* If it is missing, remember the likely mount point of its disk. */
void olditem_infer_mount(struct profiledb *db, const struct item_record *r);

/* Queue its rows; no file is changed. `e` names the item if that is possible.
 * Removed items must come first: one may have been downloaded again. */
int olditem_import(struct profiledb *db, const char *path,
                   const uint8_t hash[32], bool is_removed, struct err *e);

/* When its rows are durable: move the files that stay files. */
int olditem_move_files(struct profiledb *db, const char *path,
                       const uint8_t hash[32], bool is_removed);

/* Unknown files stay, and the directory with them. */
void olditem_delete(const char *path);

#endif /* P2P_ENGINE_OLDITEM_H */
