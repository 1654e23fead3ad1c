/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/copydb.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/map.h"
#include "util/mem.h"

struct copydb {
    struct map *accounts; /* user id -> its slots */
    struct map *items;    /* hash -> struct copydb_item */
    struct map *changed;
    size_t entries, entries_max;
    struct copydb_computer *largest; /* slots of the account with the most */
    size_t largest_floor; /* below so many entries it is searched anew */
    uint32_t cursor;      /* in its items: where the last one was evicted */
    int64_t now, aged, stored;
    uint64_t mark;
    copydb_change_cb *on_change;
    void *arg;
};

struct copydb *copydb_new(size_t entries_max, copydb_change_cb *on_change,
                          void *arg)
{
    const struct copydb db = {.accounts = map_new(),
                              .items = map_new(),
                              .changed = map_new(),
                              .entries_max = entries_max,
                              .on_change = on_change,
                              .arg = arg};

    return mem_dup(&db, sizeof db);
}

static void slots_free(void *value)
{
    struct copydb_computer *slots = value;

    for (size_t i = 0; i < COPYDB_COMPUTERS; i++) {
        joined_close(&slots[i].items);
    }
    free(slots);
}

static void item_free(void *value)
{
    free(((struct copydb_item *)value)->holders);
    free(value);
}

void copydb_free(struct copydb *db)
{
    map_free(db->accounts, slots_free);
    map_free(db->items, item_free);
    map_free(db->changed, NULL);
    free(db);
}

void copydb_touch(struct copydb *db, struct copydb_computer *c)
{
    const uintptr_t key = (uintptr_t)c;

    map_put(db->changed, &key, sizeof key, c);
}

static void note_entry(struct copydb *db, struct copydb_computer *c,
                       const struct copydb_item *i)
{
    if (!c->has_new_items) {
        c->has_new_items = true;
        copydb_touch(db, c);
    }
    db->on_change(db->arg, i->hash);
}

/* ---- Items -------------------------------------------------------------- */

/* The last holder frees the item. */
static void release(struct copydb *db, struct copydb_computer *c,
                    struct copydb_item *i)
{
    uint32_t at;

    if (i == NULL || !joined_get(&c->items, i, &at)) {
        return;
    }
    i->holders[at] = i->holders[--i->count];
    joined_put(&i->holders[at]->items, i, at);
    joined_remove(&c->items, i);
    db->entries--;
    note_entry(db, c, i);
    if (i->count == 0) {
        item_free(map_remove(db->items, i->hash, COPYDB_HASH));
    }
}

static size_t entries_of(const struct copydb_computer *slots)
{
    size_t sum = 0;

    for (size_t k = 0; slots != NULL && k < COPYDB_COMPUTERS; k++) {
        sum += slots[k].items.count;
    }
    return sum;
}

static void note_size(struct copydb *db, struct copydb_computer *slots)
{
    const size_t size = entries_of(slots);

    if (size >= entries_of(db->largest)) {
        db->largest = slots;
        db->largest_floor = size - size / 16;
    }
}

/* The accounts are walked only after the largest has shrunk by a sixteenth. */
static struct copydb_computer *find_largest(struct copydb *db)
{
    struct copydb_computer *slots;
    size_t cursor = 0;

    if (entries_of(db->largest) < db->largest_floor) {
        while ((slots = map_next(db->accounts, &cursor, NULL, NULL)) != NULL) {
            note_size(db, slots);
        }
    }
    return db->largest;
}

/* Max-min fairness: the largest account loses an entry of the computer that it
 * has not used for longest, unless the account of `c` would then be larger. */
static bool make_room(struct copydb *db, const struct copydb_computer *c)
{
    struct copydb_computer *slots = find_largest(db), *oldest = NULL;
    struct copydb_item *i;
    uint32_t at;

    for (size_t k = 0; k < COPYDB_COMPUTERS; k++) {
        if (slots[k].items.count > 0 &&
            (oldest == NULL || slots[k].heard < oldest->heard)) {
            oldest = &slots[k];
        }
    }
    if (oldest == NULL || entries_of(c - c->slot) + 1 >= entries_of(slots)) {
        return false;
    }
    while ((i = joined_next(&oldest->items, &db->cursor, &at)) == NULL) {
        db->cursor = 0;
    }
    release(db, oldest, i);
    return true;
}

static void hold(struct copydb *db, struct copydb_computer *c,
                 struct copydb_item *i, const uint8_t *hash)
{
    uint32_t at;

    if ((i != NULL && joined_get(&c->items, i, &at)) ||
        c->items.count >= COPYDB_ITEMS) {
        return;
    }
    if (db->entries >= db->entries_max) {
        if (!make_room(db, c)) {
            return;
        }
        i = map_get(db->items, hash, COPYDB_HASH); /* it may have been freed */
    }
    if (i == NULL) {
        i = mem_calloc(1, sizeof *i);
        memcpy(i->hash, hash, COPYDB_HASH);
        map_put(db->items, hash, COPYDB_HASH, i);
    }
    if ((i->count & (i->count - 1)) == 0) { /* a power of two */
        i->holders = mem_resize(i->holders, 2 * (size_t)i->count + 1,
                                sizeof(struct copydb_computer *));
    }
    joined_put(&c->items, i, i->count);
    i->holders[i->count++] = c;
    db->entries++;
    note_size(db, c - c->slot);
    note_entry(db, c, i);
}

