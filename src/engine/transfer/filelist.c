/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/transfer/filelist.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/diary/visit.h"
#include "engine/disk/disk.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/index/index.h"
#include "engine/store/serials.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/profile.h"
#include "engine/tracker/session.h"
#include "engine/transfer/transfer_row.h"
#include "engine/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/state.h"
#include "util/text.h"

/* One round answers all who asked before it began:
 *
 *   IDLE -> SYNCING -> LISTING -> (a signer knew more: CATCHING_UP) -> CHECKING
 *           the tracker is away: (no neighbour yet: SEEKING) -> CHECKING
 */
enum filelist_round {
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

struct filelist_ask {
    STAILQ_ENTRY(filelist_ask) link;
    char *name;
    bool is_in_round;
    filelist_cb cb; /* NULL: forgotten */
    void *arg;
};

/* Of one name of a group; it stays until the end. */
struct group_files {
    struct core *core;
    char *group;
    char *key; /* group_key() */
    struct serials *seen;
    struct visit *visit;
    struct catalog *catalog;
    struct route route; /* that the revision is from */
    int64_t revision;   /* of the tracker's list; -1: not known yet */
    struct state round;
    STAILQ_HEAD(, filelist_ask) asks;
    bool is_for_command; /* the round: somebody wants the newest history */
    bool is_checking;    /* a job is under way */
    struct map *news;    /* hash -> itself: shared, and not told yet */
    int64_t news_ms;     /* since when */
    struct timer *quiet;
    json_t *fresh;         /* by hash: just shared, and not counted since */
    struct timer *counted; /* by then they should be */
    json_t *holders;
    bool is_nearby;  /* the catalog is the LAN's */
    struct err away; /* how the tracker failed */
    struct timer *seeking, *gathering;
    unsigned told_hidden, told_older;
};

struct filelist {
    struct core *core;
    struct map *groups; /* name -> struct group_files */
    const struct filelist_neighbours *neighbours;
    void *arg;
};

struct filelist_job {
    struct group_files *files; /* the loop's */
    size_t count;
    struct listing listings[FILELIST_BATCH];
    bool is_signed[FILELIST_BATCH];
};

static bool is_watched(const struct group_files *s)
{
    return core_watches(s->core, s->group);
}

static void tell_change(const struct group_files *s)
{
    if (s->core->on_files != NULL) {
        s->core->on_files(s->core);
    }
}

static bool is_for_held(const struct filelist_ask *a)
{
    return a->name != NULL && strcmp(a->name, FILELIST_HELD) == 0;
}

static void close_catalog(struct group_files *s)
{
    catalog_free(s->catalog);
    serials_free(s->seen);
    visit_free(s->visit);
    free(s->key);
    s->catalog = NULL;
    s->seen = NULL;
    s->visit = NULL;
    s->key = NULL;
    s->revision = -1;
}

/* Make the catalog fit the group as it is now; NULL when there is none. */
static struct group *follow_group(struct group_files *s)
{
    struct group *g = group_find(s->core, s->group);
    struct route now = route_of(s->core, s->group);

