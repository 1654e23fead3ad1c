/* SPDX-License-Identifier: MIT */
/* The old layouts are spelled out here, since the running code has forgotten
 * them. Damaged rows are left to item_read.c, which reports and repairs them.
 */
#include "config.h"

#include "engine/upgrade/oldrows.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/staging.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/upgrade/oldselections.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

/* An index row begins with these numbers. The hash follows them. */
enum { ROW_STATE = 0, ROW_PAUSED = 1, ROW_FLAGS = 3, ROW_NUMBERS = 24 };
enum {
    ROW_HAS_REUSED = 64, /* one more number */
    ROW_HAS_HASH = 1024,
};

/* The flags of a record's details. */
enum {
    IS_COMPLETE = 1,
    HAS_CHOICE = 2,
    HAS_BASE = 8, /* release 0.2; it stays until oldupdates.c has read it */
    KEEPS_DELETED = 16,
    HAS_PART = 32,
    HAS_STAGING = 64,
    WAS_FURTHER = 256, /* release 0.3 had the role here, not in the row */
    /* Releases up to 0.9 stored a selection in these two parts. */
    HAS_PATTERNS = 512,
    HAS_FILTER = 1024,
    HAS_SELECTION = 2048,
};

/* In the tables `aside` and `copies`, a key begins with one of these. */
enum old_part { ROW, DETAILS, CHOSEN, BLOCKED, SINCE = UINT8_MAX };

enum { KEY_MAX = INDEX_HASH + 1 };

struct row_conversion {
    struct profiledb *db;
    /* PROFILEDB_ASIDE, PROFILEDB_COPIES, or PROFILEDB_ITEMS for the current
     * copies, whose parts are in several tables. */
    enum profiledb_table shelf;
    bool has_read_error;
};

struct address {
    enum profiledb_table table;
    uint8_t key[KEY_MAX];
    size_t size;
};

struct details {
    const uint8_t *row;
    size_t row_size;
    uint64_t flags;
    const uint8_t *listing; /* the packed entries, signer and signature */
    size_t listing_size;
    struct unpack rest;
};

/* ---- Parts of a record -------------------------------------------------- */

static struct address address_of(const struct row_conversion *c,
                                 const uint8_t copy[INDEX_HASH],
                                 enum old_part part)
{
    struct address a = {
        .table = c->shelf, .key = {(uint8_t)part}, .size = KEY_MAX};

    if (c->shelf != PROFILEDB_ITEMS) {
        memcpy(a.key + 1, copy, INDEX_HASH);
        return a;
    }
    a.table = part == ROW ? PROFILEDB_ITEMS : PROFILEDB_DETAILS;
    memcpy(a.key, copy, INDEX_HASH);
    if (part == CHOSEN || part == BLOCKED) {
        a.key[INDEX_HASH] = part == CHOSEN ? 'c' : 'b';
    } else {
        a.size = INDEX_HASH;
    }
    return a;
}

/* Returns the value of a part (free()), or NULL if it cannot be read. */
static uint8_t *get(struct row_conversion *c, const uint8_t copy[INDEX_HASH],
                    enum old_part part, size_t *size)
{
    const struct address a = address_of(c, copy, part);
    uint8_t *value = NULL;

    *size = 0;
    if (profiledb_get(c->db, a.table, a.key, a.size, &value, size) == P2P_EIO) {
        c->has_read_error = true;
    }
    return value;
}

/* Nothing is written after a read error, because the value may be wrong. */
static void put(const struct row_conversion *c, const uint8_t copy[INDEX_HASH],
                enum old_part part, const void *value, size_t size)
{
    const struct address a = address_of(c, copy, part);

    if (!c->has_read_error) {
        profiledb_put(c->db, a.table, a.key, a.size, value, size);
    }
}

/* A base, and a removed copy since 0.4, have their version in SINCE. Any other
 * old record is stored under it. */
