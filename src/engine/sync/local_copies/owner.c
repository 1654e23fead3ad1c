/* SPDX-License-Identifier: MIT */
/* owner: opens and closes the module, and passes the facts that transfers, the
 * path monitor and the file lists report to the steps that act on them. */
#include "config.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/item_loop.h"
#include "engine/sync/local_copies/item_queue.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/lock_table.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/schedule.h"
#include "engine/sync/local_copies/step_active.h"
#include "engine/sync/local_copies/step_duplicate.h"
#include "engine/sync/local_copies/step_forget.h"
#include "engine/sync/local_copies/step_lock.h"
#include "engine/sync/local_copies/step_open.h"
#include "engine/sync/local_copies/step_pause.h"
#include "engine/sync/local_copies/step_role.h"
#include "engine/sync/local_copies/step_row.h"
#include "engine/sync/local_copies/step_withdraw.h"
#include "engine/sync/lookup/newer.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/transfer_events.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/map.h"
#include "util/mem.h"

/* ---- Facts -------------------------------------------------------------- */

static void on_failed(struct core *c, struct index_row *row)
{
    step_role_assign(c, (struct role_change){.name = row->name, .row = row});
}

static void on_changed(struct core *c, const struct index_row *row)
{
    copylocks_wake(c->local_copies->locks);
    item_queue_wake(&c->local_copies->items, row->name, ENDS_WITH_COPY);
}

/* A secondary copy changes only while a command waits for it. */
static void on_unawaited(struct core *c, struct index_row *row)
{
    if (row->role == INDEX_FURTHER) {
        step_pause_unawaited(c, row);
    }
}

static const struct transfer_events transfer_events = {
    .find_locks = step_lock_find,
    .awaits_share = step_lock_awaits_share,
    .on_changed = on_changed,
    .on_completed = step_pause_note_completed,
    .on_unawaited = on_unawaited,
    .on_repair = step_pause_resume_for_repair,
    .on_opened = step_open_opened,
    .on_failed = on_failed,
    .on_key = step_row_set_key,
    .on_outdated = step_withdraw_halt,
    .on_removed = step_forget_removed};

static void on_deleted(struct core *c, struct index_row *row)
{
    local_copies_forget(c, row, 0);
}

static void on_found(struct core *c, struct index_row *row)
{
    if (index_count_further(c->index) > 0) {
        step_duplicate_join(c, row);
    }
}

static const struct path_events path_events = {.on_mounts = local_copies_retry,
                                               .on_deleted = on_deleted,
                                               .on_found = on_found};

/* Without secondary copies, the active copy is the main one. */
static void on_row(void *copies, const struct index_row *row, bool is_removed)
{
    struct local_copies *all = copies;

    (void)is_removed;
    item_queue_wake(&all->items, row->name, ENDS_WITH_COPY);
    if (row->is_standby || index_count_further(all->core->index) > 0) {
        item_queue_schedule(&all->items, row->name, 0);
    }
}

static void on_listed(struct core *c, const char *group,
                      const struct catalog_file *f)
{
    step_withdraw_note_listed(c, group, f);
    item_queue_wake(&c->local_copies->items, f->name, ENDS_WITH_LISTING);
    if (index_count_further(c->index) > 0) {
        item_queue_schedule(&c->local_copies->items, f->name, 0);
    }
}

static void observe_rows(struct local_copies *all)
{
    struct index *x = all->core->index;
    const struct index_row *row;
    size_t cursor = 0;

    index_observe_copies(x, on_row, all);
    while (index_count_further(x) > 0 &&
           (row = index_next_copy(x, NULL, &cursor)) != NULL) {
        if (row->role == INDEX_FURTHER) {
            item_queue_schedule(&all->items, row->name, 0);
        }
    }
}

void local_copies_fill_update(struct core *c, const struct catalog_file *f,
                              struct row_file *out)
{
    if (f->is_directory) {
        const struct listing l = catalog_listing(f);
        const struct index_row *held = index_main(c->index, &l, INDEX_ANY_KIND);

        out->keeps_deleted = held != NULL && kept_choice(profile_db(c->profile),
                                                         held->copy) == KEEP_ON;
    }
    (void)newer_note(c->local_copies->newer, f, out);
}

/* ---- Life --------------------------------------------------------------- */

void local_copies_open(struct core *c)
{
    struct local_copies *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->newer = newer_new(c);
    for (int list = 0; list < REQUEST_LISTS; list++) {
        TAILQ_INIT(&all->lists[list]);
    }
    TAILQ_INIT(&all->rules);
    all->authors = map_new();
    all->stalled = map_new();
    /* Leave room for ranks on both sides. */
    all->first_rank = all->last_rank = UINT32_MAX / 2;
    all->tick = timer_new(c->loop, schedule_on_tick, all);
    all->review_ms = INT64_MAX;
    all->turn = timer_new(c->loop, step_active_end_turns, all);
    all->locks = step_lock_new_table(c);
    item_queues_open(&all->items, timer_new(c->loop, item_loop_run, all));
    all->targets = (struct destinations){c, map_new(), &all->items,
                                         request_queue_review_held};
    c->local_copies = all;
    c->on_listed = on_listed;
    c->fill_update = local_copies_fill_update;
    transfer_pool_report_to(c, &transfer_events);
}

void local_copies_load(struct core *c, unsigned check_days)
{
    step_row_load(c);
    step_role_assign_all(c);
    transfer_pool_start(c);
    observe_rows(c->local_copies);
    step_duplicate_join_all(c); /* before the first command */
    (void)path_monitor_open(c, check_days, &path_events);
    request_store_load(c->local_copies);
    item_queues_run_soon(&c->local_copies->items);
}

void local_copies_stop(struct core *c)
{
    struct local_copies *all = c->local_copies;
    struct open_request *o;

    schedule_tell(all);
    while ((o = TAILQ_FIRST(&all->lists[REQUESTS_STARTING])) != NULL) {
        request_queue_make_ready(o);
    }
}

static void close_tally(struct request_tally *y)
{
    free(y->group);
    free(y->name);
    free(y->why);
}

void local_copies_close(struct core *c)
{
    struct local_copies *all = c->local_copies;

    for (int list = 0; list < REQUEST_LISTS; list++) {
        struct open_request *o, *next = TAILQ_FIRST(&all->lists[list]);

        while ((o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            request_queue_free(o);
        }
    }
    index_unobserve(c->index, all);
    copylocks_free(all->locks);
    item_queues_close(&all->items);
    newer_free(all->newer);
    map_free(all->targets.by_directory, NULL);
    map_free(all->authors, free);
    map_free(all->stalled, free);
    timer_free(all->tick);
    timer_free(all->turn);
    close_tally(&all->done);
    close_tally(&all->failed);
    free(all);
    c->local_copies = NULL;
    c->on_listed = NULL;
    c->fill_update = NULL;
}
