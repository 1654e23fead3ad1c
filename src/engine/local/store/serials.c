/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/serials.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/profiledb.h"
#include "trust/listing.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

/* A row: "GROUP_KEY/BY NAME" -> the number, little-endian, and the flags. */
enum {
    KEY_SIZE = CARD_ID_SIZE + LISTING_NAME_SIZE,
    FLAGS_AT = 8,
    FLAG_WITHDRAWN = 1,
    FLAG_GONE = 2,
    FIRST_ROOM = 16,
};
#define SERIAL_CODES (UINT64_MAX >> 2)

/* Only the database has the names, which would take five times this memory.
 * Nobody else knows the secret of the codes, so two of SERIALS_MAX names share
 * one in less than one of a million runs. */
struct serial {
    uint64_t code : 62; /* 0: a free slot */
    uint64_t flags : 2;
    uint64_t number;
};

struct serials_cache {
    uint64_t secret[2];
    struct serial *slots; /* linear probing; NULL: not read yet */
    size_t room, count;   /* a power of two; at most three quarters of it */
    size_t damaged;
    bool has_withdrawn, is_full;
};

struct serials {
    struct profiledb *db;
    char *prefix;
    struct serials_cache *cache;
};

static size_t key_of(const struct listing *l, char key[KEY_SIZE])
{
    return (size_t)(stpcpy(stpcpy(stpcpy(key, l->by), " "), l->name) - key);
}

static uint64_t code_of(const struct serials *s, const void *key, size_t size)
{
    return siphash(s->cache->secret, key, size) % SERIAL_CODES + 1;
}

/* The one with this code, or the free one for it. */
static struct serial *slot_of(const struct serials_cache *cache, uint64_t code)
{
    size_t at = code & (cache->room - 1);

    while (cache->slots[at].code != 0 && cache->slots[at].code != code) {
        at = (at + 1) & (cache->room - 1);
    }
    return &cache->slots[at];
}

static void grow(struct serials_cache *cache)
{
    struct serial *old = cache->slots;
    size_t old_room = cache->room;

    cache->room = old != NULL ? 2 * old_room : FIRST_ROOM;
    cache->slots = mem_calloc(cache->room, sizeof *old);
    for (size_t i = 0; old != NULL && i < old_room; i++) {
        if (old[i].code != 0) {
            *slot_of(cache, old[i].code) = old[i];
        }
    }
    free(old);
}

static void put(struct serials_cache *cache, uint64_t code, uint64_t number,
                unsigned flags)
{
    struct serial *n = slot_of(cache, code);

    cache->count += n->code == 0;
    cache->has_withdrawn |= (flags & FLAG_WITHDRAWN) != 0;
    *n = (struct serial){code & SERIAL_CODES, flags & 3, number};
    if (cache->count > cache->room / 4 * 3) {
        grow(cache);
    }
}

static void read_row(void *arg, const struct profiledb_row *row)
{
    const struct serials *s = arg;
    size_t skip = strlen(s->prefix);
    uint64_t number;

    if (row->is_damaged || row->size <= FLAGS_AT) {
        profiledb_delete(s->db, PROFILEDB_SERIALS, row->key, row->key_size);
        s->cache->damaged++;
        return;
    }
    memcpy(&number, row->value, sizeof number);
    put(s->cache, code_of(s, row->key + skip, row->key_size - skip),
        le64toh(number), row->value[FLAGS_AT]);
}

static struct serials_cache *loaded(const struct serials *s)
{
    if (s->cache->slots == NULL) {
        struct serials reader = *s;

        grow(s->cache);
        if (profiledb_each(s->db, PROFILEDB_SERIALS, s->prefix,
                           strlen(s->prefix), read_row, &reader) < 0 ||
            s->cache->damaged > 0) {
            log_warn("profile", "%s",
                     _("the record of the newest versions in a group is "
                       "damaged; the tracker's list restores it"));
        }
    }
    return s->cache;
}

/* All zero when none was seen. */
static struct serial find(const struct serials *s, const struct listing *l)
{
    char key[KEY_SIZE];