static void read_version(struct row_conversion *c,
                         const uint8_t copy[INDEX_HASH],
                         uint8_t out[INDEX_HASH])
{
    const bool is_current = c->shelf == PROFILEDB_ITEMS;
    struct unpack u = {0};
    uint8_t *value = get(c, copy, is_current ? ROW : SINCE, &u.left);
    struct index_row row;
    size_t size = 0;
    const uint8_t *hash = NULL;

    u.at = value;
    if (!is_current) {
        (void)unpack_number(&u);
        hash = unpack_bytes(&u, &size);
    } else if (value != NULL && indexrow_decode(copy, value, u.left, &row)) {
        hash = row.hash;
        size = INDEX_HASH;
    }
    memcpy(out, size == INDEX_HASH ? hash : copy, INDEX_HASH);
    free(value);
}

/* ---- Index rows --------------------------------------------------------- */

static bool is_old_row(const uint8_t *value, size_t size)
{
    struct unpack u = {.at = value, .left = size};

    for (int i = 0; i < ROW_FLAGS; i++) {
        (void)unpack_number(&u);
    }
    return (unpack_number(&u) & ROW_HAS_HASH) == 0;
}

bool oldrows_convert_row(const uint8_t *value, size_t size,
                         const uint8_t hash[INDEX_HASH], struct buf *out)
{
    struct unpack u = {.at = value, .left = size};
    uint64_t n[ROW_NUMBERS + 1];
    size_t count = 0;

    if (!is_old_row(value, size)) {
        return buf_append(out, value, size) == 0;
    }
    while (count < ROW_NUMBERS) {
        n[count++] = unpack_number(&u);
    }
    if ((n[ROW_FLAGS] & ROW_HAS_REUSED) != 0) {
        n[count++] = unpack_number(&u);
    }
    if (n[ROW_STATE] == 0) { /* a pending download of release 0.2 */
        n[ROW_STATE] = INDEX_INCOMPLETE;
    }
    n[ROW_PAUSED] = n[ROW_PAUSED] != 0; /* 2 was "stopped" */
    n[ROW_FLAGS] |= ROW_HAS_HASH;
    pack_numbers(out, n, count);
    (void)buf_append(out, hash, INDEX_HASH);
    return !u.has_failed && buf_append(out, u.at, u.left) == 0;
}

static void convert_row(struct row_conversion *c,
                        const uint8_t copy[INDEX_HASH],
                        const struct profiledb_row *stored)
{
    uint8_t hash[INDEX_HASH];
    struct buf row;

    if (stored->is_damaged || !is_old_row(stored->value, stored->size)) {
        return;
    }
    read_version(c, copy, hash);
    buf_init(&row, PACK_MAX);
    if (oldrows_convert_row(stored->value, stored->size, hash, &row)) {
        put(c, copy, ROW, buf_head(&row), buf_length(&row));
    }
    buf_close(&row);
}

static void make_secondary(struct row_conversion *c,
                           const uint8_t copy[INDEX_HASH])
{
    struct index_row row;
    size_t size;
    uint8_t *old = get(c, copy, ROW, &size), *value;

    if (old != NULL && indexrow_decode(copy, old, size, &row)) {
        row.role = INDEX_FURTHER;
        value = indexrow_encode(&row, &size);
        put(c, copy, ROW, value, size);
        free(value);
    }
    free(old);
}

/* ---- Details ------------------------------------------------------------ */

static bool parse_details(const uint8_t *value, size_t size, struct details *d)
{
    struct unpack u = {.at = value, .left = size};

    d->row = unpack_bytes(&u, &d->row_size);
    d->flags = unpack_number(&u);
    d->listing = u.at;
    (void)unpack_number(&u);
    (void)unpack_text(&u);
    (void)unpack_text(&u);
    d->listing_size = (size_t)(u.at - d->listing);
    d->rest = u;
    return !u.has_failed;
}

static bool lacks_staging(const struct details *d)
{
    return (d->flags & (IS_COMPLETE | HAS_STAGING)) == 0;
}

/* Releases up to 0.2 stored no name: they downloaded into "NAME.part". An
 * update that had not made that yet gets today's name. */
