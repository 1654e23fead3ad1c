/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/order/orders.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/copylock.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/order/newer.h"
#include "engine/sync/order/order_attempt.h"
#include "engine/sync/order/order_control.h"
#include "engine/sync/order/order_run.h"
#include "engine/sync/order/order_target.h"
#include "engine/sync/order/order_window.h"
#include "engine/sync/order/original.h"
#include "engine/sync/place/places.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/command.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- Placing ------------------------------------------------------------ */

enum keep_choice orders_keep_choice(const struct command *command)
{
    if (command_has(command, COMMAND_OPTION_KEEP)) {
        return KEEP_ON;
    }
    return command_has(command, COMMAND_OPTION_NO_KEEP) ? KEEP_OFF : KEEP_UNSET;
}

bool orders_refuse_keep(struct core *c, const struct command *command)
{
    struct err e = {0};

    if (!command_has(command, COMMAND_OPTION_KEEP)) {
        return false;
    }
    if (command_has(command, COMMAND_OPTION_NO_KEEP)) {
        (void)err_set(&e, P2P_EUSAGE, _("give either --keep or --no-keep"));
    } else if (profile_raise_format(c->profile, &e) == 0) {
        return false;
    }
    core_reply(c, command->request, e.code, e.text);
    return true;
}

static struct order *order_of(struct core *c, const struct order_wish *w)
{
    struct order *o =
        order_book_new(order_book_of(c), w->group, w->words, w->directory);

    o->file_name = mem_strdup(w->file_name);
    o->only = mem_strdup(w->only);
    o->is_usual = w->is_usual;
    o->anew_directory =
        w->is_usual && w->is_of_script ? mem_strdup(w->directory) : NULL;
    o->is_sequential = w->is_sequential;
    o->is_interactive = w->is_interactive;
    o->adopts = w->adopts;
    o->keep = w->keep;
    o->takes_hidden = w->takes_hidden || (!w->is_usual && !w->is_followed);
    o->updates_original = w->updates_original;
    o->is_followed = w->is_followed;
    o->is_pinned = w->is_followed;
    (void)order_target_is_fresh(o->target, 0);
    return o;
}

void orders_place(struct core *c, const struct order_wish *w, uint64_t request)
{
    struct order *o = order_of(c, w);

    o->request = request;
    order_run_begin(o);
}

void orders_place_known(struct core *c, const struct order_wish *w,
                        const struct listing *l, const char *publisher,
                        struct manifest *m, uint64_t request)
{
    struct order *o = order_of(c, w);

    o->request = request;
    o->is_pinned = true;
    order_run_known(o, l, publisher, m);
}

int orders_enqueue(struct core *c, const struct order_wish *w,
                   const struct catalog_file *f, struct err *e)
{
    struct order *o = order_of(c, w);
    struct listing l = catalog_listing(f);

    o->is_unlisted = f->is_nearby;
    order_book_bind(o, &l);
    order_book_make_ready(o);
    if (!order_book_keep(o, e) && e->code != 0) {
        o->is_followed = false; /* the result says it */
        order_book_drop(o);
        return e->code;
    }
    timer_start(o->all->soon, 0);
    return 0;
}

/* ---- Events ------------------------------------------------------------- */

void orders_set_follower(struct core *c, const struct orders_follower *f,
                         void *arg)
{
    order_book_of(c)->follower = f;
    order_book_of(c)->follower_arg = arg;
}

void *orders_follower_arg(const struct core *c)
{
    return order_book_of(c)->follower_arg;
}

void orders_cancel_followed(struct core *c, const uint8_t hash[32])
{
    struct order *o = NULL;

    do {
        o = order_book_next(order_book_of(c), hash, o);
    } while (o != NULL && !o->is_followed);
    if (o != NULL) {
        order_book_drop(o);
    }
}

void orders_retry(struct core *c)
{
    struct orders *all = order_book_of(c);
    struct order_target *t;
    size_t cursor = 0;

    while ((t = map_next(all->targets.by_directory, &cursor, NULL, NULL)) !=
           NULL) {
        t->looked_ms = -1;
    }
    if (!TAILQ_EMPTY(&all->lists[ORDERS_HELD])) {
        timer_start(all->retry, 0);
    }
}

static void end(struct order *o, int code, const char *why)
{
    if (o->request == 0) {
        order_book_tally(o, code, why);
    }
    order_attempt_release(o, code, why);
    order_book_drop(o);
}

