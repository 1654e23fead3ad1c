/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_pool.h"

#include <malloc.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/peers/server/server.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_internal.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_secondary.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/log.h"
#include "util/map.h"
#include "engine/sync/transfer/transfer_reconcile.h"
#include "util/mem.h"

enum {
    POOL_BURST = 1000,   /* row changes that trigger a malloc_trim() */
    POOL_TRIM_MS = 1000, /* delay before that call */
    POOL_OPENING = 64, /* concurrent openings at which background work waits */
    /* With more files or pieces than this, a manifest is slow to read. */
    POOL_LARGE = 2000,
};

/* ---- Making ------------------------------------------------------------- */

static bool is_large(const struct index_row *row)
{
    return row->files > POOL_LARGE || row->piece_count > POOL_LARGE;
}

static void serve_again(struct transfer *t)
{
    const struct group *g = group_find(t->core, t->row->group);

    if (transfer_is_in(t, STAGE_SHARING) && g != NULL && !t->row->is_standby) {
        server_serve(t->core->server, t->content, group_membership(g));
    }
}

static void use(struct transfer *t)
{
    t->used_ms = loop_now_ms(t->core->loop);
    if (t->is_leaving) {
        t->is_leaving = false;
        serve_again(t);
    }
}

static void stop_offering(struct core *c, struct index_row *row)
{
    index_set_offered(c->index, row, false);
    transfer_go_offline(c, row); /* somebody may wait for it */
    if (c->on_item != NULL) {
        c->on_item(c, row->hash);
    }
}

static int load(struct core *c, const struct index_row *row,
                struct item_record **out, struct err *e)
{
    if (is_large(row)) {
        log_trace("transfer", "%s: read by the loop", row->name);
    }
    return item_load(profile_db(c->profile), row->key, out, e);
}

static void wake(struct core *c, struct index_row *row)
{
    struct profiledb *db = profile_db(c->profile);
    struct item_record *r;
    struct err e = {0};
    int rv = load(c, row, &r, &e);

    if (rv == 0) {
        transfer_wake(c, row, r);
        return;
    }
    if (rv == P2P_EIO) {
        log_warn("profile", "%s: %s", row->name, e.text);
    }
    if (rv == P2P_EIO || rv == P2P_EAGAIN) { /* the next use tries again */
        if (!row->is_standby) {
            server_withdraw(c->server, row->hash);
        }
        return;
    }
    if (row->state != INDEX_DAMAGED) {
        profiledb_report(db, "%s", e.text);
        row->state = INDEX_DAMAGED;
        index_changed(c->index, row);
    }
    stop_offering(c, row);
}

struct transfer *transfer_of(struct core *c, struct index_row *row)
{
    if (row == NULL || row->pending != NULL) {
        return NULL;
    }
    if (row->transfer != NULL) {
        use(row->transfer);
    } else if (!c->is_stopping) {
        wake(c, row);
    }
    return row->transfer;
}

static void call_when_open(struct transfer *t, void (*cb)(void *arg), void *arg)
{
    if (cb != NULL && t != NULL && t->is_waking) {
        transfer_after_opening(t, cb, arg);
    } else if (cb != NULL) {
        cb(arg);
    }
}

struct record_job {
    struct record_job *next; /* another waiter for the same record */
    struct core *core;
    struct profiledb *db;
    struct index_key row;
    /* pool->large_drops at the start. If that has grown since, `record` may be
     * outdated. */
    uint64_t drops;
    struct item_record *record;
    void (*cb)(void *arg);
    void *arg;
};

static void read_work(void *arg)
{
    struct record_job *j = arg;
    struct err e = {0};

    if (item_load(j->db, j->row, &j->record, &e) < 0) {
        j->record = NULL; /* wake() retries, and reports the error */
    }
}

static void read_done(void *arg)
{
    struct record_job *j = arg;
    struct core *c = j->core;
    struct index_row *row =
        c->is_stopping ? NULL : index_find(c->index, &j->row);

    if (j->record != NULL && row != NULL && row->transfer == NULL &&
        j->drops == c->pool->large_drops) {
        transfer_wake(c, row, j->record);
    } else {
        item_record_free(j->record);
    }
    c->pool->has_failed = transfer_of(c, row) == NULL;
    (void)map_remove(c->pool->reading, &j->row, sizeof j->row);
    if (row != NULL) { /* while stopping, this may run on a worker */
        transfer_tell_changed(c, row);
    }
    for (struct record_job *next; j != NULL; j = next) {
        next = j->next;
        row = c->is_stopping ? NULL : index_find(c->index, &j->row);
        call_when_open(row != NULL ? row->transfer : NULL, j->cb, j->arg);
        free(j);
    }
}

