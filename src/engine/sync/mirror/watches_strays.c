/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/watches_strays.h"

#include <stdlib.h>

#include "engine/local/disk/disk.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/sync/mirror/stat_compare.h"
#include "engine/sync/mirror/watches_parts.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/mem.h"

struct stray_count {
    struct item_watch *watch; /* invalid once `is_canceled` is set */
    atomic_bool is_canceled;
    struct profiledb *db;
    struct index_key row;
    char *downloads;
    uint32_t files;
};

static void scan(void *count)
{
    struct stray_count *n = count;
    struct hash_reuse *item = hash_reuse_load(n->db, n->row, NULL);
    struct stat_compare_job s = {.cancel = &n->is_canceled,
                                 .downloads = n->downloads};

    if (item != NULL && stat_compare_run(&s, item, &(struct err){0}) == 0) {
        n->files = s.strays;
    }
    hash_reuse_free(item);
}

static void finish(void *count)
{
    struct stray_count *n = count;

    if (!atomic_load(&n->is_canceled)) {
        n->watch->counting = NULL;
        n->watch->strays = n->files;
        core_touch_status(n->watch->core);
        timer_start(n->watch->timer, 0); /* more may have changed meanwhile */
    }
    free(n->downloads);
    free(n);
}

void watches_strays_count(struct item_watch *w)
{
    struct core *c = w->core;
    const struct index_row *row;

    if ((w->block != BLOCK_VANISHED && w->block != BLOCK_UNDONE) ||
        !w->is_due || w->is_away || w->counting != NULL || c->is_stopping) {
        return;
    }
    row = sharing_find_own(c, w->group, name_of(w), w->path);
    if (row != NULL) {
        w->is_due = false;
        w->counting = mem_alloc(sizeof *w->counting);
        *w->counting = (struct stray_count){
            .watch = w,
            .db = profile_db(c->profile),
            .row = row->key,
            .downloads = sharing_list_downloads(c, w->group)};
        disk_submit(c->port, &(struct disk_job){.work = scan,
                                                .done = finish,
                                                .drop = finish,
                                                .arg = w->counting,
                                                .class = DISK_BULK});
    }
}

void watches_strays_cancel(struct item_watch *w)
{
    if (w->counting != NULL) {
        atomic_store(&w->counting->is_canceled, true);
    }
}
