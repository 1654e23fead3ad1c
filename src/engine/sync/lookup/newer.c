/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lookup/newer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/update/diff.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    /* Delay before a fetch, since a pending download may be about to fetch the
     * same manifest. */
    FIRST_MS = 200,
    /* That delay grows by 1 ms for this many files, since fetching a large
     * manifest twice costs more. */
    FILES_PER_MS = 100,
    RETRY_MS = 10000, /* after a failure */
    /* The average rate of manifest fetches. */
    BYTES_PER_MS = 10,
};

/* The difference between the local version `held` and the version `newest`. */
struct estimate {
    STAILQ_ENTRY(estimate) link;
    uint8_t held[INDEX_HASH];
    char newest[CARD_HASH_SIZE];
    uint64_t bytes;
    struct diff_counts changes;
    uint32_t removed; /* selected files that the update removes */
    char computer[TEXT_NAME_MAX + 1]; /* that published `newest`, or "" */
    bool is_queued;
};

struct newer {
    struct core *core;
    struct map *by_held;
    STAILQ_HEAD(, estimate) queue;
    struct timer *pause;
    bool is_busy;
    struct estimate job; /* a copy; the worker uses it and `manifest` */
    struct manifest *manifest;
    struct profiledb *db;
    struct index_key held; /* this and the rest belong to the job */
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    struct diff_counts changes;
    struct mass_verdict preview;
};

/* ---- On a worker -------------------------------------------------------- */

static uint64_t changed_bytes(const struct manifest *old,
                              const struct manifest_file *was,
                              const struct manifest *m,
                              const struct manifest_file *f)
{
    uint64_t bytes = f->size;

    for (uint32_t i = 0; old->piece_length == m->piece_length &&
                         i + 1 < f->piece_count && i + 1 < was->piece_count;
         i++) {
        if (memcmp(manifest_piece_hash(old, was->first_piece + i),
                   manifest_piece_hash(m, f->first_piece + i),
                   MANIFEST_HASH) == 0) {
            bytes -= m->piece_length;
        }
    }
    return bytes;
}

static void compare(void *arg)
{
    struct newer *n = arg;
    const struct manifest *m = n->manifest;
    struct diff_counts counted;
    struct item_record *old;
    struct diff *d;

    n->preview = (struct mass_verdict){0};
    if (item_load(n->db, n->held, &old, NULL) < 0) {
        return;
    }
    d = diff_new(old->manifest, m);
    n->changes = diff_count(d);
    counted = masschange_count(old->manifest, m, NULL);
    if (masschange_is_most(masschange_loss(&counted))) {
        n->preview = masschange_preview(
            n->db, old->manifest, (struct signed_manifest){&n->listing, m});
    }
    for (size_t i = 0; i < m->file_count; i++) {
        const struct diff_file *f = &d->new_files[i];

        if (f->kind == DIFF_CHANGED) {
            n->job.bytes +=
                changed_bytes(old->manifest, &old->manifest->files[f->at_path],
                              m, &m->files[i]);
        } else if (f->kind == DIFF_NEW) {
            n->job.bytes += m->files[i].size;
        }
    }
    for (size_t i = 0; i < old->manifest->file_count; i++) {
        n->job.removed +=
            d->old_files[i].kind == DIFF_REMOVED && choice_has(old->chosen, i);
    }
    diff_free(d);
    item_record_free(old);
}

/* ---- One at a time ------------------------------------------------------ */

/* Stores the job's result, and starts the pause before the next job. A failed
 * estimate is dropped, and tried again when its catalog entry next changes or
 * is displayed. */
static void end_job(struct newer *n, int code)
{
    struct estimate *e = map_get(n->by_held, n->job.held, INDEX_HASH);
    const struct index_row *held = index_get(n->core->index, n->job.held);
    size_t size = n->manifest != NULL ? manifest_size(n->manifest) : 0;

    if (e != NULL && !e->is_queued && (code != 0 || held == NULL)) {
        free(map_remove(n->by_held, e->held, INDEX_HASH));
    } else if (e != NULL && !e->is_queued) {
        e->bytes = n->job.bytes;
        e->removed = n->job.removed;
        e->changes = n->changes;
        (void)snprintf(e->computer, sizeof e->computer, "%s",
                       n->manifest != NULL && n->manifest->computer != NULL
                           ? n->manifest->computer
                           : "");
        core_touch_file(n->core, held->group, e->newest);
    }
    manifest_free(n->manifest);
    n->manifest = NULL;
    n->is_busy = false;
    timer_start(n->pause, code != 0 && code != P2P_ENOENT
                              ? RETRY_MS
                              : (int64_t)size / BYTES_PER_MS);
}