static bool needs_worker(const struct index_row *row)
{
    return row != NULL && row->transfer == NULL && row->pending == NULL &&
           is_large(row);
}

static struct record_job *job_new(struct core *c, const struct index_row *row,
                                  void (*cb)(void *arg), void *arg)
{
    struct record_job *j = mem_alloc(sizeof *j);

    *j = (struct record_job){.core = c,
                             .db = profile_db(c->profile),
                             .drops = c->pool->large_drops,
                             .cb = cb,
                             .arg = arg};
    j->row = row->key;
    return j;
}

static void lend(void *arg)
{
    struct record_job *j = arg;

    j->core->pool->lent = j;
    j->cb(j->arg);
    j->core->pool->lent = NULL;
    item_record_free(j->record);
    free(j);
}

static bool is_lent(const struct core *c, const struct index_row *row)
{
    return c->pool->lent != NULL &&
           index_key_equal(&c->pool->lent->row, &row->key);
}

bool transfer_read_first(struct core *c, const struct index_row *row,
                         void (*cb)(void *arg), void *arg)
{
    if (!needs_worker(row) || is_lent(c, row)) {
        return false;
    }
    disk_submit(c->port, &(struct disk_job){.work = read_work,
                                            .done = lend,
                                            .drop = free,
                                            .arg = job_new(c, row, cb, arg),
                                            .class = DISK_NORMAL});
    return true;
}

struct item_record *transfer_read(struct core *c, const struct index_row *row)
{
    struct record_job *j = c->pool->lent;
    struct item_record *r = NULL;

    if (is_lent(c, row) && j->record != NULL) {
        r = j->record;
        j->record = NULL;
        return r;
    }
    return load(c, row, &r, &(struct err){0}) == 0 ? r : NULL;
}

struct manifest *transfer_read_manifest(struct core *c,
                                        const struct index_row *row)
{
    struct item_record *r;
    struct manifest *m;

    if (row->transfer != NULL) {
        return manifest_ref(transfer_manifest(row->transfer));
    }
    r = transfer_read(c, row);
    m = r != NULL ? manifest_ref(r->manifest) : NULL;
    item_record_free(r);
    return m;
}

void transfer_when_open(struct core *c, struct index_row *row,
                        void (*cb)(void *arg), void *arg)
{
    struct record_job *j, *first;

    if (!needs_worker(row)) {
        call_when_open(transfer_of(c, row), cb, arg);
        return;
    }
    j = job_new(c, row, cb, arg);
    first = map_get(c->pool->reading, &j->row, sizeof j->row);
    if (first != NULL) {
        j->next = first->next;
        first->next = j;
        return;
    }
    (void)map_put(c->pool->reading, &j->row, sizeof j->row, j);
    disk_submit(c->port, &(struct disk_job){.work = read_work,
                                            .done = read_done,
                                            .drop = read_done,
                                            .arg = j,
                                            .class = DISK_NORMAL});
}

bool transfer_must_wait(struct core *c, struct index_row *row)
{
    if (!needs_worker(row) || row->state == INDEX_DAMAGED || c->is_stopping) {
        return false;
    }
    if (map_get(c->pool->reading, &row->key, sizeof row->key) != NULL) {
        return true;
    }
    /* Return false once after a failed read, or the caller would poll
     * forever. */
    if (c->pool->has_failed) {
        c->pool->has_failed = false;
        return false;
    }
    transfer_when_open(c, row, NULL, NULL);
    return true;
}

void transfer_when_stored(struct transfer *t, void (*cb)(void *arg), void *arg)
{
    transfer_after_opening(t, cb, arg);
}

bool transfer_pool_is_busy(const struct core *c)
{
    return c->pool->waking >= POOL_OPENING;
}

/* The server needs an answer. Opening the item gives one: it ends in
 * server_serve(), or else in transfer_withdraw(). */
void transfer_pool_wanted(struct core *c, const uint8_t hash[32])
{
    struct index_row *row = index_active(c->index, hash);

    if (row == NULL || !transfer_row_is_announced(row) || c->is_stopping) {
        server_withdraw(c->server, hash);
    } else if (row->transfer != NULL) {
        row->transfer->is_leaving = true; /* so that use() serves it again */
        use(row->transfer);
    } else {
        transfer_when_open(c, row, NULL, NULL);
    }
}

