/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/list/catalog_sync.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/group/list/groupfiles.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/store/serials.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/state.h"
#include "wire/jsonrpc.h"
#include "util/log.h"

enum {
    TICK_MS = 250,   /* counted, so that our own delays are nobody's silence */
    GATHER_MS = 300, /* for the lists of neighbours that are there already */
    ALONE_MS = 1000, /* of the tracker's silence, before members are called */
    PAGES_MAX = 1000 /* of a round: twice the largest list */
};

/* One round answers all who asked before it began:
 *
 *   IDLE -> SYNCING -> LISTING -> (a signer knew more: CATCHING_UP) -> CHECKING
 *           the tracker is away: (no neighbour yet: SEEKING) -> CHECKING
 */
enum round_state {
    ROUND_IDLE,
    ROUND_SYNCING,
    ROUND_LISTING,
    ROUND_CATCHING_UP,
    ROUND_SEEKING,
    ROUND_CHECKING
};

#define TO(s) STATE_BIT(ROUND_##s)
static const struct state_rule round_rules[] = {
    [ROUND_IDLE] = {"idle", TO(SYNCING)},
    [ROUND_SYNCING] = {"syncing",
                       TO(LISTING) | TO(SEEKING) | TO(CHECKING) | TO(IDLE)},
    [ROUND_LISTING] = {"listing",
                       TO(CATCHING_UP) | TO(SEEKING) | TO(CHECKING) | TO(IDLE)},
    [ROUND_CATCHING_UP] = {"catching up",
                           TO(SEEKING) | TO(CHECKING) | TO(IDLE)},
    [ROUND_SEEKING] = {"seeking", TO(CHECKING) | TO(IDLE)},
    [ROUND_CHECKING] = {"checking", TO(IDLE)},
};
#undef TO

struct ask {
    STAILQ_ENTRY(ask) link;
    enum catalog_sync_need need;
    char *name;
    bool lacks_claims;  /* the name is plain, and may mean a successor */
    catalog_sync_cb cb; /* NULL: forgotten */
    void *arg;
};
STAILQ_HEAD(asks, ask);

struct catalog_sync {
    struct groupfiles *files;
    struct core *core;
    struct state round;
    struct asks present, later; /* for this round, and for the next */
    struct asks stored;         /* these wait for signatures only */
    struct asks early;          /* for the stored list, which is being loaded */
    bool is_for_command;        /* somebody wants the newest history */
    bool is_early;      /* the first page was asked for before our announces */
    bool has_yielded;   /* for that reason, since the last round ended */
    bool is_checking;   /* a job, or a fetch of claims, is under way */
    bool is_unanswered; /* while CHECKING */
    unsigned pages, base; /* so far; catalog_number at the first */
    bool has_base;   /* the pages began with a whole list, or at our revision */
    struct err away; /* how the tracker failed */
    bool was_away;   /* the tracker, when the wait for it began */
    bool has_sought; /* neighbours, since the tracker last answered */
    struct timer *seeking, *ticking, *yielding;
    size_t unannounced;         /* rows, when `yielding` last ended */
    unsigned stalls;            /* its ends in a row without fewer of them */
    int64_t silent_ms;          /* that a stored list waits in this round */
    int64_t heard_ms, quiet_ms; /* the tracker's last sign, and time since */
    int64_t sought_ms;          /* of that time, with members being called */
};

struct check_job {
    struct catalog_sync *round; /* the loop's */
    size_t count;
    struct listing listings[CATALOG_SYNC_BATCH];
    bool is_signed[CATALOG_SYNC_BATCH];
};

static void begin_round(struct catalog_sync *r);

/* ---- Answers ------------------------------------------------------------ */

static bool is_for_held(const struct ask *a)
{
    return a->name != NULL && strcmp(a->name, CATALOG_SYNC_HELD) == 0;
}

static void answer_first(struct catalog_sync *r, struct asks *asks, int code,
                         const char *text)
{
    struct groupfiles *s = r->files;
    struct ask *a = STAILQ_FIRST(asks);
    struct err e;

    STAILQ_REMOVE_HEAD(asks, link);
    if (code == 0 && groupfiles_load(s) == NULL) {
        code = P2P_EACCES;
        text = err_text(code);
    }
    if (code == 0 && s->is_nearby && a->name != NULL && asks != &r->stored &&
        (is_for_held(a) ||
         catalog_fit(s->catalog, a->name) == SPELLING_OTHER)) {
        code = P2P_ENOTRACKER;
        err_set(&e, code, _("no reachable member has such a file, and %s"),
                route_absence(s->core, s->group));
        text = e.text;
    }
    if (a->cb != NULL) {
        a->cb(a->arg, code, text, code == 0 ? s->catalog : NULL);
    }
    free(a->name);
    free(a);
}