    if (g == NULL) {
        close_catalog(s);
        return NULL;
    }
    if (strcmp(now.pin, s->route.pin) != 0) {
        s->route = now;
        s->revision = -1;
    }
    if (s->catalog == NULL || strcmp(s->key, group_key(g)) != 0) {
        close_catalog(s);
        s->key = mem_strdup(group_key(g));
        s->seen = serials_open(profile_db(s->core->profile), s->key);
        s->visit = visit_open(profile_db(s->core->profile), s->key);
        s->catalog = catalog_new(group_roster(g), s->seen);
    }
    catalog_set_roster(s->catalog, group_roster(g));
    return g;
}

/* ---- A round ------------------------------------------------------------ */

static void begin_round(struct group_files *s);

static void answer_first(struct group_files *s, int code, const char *text)
{
    struct filelist_ask *a = STAILQ_FIRST(&s->asks);

    STAILQ_REMOVE_HEAD(&s->asks, link);
    if (code == 0 && follow_group(s) == NULL) {
        code = P2P_EACCES;
        text = err_text(code);
    }
    if (code == 0 && s->is_nearby && a->name != NULL &&
        (is_for_held(a) ||
         catalog_fit(s->catalog, a->name) == SPELLING_OTHER)) {
        code = P2P_ENOTRACKER;
        text = _("the tracker is unreachable, and no member in this network "
                 "has such a file");
    }
    if (a->cb != NULL) {
        a->cb(a->arg, code, text, code == 0 ? s->catalog : NULL);
    }
    free(a->name);
    free(a);
}

static void end_round(struct group_files *s, int code, const char *text)
{
    while (!STAILQ_EMPTY(&s->asks) &&
           (STAILQ_FIRST(&s->asks)->is_in_round || s->core->is_stopping)) {
        answer_first(s, code, text);
    }
    state_move(&s->round, ROUND_IDLE);
    begin_round(s);
}

/* The group; or NULL, and the round has ended or waits for neighbours. */
static struct group *go_on(struct group_files *s, int code, const char *text)
{
    struct group *g = NULL;

    if (s->is_for_command && filelist_seek(s->core->files, s->group, code)) {
        err_set(&s->away, code, "%s", text != NULL ? text : _(err_text(code)));
        state_move(&s->round, ROUND_SEEKING);
        timer_start(s->seeking, FILELIST_SEEK_MS);
        filelist_hear(s->core->files, s->group, NULL);
    } else if (code != 0) {
        end_round(s, code, text);
    } else if (s->core->is_stopping) {
        end_round(s, P2P_ECANCELED, _("p2ptui is stopping"));
    } else if ((g = follow_group(s)) == NULL) {
        end_round(s, P2P_EACCES, err_text(P2P_EACCES));
    }
    return g;
}

static void check_work(void *arg)
{
    struct filelist_job *j = arg;

    for (size_t i = 0; i < j->count; i++) {
        j->is_signed[i] = listing_is_signed(&j->listings[i]);
    }
}

static void check(struct group_files *s);

static void check_done(void *arg)
{
    struct filelist_job *j = arg;
    struct group_files *s = j->files;

    s->is_checking = false;
    if (follow_group(s) != NULL) {
        for (size_t i = 0; i < j->count; i++) {
            catalog_checked(s->catalog, &j->listings[i], j->is_signed[i]);
        }
    }
    free(j);
    if (is_watched(s)) {
        core_refresh_files_soon(s->core);
    }
    check(s);
}

static void check(struct group_files *s)
{
    struct filelist_job *j;

    if (s->is_checking) {
        return;
    }
    j = mem_alloc(sizeof *j);
    j->files = s;
    j->count = s->catalog == NULL || s->core->is_stopping
                   ? 0
                   : catalog_wanted(s->catalog, j->listings, FILELIST_BATCH);
    if (j->count > 0) {
        s->is_checking = true;
        disk_submit(s->core->port, &(struct disk_job){.work = check_work,
                                                      .done = check_done,
                                                      .drop = free,
                                                      .arg = j,
                                                      .class = DISK_NORMAL});
        return;
    }
    free(j);
    tell_change(s);
    if (s->round.now == ROUND_CHECKING && go_on(s, 0, NULL) != NULL) {
        end_round(s, 0, NULL);
    }
}

/* The signatures that are kept here were checked when they came. */
static void want_held(struct group_files *s)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        const struct catalog_file *f;
        char hex[CARD_HASH_SIZE];
        struct listing l;

        hex_encode(row->hash, INDEX_HASH, hex);
        f = catalog_get(s->catalog, hex);
        if (f != NULL && f->check < CATALOG_SIGNED &&
            transfer_row_listing(s->core, row, &l)) {
            catalog_checked(s->catalog, &l, true);
        }
        catalog_want(s->catalog, row->name);
    }
}