struct transfer *transfer_find_listed(struct core *c, const struct listing *l)
{
    return transfer_of(c, index_listed(c->index, l));
}

struct transfer *transfer_find(struct core *c, const char *group,
                               const char *name)
{
    return transfer_of(c, transfer_row_named(c, group, name));
}

int transfer_find_row(struct core *c, struct index_row *row, const char *name,
                      struct transfer **out, struct err *e)
{
    char *why;
    int rv;

    *out = transfer_of(c, row);
    if (*out != NULL) {
        return 0;
    }
    why = copy_describe(c, row).reason;
    rv = err_set(e, P2P_EIO, "%s: %s", name,
                 why != NULL ? why : err_text(P2P_EIO));
    free(why);
    return rv;
}

int transfer_find_named(struct core *c, const char *group, const char *name,
                        struct transfer **out, struct err *e)
{
    struct index_row *row;
    const int rv = transfer_row_choose(c, group, name, &row, e);

    *out = NULL;
    return rv < 0 ? rv : transfer_find_row(c, row, name, out, e);
}

/* ---- Dropping ----------------------------------------------------------- */

static bool is_idle(const struct transfer *t)
{
    return !t->row->needs_details && transfer_is_at_rest(t) && t->jobs == 0 &&
           t->swarm == NULL && t->ending == NULL && t->known == NULL &&
           t->more == NULL && !t->waits_for_group &&
           !transfer_is_awaited(t, GOAL_COMPLETE) &&
           !transfer_find_locks(t).is_wanted;
}

/* The row that was stored with the record lacks the transfer's progress and
 * receipt, so store it again. */
static void store_row(struct transfer *t)
{
    transfer_update_row(t);
    item_save_row(profile_db(t->core->profile), t->row);
}

static struct transfer_group *group_of(struct core *c, const char *name)
{
    struct transfer_group *g = map_get_text(c->pool->groups, name);

    if (g == NULL) {
        g = mem_calloc(1, sizeof *g);
        g->core = c;
        g->name = mem_strdup(name);
        map_put_text(c->pool->groups, name, g);
    }
    return g;
}

static void drop(struct transfer *t)
{
    struct core *c = t->core;
    struct index_row *row = t->row;

    log_trace("transfer", "%s: idle", row->name);
    store_row(t);
    if (t->reason != NULL && !row->is_offered && !row->is_away &&
        !row->is_paused && !transfer_is_of_other_group(t)) {
        struct transfer_group *g = group_of(c, row->group);

        mem_set_string(&g->reason, t->reason);
        g->is_left = transfer_is_in(t, STAGE_PAUSED);
    }
    row->given = t->given_before;
    row->taken += t->loaded.total_down;
    row->given += t->loaded.total_up;
    row->bad_blocks += t->loaded.bad_blocks;
    c->pool->large_drops += is_large(row);
    index_set_transfer(c->index, row, NULL);
    transfer_drop(t);
    index_changed(c->index, row);
    transfer_pool_trim_soon(c);
}

void transfer_pool_rested(struct core *c, const uint8_t hash[32], bool is_busy,
                          uint64_t total_up)
{
    struct transfer *t = transfer_active(c, hash);

    if (t == NULL || !t->awaits_server) {
        return;
    }
    t->awaits_server = false;
    if (!is_busy && transfer_is_in(t, STAGE_SHARING)) {
        t->given_before += total_up;
        memset(&t->served, 0, sizeof t->served);
    }
    if (!is_busy && t->is_leaving && is_idle(t)) {
        drop(t);
    } else {
        use(t);
    }
}

static void let_go(struct transfer *t)
{
    if (t->swarm != NULL && !t->row->needs_details &&
        (t->record->complete ? swarm_is_empty(t->swarm)
                             : transfer_is_in(t, STAGE_PAUSED))) {
        transfer_end_swarm(t);
    }
    if (!is_idle(t) || t->awaits_server) {
        return;
    }
    if (transfer_is_in(t, STAGE_SHARING) && !t->row->is_standby) {
        t->awaits_server = t->is_leaving = true;
        server_rest(t->core->server, t->hash);
    } else {
        drop(t);
    }
}