static void answer_all(struct catalog_sync *r, struct asks *asks, int code,
                       const char *text)
{
    while (!STAILQ_EMPTY(asks)) {
        answer_first(r, asks, code, text);
    }
}

static void want(struct catalog_sync *r, const struct ask *a)
{
    struct groupfiles *s = r->files;
    const struct index_row *row;
    size_t cursor = 0;

    if (!is_for_held(a)) {
        catalog_want(s->catalog, a->name);
    } else if (!s->has_checked_held) {
        s->has_checked_held = true;
        while ((row = index_next(r->core->index, s->group, &cursor)) != NULL) {
            catalog_want(s->catalog, row->name);
        }
    }
}

/* ---- The stored list ---------------------------------------------------- */

static bool may_be_old(const struct ask *a)
{
    return a->need == CATALOG_SYNC_KNOWN || a->need == CATALOG_SYNC_SCREEN;
}

static void take_patient(struct catalog_sync *r, struct asks *from)
{
    struct asks rest = STAILQ_HEAD_INITIALIZER(rest);
    struct ask *a;

    while ((a = STAILQ_FIRST(from)) != NULL) {
        STAILQ_REMOVE_HEAD(from, link);
        if (may_be_old(a) && groupfiles_has_list(r->files)) {
            groupfiles_set_confirmed(r->files, false);
            want(r, a);
            STAILQ_INSERT_TAIL(&r->stored, a, link);
        } else {
            STAILQ_INSERT_TAIL(&rest, a, link);
        }
    }
    STAILQ_CONCAT(from, &rest);
}

static bool expects_members(const struct catalog_sync *r, bool has_stored)
{
    const struct groupfiles_lan *lan = r->files->lan;
    const struct group *g = groupfiles_away(r->files);

    return g != NULL && lan->ops->expects_any(lan->arg, g, has_stored);
}

static bool has_waited_enough(const struct catalog_sync *r)
{
    if (r->is_for_command && expects_members(r, true)) {
        return false;
    }
    if (r->round.now == ROUND_SEEKING) {
        return !route_is_open(r->core, r->files->group) &&
               r->quiet_ms >= (r->has_sought ? 0 : CATALOG_SYNC_GLANCE_MS);
    }
    return r->round.now != ROUND_IDLE && r->round.now != ROUND_CHECKING &&
           r->quiet_ms >= r->silent_ms &&
           r->heard_ms == route_heard_ms(r->core, r->files->group);
}

/* The round goes on, for those who need the tracker. */
static void stop_waiting(struct catalog_sync *r)
{
    take_patient(r, &r->present);
    take_patient(r, &r->later);
    if (!STAILQ_EMPTY(&r->stored)) {
        catalog_sync_check(r);
    }
}

static bool has_command(const struct asks *asks)
{
    const struct ask *a = STAILQ_FIRST(asks);

    while (a != NULL && a->need < CATALOG_SYNC_FRESH) {
        a = STAILQ_NEXT(a, link);
    }
    return a != NULL;
}

/* So the waits for the tracker and for members run side by side. */
static bool seek_early(const struct catalog_sync *r)
{
    const struct groupfiles_lan *lan = r->files->lan;
    const struct group *g = group_find(r->core, r->files->group);

    return (r->is_for_command || has_command(&r->later)) &&
           r->round.now != ROUND_SEEKING && r->quiet_ms >= ALONE_MS &&
           lan->ops != NULL && g != NULL && lan->ops->seek_early(lan->arg, g);
}

static void on_tick(void *arg)
{
    struct catalog_sync *r = arg;
    int64_t heard_ms = route_heard_ms(r->core, r->files->group);

    r->quiet_ms = heard_ms == r->heard_ms ? r->quiet_ms + TICK_MS : 0;
    r->heard_ms = heard_ms;
    if (r->round.now != ROUND_IDLE && r->round.now != ROUND_CHECKING) {
        timer_start(r->ticking, TICK_MS);
        r->sought_ms = seek_early(r) ? r->quiet_ms - ALONE_MS : 0;
    }
    if (has_waited_enough(r)) {
        stop_waiting(r);
    }
}