static void withdraw(struct order *o)
{
    if (!order_run_withdrawn(o)) {
        end(o, P2P_ENOENT, _("it was withdrawn from its group"));
    }
}

/* A command's order is not stored while it starts. */
void orders_unpublished(struct core *c, const uint8_t hash[32])
{
    struct orders *all = order_book_of(c);
    struct order *o, *next = order_book_next(all, hash, NULL);

    while ((o = next) != NULL) {
        next = order_book_next(all, hash, o);
        withdraw(o);
    }
    for (o = TAILQ_FIRST(&all->lists[ORDERS_STARTING]); o != NULL; o = next) {
        next = TAILQ_NEXT(o, link);
        if (o->attempt != NULL && o->attempt->has != ORDER_HAS_WITHDRAWAL &&
            memcmp(o->hash, hash, INDEX_HASH) == 0) {
            withdraw(o);
        }
    }
}

void orders_group_lost(struct core *c, const char *group)
{
    struct orders *all = order_book_of(c);

    for (int list = 0; list < ORDERS_LISTS; list++) {
        struct order *o, *next = TAILQ_FIRST(&all->lists[list]);

        while (list != ORDERS_RUNNING && (o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            if (text_equal(o->group, group)) {
                end(o, P2P_EACCES, _("you are not in its group"));
            }
        }
    }
}

void orders_user_changed(struct core *c)
{
    struct orders *all = order_book_of(c);
    struct order *o;
    unsigned count = 0;

    for (int list = 0; list < ORDERS_ASIDE; list++) {
        TAILQ_FOREACH(o, &all->lists[list], link)
        {
            count += list != ORDERS_RUNNING && o->is_stored &&
                     o->cause != ORDER_LOGGED_OUT &&
                     !order_attempt_has_group(o);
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
    orders_retry(c);
}

/* ---- Life --------------------------------------------------------------- */

/* What the tracker's notice of a new version does, for one that members tell.
 */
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
            orders_unpublished(c, hash);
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
        places_note_listing(c, f->name);
    } else if (f->is_directory) {
        const struct listing l = catalog_listing(f);
        const struct index_row *held = index_main(c->index, &l, INDEX_ANY_KIND);

        row->keeps_deleted = held != NULL && kept_choice(profile_db(c->profile),
                                                         held->copy) == KEEP_ON;
    }
    newer_note(order_book_of(c)->newer, f, row);
}

void orders_open(struct core *c)
{
    struct orders *all = mem_calloc(1, sizeof *all);

    all->hooks.fill = order_book_fill;
    all->hooks.take_end = order_run_take_end;
    all->hooks.note_copy = order_control_note_copy;
    all->hooks.note_file = note_file;
    all->core = c;
    all->newer = newer_new(c);
    for (int list = 0; list < ORDERS_LISTS; list++) {
        TAILQ_INIT(&all->lists[list]);
    }
    all->authors = map_new();
    all->stalled = map_new();
    all->first_rank = all->last_rank = UINT32_MAX / 2; /* room on both sides */
    all->soon = timer_new(c->loop, order_window_on_soon, all);
    all->tick = timer_new(c->loop, order_window_on_tick, all);
    all->retry = timer_new(c->loop, order_window_on_retry, all);
    copylocks_observe(transfer_pool_locks(c), all->soon);
    all->targets = (struct order_targets){c, map_new(), all->soon, all->retry};
    c->orders = &all->hooks;
}

static void on_mounts(void *core)
{
    orders_retry(core);
}

void orders_load(struct core *c)
{
    places_observe(c, on_mounts, c);
    order_book_load(order_book_of(c));
    timer_start(order_book_of(c)->soon, 0);
}

void orders_stop(struct core *c)
{
    struct orders *all = order_book_of(c);
    struct order *o;

    order_window_tell(all);
    while ((o = TAILQ_FIRST(&all->lists[ORDERS_STARTING])) != NULL) {
        order_book_make_ready(o);
    }
}

static void close_tally(struct order_tally *y)
{
    free(y->group);
    free(y->name);
    free(y->why);
}

void orders_close(struct core *c)
{
    struct orders *all = order_book_of(c);

    for (int list = 0; list < ORDERS_LISTS; list++) {
        struct order *o, *next = TAILQ_FIRST(&all->lists[list]);

        while ((o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            order_book_free(o);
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
    c->orders = NULL;
}