static void begin_checking(struct group_files *s)
{
    const struct filelist_ask *a = STAILQ_FIRST(&s->asks);

    for (; a != NULL && a->is_in_round; a = STAILQ_NEXT(a, link)) {
        if (a->name == NULL || is_for_held(a)) {
            want_held(s);
        }
        catalog_want(s->catalog, a->name);
    }
    if (is_watched(s)) {
        catalog_want(s->catalog, NULL);
    }
    state_move(&s->round, ROUND_CHECKING);
    check(s);
}

static void take_offers(struct group_files *s)
{
    const struct filelist *f = s->core->files;
    const struct group *g = follow_group(s);

    if (g != NULL && f->neighbours != NULL &&
        !route_is_open(s->core, s->group)) {
        s->is_nearby = true;
        s->revision = -1;
        json_object_clear(s->holders);
        catalog_clear_offers(s->catalog);
        f->neighbours->list(f->arg, g, s->catalog);
    }
}

static void end_seeking(void *arg)
{
    struct group_files *s = arg;

    timer_stop(s->seeking);
    if (filelist_has_neighbours(s->core->files, s->group)) {
        take_offers(s);
        begin_checking(s);
    } else {
        end_round(s, s->away.code, s->away.text);
    }
}

static void on_gathered(void *arg)
{
    struct group_files *s = arg;

    if (s->round.now != ROUND_IDLE && s->round.now != ROUND_CHECKING &&
        filelist_has_neighbours(s->core->files, s->group)) {
        /* What was under way when the tracker went would wait for its limit. */
        group_forget_waiter(s->core, s);
        session_forget(s->core->session, s);
        end_seeking(s);
    } else if (s->core->is_watched || map_count(s->news) > 0) {
        take_offers(s);
        tell_change(s);
    }
    if (is_watched(s)) {
        core_refresh_files_soon(s->core);
    }
}

/* When the tracker's history is another or a false one, its files are judged by
 * the one that is known here. */
static struct group *after_sync(struct group_files *s, int code,
                                const char *text)
{
    bool goes_on = code == P2P_EVERIFY && group_find(s->core, s->group) != NULL;

    return go_on(s, goes_on ? 0 : code, text);
}

static void on_caught_up(void *arg, int code, const char *text, struct group *g)
{
    (void)g;
    if (after_sync(arg, code, text) != NULL) {
        begin_checking(arg);
    }
}

static void on_listed(void *arg, int code, const char *text, json_t *result)
{
    struct group_files *s = arg;
    struct group *g = go_on(s, code, text);

    if (g == NULL) {
        return;
    }
    catalog_take(s->catalog, result);
    json_object_clear(s->holders);
    s->is_nearby = false;
    if (s->revision >= 0 || json_object_get(result, "removed") == NULL) {
        s->revision = core_json_integer(result, "revision");
    }
    if (!catalog_is_behind(s->catalog)) {
        begin_checking(s);
    } else if (s->is_for_command) {
        state_move(&s->round, ROUND_CATCHING_UP);
        group_sync(g, on_caught_up, s);
    } else {
        group_doubt(g);
        begin_checking(s);
    }
}

static void on_synced(void *arg, int code, const char *text, struct group *g)
{
    struct group_files *s = arg;
    json_t *params;

    (void)g;
    if (after_sync(s, code, text) == NULL) {
        return;
    }
    params = json_pack("{s:s,s:b}", "group", s->group, "watch", is_watched(s));
    if (s->revision >= 0) {
        json_object_set_new(params, "since", json_integer(s->revision));
    }
    state_move(&s->round, ROUND_LISTING);
    route_call(s->core, s->group, "item.list", params, on_listed, s);
}

/* The history that is kept may not know yet that a signer was removed. The
 * screen and upkeep ask after each sync, so they must not cause one. */
static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct group_files *s = arg;

    if (code == 0 && filelist_has_neighbours(s->core->files, s->group)) {
        session_retry(s->core->session);
        end_seeking(s);
    } else if (code == 0 && s->is_for_command) {
        group_sync(g, on_synced, s);
    } else {
        on_synced(s, code, text, g);
    }
}

