/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/index/masschange_store.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* The first byte of this module's keys in the table `copies`. */
enum { NOTED = 'l', ROW = 'm', OPEN = 'n', ROOTS = 'o' };
enum { KEY = 1 + XATTR_TAG_ITEM };

static pthread_mutex_t writing = PTHREAD_MUTEX_INITIALIZER;

struct mass_key {
    uint8_t bytes[KEY];
};

static struct mass_key key_of(uint8_t kind, const struct listing *item)
{
    struct mass_key k = {{kind}};

    xattr_tag_item(item->group, item->by, item->name, k.bytes + 1);
    return k;
}

static void drop(struct profiledb *db, uint8_t kind, const struct listing *item)
{
    profiledb_delete(db, PROFILEDB_COPIES, key_of(kind, item).bytes, KEY);
}

static void pack_loss(struct buf *out, const struct mass_loss *l)
{
    pack_bytes(out, l->hash, sizeof l->hash);
    pack_number(out, l->lost);
    pack_number(out, l->all);
}

static void unpack_loss(struct unpack *u, struct mass_loss *l)
{
    size_t size;
    const uint8_t *hash = unpack_bytes(u, &size);

    if (size == sizeof l->hash) {
        memcpy(l->hash, hash, size);
    }
    l->lost = (uint32_t)unpack_number(u);
    l->all = (uint32_t)unpack_number(u);
}

static struct masschange_row parse(struct unpack u)
{
    struct masschange_row row = {0};

    unpack_into(&u, row.item.group, sizeof row.item.group);
    unpack_into(&u, row.item.by, sizeof row.item.by);
    unpack_into(&u, row.item.name, sizeof row.item.name);
    row.item.serial = unpack_number(&u);
    row.verdict.is_mass = unpack_number(&u) != 0;
    row.verdict.is_repair = unpack_number(&u) != 0;
    unpack_loss(&u, &row.verdict.way_back);
    row.floor = unpack_number(&u);
    row.slack = (uint32_t)unpack_number(&u);
    unpack_loss(&u, &row.held);
    row.since = (int64_t)unpack_number(&u);
    row.released = (int64_t)unpack_number(&u);
    row.is_open = unpack_number(&u) != 0;
    row.restored = unpack_number(&u);
    unpack_loss(&u, &row.noted);
    row.noted_until = (int64_t)unpack_number(&u);
    row.noted_slack = (uint32_t)unpack_number(&u);
    row.held.added = (uint32_t)unpack_number(&u);
    row.noted.added = (uint32_t)unpack_number(&u);
    row.may_be_work = unpack_number(&u) != 0;
    unpack_loss(&u, &row.tally);
    row.tally_since = unpack_number(&u);
    row.verdict.way_back.added = (uint32_t)unpack_number(&u);
    row.released_before = (int64_t)unpack_number(&u);
    row.is_still_restored = unpack_number(&u) != 0;
    return row;
}

bool masschange_store_load(struct profiledb *db, const struct listing *item,
                           struct masschange_row *out)
{
    uint8_t *value = NULL;
    size_t size = 0;
    const int rv = profiledb_get(db, PROFILEDB_COPIES, key_of(ROW, item).bytes,
                                 KEY, &value, &size);

    if (rv == 0) {
        *out = parse((struct unpack){value, size, false});
    } else {
        *out = (struct masschange_row){.item = *item};
        out->item.serial = 0;
    }
    free(value);
    return rv == 0 || rv == P2P_ENOENT;
}

/* A NULL `value` deletes the row. */
static void put(struct profiledb_batch *batch, uint8_t kind,
                const struct masschange_row *row, const struct buf *value)
{
    const struct mass_key key = key_of(kind, &row->item);

    if (value != NULL) {
        profiledb_batch_put(batch, PROFILEDB_COPIES, key.bytes, KEY,
                            buf_head(value), buf_length(value));
    } else {
        profiledb_batch_delete(batch, PROFILEDB_COPIES, key.bytes, KEY);
    }
}

/* An open or noted row is also stored under the prefix OPEN or NOTED, so that
 * those rows can be listed without reading all others. */
static void save(struct profiledb *db, const struct masschange_row *row)
{
    struct profiledb_batch *batch = profiledb_batch_new();
    struct buf b;

    buf_init(&b, PACK_MAX);
    pack_text(&b, row->item.group);
    pack_text(&b, row->item.by);
    pack_text(&b, row->item.name);
    pack_number(&b, row->item.serial);
    pack_number(&b, row->verdict.is_mass);
    pack_number(&b, row->verdict.is_repair);
    pack_loss(&b, &row->verdict.way_back);
    pack_number(&b, row->floor);
    pack_number(&b, row->slack);
    pack_loss(&b, &row->held);
    pack_number(&b, (uint64_t)row->since);
    pack_number(&b, (uint64_t)row->released);
    pack_number(&b, row->is_open);
    pack_number(&b, row->restored);
    pack_loss(&b, &row->noted);
    pack_number(&b, (uint64_t)row->noted_until);
    pack_number(&b, row->noted_slack);
    pack_number(&b, row->held.added);
    pack_number(&b, row->noted.added);
    pack_number(&b, row->may_be_work);
    pack_loss(&b, &row->tally);
    pack_number(&b, row->tally_since);
    pack_number(&b, row->verdict.way_back.added);
    pack_number(&b, (uint64_t)row->released_before);
    pack_number(&b, row->is_still_restored);
    put(batch, ROW, row, &b);
    put(batch, OPEN, row, row->is_open ? &b : NULL);
    put(batch, NOTED, row, row->noted_until != 0 ? &b : NULL);
    profiledb_submit(db, batch);
    buf_close(&b);
}

