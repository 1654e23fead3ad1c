/* SPDX-License-Identifier: MIT */
/* item: one copy of an item, as profile.db keeps it. COPY stands for the item
 * and the place (indexrow_copy_key()).
 *
 *   table      key      value
 *   items      COPY     its row of the index (indexrow.h)
 *   details    COPY     that row as the record has it, and the signature
 *              COPY c   a bit for each file, when not all were asked for
 *   manifests  COPY     info and layers, exact bytes
 *              DIGEST   a group's certificate, which is cut out of them
 *              COPY n   local names that are not those of the tree (layout.h)
 *   stamps     COPY     of each file that was hashed; which pieces fitted
 *   receipts   COPY     who gave each piece (receipt.h)
 *
 * An item of several pieces also has the files pieces/COPY.journal (journal.h)
 * and pieces/HASH.leaves (leaves.h), which the copies of a version share. A
 * removed copy has its rows in the table aside, and those files and its data in
 * removed/COPY/.
 *
 * Only a whole record gives a copy another version. Any other change
 * for a version that it no longer has is ignored.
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

/* Links and empty directories come with a choice of all files, except those
 * that its filter excludes. A bit for each that does not come; bitfield_free().
 */
struct bitfield *item_unchosen_extras(const struct item_record *r);

/* Is every file, link and empty directory chosen? */
bool item_is_whole(const struct item_record *r);
bool item_is_one_version(const struct item_record *a,
                         const struct item_record *b);

/* It becomes the record of a download that begins. */
void item_record_unfinish(struct item_record *r, enum item_mode mode);

/* Give a new record the key of its item and place. */
void item_set_key(struct item_record *r);
struct index_key item_key(const struct item_record *r);

/* Store it as a whole, in place of what its copy had. */
int item_save(struct profiledb *db, const struct item_record *r, struct err *e);

/* Store all but manifest, layout and what the row wishes; many stamps only if
 * they have changed. */
void item_update(struct profiledb *db, const struct item_record *r);

/* Only its row of the index, unless that is stored already. */
void item_save_row(struct profiledb *db, const struct index_row *row);

/* Only what the row wishes. False when it is not stored. */
bool item_save_wish(struct profiledb *db, const struct index_row *row);

/* Whether the stored row is marked INDEX_NOT_WANTED. Records lack that mark. */
bool item_is_unwanted(struct profiledb *db, struct index_key key);

/* In place of a damaged one. */
void item_save_manifest(struct profiledb *db, struct index_key key,
                        const struct manifest *m);

void item_save_receipt(struct profiledb *db, struct index_key key,
                       const uint8_t *receipt, size_t size);

/* Store all of it under `copy` instead, in place of what that had. 0 or
 * P2P_EIO. */
int item_move(struct profiledb *db, struct index_key key,
              const uint8_t copy[INDEX_HASH]);

void item_forget(struct profiledb *db, struct index_key key);
bool item_exists(struct profiledb *db, struct index_key key);

/* Has a copy this version? The first bytes of key->copy name the item
 * (xattr_tag_item()); the others are set. */
bool item_find_version(struct profiledb *db, struct index_key *key);

/* The row of each copy. Damaged ones are restored from the details, and told
 * through profiledb_report(). */
typedef void (*item_row_cb)(void *arg, const struct index_row *row);
int item_each_row(struct profiledb *db, item_row_cb found, void *arg,
                  struct err *e);

/* Damaged details and stamps are told too, and made up for. P2P_EVERIFY, with a
 * text that names the item, when its manifest or local names are lost.
 * P2P_EIO is no damage, and changes nothing; nor is P2P_EAGAIN, which says that
 * the copy has another version now. */
int item_load(struct profiledb *db, struct index_key key,
              struct item_record **out, struct err *e);

/* Whichever version is stored for a copy; or NULL. If that is `known` (may be
 * NULL), no manifest is parsed. */
struct item_record *item_load_at(struct profiledb *db,
                                 const uint8_t copy[INDEX_HASH],
                                 const struct manifest *known);

/* The same when its manifest is in memory, and need not be parsed. */
int item_load_with(struct profiledb *db, struct index_key key,
                   const struct manifest *m, struct item_record **out,
                   struct err *e);

/* Only the info bytes of its manifest, unparsed, and perhaps without the keys
 * from "ssl-cert" on. They lie in `*memory`, which is to be freed. */
int item_load_info(struct profiledb *db, struct index_key key, uint8_t **memory,
                   const uint8_t **info, size_t *size);

/* Only the chosen ones among its `files`. */
int item_load_choice(struct profiledb *db, struct index_key key, size_t files,
                     struct bitfield **out);

/* Only its selection, which is NULL after an error; selection_clear(). */
int item_load_selection(struct profiledb *db, struct index_key key,
                        struct file_selection **out);

/* Only its listing; 0 or a negative code. */
int item_load_listing(struct profiledb *db, struct index_key key,
                      struct listing *out);

/* Items that were removed and may come back. Workers.
 * item_take_back() gives P2P_EEXIST when the copy has a row again. */
struct item_aside {
    struct index_key key;
    int64_t since_ms; /* since 1970 */
};
void item_put_aside(struct profiledb *db, struct index_key key,
                    int64_t since_ms);
int item_take_back(struct profiledb *db, struct index_key key, struct err *e);
void item_drop_aside(struct profiledb *db, struct index_key key);
void item_move_aside(struct profiledb *db, const struct item_aside *one,
                     const uint8_t copy[INDEX_HASH]);
/* Set key->hash to the version that was removed from key->copy, if any was.
 * Returns its since_ms, or -1. */
int64_t item_find_aside(struct profiledb *db, struct index_key *key);
size_t item_list_aside(struct profiledb *db, struct item_aside **out);
int item_load_aside(struct profiledb *db, struct index_key key,
                    struct item_record **out, struct err *e);
/* Like item_update(), for a record from item_load_aside(). */
void item_update_aside(struct profiledb *db, const struct item_record *r);

/* "STATE/pieces/KEY.NAME" and "STATE/removed/KEY/NAME"; free(). */
char *item_file(const char *state_dir, const uint8_t key[32], const char *name);
char *item_aside_file(const char *state_dir, const uint8_t key[32],
                      const char *name);

/* Make the directory of item_file(), if `m` has such files. Worker. */
int item_make_directory(const char *state_dir, const struct manifest *m,
                        struct err *e);

#endif /* P2P_ENGINE_ITEM_H */