static void begin_round(struct group_files *s)
{
    struct filelist_ask *a = STAILQ_FIRST(&s->asks);

    if (s->round.now != ROUND_IDLE || a == NULL) {
        return;
    }
    s->is_for_command = false;
    for (; a != NULL; a = STAILQ_NEXT(a, link)) {
        a->is_in_round = true;
        s->is_for_command |= a->arg != s && !is_for_held(a);
    }
    state_move(&s->round, ROUND_SYNCING);
    group_need(s->core, s->group, on_group, s);
}

/* ---- News --------------------------------------------------------------- */

static void tell_news(struct group_files *s)
{
    const char *own = profile_user(s->core->profile), *hash;
    const struct catalog_file *last = NULL;
    bool is_by_one = true;
    unsigned count = 0;
    size_t cursor = 0;

    while (own != NULL && (hash = map_next(s->news, &cursor, NULL, NULL))) {
        const struct catalog_file *f = catalog_get(s->catalog, hash);

        if (f != NULL && f->publisher != NULL &&
            strcmp(f->publisher, own) != 0 &&
            !catalog_is_older(s->catalog, &f->listing)) {
            is_by_one =
                is_by_one && (last == NULL || last->publisher == f->publisher);
            last = f;
            count++;
        }
    }
    if (count == 1) {
        core_notice(s->core, NOTICE_INFO, s->group, last->listing.name,
                    _("%s shared %s with %s"), last->publisher,
                    last->listing.name, s->group);
    } else if (count > 1 && is_by_one) {
        core_notice(s->core, NOTICE_INFO, s->group, NULL,
                    ngettext("%s shared %u file with %s",
                             "%s shared %u files with %s", count),
                    last->publisher, count, s->group);
    } else if (count > 1) {
        core_notice(s->core, NOTICE_INFO, s->group, NULL,
                    ngettext("%u file is shared with %s",
                             "%u files are shared with %s", count),
                    count, s->group);
    }
}

static void on_quiet(void *arg)
{
    struct group_files *s = arg;

    if (s->is_checking) {
        timer_start(s->quiet, FILELIST_QUIET_MS);
        return;
    }
    if (follow_group(s) != NULL) {
        tell_news(s);
    }
    map_free(s->news, free);
    s->news = map_new();
}

static void add_news(struct group_files *s, const char *hash)
{
    int64_t now = loop_now_ms(s->core->loop);

    if (map_count(s->news) == 0) {
        s->news_ms = now;
    }
    if (map_count(s->news) < CATALOG_FILES_MAX) {
        free(map_put_text(s->news, hash, mem_strdup(hash)));
    }
    if (s->core->is_watched && json_object_size(s->fresh) < CATALOG_FILES_MAX) {
        json_object_set_new(s->fresh, hash, json_true());
        timer_start(s->counted, FILELIST_FRESH_MS);
    }
    if (now - s->news_ms < FILELIST_BURST_MS) {
        timer_start(s->quiet, FILELIST_QUIET_MS);
    }
}

static void on_counted(void *arg)
{
    struct group_files *s = arg;

    if (json_object_size(s->fresh) > 0) {
        json_object_clear(s->fresh);
        filelist_follow(s->core->files, s->group);
    }
}

static void take_counts(struct group_files *s, json_t *counts)
{
    const char *hash;
    json_t *pair;

    catalog_put_counts(s->catalog, counts);
    json_object_foreach(counts, hash, pair)
    {
        json_object_del(s->fresh, hash);
        json_object_del(s->holders, hash);
    }
}

static void take_published(struct group_files *s, struct group *g, json_t *row)
{
    const struct catalog_file *f = catalog_put(s->catalog, row);

    if (f == NULL) {
        return;
    }
    if (f->check == CATALOG_UNCHECKED &&
        !json_is_true(json_object_get(row, "again"))) {
        add_news(s, f->listing.hash);
    }
    catalog_want(s->catalog, f->listing.name);
    if (f->listing.entries > group_roster(g)->count) {
        group_doubt(g);
    }
    check(s);
}