static void pack_staging(struct buf *out, uint64_t flags,
                         const struct index_row *row)
{
    char *name =
        (flags & (HAS_BASE | HAS_PART)) == HAS_BASE
            ? staging_name(row->file_name, row->group_id, row->by, row->name)
            : staging_plain_name(row->file_name);

    pack_text(out, name);
    pack_number(out, (flags & KEEPS_DELETED) != 0 ? ITEM_FOLLOW : ITEM_FETCH);
    free(name);
}

static bool has_old_selection(const struct details *d)
{
    return (d->flags & (HAS_CHOICE | HAS_PATTERNS | HAS_FILTER)) != 0 &&
           (d->flags & HAS_SELECTION) == 0;
}

/* Appends the last fields, with the old parts of the selection as one. */
static void pack_with_selection(struct buf *out, const struct details *d)
{
    struct unpack u = d->rest;
    const char *patterns = NULL;
    struct file_selection *s = NULL;

    if ((d->flags & HAS_STAGING) != 0) {
        pack_text(out, unpack_text(&u));
        pack_number(out, unpack_number(&u));
    }
    if ((d->flags & HAS_PATTERNS) != 0) {
        patterns = unpack_text(&u);
    }
    if ((d->flags & HAS_FILTER) != 0) {
        s = selection_parse(unpack_text(&u));
    }
    oldselections_add_patterns(&s, patterns);
    selection_pack(out, s);
    selection_clear(&s);
    (void)buf_append(out, u.at, u.left);
}

static void put_details(struct row_conversion *c, const struct details *d,
                        const struct index_row *row)
{
    uint64_t flags =
        d->flags & ~(uint64_t)(KEEPS_DELETED | HAS_PART | WAS_FURTHER |
                               HAS_PATTERNS | HAS_FILTER);
    size_t size;
    uint8_t *encoded = indexrow_encode(row, &size);
    struct buf out;

    if (lacks_staging(d)) {
        flags |= HAS_STAGING;
    }
    if (has_old_selection(d)) {
        flags |= HAS_SELECTION;
    }
    buf_init(&out, PACK_MAX);
    pack_bytes(&out, encoded, size);
    pack_number(&out, flags);
    (void)buf_append(&out, d->listing, d->listing_size);
    if (lacks_staging(d)) {
        pack_staging(&out, d->flags, row);
    }
    if (has_old_selection(d)) {
        pack_with_selection(&out, d);
    } else {
        (void)buf_append(&out, d->rest.at, d->rest.left);
    }
    put(c, row->copy, DETAILS, buf_head(&out), buf_length(&out));
    buf_close(&out);
    free(encoded);
}

static bool are_old_details(const struct details *d)
{
    return is_old_row(d->row, d->row_size) || lacks_staging(d) ||
           has_old_selection(d) || (d->flags & WAS_FURTHER) != 0;
}

static void convert_details(struct row_conversion *c,
                            const uint8_t copy[INDEX_HASH],
                            const struct profiledb_row *stored)
{
    uint8_t hash[INDEX_HASH];
    struct index_row row;
    struct details d;
    struct buf value;

    if (stored->is_damaged || !parse_details(stored->value, stored->size, &d) ||
        !are_old_details(&d)) {
        return;
    }
    read_version(c, copy, hash);
    buf_init(&value, PACK_MAX);
    if (oldrows_convert_row(d.row, d.row_size, hash, &value) &&
        indexrow_decode(copy, buf_head(&value), buf_length(&value), &row)) {
        if ((d.flags & WAS_FURTHER) != 0) {
            row.role = INDEX_FURTHER;
            make_secondary(c, copy); /* first, in case of a kill */
        }
        put_details(c, &d, &row);
    }
    buf_close(&value);
}