bool masschange_store_save(struct profiledb *db,
                           const struct masschange_row *row, bool was_open)
{
    struct masschange_row stored;

    pthread_mutex_lock(&writing);
    masschange_store_load(db, &row->item, &stored);
    if (stored.is_open == was_open) {
        save(db, row);
    }
    pthread_mutex_unlock(&writing);
    return stored.is_open == was_open;
}

struct mass_walk {
    masschange_store_cb found;
    void *arg;
};

static void visit(void *walk, const struct profiledb_row *stored)
{
    const struct mass_walk *w = walk;

    if (!stored->is_damaged && stored->key_size == KEY) {
        const struct masschange_row row =
            parse((struct unpack){stored->value, stored->size, false});

        w->found(w->arg, &row);
    }
}

static void each(struct profiledb *db, uint8_t kind, struct mass_walk w)
{
    (void)profiledb_each(db, PROFILEDB_COPIES, &kind, 1, visit, &w);
}

void masschange_store_each_open(struct profiledb *db, masschange_store_cb found,
                                void *arg)
{
    each(db, OPEN, (struct mass_walk){found, arg});
}

void masschange_store_each_noted(struct profiledb *db,
                                 masschange_store_cb found, void *arg)
{
    each(db, NOTED, (struct mass_walk){found, arg});
}

void masschange_store_answer(struct profiledb *db, const struct listing *item)
{
    struct masschange_row row;

    pthread_mutex_lock(&writing);
    masschange_store_load(db, item, &row);
    if (row.is_open || row.noted_until != 0) {
        row.released = row.is_open ? clock_wall() : row.released;
        row.is_open = false;
        row.noted_until = 0;
        row.floor = row.item.serial;
        row.slack = row.tally.lost = 0;
        save(db, &row);
    }
    pthread_mutex_unlock(&writing);
}

void masschange_store_note_restored(struct profiledb *db,
                                    const struct listing *item,
                                    const uint8_t hash[32])
{
    struct masschange_row row;

    pthread_mutex_lock(&writing);
    masschange_store_load(db, item, &row);
    if (row.is_open || row.noted_until != 0) {
        const struct mass_loss *loss = row.is_open ? &row.held : &row.noted;

        row.restored =
            memcmp(hash, loss->hash, sizeof loss->hash) == 0 ? item->serial : 0;
        row.is_still_restored = row.is_open && row.restored != 0;
        if (row.is_still_restored) {
            row.released = clock_wall();
        }
        save(db, &row);
    }
    pthread_mutex_unlock(&writing);
}

void masschange_store_end_restored(struct profiledb *db,
                                   const struct listing *item)
{
    struct masschange_row row;

    pthread_mutex_lock(&writing);
    masschange_store_load(db, item, &row);
    if (row.is_still_restored) {
        row.is_still_restored = false;
        save(db, &row);
    }
    pthread_mutex_unlock(&writing);
}

bool masschange_store_holds(const struct masschange_row *row)
{
    const bool is_back =
        row->is_still_restored && row->restored >= row->item.serial;

    return row->is_open && !is_back;
}

void masschange_store_save_roots(struct profiledb *db,
                                 const struct listing *item,
                                 const struct manifest *m)
{
    uint8_t(*roots)[MASSCHANGE_STORE_ROOT] =
        mem_calloc(m->file_count + 1, sizeof *roots);

    for (size_t i = 0; i < m->file_count; i++) {
        memcpy(roots[i], m->files[i].root, MASSCHANGE_STORE_ROOT);
    }
    profiledb_put(db, PROFILEDB_COPIES, key_of(ROOTS, item).bytes, KEY, roots,
                  m->file_count * sizeof *roots);
    free(roots);
}

struct map *masschange_store_load_roots(struct profiledb *db,
                                        const struct listing *item)
{
    struct map *roots;
    uint8_t *value = NULL;
    size_t size = 0;

    if (profiledb_get(db, PROFILEDB_COPIES, key_of(ROOTS, item).bytes, KEY,
                      &value, &size) < 0) {
        return NULL;
    }
    roots = map_new();
    for (size_t at = 0; at + MASSCHANGE_STORE_ROOT <= size;
         at += MASSCHANGE_STORE_ROOT) {
        (void)map_put(roots, value + at, MASSCHANGE_STORE_ROOT, roots);
    }
    free(value);
    return roots;
}

struct mass_expiry {
    struct profiledb *db;
    int64_t before, period_s;
};

static void expire(void *expiry, const struct masschange_row *row)
{
    const struct mass_expiry *x = expiry;

    if (!row->is_open && row->released + x->period_s < x->before &&
        row->noted_until < x->before && (int64_t)row->item.serial < x->before) {
        drop(x->db, NOTED, &row->item);
        drop(x->db, ROOTS, &row->item);
        drop(x->db, ROW, &row->item);
    }
}

void masschange_store_expire(struct profiledb *db, int64_t before,
                             int64_t period_s)
{
    each(db, ROW,
         (struct mass_walk){expire,
                            &(struct mass_expiry){db, before, period_s}});
}
