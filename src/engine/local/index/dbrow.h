/* SPDX-License-Identifier: MIT */
/* dbrow: the tables of profile.db, and the types that describe a row. Every
 * table maps binary keys to binary values. */
#ifndef P2P_ENGINE_DBROW_H
#define P2P_ENGINE_DBROW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* X(constant, name, has large values). A table's position in this list is part
 * of its rows' checksums, so add new tables at the end. */
#define PROFILEDB_TABLE_LIST(X)     \
    X(META, "meta", false)          \
    X(ITEMS, "items", false)        \
    X(DETAILS, "details", true)     \
    X(MANIFESTS, "manifests", true) \
    X(STAMPS, "stamps", true)       \
    X(RECEIPTS, "receipts", true)   \
    X(ASIDE, "aside", true)         \
    X(ORDERS, "orders", true)       \
    X(CATALOGS, "catalogs", true)   \
    X(SERIALS, "serials", false)    \
    X(VISITS, "visits", true)       \
    X(NOTES, "notes", true)         \
    X(LIMITS, "limits", true)       \
    X(SERVED, "served", true)       \
    X(MEMBERS, "members", false)    \
    X(FILES, "files", true)         \
    X(FOLLOWS, "follows", true)     \
    X(WATCHED, "watched", true)     \
    X(TRASH, "trash", true)         \
    X(PLANS, "plans", true)         \
    X(COPIES, "copies", true)

enum profiledb_table {
#define PROFILEDB_CONSTANT(constant, name, is_large) PROFILEDB_##constant,
    PROFILEDB_TABLE_LIST(PROFILEDB_CONSTANT)
#undef PROFILEDB_CONSTANT
        PROFILEDB_TABLES
};

struct profiledb_row {
    /* Borrowed. Both are NUL-terminated in a row from profiledb_each(). */
    const uint8_t *key, *value;
    size_t key_size, size;
    bool is_damaged; /* the key or the value is not what was stored */
};

/* Borrowed bytes that are inserted into a row's value at the offset `at` when
 * the row is written. This avoids copying a large manifest. */
struct profiledb_insert {
    const uint8_t *data;
    size_t size, at;
    /* Called, on any thread, when `data` is no longer needed. */
    void (*release)(void *owner);
    void *owner;
};

#endif /* P2P_ENGINE_DBROW_H */