    return *slot_of(loaded(s), code_of(s, key, key_of(l, key)));
}

static void store(const struct serials *s, const struct listing *l,
                  unsigned flags)
{
    char key[KEY_SIZE], *row_key;
    uint64_t number = htole64(l->serial);
    uint8_t value[FLAGS_AT + 1] = {[FLAGS_AT] = (uint8_t)flags};

    put(s->cache, code_of(s, key, key_of(l, key)), l->serial, flags);
    memcpy(value, &number, sizeof number);
    row_key = mem_printf("%s%s", s->prefix, key);
    profiledb_put(s->db, PROFILEDB_SERIALS, row_key, strlen(row_key), value,
                  sizeof value);
    free(row_key);
}

static bool has_room(const struct serials *s)
{
    if (s->cache->count >= SERIALS_MAX && !s->cache->is_full) {
        s->cache->is_full = true;
        log_warn("profile",
                 _("a group has had more than %d file names; for further ones "
                   "an old version cannot be told from the newest"),
                 SERIALS_MAX);
    }
    return !s->cache->is_full;
}

struct serials *serials_open(struct profiledb *db, const char *group_key)
{
    struct serials *s = mem_calloc(1, sizeof *s);

    s->db = db;
    s->prefix = mem_printf("%s/", group_key);
    s->cache = mem_calloc(1, sizeof *s->cache);
    siphash_secret(s->cache->secret);
    return s;
}

void serials_free(struct serials *s)
{
    if (s != NULL) {
        free(s->cache->slots);
        free(s->cache);
        free(s->prefix);
        free(s);
    }
}

uint64_t serials_newest(const struct serials *s, const struct listing *l)
{
    return find(s, l).number;
}

bool serials_is_withdrawn(const struct serials *s, const struct listing *l)
{
    struct serial known = find(s, l);

    return known.number == l->serial && (known.flags & FLAG_WITHDRAWN) != 0;
}

bool serials_has_withdrawn(const struct serials *s)
{
    return loaded(s)->has_withdrawn;
}

void serials_note(struct serials *s, const struct listing *l, bool is_withdrawn)
{
    struct serial known = find(s, l);

    if (known.code == 0 ? has_room(s)
                        : l->serial > known.number ||
                              (l->serial == known.number && is_withdrawn &&
                               (known.flags & FLAG_WITHDRAWN) == 0)) {
        store(s, l, is_withdrawn ? FLAG_WITHDRAWN : 0);
    }
}

bool serials_is_gone(const struct serials *s, const struct listing *l)
{
    struct serial known = find(s, l);

    return known.number == l->serial && (known.flags & FLAG_GONE) != 0;
}

void serials_set_gone(struct serials *s, const struct listing *l, bool is_gone)
{
    struct serial known = find(s, l);

    if (known.code != 0 && known.number == l->serial &&
        known.flags == (is_gone ? 0 : FLAG_GONE)) {
        store(s, l, is_gone ? FLAG_GONE : 0);
    }
}

struct serials_walk {
    struct serials *serials;
    bool (*is_listed)(void *arg, const struct listing *l);
    void *arg;
};

static void sweep_row(void *arg, const struct profiledb_row *row)
{
    const struct serials_walk *w = arg;
    size_t skip = strlen(w->serials->prefix), length = row->key_size - skip;
    struct listing l = {.serial = 0};

    if (!row->is_damaged && length > CARD_ID_SIZE && length < KEY_SIZE) {
        memcpy(l.by, row->key + skip, CARD_ID_SIZE - 1);
        memcpy(l.name, row->key + skip + CARD_ID_SIZE, length - CARD_ID_SIZE);
        if (!w->is_listed(w->arg, &l)) {
            l.serial = serials_newest(w->serials, &l);
            serials_set_gone(w->serials, &l, true);
        }
    }
}

void serials_sweep(struct serials *s,
                   bool (*is_listed)(void *arg, const struct listing *l),
                   void *arg)
{
    (void)profiledb_each(s->db, PROFILEDB_SERIALS, s->prefix, strlen(s->prefix),
                         sweep_row, &(struct serials_walk){s, is_listed, arg});
}