static void on_sweep(void *arg)
{
    struct core *c = arg;
    struct transfer_pool *p = c->pool;
    bool is_pressed = p->is_pressed;
    size_t cursor = 0, left = 0, soon = 0, spare = 0;
    struct transfer *t;

    p->is_pressed = false;
    p->settled = 0;
    while (!c->is_stopping &&
           (t = index_next_transfer(c->index, &cursor)) != NULL) {
        int64_t unused_ms = loop_now_ms(c->loop) - t->used_ms;
        bool is_spare =
            (is_pressed && !is_large(t->row)) || transfer_is_spare(t);

        if (t->row->needs_details || !transfer_is_at_rest(t)) {
            continue;
        }
        left++;
        spare += transfer_is_spare(t);
        soon += is_spare && (unused_ms < POOL_FRESH_MS || t->swarm != NULL);
        if (unused_ms >= (is_spare ? POOL_FRESH_MS : POOL_IDLE_MS)) {
            let_go(t);
        }
    }
    p->is_pressed = soon > POOL_SPARE;
    if (left > 0) {
        timer_start(p->sweep, p->is_pressed || spare > 0 ? 2 * POOL_FRESH_MS
                                                         : POOL_IDLE_MS);
    }
}

uint32_t transfer_pool_writes(const struct core *c)
{
    return c->pool->writes;
}

void transfer_pool_release(struct core *c, struct index_row *row)
{
    stop_offering(c, row);
    c->pool->large_drops += is_large(row);
}

/* ---- Groups ------------------------------------------------------------- */

static bool waits_for_group(const struct index_row *row)
{
    return row->transfer == NULL && row->state == INDEX_COMPLETE &&
           !row->is_paused && !row->is_offered && !row->is_away;
}

static void offer(struct core *c, struct index_row *row)
{
    index_set_offered(c->index, row, true);
    if (!row->is_standby) {
        announce_row(c->announce, row);
    }
    if (c->on_item != NULL) {
        c->on_item(c, row->hash);
    }
}

static void on_group_ready(void *arg, int code, const char *text,
                           struct group *ready)
{
    struct transfer_group *g = arg;
    struct core *c = g->core;
    struct index_row *row;
    size_t cursor = 0;

    g->is_asking = false;
    if (c->is_stopping) {
        return;
    }
    g->is_left = false;
    g->is_ready = code == 0;
    mem_set_string(&g->reason, code == 0      ? NULL
                               : text != NULL ? text
                                              : err_text(code));
    if (code == 0) {
        server_set_membership(c->server, group_membership(ready));
    }
    while ((row = index_next_copy(c->index, g->name, &cursor)) != NULL) {
        if (!waits_for_group(row)) {
            continue;
        }
        if (code == 0 &&
            strcmp(row->group_id, group_roster(ready)->group) == 0) {
            offer(c, row);
        } else {
            index_changed(c->index, row);
        }
    }
    core_stir(c);
}

static void offer_group(struct core *c, const char *name)
{
    const struct index_row *row;
    size_t cursor = 0;

    do {
        row = index_next_copy(c->index, name, &cursor);
    } while (row != NULL && !waits_for_group(row));
    if (row != NULL && !group_of(c, name)->is_asking) {
        struct transfer_group *g = group_of(c, name);

        g->is_asking = true;
        group_need(c, g->name, on_group_ready, g);
    }
}

void transfer_pool_offer(struct core *c, const char *group)
{
    const char *name;
    size_t cursor = 0;

    if (group != NULL) {
        offer_group(c, group);
        return;
    }
    while ((name = index_next_group(c->index, &cursor)) != NULL) {
        offer_group(c, name);
    }
}

/* Call after an idle row was paused, resumed, or found missing or back: stop
 * offering it if it was offered, else offer it if it may be. */
static void reconsider(struct core *c, struct index_row *row)
{
    const struct transfer_group *g = group_of(c, row->group);
    const struct group *ready = group_find(c, row->group);

    if (row->is_offered) {
        stop_offering(c, row);
    } else if (waits_for_group(row) && g->is_ready) {
        if (ready != NULL &&
            strcmp(row->group_id, group_roster(ready)->group) == 0) {
            offer(c, row);
        }
    } else if (waits_for_group(row) && !g->is_asking && g->reason == NULL) {
        offer_group(c, row->group);
    }
    index_changed(c->index, row);
    core_stir(c);
}

void transfer_pool_set_away(struct core *c, struct index_row *row, bool is_away)
{
    if (row->is_away != is_away) {
        row->is_away = is_away;
        row->is_away_told = false;
        reconsider(c, row);
    }
}

void transfer_pool_set_running(struct core *c, struct index_row *row,
                               bool is_running)
{
    const struct transfer *t = row->transfer;

    if ((t == NULL || transfer_is_lost(t) || t->is_waking) &&
        row->is_paused == is_running) {
        row->is_paused = !is_running;
        c->pool->large_drops += is_large(row);
        item_save_row(profile_db(c->profile), row);
        if (t == NULL) {
            reconsider(c, row);
        }
    }
}

