/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/local_copies.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/copylock.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/lookup/newer.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_control.h"
#include "engine/sync/local_copies/request_run.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/schedule.h"
#include "engine/sync/lookup/original.h"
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

enum keep_choice local_copies_keep_choice(const struct command *command)
{
    if (command_has(command, COMMAND_OPTION_KEEP)) {
        return KEEP_ON;
    }
    return command_has(command, COMMAND_OPTION_NO_KEEP) ? KEEP_OFF : KEEP_UNSET;
}

bool local_copies_refuse_options(struct core *c, const struct command *command)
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

static struct open_request *order_of(struct core *c,
                                     const struct copy_request *w)
{
    struct open_request *o = request_store_new(request_store_of(c), w->group,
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
    (void)destination_is_fresh(o->destination, 0);
    return o;
}

void local_copies_start(struct core *c, const struct copy_request *w,
                        uint64_t request)
{
    struct open_request *o = order_of(c, w);

    o->request = request;
    o->command = w->command != NULL ? command_copy(w->command) : NULL;
    o->on_path = w->on_path;
    request_run_begin(o);
}

void local_copies_start_known(struct core *c, const struct copy_request *w,
                              const struct listing *l, const char *publisher,
                              struct manifest *m, uint64_t request)
{
    struct open_request *o = order_of(c, w);

    o->request = request;
    o->is_pinned = true;
    request_run_known(o, l, publisher, m);
}

struct open_request *local_copies_enqueue(struct core *c,
                                          const struct copy_request *w,
                                          const struct catalog_file *f,
                                          struct err *e)
{
    struct open_request *o = order_of(c, w);
    struct listing l = catalog_listing(f);

    o->is_unlisted = f->is_nearby;
    request_store_bind(o, &l);
    request_store_make_ready(o);
    if (!request_store_keep(o, e) && e->code != 0) {
        request_store_drop(o);
        return NULL;
    }
    o->on_result = w->on_result;
    o->owner = w->owner;
    if (w->is_paused && o->is_stored) {
        request_store_set_paused(o, true);
    }
    timer_start(o->all->soon, 0);
    return o;
}

/* ---- Events ------------------------------------------------------------- */

void local_copies_set_follower(struct core *c, const struct pending_follower *f,
                               void *arg)
{
    request_store_of(c)->follower = f;
    request_store_of(c)->follower_arg = arg;
}

void *local_copies_follower_arg(const struct core *c)
{
    return request_store_of(c)->follower_arg;
}

void local_copies_cancel(struct open_request *o)
{
    o->on_result = NULL;
    o->owner = NULL;
    if (request_store_row(o) != NULL) {
        request_store_drop(o);
    }
}

void local_copies_retry(struct core *c)
{
    struct local_copies *all = request_store_of(c);
    struct destination *t;
    size_t cursor = 0;

    while ((t = map_next(all->targets.by_directory, &cursor, NULL, NULL)) !=
           NULL) {
        t->looked_ms = -1;
    }
    if (!TAILQ_EMPTY(&all->lists[REQUESTS_HELD])) {
        timer_start(all->retry, 0);
    }
}

static void end(struct open_request *o, int code, const char *why)
{
    if (o->request == 0) {
        request_store_tally(o, code, why);
    }
    request_attempt_release(o, code, why);
    request_store_drop(o);
}

static void withdraw(struct open_request *o, bool is_replaced)
{
    if (!is_replaced || !request_run_replaced(o)) {
        end(o, P2P_ENOENT, _("it was withdrawn from its group"));
    }
}

/* The first loop finds the downloads that have a row. The second finds those of
 * commands, which usually have none while they start. */
void local_copies_unpublished(struct core *c, const uint8_t hash[32],
                              bool is_replaced)
{
    struct local_copies *all = request_store_of(c);
    struct open_request *o, *next = request_store_next(all, hash, NULL);

    while ((o = next) != NULL) {
        next = request_store_next(all, hash, o);
        withdraw(o, is_replaced);
    }
    for (o = TAILQ_FIRST(&all->lists[REQUESTS_STARTING]); o != NULL; o = next) {
        next = TAILQ_NEXT(o, link);
        if (o->attempt != NULL &&
            o->attempt->has != PENDING_HAS_REPLACED_VERSION &&
            memcmp(o->hash, hash, INDEX_HASH) == 0) {
            withdraw(o, is_replaced);
        }
    }
}

void local_copies_group_lost(struct core *c, const char *group)
{
    struct local_copies *all = request_store_of(c);

    for (int list = 0; list < REQUEST_LISTS; list++) {
        struct open_request *o, *next = TAILQ_FIRST(&all->lists[list]);

        while (list != REQUESTS_RUNNING && (o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            if (text_equal(o->group, group)) {
                end(o, P2P_EACCES, _("you are not in its group"));
            }
        }
    }
}

void local_copies_user_changed(struct core *c)
{
    struct local_copies *all = request_store_of(c);
    struct open_request *o;
    unsigned count = 0;

    for (int list = 0; list < REQUESTS_ASIDE; list++) {
        TAILQ_FOREACH(o, &all->lists[list], link)
        {
            count += list != REQUESTS_RUNNING && o->is_stored &&
                     o->cause != OBSTACLE_LOGGED_OUT &&
                     !request_attempt_has_group(o);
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
    local_copies_retry(c);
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
            local_copies_unpublished(c, hash, true);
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
    newer_note(request_store_of(c)->newer, f, row);
}

static const char *get_only(const struct open_request *o)
{
    return o->only;
}

void local_copies_open(struct core *c)
{
    struct local_copies *all = mem_calloc(1, sizeof *all);

    all->hooks.describe = request_store_describe;
    all->hooks.take_end = request_run_take_end;
    all->hooks.get_only = get_only;
    all->hooks.note_copy = request_control_note_copy;
    all->hooks.note_file = note_file;
    all->core = c;
    all->newer = newer_new(c);
    for (int list = 0; list < REQUEST_LISTS; list++) {
        TAILQ_INIT(&all->lists[list]);
    }
    all->authors = map_new();
    all->stalled = map_new();
    /* Leave room for ranks on both sides. */
    all->first_rank = all->last_rank = UINT32_MAX / 2;
    all->soon = timer_new(c->loop, schedule_on_soon, all);
    all->tick = timer_new(c->loop, schedule_on_tick, all);
    all->retry = timer_new(c->loop, schedule_on_retry, all);
    copylocks_observe(transfer_pool_locks(c), all->soon);
    all->targets = (struct destinations){c, map_new(), all->soon, all->retry};
    c->pending = &all->hooks;
}

static void on_mounts(void *core)
{
    local_copies_retry(core);
}

void local_copies_load(struct core *c)
{
    path_monitor_observe(c, on_mounts, c);
    request_store_load(request_store_of(c));
    timer_start(request_store_of(c)->soon, 0);
}

void local_copies_stop(struct core *c)
{
    struct local_copies *all = request_store_of(c);
    struct open_request *o;

    schedule_tell(all);
    while ((o = TAILQ_FIRST(&all->lists[REQUESTS_STARTING])) != NULL) {
        request_store_make_ready(o);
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
    struct local_copies *all = request_store_of(c);

    for (int list = 0; list < REQUEST_LISTS; list++) {
        struct open_request *o, *next = TAILQ_FIRST(&all->lists[list]);

        while ((o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            request_store_free(o);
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