void copydb_set(struct copydb *db, struct copydb_computer *c,
                const uint8_t *hash, bool holds)
{
    struct copydb_item *i = map_get(db->items, hash, COPYDB_HASH);

    if (c != NULL && holds) {
        hold(db, c, i, hash);
    } else if (c != NULL) {
        release(db, c, i);
    }
}

void copydb_drop_item(struct copydb *db, const uint8_t *hash)
{
    struct copydb_item *i;

    while ((i = map_get(db->items, hash, COPYDB_HASH)) != NULL) {
        release(db, i->holders[0], i);
    }
}

const struct copydb_item *copydb_get(const struct copydb *db,
                                     const uint8_t *hash)
{
    return map_get(db->items, hash, COPYDB_HASH);
}

static void prune_one(struct copydb *db, struct copydb_computer *c,
                      copydb_filter *keeps, void *arg)
{
    struct copydb_item *i, **refused = mem_calloc(c->items.count + 1,
                                                  sizeof(struct copydb_item *));
    uint32_t cursor = 0, count = 0, at;

    while ((i = joined_next(&c->items, &cursor, &at)) != NULL) {
        if (keeps == NULL || !keeps(arg, c, i->hash)) {
            refused[count++] = i;
        }
    }
    while (count > 0) {
        release(db, c, refused[--count]);
    }
    free(refused);
}

void copydb_prune(struct copydb *db, struct copydb_computer *c,
                  copydb_filter *keeps, void *arg)
{
    size_t cursor = 0;

    if (c != NULL) {
        prune_one(db, c, keeps, arg);
        return;
    }
    while ((c = map_next(db->accounts, &cursor, NULL, NULL)) != NULL) {
        for (size_t k = 0; k < COPYDB_COMPUTERS; k++) {
            prune_one(db, &c[k], keeps, arg);
        }
    }
}

/* ---- Computers ---------------------------------------------------------- */

struct copydb_computer *copydb_slots(struct copydb *db, const char *user_id,
                                     bool adds)
{
    struct copydb_computer *slots = map_get_text(db->accounts, user_id);

    if (slots == NULL && adds) {
        slots = mem_calloc(COPYDB_COMPUTERS, sizeof *slots);
        for (size_t k = 0; k < COPYDB_COMPUTERS; k++) {
            (void)snprintf(slots[k].user_id, sizeof slots->user_id, "%s",
                           user_id);
            slots[k].slot = (uint8_t)k;
        }
        map_put_text(db->accounts, user_id, slots);
    }
    return slots;
}

static int64_t worth_of(const struct copydb_computer *c)
{
    return c->items.count > 0 ? c->heard : INT64_MIN;
}

static struct copydb_computer *find_slot(struct copydb_computer *slots,
                                         uint64_t id)
{
    struct copydb_computer *spare = NULL;

    for (struct copydb_computer *c = slots; c < slots + COPYDB_COMPUTERS; c++) {
        if (c->id == id && (c->sessions > 0 || c->items.count > 0)) {
            return c;
        }
        if (c->sessions == 0 &&
            (spare == NULL || worth_of(c) < worth_of(spare))) {
            spare = c;
        }
    }
    return spare;
}

static void hear(struct copydb *db, struct copydb_computer *c)
{
    c->heard = db->now;
    c->is_recent = true;
    copydb_touch(db, c);
}

struct copydb_computer *copydb_enter(struct copydb *db, const char *user_id,
                                     uint64_t id)
{
    struct copydb_computer *c = find_slot(copydb_slots(db, user_id, true), id);

    if (c == NULL) {
        return NULL;
    }
    /* Sessions without an id may be another computer each time. */
    if (c->id != id || (id == 0 && c->sessions == 0)) {
        prune_one(db, c, NULL, NULL);
    }
    c->id = id;
    c->sessions++;
    hear(db, c);
    return c;
}

void copydb_exit(struct copydb *db, struct copydb_computer *c)
{
    if (c != NULL) {
        c->sessions--;
        hear(db, c);
    }
}

static void age(struct copydb *db, struct copydb_computer *c, bool stores)
{
    const struct copydb_item *i;
    uint32_t cursor = 0, at;

    if (c->sessions > 0 && stores) {
        hear(db, c);
    } else if (c->sessions > 0) {
        c->heard = db->now;
    } else if (c->items.count > 0 && c->heard < db->now - COPYDB_FORGET_S) {
        prune_one(db, c, NULL, NULL);
    } else if (c->is_recent != (c->heard >= db->now - COPYDB_RECENT_S)) {
        c->is_recent = !c->is_recent;
        while ((i = joined_next(&c->items, &cursor, &at)) != NULL) {
            db->on_change(db->arg, i->hash);
        }
    }
}

void copydb_tick(struct copydb *db, int64_t now)
{
    const bool stores = llabs(now - db->stored) >= COPYDB_STORE_S;
    struct copydb_computer *slots;
    size_t cursor = 0;

    db->now = now;
    if (llabs(now - db->aged) < COPYDB_AGE_S) {
        return;
    }
    db->stored = stores ? now : db->stored;
    db->aged = now;
    while ((slots = map_next(db->accounts, &cursor, NULL, NULL)) != NULL) {
        for (size_t k = 0; k < COPYDB_COMPUTERS; k++) {
            age(db, &slots[k], stores);
        }
    }
}

uint64_t copydb_new_mark(struct copydb *db)
{
    return ++db->mark;
}

struct map *copydb_changed(struct copydb *db)
{
    return db->changed;
}