void transfer_pool_activate(struct core *c, struct index_row *row)
{
    struct transfer *t = row->transfer;

    index_set_standby(c->index, row, false);
    if (t != NULL && !t->record->complete && !transfer_is_in(t, STAGE_PAUSED)) {
        transfer_run(t);
    } else if (row->is_offered) { /* the server opens it on demand */
        announce_item(c->announce, row->hash, "completed");
    }
    if (c->on_item != NULL) {
        c->on_item(c, row->hash);
    }
}

void transfer_pool_deactivate(struct core *c, struct index_row *row)
{
    transfer_deactivate(c, row);
}

void transfer_pool_withdraw(struct core *c, const char *group, const char *why)
{
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(c->index, group, &cursor)) != NULL) {
        struct transfer_group *g = group_of(c, row->group);

        if (!g->is_left) {
            g->is_left = true;
            g->is_ready = false;
            mem_set_string(&g->reason, why);
        }
        if (row->transfer == NULL && row->is_offered) {
            stop_offering(c, row);
        } else {
            index_changed(c->index, row);
        }
    }
    server_close_group(c->server, group);
    core_stir(c);
}

/* ---- Life --------------------------------------------------------------- */

void transfer_pool_report_to(struct core *c,
                             const struct transfer_events *events)
{
    c->pool->events = events;
}

void transfer_pool_start(struct core *c)
{
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        if (row->needs_details) {
            (void)transfer_of(c, row);
        }
    }
    transfer_pool_offer(c, NULL);
}

/* Work on many items, or a large one, leaves free pages that glibc keeps. */
static void on_trim(void *arg)
{
    (void)arg;
#ifdef __GLIBC__
    (void)malloc_trim(0);
#endif
}

void transfer_pool_trim_soon(struct core *c)
{
    if (!timer_is_running(c->pool->trim)) {
        timer_start(c->pool->trim, POOL_TRIM_MS);
    }
}

/* After a large manifest, glibc would keep up to 64 MiB at the top of each
 * worker's arena, where malloc_trim() does not reach. */
static void limit_spare_memory(void)
{
#ifdef __GLIBC__
    /* This also turns off glibc's dynamic adjustment of the threshold. */
    (void)mallopt(M_MMAP_THRESHOLD, 2 << 20);
    (void)mallopt(M_TRIM_THRESHOLD, 2 << 20);
#endif
}

static void on_change(void *arg, const struct index_row *row, bool is_removed)
{
    struct transfer_pool *p = arg;

    (void)is_removed;
    if (++p->changes == POOL_BURST ||
        (is_large(row) && !timer_is_running(p->trim))) {
        p->changes = 0;
        timer_start(p->trim, POOL_TRIM_MS);
        if (row->files > POOL_LARGE) {
            limit_spare_memory();
        }
    }
}

void transfer_pool_open(struct core *c)
{
    c->pool = mem_calloc(1, sizeof *c->pool);
    c->pool->reconcile = transfer_reconcile;
    c->pool->groups = map_new();
    c->pool->verifying = map_new();
    c->pool->reading = map_new();
    c->pool->sweep = timer_new(c->loop, on_sweep, c);
    c->pool->trim = timer_new(c->loop, on_trim, NULL);
    index_observe(c->index, on_change, c->pool);
}

static void group_drop(void *value)
{
    struct transfer_group *g = value;

    if (g->is_asking) {
        group_forget_waiter(g->core, g);
    }
    free(g->name);
    free(g->reason);
    free(g);
}

void transfer_pool_close(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;

    c->is_stopping = true;
    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        struct index_row *row = t->row;

        if (is_idle(t)) {
            store_row(t);
        }
        transfer_drop(t);
        index_set_transfer(c->index, row, NULL);
    }
    map_free(c->pool->groups, group_drop);
    map_free(c->pool->reading, NULL);
    map_free(c->pool->verifying, NULL);
    index_unobserve(c->index, c->pool);
    timer_free(c->pool->sweep);
    timer_free(c->pool->trim);
    free(c->pool);
    c->pool = NULL;
}

void transfer_pool_expect(struct core *c, const uint8_t copy[32], bool is)
{
    if (is) {
        (void)map_put(c->pool->verifying, copy, INDEX_HASH, c);
    } else if (c->pool != NULL) {
        (void)map_remove(c->pool->verifying, copy, INDEX_HASH);
    }
}