/* Members stand in only once the tracker is given up, and know who holds. */
static void start_ticking(struct catalog_sync *r)
{
    const struct groupfiles_neighbours *ops = r->files->lan->ops;
    const struct group *g = group_find(r->core, r->files->group);

    r->was_away = groupfiles_away(r->files) != NULL;
    r->silent_ms = CATALOG_SYNC_SILENT_MS;
    if (ops != NULL && g != NULL && !r->was_away && ops->knows_any(g)) {
        r->silent_ms += CATALOG_SYNC_SEEK_MS;
    }
    r->heard_ms = route_heard_ms(r->core, r->files->group);
    r->quiet_ms = r->sought_ms = 0;
    timer_start(r->ticking, TICK_MS);
}

/* ---- A round ------------------------------------------------------------ */

static void end_round(struct catalog_sync *r, int code, const char *text)
{
    timer_stop(r->ticking);
    r->has_yielded = false;
    if (code == P2P_ENOTRACKER || code == P2P_ETIMEDOUT || code == P2P_EPIN) {
        take_patient(r, &r->present);
    }
    answer_all(r, &r->present, code, text);
    if (r->core->is_stopping) {
        answer_all(r, &r->later, code, text);
    }
    state_move(&r->round, ROUND_IDLE);
    if (!STAILQ_EMPTY(&r->stored)) {
        catalog_sync_check(r);
    }
    begin_round(r);
}

static bool is_about_copy_here(const struct catalog_sync *r,
                               const struct ask *a)
{
    const struct index_row *row = NULL;

    while (a->name != NULL &&
           (row = index_named(r->core->index, a->name, row)) != NULL) {
        if (row->state == INDEX_COMPLETE &&
            strcmp(row->group, r->files->group) == 0) {
            return true;
        }
    }
    return false;
}

/* Has a question no answer without members? */
static bool needs_members(const struct catalog_sync *r)
{
    const struct ask *a = STAILQ_FIRST(&r->present);

    while (a != NULL &&
           (a->need < CATALOG_SYNC_FRESH || is_about_copy_here(r, a))) {
        a = STAILQ_NEXT(a, link);
    }
    return a != NULL;
}

/* Members were called all the while that the tracker was silent. Only a
 * question that needs them waits for them once more. */
static bool has_sought_meanwhile(const struct catalog_sync *r)
{
    return !needs_members(r) && r->was_away &&
           r->quiet_ms >= CATALOG_SYNC_SILENT_MS;
}

static int64_t seeking_ms(const struct catalog_sync *r)
{
    if (groupfiles_has_neighbours(r->files)) {
        return GATHER_MS;
    }
    if (has_sought_meanwhile(r)) {
        return 0;
    }
    if (r->has_sought || r->away.code == P2P_ENOMAJORITY) {
        return CATALOG_SYNC_GLANCE_MS;
    }
    return MAX(CATALOG_SYNC_SEEK_MS - r->sought_ms, CATALOG_SYNC_GLANCE_MS);
}

static void seek(struct catalog_sync *r, int code, const char *text)
{
    err_set(&r->away, code, "%s", text != NULL ? text : _(err_text(code)));
    state_move(&r->round, ROUND_SEEKING);
    timer_start(r->seeking, seeking_ms(r));
    start_ticking(r);
    if (has_waited_enough(r) && !groupfiles_has_neighbours(r->files)) {
        stop_waiting(r);
    }
}

/* The group; or NULL, and the round has ended or waits for neighbours. */
static struct group *go_on(struct catalog_sync *r, int code, const char *text)
{
    struct group *g = NULL;

    if (r->is_for_command && !route_is_open(r->core, r->files->group) &&
        groupfiles_seek(r->files, code)) {
        seek(r, code, text);
    } else if (code != 0) {
        end_round(r, code, text);
    } else if (r->core->is_stopping) {
        end_round(r, P2P_ECANCELED, _("p2ptui is stopping"));
    } else if ((g = groupfiles_load(r->files)) == NULL) {
        end_round(r, P2P_EACCES, err_text(P2P_EACCES));
    }
    return g;
}

static void check_work(void *arg)
{
    struct check_job *j = arg;

    for (size_t i = 0; i < j->count; i++) {
        j->is_signed[i] = listing_is_signed(&j->listings[i]);
    }
}

