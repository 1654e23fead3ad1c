/* SPDX-License-Identifier: MIT */
/* item_internal: the parts of a stored record; for item*.c alone. */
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

/* Stored in the keys of the tables aside and copies. */
enum item_part {
    ROW,
    DETAILS,
    CHOSEN,
    BLOCKED, /* of release 0.2: chosen files that the user has changed */
    MANIFEST,
    NAMES,
    STAMPS,
    RECEIPT,
    PARTS,
    SINCE = UINT8_MAX, /* when it lost its row, and its version */
};

/* Flags of the details. */
enum {
    IS_COMPLETE = 1,
    HAS_CHOICE = 2,
    HAS_NAMES = 4,
    HAS_BASE = 8, /* this and the next two are of release 0.2 */
    KEEPS_DELETED = 16,
    HAS_PART = 32,
    HAS_STAGING = 64,
    WAS_FURTHER = 256, /* of release 0.3 */
    HAS_PATTERNS = 512,
    HAS_FILTER = 1024,
};

/* The last two are the tables aside and copies. */
enum item_shelf { SHELF_ROWS, SHELF_ASIDE, SHELF_BASES };

struct stored {
    struct profiledb *db;
    struct index_key key;
    enum item_shelf shelf;
    struct profiledb_batch *batch; /* takes the changes */
    bool *has_failed;              /* set by a read that fails; or NULL */
};

int item_get(const struct stored *s, enum item_part part, uint8_t **value,
             size_t *size);
struct stored item_reading(struct profiledb *db, struct index_key key);
struct stored item_writing(struct profiledb *db, struct index_key key);
void item_drop(const struct stored *s, enum item_part part);
void item_put_record(const struct stored *s, const struct item_record *r,
                     const struct index_row *row, bool is_new);
void item_put_row(const struct stored *s, const struct index_row *row);
bool item_unpack_row(struct unpack *u, const uint8_t key[INDEX_HASH],
                     struct index_row *out);

/* Its row; the texts point into the result, which is to be freed. Or NULL. */
uint8_t *item_get_row(const struct stored *s, struct index_row *out);

/* Submit the batch, unless the copy has another version. Then it is freed, and
 * the result is false. */
bool item_commit(const struct stored *s);
void item_commit_version(const struct stored *s); /* in any case */

bool item_has_other_version(const struct stored *s);
bool item_has_part(const struct stored *s, enum item_part part);
int item_get_all(struct stored s, const struct manifest *known /* or NULL */,
                 struct item_record **out, struct err *e);
int item_put_all(const struct stored *s, const struct item_record *r,
                 struct err *e);
void item_put_changes(const struct stored *s, const struct item_record *r);
void item_copy_all(const struct stored *from, const struct stored *to);
void item_drop_all(const struct stored *s);
void item_put_since(const struct stored *s, int64_t since_ms);

/* Its journal and its leaves. */
void item_move_files(const struct stored *from, const struct stored *to);
void item_delete_files(const struct stored *s);

#endif /* P2P_ENGINE_ITEM_INTERNAL_H */
