/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/manifest_refetch.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/share.h"
#include "engine/local/store/item.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct manifest_refetch {
    struct core *core;
    struct map *lost; /* key -> struct lost */
    struct timer *soon;
};

struct lost {
    struct manifest_refetch *all;
    struct index_key key;
    bool is_asked;
    struct share *hashing; /* NULL until the one try; ended after that */
};

static bool is_lost(const struct index_row *row)
{
    return row != NULL && copy_is_unreadable(row);
}

static void on_open(void *arg)
{
    struct lost *l = arg;
    struct core *c = l->all->core;
    const struct index_row *row =
        c->is_stopping ? NULL : index_find(c->index, &l->key);

    if (row != NULL && row->transfer != NULL) {
        core_notice(c, NOTICE_DONE, row->group, row->name,
                    _("The record of %s in group %s was damaged, and is "
                      "restored"),
                    row->name, row->group);
        free(map_remove(l->all->lost, &l->key, sizeof l->key));
    }
}

/* Takes `m`. If that was not all that it lacked, it is not asked for again. */
static void restore(struct lost *l, struct manifest *m)
{
    struct core *c = l->all->core;
    struct index_row *row = index_find(c->index, &l->key);

    l->is_asked = m != NULL && memcmp(m->hash, l->key.hash, INDEX_HASH) == 0;
    if (l->is_asked && is_lost(row) && !c->is_stopping) {
        item_save_manifest(profile_db(c->profile), row->key, m);
        transfer_when_open(c, row, on_open, l);
    }
    manifest_free(m);
}

static void on_progress(void *arg, uint64_t done, uint64_t total)
{
    const struct lost *l = arg;

    (void)done;
    (void)total;
    if (l->all->core->is_stopping) {
        share_cancel(l->hashing);
    }
}

static void on_hashed(void *arg, int code, const char *why, struct manifest *m,
                      struct storage_stamp *stamps)
{
    (void)code;
    (void)why;
    free(stamps);
    restore(arg, m);
}

/* Unchanged files give the same manifest. Nothing is published. */
static void hash_again(struct lost *l, const struct index_row *row,
                       const struct group *g)
{
    static const struct share_ops ops = {.on_progress = on_progress,
                                         .on_done = on_hashed};
    struct core *c = l->all->core;
    char *path = mem_printf("%s/%s", row->directory, row->file_name);
    /* The next start deletes it. */
    char *leaves = mem_printf("%s/leaves-%p.new", c->state_dir, (void *)l);

    l->hashing = share_start(
        &(struct share_setup){.port = c->port,
                              .path = path,
                              .name = row->is_served ? row->name : NULL,
                              .root_pem = group_root_pem(g),
                              .piece_length = row->piece_length,
                              .keeps_litter = row->litter == 0,
                              .leaves_path = leaves,
                              .ops = &ops,
                              .arg = l});
    free(leaves);
    free(path);
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct lost *l = arg;
    struct core *c = l->all->core;
    const struct index_row *row =
        c->is_stopping ? NULL : index_find(c->index, &l->key);
    const struct group *g =
        is_lost(row) ? group_find_id(c, row->group_id) : NULL;

    (void)text;
    if (code < 0 && g != NULL && row->have == row->size && l->hashing == NULL) {
        hash_again(l, row, g);
    } else {
        restore(l, m);
    }
}

static void ask_all(void *arg)
{
    struct manifest_refetch *r = arg;
    struct listing listing;
    size_t cursor = 0;
    struct lost *l;

    while (!r->core->is_stopping &&
           (l = map_next(r->lost, &cursor, NULL, NULL)) != NULL) {
        const struct index_row *row = index_find(r->core->index, &l->key);

        if (!l->is_asked && is_lost(row)) {
            l->is_asked = true;
            indexrow_listing(row, &listing);
            inquiry_start(r->core, &listing, on_manifest, l);
        }
    }
}

void manifest_refetch_retry(struct manifest_refetch *r)
{
    if (map_count(r->lost) > 0) {
        timer_start(r->soon, 0);
    }
}

static void on_row(void *arg, const struct index_row *row, bool is_removed)
{
    struct manifest_refetch *r = arg;

    if (is_removed || !is_lost(row)) {
        return;
    }
    if (map_get(r->lost, &row->key, sizeof row->key) == NULL) {
        struct lost *l = mem_calloc(1, sizeof *l);

        l->all = r;
        l->key = row->key;
        map_put(r->lost, &l->key, sizeof l->key, l);
    }
    manifest_refetch_retry(r);
}

struct manifest_refetch *manifest_refetch_new(struct core *c)
{
    struct manifest_refetch *r = mem_alloc(sizeof *r);

    *r =
        (struct manifest_refetch){c, map_new(), timer_new(c->loop, ask_all, r)};
    index_observe_copies(c->index, on_row, r);
    return r;
}

void manifest_refetch_free(struct manifest_refetch *r)
{
    index_unobserve(r->core->index, r);
    timer_free(r->soon);
    map_free(r->lost, free);
    free(r);
}
