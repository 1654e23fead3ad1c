/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/search/listcache.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct listcache {
    struct core *core;
    void (*on_fetched)(struct core *c);
    struct map *entries; /* hash -> struct listcache_entry */
    size_t files, fetches;
    struct timer *expiry;
};

struct listcache_entry {
    struct listcache *cache;
    struct manifest *m;
    bool is_fetching;
};

static void drop_entry(void *entry)
{
    struct listcache_entry *e = entry;

    e->cache->files -= e->m != NULL ? e->m->file_count : 0;
    manifest_free(e->m);
    free(e);
}

/* The end of a fetch starts the timer again. */
static void on_expiry(void *cache)
{
    struct listcache *k = cache;

    if (k->fetches == 0 && !k->core->is_stopping) {
        map_free(k->entries, drop_entry);
        k->entries = map_new();
        transfer_pool_trim_soon(k->core);
    }
}

struct listcache *listcache_new(struct core *c,
                                void (*on_fetched)(struct core *c))
{
    struct listcache *k = mem_calloc(1, sizeof *k);

    k->core = c;
    k->on_fetched = on_fetched;
    k->entries = map_new();
    k->expiry = timer_new(c->loop, on_expiry, k);
    return k;
}

void listcache_free(struct listcache *k)
{
    map_free(k->entries, drop_entry);
    timer_free(k->expiry);
    free(k);
}

static void on_manifest(void *entry, int code, const char *text,
                        struct manifest *m)
{
    struct listcache_entry *e = entry;
    struct listcache *k = e->cache;

    (void)text;
    e->m = m;
    e->is_fetching = false;
    k->files += code == 0 ? m->file_count : 0;
    k->fetches--;
    timer_start(k->expiry, LISTCACHE_KEEP_MS);
    k->on_fetched(k->core);
}

void listcache_want(struct listcache *k, const struct listing *l)
{
    struct listcache_entry *e = map_get_text(k->entries, l->hash);

    if (e == NULL) {
        e = mem_alloc(sizeof *e);
        *e = (struct listcache_entry){.cache = k, .is_fetching = true};
        map_put_text(k->entries, l->hash, e);
        k->fetches++;
        inquiry_add(k->core, l, on_manifest, e);
    }
}

bool listcache_take(struct listcache *k, const char *hash,
                    struct manifest **out)
{
    struct listcache_entry *e = map_get_text(k->entries, hash);

    *out = NULL;
    if (e == NULL || e->is_fetching) {
        return e == NULL;
    }
    if (e->m != NULL) {
        *out = manifest_ref(e->m);
    }
    if (e->m == NULL || k->files > LISTCACHE_FILES) {
        drop_entry(map_remove_text(k->entries, hash));
    }
    timer_start(k->expiry, LISTCACHE_KEEP_MS);
    return true;
}