/* ---- Life --------------------------------------------------------------- */

static struct group_files *files_of(struct filelist *f, const char *group)
{
    struct group_files *s = map_get_text(f->groups, group);

    if (s == NULL) {
        s = mem_calloc(1, sizeof *s);
        s->core = f->core;
        s->group = mem_strdup(group);
        s->revision = -1;
        state_init(&s->round, round_rules, "filelist", ROUND_IDLE);
        STAILQ_INIT(&s->asks);
        s->news = map_new();
        s->quiet = timer_new(f->core->loop, on_quiet, s);
        s->fresh = json_object();
        s->counted = timer_new(f->core->loop, on_counted, s);
        s->holders = json_object();
        s->seeking = timer_new(f->core->loop, end_seeking, s);
        s->gathering = timer_new(f->core->loop, on_gathered, s);
        map_put_text(f->groups, group, s);
    }
    return s;
}

static void files_free(void *value)
{
    struct group_files *s = value;

    close_catalog(s);
    map_free(s->news, free);
    timer_free(s->quiet);
    json_decref(s->fresh);
    timer_free(s->counted);
    json_decref(s->holders);
    timer_free(s->seeking);
    timer_free(s->gathering);
    free(s->group);
    free(s);
}

struct filelist *filelist_new(struct core *c)
{
    struct filelist *f = mem_calloc(1, sizeof *f);

    f->core = c;
    f->groups = map_new();
    return f;
}

void filelist_free(struct filelist *f)
{
    struct group_files *s;
    size_t cursor = 0;

    if (f == NULL) {
        return;
    }
    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        while (!STAILQ_EMPTY(&s->asks)) {
            answer_first(s, P2P_ECANCELED, _("canceled"));
        }
    }
    map_free(f->groups, files_free);
    free(f);
}

void filelist_ask(struct filelist *f, const char *group, const char *name,
                  filelist_cb cb, void *arg)
{
    struct group_files *s;
    struct filelist_ask *a;

    if (f->core->is_stopping) {
        if (cb != NULL) {
            cb(arg, P2P_ECANCELED, _("p2ptui is stopping"), NULL);
        }
        return;
    }
    s = files_of(f, group);
    a = mem_calloc(1, sizeof *a);
    a->name = name != NULL ? mem_strdup(listing_name_in(name)) : NULL;
    a->cb = cb;
    a->arg = arg;
    STAILQ_INSERT_TAIL(&s->asks, a, link);
    begin_round(s);
}

void filelist_forget(struct filelist *f, const void *arg)
{
    struct group_files *s;
    struct filelist_ask *a;
    size_t cursor = 0;

    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        for (a = STAILQ_FIRST(&s->asks); a != NULL; a = STAILQ_NEXT(a, link)) {
            if (a->arg == arg) {
                a->cb = NULL;
            }
        }
    }
}

const struct catalog *filelist_catalog(struct filelist *f, const char *group)
{
    struct group_files *s = files_of(f, group);

    return follow_group(s) != NULL ? s->catalog : NULL;
}

void filelist_note(struct filelist *f, const char *group,
                   const struct listing *l, bool is_withdrawn)
{
    struct group_files *s = files_of(f, group);

    if (follow_group(s) != NULL) {
        catalog_note(s->catalog, l, is_withdrawn);
    }
}

