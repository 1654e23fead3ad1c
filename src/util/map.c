/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/map.h"

#include <assert.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "util/mem.h"
#include "util/siphash.h"

/* Open addressing with linear probing; a removed entry leaves a tombstone, so
 * that a walk may remove while it goes on. Invariant: at most three quarters
 * of the slots are in use (tombstones included), so a search ends. */
enum { MAP_FIRST = 16 /* slots of the first table; a power of two */ };

struct map_entry {
    uint64_t hash;
    void *value; /* not ours */
    size_t length;
    uint8_t key[];
};

struct map {
    uint64_t secret[2];
    struct map_entry **slots; /* NULL: free, &tombstone: removed */
    size_t slot_count;        /* 0 or a power of two */
    size_t used;              /* slots that are not free, tombstones included */
    size_t count;             /* entries */
};

static struct map_entry tombstone;

struct map *map_new(void)
{
    struct map *m = mem_calloc(1, sizeof(*m));

    siphash_secret(m->secret);
    return m;
}

void map_free(struct map *m, void (*drop)(void *value))
{
    if (m == NULL) {
        return;
    }
    for (size_t i = 0; i < m->slot_count; i++) {
        struct map_entry *entry = m->slots[i];

        if (entry == NULL || entry == &tombstone) {
            continue;
        }
        if (drop != NULL) {
            drop(entry->value);
        }
        free(entry);
    }
    free(m->slots);
    free(m);
}

size_t map_count(const struct map *m)
{
    return m->count;
}

static bool entry_matches(const struct map_entry *entry, uint64_t hash,
                          const void *key, size_t length)
{
    return entry != &tombstone && entry->hash == hash &&
           entry->length == length &&
           (length == 0 || memcmp(entry->key, key, length) == 0);
}

/* The slot of the key, or NULL. */
static struct map_entry **find_slot(const struct map *m, uint64_t hash,
                                    const void *key, size_t length)
{
    size_t at;

    if (m->slot_count == 0) {
        return NULL;
    }
    at = (size_t)hash & (m->slot_count - 1);
    while (m->slots[at] != NULL) {
        if (entry_matches(m->slots[at], hash, key, length)) {
            return &m->slots[at];
        }
        at = (at + 1) & (m->slot_count - 1);
    }
    return NULL;
}

/* Put an entry whose key is not in the table into the first slot without one.
 */
static void place(struct map *m, struct map_entry *entry)
{
    size_t at = (size_t)entry->hash & (m->slot_count - 1);

    while (m->slots[at] != NULL && m->slots[at] != &tombstone) {
        at = (at + 1) & (m->slot_count - 1);
    }
    m->used += m->slots[at] == NULL;
    m->slots[at] = entry;
}

/* Make a new table without tombstones, at most half full after one more. */
static void rehash(struct map *m)
{
    struct map_entry **old = m->slots;
    size_t old_count = m->slot_count;

    m->slot_count = MAP_FIRST;
    while (m->slot_count / 2 < m->count + 1) {
        m->slot_count *= 2;
    }
    m->slots = mem_calloc(m->slot_count, sizeof(*m->slots));
    m->used = 0;
    for (size_t i = 0; i < old_count; i++) {
        if (old[i] != NULL && old[i] != &tombstone) {
            place(m, old[i]);
        }
    }
    free(old);
}

void *map_get(const struct map *m, const void *key, size_t length)
{
    struct map_entry **slot;

    if (m->count == 0) {
        return NULL;
    }
    slot = find_slot(m, siphash(m->secret, key, length), key, length);
    if (slot == NULL) {
        return NULL;
    }
    return (*slot)->value;
}

void *map_put(struct map *m, const void *key, size_t length, void *value)
{
    uint64_t hash = siphash(m->secret, key, length);
    struct map_entry **slot = find_slot(m, hash, key, length);
    struct map_entry *entry;

    assert(value != NULL);
    if (slot != NULL) {
        void *before = (*slot)->value;

        (*slot)->value = value;
        return before;
    }
    if (m->used + 1 > m->slot_count / 4 * 3) {
        rehash(m);
    }
    entry = mem_alloc(sizeof(*entry) + length);
    entry->hash = hash;
    entry->value = value;
    entry->length = length;
    if (length > 0) {
        memcpy(entry->key, key, length);
    }
    place(m, entry);
    m->count++;
    return NULL;
}

void *map_remove(struct map *m, const void *key, size_t length)
{
    struct map_entry **slot;
    void *value;

    slot = find_slot(m, siphash(m->secret, key, length), key, length);
    if (slot == NULL) {
        return NULL;
    }
    value = (*slot)->value;
    free(*slot);
    *slot = &tombstone;
    m->count--;
    return value;
}

void *map_get_text(const struct map *m, const char *key)
{
    return map_get(m, key, strlen(key));
}

void *map_put_text(struct map *m, const char *key, void *value)
{
    return map_put(m, key, strlen(key), value);
}

void *map_remove_text(struct map *m, const char *key)
{
    return map_remove(m, key, strlen(key));
}

void *map_next(const struct map *m, size_t *cursor, const void **key,
               size_t *length)
{
    while (*cursor < m->slot_count) {
        const struct map_entry *entry = m->slots[(*cursor)++];

        if (entry == NULL || entry == &tombstone) {
            continue;
        }
        if (key != NULL) {
            *key = entry->key;
        }
        if (length != NULL) {
            *length = entry->length;
        }
        return entry->value;
    }
    return NULL;
}
