/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/copylock.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/pending/newer.h"
#include "engine/sync/pending/pending_attempt.h"
#include "engine/sync/pending/pending_control.h"
#include "engine/sync/pending/pending_run.h"
#include "engine/sync/pending/pending_target.h"
#include "engine/sync/pending/pending_window.h"
#include "engine/sync/pending/original.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/command.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- Placing ------------------------------------------------------------ */

enum keep_choice pending_keep_choice(const struct command *command)
{
    if (command_has(command, COMMAND_OPTION_KEEP)) {
        return KEEP_ON;
    }
    return command_has(command, COMMAND_OPTION_NO_KEEP) ? KEEP_OFF : KEEP_UNSET;
}

bool pending_refuse_options(struct core *c, const struct command *command)
{
    if (!command_has(command, COMMAND_OPTION_KEEP)) {
        return false;
    }
    if (command_has(command, COMMAND_OPTION_NO_KEEP)) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("give either --keep or --no-keep"));
        return true;
    }
    return false;
}

static struct pending_item *order_of(struct core *c,
                                     const struct pending_request *w)
{
    struct pending_item *o = pending_store_new(pending_store_of(c), w->group,
                                               w->words, w->directory);

    o->file_name = mem_strdup(w->file_name);
    o->only = mem_strdup(w->only);
    o->filter = selection_copy(w->filter);
    o->traits = request_source_traits(w->source);
    o->target = w->target;
    o->anew_directory = w->target == TARGET_ANYWHERE && w->is_of_script
                            ? mem_strdup(w->directory)
                            : NULL;
    o->is_sequential = w->is_sequential;
    o->is_interactive = w->is_interactive;
    o->adopts = w->adopts;
    o->keep = w->keep;
    o->takes_hidden = w->takes_hidden || w->target == TARGET_NAMED;
    o->updates_original = w->updates_original;
    o->is_pinned = !o->traits->takes_next_version;
    o->restores = w->restores;
    (void)pending_target_is_fresh(o->destination, 0);
    return o;
}

void pending_start(struct core *c, const struct pending_request *w,
                   uint64_t request)
{
    struct pending_item *o = order_of(c, w);

    o->request = request;
    o->command = w->command != NULL ? command_copy(w->command) : NULL;
    o->on_path = w->on_path;
    pending_run_begin(o);
}

void pending_start_known(struct core *c, const struct pending_request *w,
                         const struct listing *l, const char *publisher,
                         struct manifest *m, uint64_t request)
{
    struct pending_item *o = order_of(c, w);

    o->request = request;
    o->is_pinned = true;
    pending_run_known(o, l, publisher, m);
}

struct pending_item *pending_enqueue(struct core *c,
                                     const struct pending_request *w,
                                     const struct catalog_file *f,
                                     struct err *e)
{
    struct pending_item *o = order_of(c, w);
    struct listing l = catalog_listing(f);

    o->is_unlisted = f->is_nearby;
    pending_store_bind(o, &l);
    pending_store_make_ready(o);
    if (!pending_store_keep(o, e) && e->code != 0) {
        pending_store_drop(o);
        return NULL;
    }
    o->on_result = w->on_result;
    o->owner = w->owner;
    if (w->is_paused && o->is_stored) {
        pending_store_set_paused(o, true);
    }
    timer_start(o->all->soon, 0);
    return o;
}

/* ---- Events ------------------------------------------------------------- */

void pending_set_follower(struct core *c, const struct pending_follower *f,
                          void *arg)
{
    pending_store_of(c)->follower = f;
    pending_store_of(c)->follower_arg = arg;
}

void *pending_follower_arg(const struct core *c)
{
    return pending_store_of(c)->follower_arg;
}

void pending_cancel(struct pending_item *o)
{
    o->on_result = NULL;
    o->owner = NULL;
    if (pending_store_row(o) != NULL) {
        pending_store_drop(o);
    }
}

void pending_retry(struct core *c)
{
    struct pending_set *all = pending_store_of(c);
    struct pending_target *t;
    size_t cursor = 0;

    while ((t = map_next(all->targets.by_directory, &cursor, NULL, NULL)) !=
           NULL) {
        t->looked_ms = -1;
    }
    if (!TAILQ_EMPTY(&all->lists[PENDING_HELD])) {
        timer_start(all->retry, 0);
    }
}

static void end(struct pending_item *o, int code, const char *why)
{
    if (o->request == 0) {
        pending_store_tally(o, code, why);
    }
    pending_attempt_release(o, code, why);
    pending_store_drop(o);
}

static void withdraw(struct pending_item *o, bool is_replaced)
{
    if (!is_replaced || !pending_run_replaced(o)) {
        end(o, P2P_ENOENT, _("it was withdrawn from its group"));
    }
}

/* The first loop finds the downloads that have a row. The second finds those of
 * commands, which usually have none while they start. */
void pending_unpublished(struct core *c, const uint8_t hash[32],
                         bool is_replaced)
{
    struct pending_set *all = pending_store_of(c);
    struct pending_item *o, *next = pending_store_next(all, hash, NULL);

    while ((o = next) != NULL) {
        next = pending_store_next(all, hash, o);
        withdraw(o, is_replaced);
    }
    for (o = TAILQ_FIRST(&all->lists[PENDING_STARTING]); o != NULL; o = next) {
        next = TAILQ_NEXT(o, link);
        if (o->attempt != NULL &&
            o->attempt->has != PENDING_HAS_REPLACED_VERSION &&
            memcmp(o->hash, hash, INDEX_HASH) == 0) {
            withdraw(o, is_replaced);
        }
    }
}