void filelist_push(struct filelist *f, const char *method, json_t *params)
{
    const char *group = json_string_value(json_object_get(params, "group"));
    int64_t since = core_json_integer(params, "since");
    struct group_files *s;
    struct group *g;

    if (group == NULL || group_find(f->core, group) == NULL) {
        return;
    }
    s = files_of(f, group);
    g = follow_group(s);
    if (strcmp(method, "item.published") == 0) {
        take_published(s, g, params);
    } else if (strcmp(method, "item.unpublished") == 0) {
        catalog_drop(s->catalog,
                     json_string_value(json_object_get(params, "hash")));
    } else {
        take_counts(s, json_object_get(params, "counts"));
    }
    tell_change(s);
    if (s->revision >= 0 && s->revision == since) {
        s->revision = core_json_integer(params, "revision");
    } else if (is_watched(s) && s->round.now == ROUND_IDLE) {
        filelist_refresh(f); /* a notice is missing */
    }
    if (is_watched(s)) {
        core_refresh_files_soon(f->core);
    } else if (strcmp(method, "item.counts") == 0 &&
               s->round.now == ROUND_IDLE) {
        filelist_ask(f, group, FILELIST_HELD, NULL, NULL); /* ends the watch */
    }
}

/* ---- Neighbours --------------------------------------------------------- */

void filelist_set_neighbours(struct filelist *f,
                             const struct filelist_neighbours *ops, void *arg)
{
    struct group_files *s;
    size_t cursor = 0;

    f->neighbours = ops;
    f->arg = arg;
    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        if (s->round.now == ROUND_SEEKING) {
            timer_start(s->seeking, 0);
        }
    }
}

/* NULL unless neighbours may stand in for its tracker now. */
static const struct group *find_away(struct filelist *f, const char *group)
{
    return f->neighbours != NULL && !route_is_open(f->core, group)
               ? group_find(f->core, group)
               : NULL;
}

bool filelist_has_neighbours(struct filelist *f, const char *group)
{
    const struct group *g = find_away(f, group);

    return g != NULL && f->neighbours->has_any(f->arg, g);
}

bool filelist_seek(struct filelist *f, const char *group, int code)
{
    const struct group *g = code == P2P_ENOTRACKER || code == P2P_ETIMEDOUT
                                ? find_away(f, group)
                                : NULL;

    return g != NULL && f->neighbours->seek(f->arg, g);
}

void filelist_hear(struct filelist *f, const char *group,
                   const struct listing *fresh)
{
    struct group_files *s;

    if (find_away(f, group) == NULL) {
        return;
    }
    s = files_of(f, group);
    if (fresh != NULL && follow_group(s) != NULL &&
        catalog_get(s->catalog, fresh->hash) == NULL &&
        fresh->serial > serials_newest(s->seen, fresh)) {
        add_news(s, fresh->hash);
    }
    if (!timer_is_running(s->gathering)) {
        timer_start(s->gathering, FILELIST_GATHER_MS);
    }
}

void filelist_note_gone(struct filelist *f, const char *group,
                        const struct listing *l)
{
    struct group_files *s = files_of(f, group);

    if (find_away(f, group) != NULL && follow_group(s) != NULL) {
        s->revision = -1;
        catalog_drop(s->catalog, l->hash);
        catalog_note(s->catalog, l, false);
        serials_set_gone(s->seen, l, true);
    }
}

/* ---- The table ---------------------------------------------------------- */

static void fill_row(const struct group_files *s, const struct catalog_file *f,
                     struct row_file *row)
{
    const struct index_row *here = index_listed(s->core->index, &f->listing);

    row->group = mem_strdup(s->group);
    row->name = catalog_label(s->catalog, f);
    row->publisher = mem_strdup(f->publisher);
    row->hash = mem_strdup(f->listing.hash);
    row->size = f->listing.size;
    row->time = f->time;
    row->is_new = visit_mark(s->visit, row->hash) != VISIT_SEEN &&
                  !text_equal(f->publisher, profile_user(s->core->profile));
    row->holders = core_json_text(s->holders, row->hash);
    /* Who has just shared it has it, and tells the tracker so only next. */
    row->seeders = f->seeders > 0
                       ? f->seeders
                       : json_object_get(s->fresh, row->hash) != NULL;
    row->leechers = f->leechers;
    row->piece_count = f->piece_count;
    row->piece_length = f->piece_length;
    row->is_directory = f->is_directory;
    row->files = f->files;
    if (here != NULL) {
        transfer_row_fill_file(s->core, here, row);
    }
    if (catalog_is_older(s->catalog, &f->listing)) {
        row->state = TRANSFER_OLDER;
    }
}

