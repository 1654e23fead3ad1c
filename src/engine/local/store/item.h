/* SPDX-License-Identifier: MIT */
/* item: one item this computer shares or downloads, as profile.db keeps it.
 *
 *   table      key      value
 *   items      HASH     its row of the index (indexrow.h)
 *   details    HASH     that row as the record has it, and the signature
 *              HASH c   a bit for each file, when not all were asked for
 *   manifests  HASH     info and layers, exact bytes
 *              DIGEST   a group's certificate, which is cut out of them
 *              HASH n   local names that are not those of the tree (layout.h)
 *   stamps     HASH     of each file that was hashed; which pieces fitted
 *   receipts   HASH     who gave each piece (receipt.h)
 *
 * An item of several pieces also has the files pieces/HASH.journal (journal.h)
 * and pieces/HASH.leaves (leaves.h). A removed item has its rows in the table
 * aside, and those files and its data in removed/HASH/.
 *
 * Any thread may call. No change waits for its commit (profiledb.h).
 */
#ifndef P2P_ENGINE_ITEM_H
#define P2P_ENGINE_ITEM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/store/itemrecord.h"

struct index_row;
struct item_layout;
struct profiledb;
struct manifest;
struct storage;
struct storage_stamp;
struct bitfield;
struct err;

/* The argument for storage_open_at() and its like. */
#define ITEM_SITE(r)                                                    \
    (&(struct storage_site){(r)->manifest, (r)->layout, (r)->directory, \
                            (r)->file_name, (r)->staging})

void item_record_free(struct item_record *r); /* NULL is allowed. */
struct item_record *item_record_copy(const struct item_record *r);
bool item_is_one_version(const struct item_record *a,
                         const struct item_record *b);

/* Store a new item as a whole, in place of one with its hash. */
int item_save(struct profiledb *db, const struct item_record *r, struct err *e);

/* Store all but manifest and layout; many stamps only if they have changed. */
void item_update(struct profiledb *db, const struct item_record *r);

/* Only its row of the index, unless that is stored already. */
void item_save_row(struct profiledb *db, const struct index_row *row);

/* In place of a damaged one. */
void item_save_manifest(struct profiledb *db, const struct manifest *m);

void item_forget(struct profiledb *db, const uint8_t hash[32]);
bool item_exists(struct profiledb *db, const uint8_t hash[32]);

/* The row of each item. Damaged ones are restored from the details, and told
 * through profiledb_report(). */
typedef void (*item_row_cb)(void *arg, const struct index_row *row);
int item_each_row(struct profiledb *db, item_row_cb found, void *arg,
                  struct err *e);

/* Damaged details and stamps are told too, and made up for. P2P_EVERIFY, with a
 * text that names the item, when its manifest or local names are lost.
 * P2P_EIO is no damage, and changes nothing. */
int item_load(struct profiledb *db, const uint8_t hash[32],
              struct item_record **out, struct err *e);

/* The same when its manifest is in memory, and need not be parsed. */
int item_load_with(struct profiledb *db, const struct manifest *m,
                   struct item_record **out, struct err *e);

/* Only its listing; 0 or a negative code. */
int item_load_listing(struct profiledb *db, const uint8_t hash[32],
                      struct listing *out);

/* Release 0.2 gave the version that an update replaces a row of its own: its
 * hash. P2P_ENOENT if this record is no such update. */
int item_load_old_base(struct profiledb *db, const uint8_t hash[32],
                       uint8_t base[32]);

/* Items that were removed and may come back. Workers.
 * item_take_back() gives P2P_EEXIST when the item is there again. */
struct item_aside {
    uint8_t hash[32];
    int64_t since_ms; /* since 1970 */
};
void item_put_aside(struct profiledb *db, const uint8_t hash[32],
                    int64_t since_ms);
int item_take_back(struct profiledb *db, const uint8_t hash[32], struct err *e);
void item_drop_aside(struct profiledb *db, const uint8_t hash[32]);
size_t item_list_aside(struct profiledb *db, struct item_aside **out);
int item_load_aside(struct profiledb *db, const uint8_t hash[32],
                    struct item_record **out, struct err *e);

/* "STATE/pieces/HASH.NAME" and "STATE/removed/HASH/NAME"; free(). */
char *item_file(const char *state_dir, const uint8_t hash[32],
                const char *name);
char *item_aside_file(const char *state_dir, const uint8_t hash[32],
                      const char *name);

/* Make the directory of item_file(), if `m` has such files. Worker. */
int item_make_directory(const char *state_dir, const struct manifest *m,
                        struct err *e);

#endif /* P2P_ENGINE_ITEM_H */
