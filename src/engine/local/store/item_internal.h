/* SPDX-License-Identifier: MIT */
/* item_internal: access to the parts of a stored record, each of which is a row
 * of profile.db (see item.h). Only for item*.c. */
#ifndef P2P_ENGINE_ITEM_INTERNAL_H
#define P2P_ENGINE_ITEM_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct err;
struct item_record;
struct manifest;
struct profiledb;
struct profiledb_batch;
struct unpack;

enum item_part {
    ROW,
    DETAILS,
    CHOSEN,
    MANIFEST,
    NAMES,
    STAMPS,
    RECEIPT,
    PARTS,
    SINCE = UINT8_MAX, /* when it was removed or became a base; its version */
};

/* Flags stored in the part DETAILS. The gaps are in upgrade/oldrows.c. */
enum {
    IS_COMPLETE = 1,
    HAS_CHOICE = 2,
    HAS_NAMES = 4,
    HAS_STAGING = 64,
    HAS_SELECTION = 2048, /* always with HAS_CHOICE */
};

/* Where a record is stored: as a current copy, as a removed one (table
 * `aside`), or as a base (table `copies`). */
enum item_shelf { SHELF_ROWS, SHELF_ASIDE, SHELF_BASES };

/* The address of one stored record, for reading or writing its parts. */
struct stored {
    struct profiledb *db;
    struct index_key key;
    enum item_shelf shelf;
    struct profiledb_batch *batch; /* collects the changes; NULL to only read */
    bool *has_failed;              /* set when a read gives P2P_EIO; or NULL */
};

/* Read one part; free() `*value`, which is NULL after an error. Returns as
 * profiledb_get(). */
int item_get(const struct stored *s, enum item_part part, uint8_t **value,
             size_t *size);
/* The address of a current copy. item_writing() adds a new batch, which the
 * caller must commit or free. */
struct stored item_reading(struct profiledb *db, struct index_key key);
struct stored item_writing(struct profiledb *db, struct index_key key);
void item_drop(const struct stored *s, enum item_part part);
/* Write the details, and the chosen files and stamps if `r` has them. Without
 * `is_new`, stamps are written only for a complete copy, and a long list of
 * them only if it has changed. */
void item_put_record(const struct stored *s, const struct item_record *r,
                     const struct index_row *row, bool is_new);
void item_put_row(const struct stored *s, const struct index_row *row);
bool item_unpack_row(struct unpack *u, const uint8_t key[INDEX_HASH],
                     struct index_row *out);

/* Read the part ROW into `out`. Returns the buffer that its strings point into
 * (free()), or NULL if the row is missing or unreadable. */
uint8_t *item_get_row(const struct stored *s, struct index_row *out);

/* Submit the batch and return true. If the copy's current row is of another
 * version than s->key, free the batch instead and return false. */
bool item_commit(const struct stored *s);
/* Submit the batch without that check, to give the copy another version. */
void item_commit_version(const struct stored *s);

bool item_has_other_version(const struct stored *s);
/* Whether the part exists. One that is damaged or unreadable counts too. */
bool item_has_part(const struct stored *s, enum item_part part);
/* Like item_load_with(), but for any shelf. */
int item_get_all(struct stored s, const struct manifest *known /* or NULL */,
                 struct item_record **out, struct err *e);
/* Write all of `r` in place of what was stored. Returns 0, or P2P_ETOOBIG if
 * its local names are too large. */
int item_put_all(const struct stored *s, const struct item_record *r,
                 struct err *e);
/* Write what item_update() stores. */
void item_put_changes(const struct stored *s, const struct item_record *r);
void item_copy_all(const struct stored *from, const struct stored *to);
void item_drop_all(const struct stored *s);
void item_put_since(const struct stored *s, int64_t since_ms);

/* Move or delete the copy's journal and its file of Merkle leaves. Files that a
 * current copy still uses stay. */
void item_move_files(const struct stored *from, const struct stored *to);
void item_delete_files(const struct stored *s);

#endif /* P2P_ENGINE_ITEM_INTERNAL_H */
