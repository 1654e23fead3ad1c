/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follows.h"

#include <stdlib.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_end.h"
#include "engine/sync/follow/follow_listing.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/follow/follow_timing.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    TICK_MS = 500,
    TICK_PER_MS = 20, /* the tick is 1 ms longer per this many items */
    /* Backoff of list requests stops doubling at this value. */
    ASK_MAX_MS = 60000,
    /* How often an idle rule with --copies requests the counts of copies. */
    POLL_MS = 15000,
};

static struct follow_rule *rule_for(struct follows *all,
                                    const struct listing *l)
{
    struct follow_rule *r = NULL;

    while ((r = follow_rule_next_stored(all, r)) != NULL) {
        if (rule_terms_cover(&r->terms, l->group, l->by, l->name) &&
            follow_rule_group(r) != NULL &&
            (r->terms.updates_original ||
             original_behind(r->all->core, l) == NULL)) {
            break;
        }
    }
    return r;
}

/* A download has its own row, and a short wait needs no explanation. */
static enum obstacle shown_obstacle(const struct rule_request *q)
{
    if (q->obstacle == OBSTACLE_IN_PROGRESS) {
        return q->awaits_turn ? OBSTACLE_TURN : OBSTACLE_NONE;
    }
    return q->obstacle == OBSTACLE_DOWNLOAD ? OBSTACLE_NONE : q->obstacle;
}

static void fill_followed(void *follows, const struct listing *l,
                          struct row_file *row)
{
    struct follow_rule *r = rule_for(follows, l);
    const struct follow_item *i =
        r != NULL ? follow_rule_item(r, l->by, l->name, false) : NULL;
    const enum obstacle kind =
        i != NULL ? shown_obstacle(&i->request) : OBSTACLE_NONE;

    row->is_followed = r != NULL;
    if (kind != OBSTACLE_NONE) {
        row->rule_cause = mem_strdup(obstacle_type(kind)->word);
        row->rule_reason = local_copies_explain(&i->request);
    }
}

bool follows_has_item(const struct core *c, const struct listing *l)
{
    struct follow_rule *r = c->follows != NULL ? rule_for(c->follows, l) : NULL;
    const struct follow_item *i =
        r != NULL ? follow_rule_item(r, l->by, l->name, false) : NULL;
    char *why = i != NULL && !i->request.is_dirty
                    ? local_copies_explain(&i->request)
                    : NULL;
    const bool is_coming = r != NULL && why == NULL;

    free(why);
    return is_coming;
}

/* ---- Keeping up --------------------------------------------------------- */

static void on_list(void *rule, int code, const char *text,
                    const struct catalog *k)
{
    struct follow_rule *r = rule;

    (void)text;
    (void)k;
    r->is_asking = false;
    r->is_listed = r->is_fresh = code == 0;
    r->listed_ms = loop_now_ms(r->all->core->loop);
    timer_start(r->all->soon, 0);
}

/* The tracker does not push the counts of copies, so a rule with --copies polls
 * for them. */
static int64_t poll_pause_ms(const struct follow_rule *r, const struct group *g)
{
    if (r->terms.goal == 0) {
        return INT64_MAX;
    }
    return r->has_wanted || r->entries != group_roster(g)->count ? TICK_MS
                                                                 : POLL_MS;
}

/* Request the group's file list if that is due. Returns true if it will have to
 * be requested again. */
static bool keep_list(struct follow_rule *r, const struct group *g)
{
    struct core *c = r->all->core;
    const int64_t age_ms = loop_now_ms(c->loop) - r->listed_ms;

    if (r->needs_stored_list) { /* this checks its signatures */
        r->needs_stored_list = false;
        filelist_ask_stored(c->files, r->terms.group, NULL, NULL, NULL);
    }
    if (r->is_asking || !route_is_open(c, r->terms.group)) {
        r->ask_pause_ms *= r->is_asking;
        /* Directly connected members push what they have, so their counts are
         * always fresh. */
        r->is_fresh |= r->terms.goal > 0 &&
                       filelist_has_neighbours(c->files, r->terms.group);
        return false;
    }
    r->is_listed &= filelist_is_current(c->files, r->terms.group);
    r->ask_pause_ms *= !r->is_listed;
    if (age_ms >= (r->is_listed ? poll_pause_ms(r, g) : r->ask_pause_ms)) {
        r->is_asking = true;
        r->entries = group_roster(g)->count;
        r->ask_pause_ms +=
            r->ask_pause_ms < ASK_MAX_MS ? r->ask_pause_ms + TICK_MS : 0;
        filelist_ask(c->files, r->terms.group, r->terms.name, on_list, r);
    }
    return !r->is_listed || r->terms.goal > 0;
}

/* Returns when the rule must run again if nothing happens, as follow_run_due()
 * does. The rule may have ended. */