void pending_group_lost(struct core *c, const char *group)
{
    struct pending_set *all = pending_store_of(c);

    for (int list = 0; list < PENDING_LISTS; list++) {
        struct pending_item *o, *next = TAILQ_FIRST(&all->lists[list]);

        while (list != PENDING_RUNNING && (o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            if (text_equal(o->group, group)) {
                end(o, P2P_EACCES, _("you are not in its group"));
            }
        }
    }
}

void pending_user_changed(struct core *c)
{
    struct pending_set *all = pending_store_of(c);
    struct pending_item *o;
    unsigned count = 0;

    for (int list = 0; list < PENDING_ASIDE; list++) {
        TAILQ_FOREACH(o, &all->lists[list], link)
        {
            count += list != PENDING_RUNNING && o->is_stored &&
                     o->cause != OBSTACLE_LOGGED_OUT &&
                     !pending_attempt_has_group(o);
        }
    }
    if (count > 0) {
        core_notice(c, NOTICE_INFO, NULL, NULL,
                    ngettext("%u download that has not begun waits until you "
                             "log in again",
                             "%u downloads that have not begun wait until you "
                             "log in again",
                             count),
                    count);
    }
    pending_retry(c);
}

/* ---- Life --------------------------------------------------------------- */

/* Another member offers the new version `f` directly. Ends the older versions,
 * as the tracker's notice of a new version would. */
static void end_older(struct core *c, const char *group,
                      const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);
    struct index_row *row, *next = index_named(c->index, l.name, NULL);
    uint8_t hash[INDEX_HASH];

    while ((row = next) != NULL) {
        next = index_named(c->index, l.name, row);
        if (row->serial < l.serial &&
            (!row->is_original || row == original_behind(c, &l)) &&
            strcmp(row->by, l.by) == 0 && strcmp(row->group_id, l.group) == 0 &&
            row != index_listed(c->index, &l) &&
            listing_is_by_author(&l, group_roster(group_find(c, group)))) {
            memcpy(hash, row->hash, sizeof hash);
            pending_unpublished(c, hash, true);
            transfer_unpublished(c, hash, NULL, true);
        }
    }
}

static void note_file(struct core *c, const char *group,
                      const struct catalog_file *f, struct row_file *row)
{
    if (row == NULL && f->is_nearby && f->publisher != NULL) {
        end_older(c, group, f);
    }
    if (row == NULL) {
        path_monitor_note_listing(c, f->name);
    } else if (f->is_directory) {
        const struct listing l = catalog_listing(f);
        const struct index_row *held = index_main(c->index, &l, INDEX_ANY_KIND);

        row->keeps_deleted = held != NULL && kept_choice(profile_db(c->profile),
                                                         held->copy) == KEEP_ON;
    }
    newer_note(pending_store_of(c)->newer, f, row);
}

static const char *get_only(const struct pending_item *o)
{
    return o->only;
}

void pending_open(struct core *c)
{
    struct pending_set *all = mem_calloc(1, sizeof *all);

    all->hooks.describe = pending_store_describe;
    all->hooks.take_end = pending_run_take_end;
    all->hooks.get_only = get_only;
    all->hooks.note_copy = pending_control_note_copy;
    all->hooks.note_file = note_file;
    all->core = c;
    all->newer = newer_new(c);
    for (int list = 0; list < PENDING_LISTS; list++) {
        TAILQ_INIT(&all->lists[list]);
    }
    all->authors = map_new();
    all->stalled = map_new();
    /* Leave room for ranks on both sides. */
    all->first_rank = all->last_rank = UINT32_MAX / 2;
    all->soon = timer_new(c->loop, pending_window_on_soon, all);
    all->tick = timer_new(c->loop, pending_window_on_tick, all);
    all->retry = timer_new(c->loop, pending_window_on_retry, all);
    copylocks_observe(transfer_pool_locks(c), all->soon);
    all->targets =
        (struct pending_targets){c, map_new(), all->soon, all->retry};
    c->pending = &all->hooks;
}

static void on_mounts(void *core)
{
    pending_retry(core);
}

void pending_load(struct core *c)
{
    path_monitor_observe(c, on_mounts, c);
    pending_store_load(pending_store_of(c));
    timer_start(pending_store_of(c)->soon, 0);
}

void pending_stop(struct core *c)
{
    struct pending_set *all = pending_store_of(c);
    struct pending_item *o;

    pending_window_tell(all);
    while ((o = TAILQ_FIRST(&all->lists[PENDING_STARTING])) != NULL) {
        pending_store_make_ready(o);
    }
}

static void close_tally(struct pending_tally *y)
{
    free(y->group);
    free(y->name);
    free(y->why);
}

void pending_close(struct core *c)
{
    struct pending_set *all = pending_store_of(c);

    for (int list = 0; list < PENDING_LISTS; list++) {
        struct pending_item *o, *next = TAILQ_FIRST(&all->lists[list]);

        while ((o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            pending_store_free(o);
        }
    }
    newer_free(all->newer);
    map_free(all->targets.by_directory, NULL);
    map_free(all->authors, free);
    map_free(all->stalled, free);
    timer_free(all->soon);
    timer_free(all->tick);
    timer_free(all->retry);
    copylocks_observe(transfer_pool_locks(c), NULL);
    close_tally(&all->done);
    close_tally(&all->failed);
    free(all);
    c->pending = NULL;
}