int oldrows_read_base(struct profiledb *db, struct index_key key,
                      uint8_t base[INDEX_HASH])
{
    uint8_t *value = NULL;
    struct details d;
    size_t size = 0;
    int rv = profiledb_get(db, PROFILEDB_DETAILS, key.copy, INDEX_HASH, &value,
                           &size);

    if (rv == 0 &&
        (!parse_details(value, size, &d) || (d.flags & HAS_BASE) == 0)) {
        rv = P2P_ENOENT;
    }
    if (rv == 0) {
        const uint8_t *hash;

        if ((d.flags & HAS_STAGING) != 0) {
            (void)unpack_text(&d.rest);
            (void)unpack_number(&d.rest);
        }
        if ((d.flags & HAS_SELECTION) != 0) {
            (void)unpack_text(&d.rest);
        }
        hash = unpack_bytes(&d.rest, &size);
        memcpy(base, size == INDEX_HASH ? hash : key.hash, INDEX_HASH);
    }
    free(value);
    return rv;
}

/* ---- Selected files ----------------------------------------------------- */

/* Release 0.2 moved a selected file that the user had changed from CHOSEN to
 * BLOCKED. Both are bitfields. */
static void convert_blocked(struct row_conversion *c,
                            const uint8_t copy[INDEX_HASH],
                            const struct profiledb_row *blocked)
{
    const struct address a = address_of(c, copy, BLOCKED);
    size_t size;
    uint8_t *chosen = get(c, copy, CHOSEN, &size);
    struct unpack u = {.at = blocked->value, .left = blocked->size};
    size_t bytes;
    const uint8_t *bits = unpack_bytes(&u, &bytes);

    if (blocked->is_damaged) {
        profiledb_report(c->db, "%s",
                         _("a list of selected files was damaged; files that "
                           "you have changed may need selecting again"));
    } else if (chosen != NULL && size == blocked->size) {
        for (size_t i = 0; i < bytes; i++) {
            chosen[size - bytes + i] |= bits[i];
        }
        put(c, copy, CHOSEN, chosen, size);
    }
    if (!c->has_read_error) {
        profiledb_delete(c->db, a.table, a.key, a.size);
    }
    free(chosen);
}

/* ---- The walk ----------------------------------------------------------- */

static void visit_current_row(void *conversion, const struct profiledb_row *r)
{
    if (r->key_size == INDEX_HASH) {
        convert_row(conversion, r->key, r);
    }
}

static void visit_current_details(void *conversion,
                                  const struct profiledb_row *r)
{
    if (r->key_size == INDEX_HASH) {
        convert_details(conversion, r->key, r);
    } else if (r->key_size == KEY_MAX && r->key[INDEX_HASH] == 'b') {
        convert_blocked(conversion, r->key, r);
    }
}

static void visit_shelved(void *conversion, const struct profiledb_row *r)
{
    if (r->key_size != KEY_MAX) {
        return;
    }
    if (r->key[0] == ROW) {
        convert_row(conversion, r->key + 1, r);
    } else if (r->key[0] == DETAILS) {
        convert_details(conversion, r->key + 1, r);
    } else {
        convert_blocked(conversion, r->key + 1, r);
    }
}

static void walk(struct row_conversion *c, enum profiledb_table table,
                 const uint8_t *part /* or NULL */, profiledb_visit_cb visit)
{
    if (profiledb_each(c->db, table, part, part != NULL, visit, c) < 0) {
        c->has_read_error = true;
    }
}

int oldrows_convert(struct profile *p, struct err *e)
{
    static const enum profiledb_table shelves[] = {PROFILEDB_ASIDE,
                                                   PROFILEDB_COPIES};
    static const uint8_t parts[] = {ROW, DETAILS, BLOCKED}; /* rows first */
    struct row_conversion c = {.db = profile_db(p), .shelf = PROFILEDB_ITEMS};

    walk(&c, PROFILEDB_ITEMS, NULL, visit_current_row);
    walk(&c, PROFILEDB_DETAILS, NULL, visit_current_details);
    for (size_t i = 0; i < sizeof shelves / sizeof shelves[0]; i++) {
        c.shelf = shelves[i];
        for (size_t n = 0; n < sizeof parts; n++) {
            walk(&c, c.shelf, &parts[n], visit_shelved);
        }
    }
    return c.has_read_error ? upgrade_step_unreadable(c.db, e) : 0;
}