static void check_done(void *arg)
{
    struct check_job *j = arg;
    struct catalog_sync *r = j->round;
    struct groupfiles *s = r->files;

    r->is_checking = false;
    if (groupfiles_open(s) != NULL && s->catalog != NULL) {
        for (size_t i = 0; i < j->count; i++) {
            catalog_checked(s->catalog, &j->listings[i], j->is_signed[i]);
        }
        groupfiles_save(s);
    }
    free(j);
    catalog_sync_check(r);
}

static bool start_job(struct catalog_sync *r)
{
    struct catalog *k = r->core->is_stopping ? NULL : r->files->catalog;
    struct check_job *j = mem_alloc(sizeof *j);

    j->round = r;
    j->count =
        k != NULL ? catalog_take_wanted(k, j->listings, CATALOG_SYNC_BATCH) : 0;
    if (j->count == 0) {
        free(j);
        return false;
    }
    r->is_checking = true;
    disk_submit(r->core->port, &(struct disk_job){.work = check_work,
                                                  .done = check_done,
                                                  .drop = free,
                                                  .arg = j,
                                                  .class = DISK_NORMAL});
    return true;
}

static void on_claims(void *arg)
{
    struct catalog_sync *r = arg;

    r->is_checking = false;
    catalog_sync_check(r);
}

/* What a plain name means may depend on the manifests of its namesakes. Returns
 * whether a fetch of these has begun. Each question gets one try. */
static bool fetch_claims(struct catalog_sync *r, const struct asks *asks)
{
    struct core *c = r->core;
    struct ask *a;

    if (c->await_claims == NULL || !(route_is_open(c, r->files->group) ||
                                     groupfiles_has_neighbours(r->files))) {
        return false;
    }
    for (a = STAILQ_FIRST(asks); a != NULL && !r->is_checking;
         a = STAILQ_NEXT(a, link)) {
        if (a->lacks_claims) {
            a->lacks_claims = false;
            r->is_checking =
                c->await_claims(c, r->files->group, a->name, on_claims, r);
        }
    }
    return r->is_checking;
}

void catalog_sync_check(struct catalog_sync *r)
{
    groupfiles_tell(r->files);
    if (r->is_checking || start_job(r) || fetch_claims(r, &r->stored)) {
        return;
    }
    if (r->round.now == ROUND_CHECKING && fetch_claims(r, &r->present)) {
        return;
    }
    while (!r->is_checking && !STAILQ_EMPTY(&r->stored)) {
        answer_first(r, &r->stored, r->core->is_stopping ? P2P_ECANCELED : 0,
                     NULL);
    }
    if (r->round.now == ROUND_CHECKING && r->is_unanswered) {
        r->is_unanswered = false; /* who is answered may call this again */
        if (go_on(r, 0, NULL) != NULL) {
            end_round(r, 0, NULL);
        }
    }
}

static void begin_checking(struct catalog_sync *r)
{
    const struct ask *a;

    if (groupfiles_load(r->files) != NULL) {
        STAILQ_FOREACH(a, &r->present, link)
        {
            want(r, a);
        }
        if (core_watches(r->core, r->files->group)) {
            catalog_want(r->files->catalog, NULL);
        }
    }
    state_move(&r->round, ROUND_CHECKING);
    r->is_unanswered = true;
    catalog_sync_check(r);
}

/* Its questions go first in the next one. */
static void put_off_round(struct catalog_sync *r)
{
    state_move(&r->round, ROUND_IDLE);
    STAILQ_CONCAT(&r->present, &r->later);
    STAILQ_CONCAT(&r->later, &r->present);
}

static void end_seeking(void *arg)
{
    struct catalog_sync *r = arg;

    timer_stop(r->seeking);
    r->has_sought = true;
    if (groupfiles_has_neighbours(r->files)) {
        groupfiles_take_offers(r->files);
        begin_checking(r);
    } else if (!r->core->is_stopping &&
               route_is_open(r->core, r->files->group)) {
        put_off_round(r); /* the tracker is back: ask it */
        begin_round(r);
    } else if (needs_members(r) && expects_members(r, false)) {
        timer_start(r->seeking, GATHER_MS);
    } else {
        log_trace("filelist",
                  "%s: giving up, neither the tracker nor a member answers",
                  r->files->group);
        end_round(r, r->away.code, r->away.text);
    }
}

/* When the tracker's history is another, a false or a stale one, its files are
 * judged by the one that is known here. */
