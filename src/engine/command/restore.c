/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/command/restore.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/index/index.h"
#include "engine/order/inquiry.h"
#include "engine/store/item.h"
#include "engine/tracker/profile.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct restore {
    struct core *core;
    struct map *lost; /* hash -> struct lost */
    struct timer *soon;
};

struct lost {
    struct restore *all;
    uint8_t hash[INDEX_HASH];
    bool is_asked;
};

static bool is_lost(const struct index_row *row)
{
    return row != NULL && transfer_row_is_unreadable(row);
}

/* If the manifest was not all that it lacked, it is not asked for again. */
static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct lost *l = arg;
    struct core *c = l->all->core;
    struct index_row *row = code == 0 ? index_get(c->index, l->hash) : NULL;

    (void)text;
    l->is_asked = code == 0;
    if (is_lost(row) && !c->is_stopping) {
        item_save_manifest(profile_db(c->profile), m);
        if (transfer_of(c, row) != NULL) {
            core_notice(c, NOTICE_DONE, row->group, row->name,
                        _("The record of %s in group %s was damaged, and is "
                          "restored"),
                        row->name, row->group);
            free(map_remove(l->all->lost, l->hash, sizeof l->hash));
        }
    }
    manifest_free(m);
}

static void ask_all(void *arg)
{
    struct restore *r = arg;
    struct listing listing;
    size_t cursor = 0;
    struct lost *l;

    while (!r->core->is_stopping &&
           (l = map_next(r->lost, &cursor, NULL, NULL)) != NULL) {
        const struct index_row *row = index_get(r->core->index, l->hash);

        if (!l->is_asked && is_lost(row)) {
            l->is_asked = true;
            indexrow_listing(row, &listing);
            inquiry_start(r->core, &listing, on_manifest, l);
        }
    }
}

void restore_retry(struct restore *r)
{
    if (map_count(r->lost) > 0) {
        timer_start(r->soon, 0);
    }
}

static void on_row(void *arg, const struct index_row *row, bool is_removed)
{
    struct restore *r = arg;

    if (is_removed || !is_lost(row)) {
        return;
    }
    if (map_get(r->lost, row->hash, sizeof row->hash) == NULL) {
        struct lost *l = mem_calloc(1, sizeof *l);

        l->all = r;
        memcpy(l->hash, row->hash, sizeof l->hash);
        map_put(r->lost, l->hash, sizeof l->hash, l);
    }
    restore_retry(r);
}

struct restore *restore_new(struct core *c)
{
    struct restore *r = mem_alloc(sizeof *r);

    *r = (struct restore){c, map_new(), timer_new(c->loop, ask_all, r)};
    index_observe(c->index, on_row, r);
    return r;
}

void restore_free(struct restore *r)
{
    index_unobserve(r->core->index, r);
    timer_free(r->soon);
    map_free(r->lost, free);
    free(r);
}
