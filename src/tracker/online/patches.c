/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/patches.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "tracker/state/mutation.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/patch.h"

struct kept_patch {
    TAILQ_ENTRY(kept_patch) link;
    char base[RECORD_HASH], hash[RECORD_HASH];
    int64_t time;
    size_t size;
    uint8_t data[];
};

struct patches {
    struct map *by_hash;
    TAILQ_HEAD(, kept_patch) by_age;
    size_t memory;
};

struct patches *patches_new(void)
{
    struct patches *all = mem_calloc(1, sizeof(*all));

    all->by_hash = map_new();
    TAILQ_INIT(&all->by_age);
    return all;
}

void patches_free(struct patches *all)
{
    map_free(all->by_hash, free);
    free(all);
}

static void drop(struct patches *all, const char *hash)
{
    struct kept_patch *p = map_remove_text(all->by_hash, hash);

    if (p != NULL) {
        TAILQ_REMOVE(&all->by_age, p, link);
        all->memory -= sizeof(*p) + p->size;
        free(p);
    }
}

void patches_add(struct patches *all, const struct mutation *c)
{
    struct kept_patch *p;

    if (c->patch.size == 0) {
        return;
    }
    drop(all, c->hash);
    p = mem_alloc(sizeof(*p) + c->patch.size);
    memcpy(p->base, c->replaces, RECORD_HASH);
    memcpy(p->hash, c->hash, RECORD_HASH);
    p->time = c->time;
    p->size = c->patch.size;
    memcpy(p->data, c->patch.data, p->size);
    map_put_text(all->by_hash, p->hash, p);
    TAILQ_INSERT_TAIL(&all->by_age, p, link);
    all->memory += sizeof(*p) + p->size;
    while (all->memory > PATCHES_MEMORY) {
        drop(all, TAILQ_FIRST(&all->by_age)->hash);
    }
}

json_t *patches_between(const struct patches *all, const char *base,
                        const char *hash, int64_t since)
{
    const struct kept_patch *chain[PATCH_CHAIN_MAX];
    size_t count = 0, size = 0;
    json_t *list;

    do {
        const struct kept_patch *p = map_get_text(all->by_hash, hash);

        if (p == NULL || p->time < since || count == PATCH_CHAIN_MAX ||
            size + p->size > PATCH_MAX) {
            return NULL;
        }
        chain[count++] = p;
        size += p->size;
        hash = p->base;
    } while (strcmp(hash, base) != 0);
    list = json_array();
    while (count-- > 0) {
        char *text = base64_encode(chain[count]->data, chain[count]->size);

        json_array_append_new(list, json_string(text));
        free(text);
    }
    return list;
}
