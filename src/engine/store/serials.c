/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/store/serials.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/index/profiledb.h"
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
};

struct serial {
    uint64_t number;
    bool is_withdrawn;
    bool is_gone;
};

struct serials_cache {
    size_t prefix_size;
    struct map *newest; /* "BY NAME" -> struct serial; NULL: not read yet */
    size_t damaged;
    bool has_withdrawn, is_full;
};

struct serials {
    struct profiledb *db;
    char *prefix;
    struct serials_cache *cache;
};

static const char *key_of(const struct listing *l, char key[KEY_SIZE])
{
    snprintf(key, KEY_SIZE, "%s %s", l->by, l->name);
    return key;
}

static void read_row(void *arg, const struct profiledb_row *row)
{
    const struct serials *s = arg;
    struct serials_cache *cache = s->cache;
    struct serial *n;

    if (row->is_damaged || row->size <= FLAGS_AT) {
        profiledb_delete(s->db, PROFILEDB_SERIALS, row->key, row->key_size);
        cache->damaged++;
        return;
    }
    n = mem_calloc(1, sizeof *n);
    for (int i = 0; i < FLAGS_AT; i++) {
        n->number |= (uint64_t)row->value[i] << (8 * i);
    }
    n->is_withdrawn = (row->value[FLAGS_AT] & FLAG_WITHDRAWN) != 0;
    n->is_gone = (row->value[FLAGS_AT] & FLAG_GONE) != 0;
    cache->has_withdrawn = cache->has_withdrawn || n->is_withdrawn;
    free(map_put(cache->newest, row->key + cache->prefix_size,
                 row->key_size - cache->prefix_size, n));
}

static struct map *newest(const struct serials *s)
{
    struct serials_cache *cache = s->cache;

    if (cache->newest == NULL) {
        struct serials reader = *s;

        cache->newest = map_new();
        if (profiledb_each(s->db, PROFILEDB_SERIALS, s->prefix,
                           cache->prefix_size, read_row, &reader) < 0 ||
            cache->damaged > 0) {
            log_warn("profile", "%s",
                     _("the record of the newest versions in a group is "
                       "damaged; the tracker's list restores it"));
        }
    }
    return cache->newest;
}

static void store(const struct serials *s, const char *key,
                  const struct serial *n)
{
    char *row_key = mem_printf("%s%s", s->prefix, key);
    uint8_t value[FLAGS_AT + 1];

    for (int i = 0; i < FLAGS_AT; i++) {
        value[i] = (uint8_t)(n->number >> (8 * i));
    }
    value[FLAGS_AT] = (uint8_t)((n->is_withdrawn ? FLAG_WITHDRAWN : 0) |
                                (n->is_gone ? FLAG_GONE : 0));
    profiledb_put(s->db, PROFILEDB_SERIALS, row_key, strlen(row_key), value,
                  sizeof value);
    free(row_key);
}

static bool has_room(const struct serials *s)
{
    if (map_count(newest(s)) >= SERIALS_MAX && !s->cache->is_full) {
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
    s->cache->prefix_size = strlen(s->prefix);
    return s;
}

void serials_free(struct serials *s)
{
    if (s != NULL) {
        map_free(s->cache->newest, free);
        free(s->cache);
        free(s->prefix);
        free(s);
    }
}

uint64_t serials_newest(const struct serials *s, const struct listing *l)
{
    char key[KEY_SIZE];
    const struct serial *known = map_get_text(newest(s), key_of(l, key));

    return known != NULL ? known->number : 0;
}

bool serials_is_withdrawn(const struct serials *s, const struct listing *l)
{
    char key[KEY_SIZE];
    const struct serial *known = map_get_text(newest(s), key_of(l, key));

    return known != NULL && known->is_withdrawn && known->number == l->serial;
}

bool serials_has_withdrawn(const struct serials *s)
{
    (void)newest(s);
    return s->cache->has_withdrawn;
}

void serials_note(struct serials *s, const struct listing *l, bool is_withdrawn)
{
    const struct serial next = {l->serial, is_withdrawn, false};
    char key[KEY_SIZE];
    const struct serial *known = map_get_text(newest(s), key_of(l, key));

    if (known == NULL ? has_room(s)
                      : next.number > known->number ||
                            (next.number == known->number && is_withdrawn &&
                             !known->is_withdrawn)) {
        s->cache->has_withdrawn = s->cache->has_withdrawn || is_withdrawn;
        free(map_put_text(newest(s), key, mem_dup(&next, sizeof next)));
        store(s, key, &next);
    }
}

bool serials_is_gone(const struct serials *s, const struct listing *l)
{
    char key[KEY_SIZE];
    const struct serial *known = map_get_text(newest(s), key_of(l, key));

    return known != NULL && known->is_gone && known->number == l->serial;
}

void serials_set_gone(struct serials *s, const struct listing *l, bool is_gone)
{
    char key[KEY_SIZE];
    struct serial *known = map_get_text(newest(s), key_of(l, key));

    if (known != NULL && known->number == l->serial && !known->is_withdrawn &&
        known->is_gone != is_gone) {
        known->is_gone = is_gone;
        store(s, key, known);
    }
}

void serials_sweep(struct serials *s,
                   bool (*is_listed)(void *arg, const struct listing *l),
                   void *arg)
{
    const struct serial *n;
    const void *key;
    size_t cursor = 0, length;

    while ((n = map_next(newest(s), &cursor, &key, &length)) != NULL) {
        if (!n->is_gone && length > CARD_ID_SIZE && length < KEY_SIZE) {
            struct listing l = {.serial = n->number};

            memcpy(l.by, key, CARD_ID_SIZE - 1);
            memcpy(l.name, (const char *)key + CARD_ID_SIZE,
                   length - CARD_ID_SIZE);
            if (!is_listed(arg, &l)) {
                serials_set_gone(s, &l, true);
            }
        }
    }
}