static int64_t run_rule(struct follow_rule *r, const struct group *g,
                        bool is_tick)
{
    const int64_t now_ms = follow_rule_now_ms(r);
    const bool is_standing = r->terms.traits->is_standing;
    const bool awaits_list = keep_list(r, g);
    int64_t next_ms = now_ms;

    follow_run_changes(r);
    if (is_tick || r->is_fresh) {
        next_ms = follow_run_due(r);
    }
    if (is_tick && is_standing) {
        follow_end_tell_left(r);
    }
    if (r->events != NULL) {
        r->events->on_run(r, is_tick);
    }
    if (!is_standing || awaits_list) {
        return now_ms;
    }
    if (map_count(r->terms.requests) == 0) {
        return INT64_MAX;
    }
    return is_tick ? next_ms : now_ms;
}

/* Nothing runs between two retries, however long an item is stuck. */
static void schedule_next(struct follows *all, int64_t next_ms, size_t items)
{
    const int64_t pause_ms = TICK_MS + (int64_t)(items / TICK_PER_MS);
    const int64_t now_ms = loop_now_ms(all->core->loop);

    if (next_ms == INT64_MAX) {
        timer_stop(all->alarm);
    } else if (next_ms - now_ms > pause_ms) {
        timer_start(all->alarm, next_ms - now_ms);
    } else if (!timer_is_running(all->tick)) {
        timer_start(all->tick, pause_ms);
    }
}

static void run_rules(struct follows *all, bool is_tick)
{
    const int64_t now_ms = loop_now_ms(all->core->loop);
    struct follow_rule *r, *next = TAILQ_FIRST(&all->rules);
    int64_t next_ms = INT64_MAX;
    size_t items = 0;

    while ((r = next) != NULL && all->has_seen_places) {
        const struct group *g = follow_rule_group(r);
        int64_t own_ms = now_ms;

        next = TAILQ_NEXT(r, link);
        if (g == NULL && !r->terms.traits->is_standing && r->wanted == NULL) {
            follow_end_rule(r, P2P_EACCES,
                            follow_listing_why_no_group(all->core));
        }
        if (g == NULL) {
            continue;
        }
        if (!filelist_must_wait(all->core->files, r->terms.group)) {
            items += map_count(r->terms.requests);
            own_ms = run_rule(r, g, is_tick);
        }
        next_ms = MIN(next_ms, own_ms);
    }
    /* With many items, the tick is soon enough. */
    if (is_tick ||
        now_ms - all->advanced_ms >= (int64_t)(items / TICK_PER_MS)) {
        const int64_t clock_ms = follow_timing_advance(all);

        next_ms = MIN(next_ms, clock_ms);
    }
    schedule_next(all, next_ms, items);
}

static void on_soon(void *follows)
{
    run_rules(follows, false);
}

static void on_tick(void *follows)
{
    run_rules(follows, true);
}

void follows_wake(struct core *c)
{
    if (c->follows != NULL && !TAILQ_EMPTY(&c->follows->rules)) {
        timer_start(c->follows->soon, 0);
    }
}

void follows_dismiss(struct core *c, const char *id)
{
    if (c->follows != NULL) {
        follow_timing_dismiss(c->follows, id);
    }
}

bool follows_has_any(const struct core *c)
{
    struct follow_rule *r = NULL;

    while ((r = follow_rule_next_stored(c->follows, r)) != NULL) {
        if (follow_rule_group(r) != NULL) {
            return true;
        }
    }
    return false;
}

/* ---- Life --------------------------------------------------------------- */

static void on_places_seen(void *core)
{
    struct core *c = core;

    if (!c->is_stopping) {
        c->follows->has_seen_places = true;
        local_copies_delete_marks(c);
        /* This refreshes the stored identities of the disks. */
        follow_listing_check(c, NULL, (struct rule_look){0});
        follows_wake(c);
    }
}

void follows_open(struct core *c, void (*on_rules)(struct core *c))
{
    struct follows *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->on_rules = on_rules;
    TAILQ_INIT(&all->rules);
    all->soon = timer_new(c->loop, on_soon, all);
    all->tick = timer_new(c->loop, on_tick, all);
    all->alarm = timer_new(c->loop, on_tick, all);
    c->follows = all;
    index_observe(c->index, follow_run_on_row, all);
    index_observe_copies(c->index, follow_run_on_copy, all);
    filelist_set_followed(c->files, fill_followed, all);
    follow_timing_open(all);
    follow_rule_load_all(all);
    path_monitor_when_seen(c, on_places_seen, c);
}

void follows_stop(struct core *c)
{
    follow_timing_catch_up(c->follows);
    while (!TAILQ_EMPTY(&c->follows->rules)) {
        follow_end_rule(TAILQ_FIRST(&c->follows->rules), P2P_ECANCELED,
                        _("p2ptui is stopping"));
    }
    follow_timing_stop(c->follows);
}

void follows_close(struct core *c)
{
    struct follows *all = c->follows;

    if (all != NULL) {
        index_unobserve(c->index, all); /* once for each observer */
        index_unobserve(c->index, all);
        c->follows = NULL;
        follow_timing_close(all);
        timer_free(all->soon);
        timer_free(all->tick);
        timer_free(all->alarm);
        free(all);
    }
}