static struct group *after_sync(struct catalog_sync *r, int code,
                                const char *text)
{
    bool goes_on = (code == P2P_EVERIFY || code == P2P_ENOMAJORITY) &&
                   group_find(r->core, r->files->group) != NULL;

    return go_on(r, goes_on ? 0 : code, text);
}

static void on_caught_up(void *arg, int code, const char *text, struct group *g)
{
    (void)g;
    if (after_sync(arg, code, text) != NULL) {
        begin_checking(arg);
    }
}

static void end_list(struct catalog_sync *r, struct group *g)
{
    struct groupfiles *s = r->files;
    const bool is_read_only = route_is_read_only(r->core, s->group);

    s->has_gap = false;
    r->has_sought &= is_read_only;
    groupfiles_set_confirmed(s, true);
    groupfiles_prune_holders(s);
    if (is_read_only) {
        groupfiles_take_offers(s);
    }
    if (is_read_only && r->is_for_command && !r->has_sought &&
        groupfiles_seek(s, P2P_ENOMAJORITY)) {
        seek(r, P2P_ENOMAJORITY, NULL); /* members may have shared more */
    } else if (catalog_totals(s->catalog)->ahead == 0) {
        begin_checking(r);
    } else if (r->is_for_command) {
        state_move(&r->round, ROUND_CATCHING_UP);
        group_sync(g, on_caught_up, r);
    } else {
        group_doubt(g);
        begin_checking(r);
    }
}

/* A read-only tracker still lists what was withdrawn among the members. Take
 * that out of a page; true if there was any. */
static bool omit_withdrawn(const struct groupfiles *s, json_t *items)
{
    const size_t count = json_array_size(items);

    for (size_t i = count; i-- > 0;) {
        json_t *row = json_array_get(items, i);
        struct listing l = {.serial =
                                (uint64_t)core_json_integer(row, "serial")};
        const char *by = "", *name = "";

        (void)json_unpack(row, "{s:s,s:s}", "by_id", &by, "name", &name);
        snprintf(l.by, sizeof l.by, "%s", by);
        snprintf(l.name, sizeof l.name, "%s", name);
        if (serials_is_withdrawn(s->seen, &l) || serials_is_gone(s->seen, &l)) {
            json_array_remove(items, i);
        }
    }
    return json_array_size(items) < count;
}

/* A difference that breaks off leaves the old revision: taking it again from
 * there is right. The pages of a whole list leave none until the last. */
static void take_page(struct catalog_sync *r, json_t *page, bool is_last)
{
    struct groupfiles *s = r->files;
    json_t *removed = json_object_get(page, "removed");
    bool has_rows = json_array_size(json_object_get(page, "items")) > 0;
    const bool is_read_only = route_is_read_only(r->core, s->group);

    if (removed == NULL) {
        r->has_base = true;
        s->head.revision = -1;
    }
    /* Then a name that it lacks may be new, and must not count as gone. */
    json_object_set_new(page, "read_only", json_boolean(is_read_only));
    if (is_read_only && omit_withdrawn(s, json_object_get(page, "items"))) {
        r->has_base = false; /* the next list has to be whole again */
        s->head.revision = -1;
    }
    catalog_take(s->catalog, page);
    groupfiles_expire_holders(s, page);
    s->is_nearby = false;
    s->has_checked_held &= !has_rows;
    if (is_last && r->has_base) {
        s->head.revision = core_json_integer(page, "revision");
        s->head.time = clock_wall();
    }
    if (has_rows || removed == NULL || json_array_size(removed) > 0) {
        groupfiles_save(s);
    } else {
        groupfiles_save_soon(s);
    }
}

static bool is_for_engine(const struct asks *asks)
{
    const struct ask *a = STAILQ_FIRST(asks);

    while (a != NULL && a->need == CATALOG_SYNC_ENGINE) {
        a = STAILQ_NEXT(a, link);
    }
    return a == NULL;
}

/* A login makes all rows due. */
static size_t count_unannounced(const struct catalog_sync *r)
{
    const bool is_open = route_is_open(r->core, r->files->group);
    const struct index_row *row;
    size_t cursor = 0, count = 0;

    while ((row = index_next(r->core->index, NULL, &cursor)) != NULL) {
        count += (row->is_due || !is_open) && row->is_offered;
    }
    return count;
}

static void ask_page(struct catalog_sync *r, const char *cursor);