static void on_compared(void *newer)
{
    struct newer *n = newer;
    const struct index_row *held = index_get(n->core->index, n->job.held);

    if (held != NULL && n->manifest->is_directory && !n->core->is_stopping) {
        char *label = transfer_row_label(
            n->core, filelist_loaded(n->core->files, held->group), held->group,
            &n->listing, n->publisher);
        struct updatenews news = {.stage = UPDATE_LISTED,
                                  .group = held->group,
                                  .publisher = n->publisher,
                                  .listing = &n->listing,
                                  .label = label,
                                  .changes = n->changes,
                                  .preview = n->preview};

        updatenews_tell(n->core, &news);
        free(label);
    }
    end_job(n, 0);
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct newer *n = arg;

    (void)text;
    n->manifest = m;
    if (n->core->is_stopping) {
        return;
    }
    if (code != 0) {
        end_job(n, code);
        return;
    }
    n->db = profile_db(n->core->profile);
    disk_submit(n->core->port, &(struct disk_job){.work = compare,
                                                  .done = on_compared,
                                                  .arg = n,
                                                  .class = DISK_BULK});
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct newer *n = arg;
    const struct catalog_file *f =
        k != NULL ? catalog_get(k, n->job.newest) : NULL;
    struct index_row *held;
    struct listing l;

    (void)text;
    if (n->core->is_stopping) {
        return;
    }
    held = index_get(n->core->index, n->job.held);
    if (f == NULL || f->publisher == NULL || held == NULL) {
        end_job(n, code != 0 ? code : P2P_ENOENT);
        return;
    }
    l = catalog_listing(f);
    if (index_wanted_hex(n->core->index, l.hash) != NULL ||
        inquiry_is_running(n->core, l.hash)) { /* wanted or being fetched */
        end_job(n, P2P_ENOENT);
    } else {
        n->held = held->key;
        n->listing = l;
        n->changes = (struct diff_counts){0};
        (void)snprintf(n->publisher, sizeof n->publisher, "%s", f->publisher);
        inquiry_start(n->core, &l, on_manifest, n);
    }
}

static void on_pause(void *arg)
{
    struct newer *n = arg;
    struct estimate *e = STAILQ_FIRST(&n->queue);
    const struct index_row *held;

    if (e == NULL || n->core->is_stopping) {
        return;
    }
    STAILQ_REMOVE_HEAD(&n->queue, link);
    e->is_queued = false;
    n->job = *e;
    n->is_busy = true;
    held = index_get(n->core->index, e->held);
    if (held == NULL) {
        end_job(n, P2P_ENOENT);
    } else {
        filelist_ask_stored(n->core->files, held->group, held->name, on_list,
                            n);
    }
}

/* ---- Noticing ----------------------------------------------------------- */

/* Returns the main download of the item of `f` if that is an older version.
 * NULL if there is none, or if this version or a later one has been completed
 * here. */
static struct index_row *find_older(struct index *x,
                                    const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);
    const struct index_row *newest = index_main(x, &l, INDEX_ANY_KIND);
    struct index_row *row =
        newest != NULL ? index_main(x, &l, INDEX_DOWNLOAD) : NULL;

    return row != NULL && row->serial < l.serial &&
                   (newest->serial < l.serial ||
                    newest->state == INDEX_INCOMPLETE)
               ? row
               : NULL;
}

struct index_row *newer_note(struct newer *n, const struct catalog_file *f,
                             struct row_file *row)
{
    struct index_row *original =
        !f->is_dropped && text_equal(f->by, profile_user_id(n->core->profile))
            ? original_behind(n->core, (struct listing[]){catalog_listing(f)})
            : NULL;
    struct index_row *held = f->is_dropped || original != NULL
                                 ? original
                                 : find_older(n->core->index, f);
    struct estimate *e =
        held != NULL ? map_get(n->by_held, held->hash, INDEX_HASH) : NULL;

    if (held == NULL) {
        return NULL;
    }
    if (e == NULL) {
        e = mem_calloc(1, sizeof *e);
        memcpy(e->held, held->hash, INDEX_HASH);
        map_put(n->by_held, e->held, INDEX_HASH, e);
    }
    if (strcmp(e->newest, f->hash) != 0) {
        memcpy(e->newest, f->hash, sizeof e->newest);
        e->bytes = e->removed = 0;
        e->changes = (struct diff_counts){0};
        e->computer[0] = '\0';
        if (!e->is_queued) {
            STAILQ_INSERT_TAIL(&n->queue, e, link);
        }
        e->is_queued = true;
    }
    if (e->is_queued && !n->is_busy && !timer_is_running(n->pause)) {
        timer_start(n->pause, FIRST_MS + held->files / FILES_PER_MS);
    }
    if (row != NULL) {
        row->has_update = true;
        row->update_bytes = e->bytes;
        row->update_adds = e->changes.of[DIFF_NEW];
        row->update_changes = e->changes.of[DIFF_CHANGED];
        row->update_renames = e->changes.of[DIFF_MOVED];
        row->update_removes = row->keeps_deleted ? 0 : e->removed;
    }
    if (row != NULL && original != NULL && !row->is_followed) {
        mem_set_string(&row->cause, "newer_version");
        free(row->reason);
        row->reason = original_describe_behind(
            e->newest, e->computer[0] != '\0' ? e->computer : NULL);
    }
    return held;
}

static void on_row(void *arg, const struct index_row *row, bool is_removed)
{
    struct newer *n = arg;
    struct estimate *e =
        is_removed ? map_get(n->by_held, row->hash, INDEX_HASH) : NULL;

    if (e != NULL) {
        core_touch_file(n->core, row->group, e->newest);
    }
    if (e != NULL && !e->is_queued) {
        free(map_remove(n->by_held, row->hash, INDEX_HASH));
    }
}

struct newer *newer_new(struct core *c)
{
    struct newer *n = mem_calloc(1, sizeof *n);

    n->core = c;
    n->by_held = map_new();
    n->pause = timer_new(c->loop, on_pause, n);
    STAILQ_INIT(&n->queue);
    index_observe(c->index, on_row, n);
    return n;
}

void newer_free(struct newer *n)
{
    index_unobserve(n->core->index, n);
    manifest_free(n->manifest);
    map_free(n->by_held, free);
    timer_free(n->pause);
    free(n);
}