void filelist_fill_row(struct filelist *f, const char *group,
                       const struct catalog_file *file, struct row_file *row)
{
    fill_row(files_of(f, group), file, row);
}

struct visit *filelist_visit(struct filelist *f, const char *group)
{
    return files_of(f, group)->visit;
}

json_t *filelist_holders(struct filelist *f, const char *group)
{
    return files_of(f, group)->holders;
}

static void tell_doubts(struct group_files *s, unsigned hidden, unsigned older,
                        bool always)
{
    if (hidden > (always ? 0 : s->told_hidden)) {
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    ngettext("%u file of %s is not shown: its publisher left, "
                             "or it is forged",
                             "%u files of %s are not shown: their publishers "
                             "left, or they are forged",
                             hidden),
                    hidden, s->group);
    }
    if (older > (always ? 0 : s->told_older)) {
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    ngettext("%u file of %s is older than a version you saw",
                             "%u files of %s are older than versions you saw",
                             older),
                    older, s->group);
    }
    s->told_hidden = hidden;
    s->told_older = older;
}

void filelist_fill(struct filelist *f, const char *group, bool always,
                   struct rows *rows)
{
    struct group_files *s = files_of(f, group);
    const struct catalog_file *file;
    unsigned hidden = 0, older = 0;
    size_t cursor = 0;

    rows_init(rows, ROWS_FILES);
    if (follow_group(s) == NULL) {
        return;
    }
    while ((file = catalog_next(s->catalog, &cursor)) != NULL) {
        if (file->publisher != NULL) {
            struct row_file *row = rows_add(rows);

            fill_row(s, file, row);
            older += row->state == TRANSFER_OLDER;
        } else {
            hidden += file->check >= CATALOG_SIGNED;
        }
    }
    if (always && s->is_nearby) {
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("The tracker of %s is unreachable; files that nobody in "
                      "this network has may be missing"),
                    s->group);
    }
    if (always || !s->is_checking) {
        tell_doubts(s, hidden, older, always);
    }
}

static void post(struct filelist *f, struct group_files *s)
{
    struct rows rows;

    filelist_fill(f, s->group, false, &rows);
    core_post_rows(f->core, s->group, NULL, &rows);
}

static void on_refreshed(void *arg, int code, const char *text,
                         const struct catalog *k)
{
    struct group_files *s = arg;

    (void)text;
    (void)k;
    if (code == 0 && is_watched(s)) {
        post(s->core->files, s);
    }
}

static void refresh(struct filelist *f, const char *group)
{
    struct core *c = f->core;
    const struct filelist_ask *a;
    struct group_files *s;

    if (filelist_has_neighbours(f, group)) {
        filelist_hear(f, group, NULL);
    }
    if (!route_is_open(c, group) || group_find(c, group) == NULL) {
        return;
    }
    s = files_of(f, group);
    for (a = STAILQ_FIRST(&s->asks); a != NULL; a = STAILQ_NEXT(a, link)) {
        if (a->arg == s && !a->is_in_round) {
            return;
        }
    }
    filelist_ask(f, s->group, NULL, on_refreshed, s);
}

void filelist_follow(struct filelist *f, const char *group)
{
    if (f->core->is_watched) {
        refresh(f, group);
    }
}

void filelist_refresh(struct filelist *f)
{
    const char *group;
    size_t cursor = 0;

    while ((group = core_next_watched(f->core, &cursor)) != NULL) {
        refresh(f, group);
    }
}

void filelist_show(struct filelist *f)
{
    const char *group;
    size_t cursor = 0;

    while ((group = core_next_watched(f->core, &cursor)) != NULL) {
        struct group_files *s = files_of(f, group);

        if (s->revision >= 0 || s->is_nearby) {
            post(f, s);
        } else if (s->round.now == ROUND_IDLE) {
            refresh(f, group);
        }
    }
}