static void on_page(void *arg, int code, const char *text, json_t *page)
{
    struct catalog_sync *r = arg;
    struct group *g = go_on(r, code, text);
    const char *next = json_string_value(json_object_get(page, "next"));

    if (g == NULL) {
        return;
    }
    if (r->is_early && is_for_engine(&r->later)) { /* see on_yielded() */
        r->has_yielded = true;
        r->unannounced = 0;
        put_off_round(r);
        timer_start(r->yielding, CATALOG_SYNC_YIELD_MS);
    } else if (++r->pages > PAGES_MAX) {
        end_round(r, P2P_EPROTO, _("the tracker's list of files does not end"));
    } else if (r->base != r->files->catalog_number) {
        ask_page(r, NULL);
    } else {
        take_page(r, page, next == NULL);
        if (next != NULL) {
            groupfiles_tell(r->files);
            ask_page(r, next);
        } else {
            end_list(r, g);
        }
    }
}

static void ask_page(struct catalog_sync *r, const char *cursor)
{
    const struct groupfiles *s = r->files;
    json_t *params = json_pack("{s:s,s:b,s:i,s:s*}", "group", s->group, "watch",
                               core_watches(r->core, s->group), "limit",
                               JSONRPC_PAGE_MAX, "cursor", cursor);

    r->is_early = cursor == NULL && !r->has_yielded &&
                  is_for_engine(&r->present) &&
                  index_count(r->core->index, s->group) >= GROUPFILES_LARGE &&
                  count_unannounced(r) > 0;
    if (cursor == NULL) {
        r->base = s->catalog_number;
        r->has_base = s->head.revision >= 0;
    }
    if (cursor == NULL && r->has_base) {
        json_object_set_new(params, "since", json_integer(s->head.revision));
    }
    route_call(r->core, s->group, "item.list", params, on_page, r);
}

static void on_synced(void *arg, int code, const char *text, struct group *g)
{
    struct catalog_sync *r = arg;

    (void)g;
    if (after_sync(r, code, text) != NULL) {
        state_move(&r->round, ROUND_LISTING);
        r->pages = 0;
        ask_page(r, NULL);
    }
}

/* The history that is kept may not know yet that a signer was removed. The
 * screen and upkeep ask after each sync, so they must not cause one. */
static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct catalog_sync *r = arg;

    if (code == 0 && groupfiles_has_neighbours(r->files)) {
        session_retry(r->core->session);
        end_seeking(r);
    } else if (code == 0 && r->is_for_command) {
        group_sync(g, on_synced, r);
    } else {
        on_synced(r, code, text, g);
    }
}

static void begin_round(struct catalog_sync *r)
{
    if (r->round.now != ROUND_IDLE || STAILQ_EMPTY(&r->later) ||
        groupfiles_must_wait(r->files)) {
        return;
    }
    STAILQ_CONCAT(&r->present, &r->later);
    r->is_for_command = has_command(&r->present);
    state_move(&r->round, ROUND_SYNCING);
    start_ticking(r);
    group_need(r->core, r->files->group, on_group, r);
}

/* ---- Questions ---------------------------------------------------------- */

static void take_early(struct catalog_sync *r)
{
    struct ask *a;

    while ((a = STAILQ_FIRST(&r->early)) != NULL &&
           !groupfiles_must_wait(r->files)) {
        if (groupfiles_has_list(r->files) || r->files->is_nearby) {
            STAILQ_REMOVE_HEAD(&r->early, link);
            want(r, a);
            STAILQ_INSERT_TAIL(&r->stored, a, link);
            catalog_sync_check(r);
        } else {
            answer_first(r, &r->early, P2P_ENOTRACKER,
                         route_absence(r->files->core, r->files->group));
        }
    }
}

void catalog_sync_resume(struct catalog_sync *r)
{
    take_early(r);
    begin_round(r);
}

/* A list from before our announces would count us as no holder: each file would
 * be fetched and stored, and all again with the next list. */
static void on_yielded(void *arg)
{
    struct catalog_sync *r = arg;
    const size_t before = r->unannounced;
    const unsigned patience =
        route_is_open(r->core, r->files->group) ? CATALOG_SYNC_STALLS : 1;

    r->unannounced = count_unannounced(r);
    r->stalls = before == 0 || r->unannounced < before ? 0 : r->stalls + 1;
    if (r->unannounced > 0 && r->stalls < patience) {
        timer_start(r->yielding, CATALOG_SYNC_YIELD_MS);
    } else {
        begin_round(r);
    }
}

