/* SPDX-License-Identifier: MIT */
/* item_internal: the parts of a stored record; for item*.c alone. */
#ifndef P2P_ENGINE_ITEM_INTERNAL_H
#define P2P_ENGINE_ITEM_INTERNAL_H

#include <stdbool.h>
#include <stdint.h>

struct err;
struct item_record;
struct manifest;
struct profiledb;
struct profiledb_batch;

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

/* The last two are the tables aside and copies. */
enum item_shelf { SHELF_ROWS, SHELF_ASIDE, SHELF_BASES };

struct stored {
    struct profiledb *db;
    const uint8_t *hash;    /* its key */
    const uint8_t *version; /* the same, but for a base */
    enum item_shelf shelf;
    struct profiledb_batch *batch; /* takes the changes */
    bool *has_failed;              /* set by a read that fails; or NULL */
};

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