void catalog_sync_ask(struct catalog_sync *r, enum catalog_sync_need need,
                      const char *name, catalog_sync_cb cb, void *arg)
{
    struct ask *a = mem_alloc(sizeof *a);
    struct asks refused = STAILQ_HEAD_INITIALIZER(refused);

    *a = (struct ask){
        .need = need,
        .name = name != NULL ? mem_strdup(listing_name_in(name)) : NULL,
        .lacks_claims = name != NULL && listing_name_in(name) == name,
        .cb = cb,
        .arg = arg};
    if (r->core->is_stopping) {
        STAILQ_INSERT_TAIL(&refused, a, link);
        answer_all(r, &refused, P2P_ECANCELED, _("p2ptui is stopping"));
    } else if (need != CATALOG_SYNC_STORED) {
        STAILQ_INSERT_TAIL(&r->later, a, link);
        if (may_be_old(a) && has_waited_enough(r)) {
            stop_waiting(r);
        }
        if (need != CATALOG_SYNC_ENGINE ||
            !(groupfiles_is_slow(r->files) || r->has_yielded)) {
            begin_round(r);
        } else if (!timer_is_running(r->yielding)) {
            timer_start(r->yielding, CATALOG_SYNC_YIELD_MS);
        }
    } else {
        STAILQ_INSERT_TAIL(&r->early, a, link);
        take_early(r);
    }
}

void catalog_sync_forget(struct catalog_sync *r, const void *arg)
{
    struct asks *const all[] = {&r->present, &r->later, &r->stored, &r->early};
    struct ask *a;

    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        STAILQ_FOREACH(a, all[i], link)
        {
            a->cb = a->arg == arg ? NULL : a->cb;
        }
    }
}

bool catalog_sync_has_waiting(const struct catalog_sync *r, const void *arg)
{
    const struct ask *a = STAILQ_FIRST(&r->later);

    while (a != NULL && a->arg != arg) {
        a = STAILQ_NEXT(a, link);
    }
    return a != NULL;
}

bool catalog_sync_is_idle(const struct catalog_sync *r)
{
    return r->round.now == ROUND_IDLE;
}

bool catalog_sync_is_checking(const struct catalog_sync *r)
{
    return r->is_checking;
}

bool catalog_sync_turn_to_neighbours(struct catalog_sync *r)
{
    if (route_is_read_only(r->core, r->files->group)) {
        r->has_sought = true;
        catalog_sync_stop_seeking(r);
        groupfiles_take_offers(r->files);
        return true;
    }
    if (r->round.now == ROUND_IDLE || r->round.now == ROUND_CHECKING ||
        !groupfiles_has_neighbours(r->files)) {
        return false;
    }
    /* What was under way when the tracker went would wait for its limit. */
    group_forget_waiter(r->core, r);
    session_forget(r->core->session, r);
    end_seeking(r);
    return true;
}

void catalog_sync_stop_seeking(struct catalog_sync *r)
{
    if (r->round.now == ROUND_SEEKING) {
        timer_start(r->seeking, 0);
    }
}

/* ---- Life --------------------------------------------------------------- */

struct catalog_sync *catalog_sync_new(struct groupfiles *s)
{
    struct catalog_sync *r = mem_calloc(1, sizeof *r);

    r->files = s;
    r->core = s->core;
    state_init(&r->round, round_rules, "filelist", ROUND_IDLE);
    STAILQ_INIT(&r->present);
    STAILQ_INIT(&r->later);
    STAILQ_INIT(&r->stored);
    STAILQ_INIT(&r->early);
    r->seeking = timer_new(s->core->loop, end_seeking, r);
    r->ticking = timer_new(s->core->loop, on_tick, r);
    r->yielding = timer_new(s->core->loop, on_yielded, r);
    return r;
}

void catalog_sync_cancel(struct catalog_sync *r)
{
    answer_all(r, &r->early, P2P_ECANCELED, _("canceled"));
    answer_all(r, &r->stored, P2P_ECANCELED, _("canceled"));
    answer_all(r, &r->present, P2P_ECANCELED, _("canceled"));
    answer_all(r, &r->later, P2P_ECANCELED, _("canceled"));
}

void catalog_sync_free(struct catalog_sync *r)
{
    timer_free(r->seeking);
    timer_free(r->ticking);
    timer_free(r->yielding);
    free(r);
}
