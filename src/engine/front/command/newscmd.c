/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/newscmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/session/session.h"
#include "engine/core/state/task.h"
#include "engine/front/command/keepers.h"
#include "engine/front/search/listcache.h"
#include "engine/front/search/searchcmd.h"
#include "engine/front/search/searchjob.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/visit.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/group/list/catalog_sync.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/transfer/filelist.h"
#include "net/loop.h"
#include "trust/chronicle.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    NEWS_COPIES_MS = 10000, /* between questions about groups out of sight */
    NEWS_FILES_PER_MS =
        25, /* of the pause after a count of what is only here */
};

struct news_count {
    struct filelist_count all;
    uint32_t files;
    int64_t visited;
    uint32_t items; /* new or not */
    uint64_t bytes;
    bool is_followed;   /* for a screen, and the list has come */
    struct map *newest; /* for a screen: hash -> itself, of the new files that
                           may be in its table; NULL: not known */
};

struct newscmd {
    struct core *core;
    void (*on_counts)(struct core *c);
    struct timer *soon, *recount, *poll;
    int64_t recount_ms;      /* its pause */
    struct map *counts;      /* group -> struct news_count */
    bool was_empty;          /* the table that screens got last */
    struct listcache *lists; /* for searches */
};

/* A command that waits for the lists of groups. */
struct news_ask {
    struct task task;
    unsigned waits;
    bool has_list;
    struct err err;
};

static const struct task_type news_task = {.size = sizeof(struct news_ask)};

/* Its wait for the histories, which may outlive it. */
struct news_tour {
    struct news_ask *ask; /* NULL: it waits no longer */
    struct timer *patience;
    int64_t since_ms;
};

/* ---- Marks -------------------------------------------------------------- */

static void note_arrival(struct core *c, const struct group *g, struct visit *v)
{
    const struct deed *d =
        chronicle_arrival(group_chronicle(g), group_me(g)->card.id);

    if (d->by != NULL && strcmp(d->by->id, group_me(g)->card.id) != 0 &&
        visit_mark(v, d->entry->hash) == VISIT_UNKNOWN) {
        visit_set_mark(v, d->entry->hash, VISIT_SEEN);
        diary_add(c->diary, (struct lately_news){.kind = LATELY_JOINED,
                                                 .time = d->entry->time,
                                                 .user = d->by->name,
                                                 .group = group_name(g)});
    }
}

static void forget_newest(struct news_count *count)
{
    map_free(count->newest, free);
    count->newest = NULL;
}

static void count_free(void *value)
{
    forget_newest(value);
    free(value);
}

/* What one look at a group works with. */
struct news_look {
    struct core *core;
    const char *group;
    struct catalog *catalog;
    struct visit *visit;
    struct news_count *count;
    enum visit_mark least; /* that every file of others gets */
};

static void mark_file(const struct news_look *l, const struct catalog_file *f)
{
    enum visit_mark mark = VISIT_SEEN;
    bool is_new;

    if (f->publisher != NULL &&
        !text_equal(f->publisher, profile_user(l->core->profile))) {
        mark = visit_mark(l->visit, f->hash);
    }
    if (mark == VISIT_UNKNOWN && !f->is_relisted) {
        diary_add(l->core->diary,
                  (struct lately_news){.kind = f->is_version ? LATELY_UPDATED
                                                             : LATELY_SHARED,
                                       .time = f->time,
                                       .user = f->publisher,
                                       .group = l->group,
                                       .name = f->name,
                                       .added = f->added,
                                       .serial = f->serial,
                                       .bytes = f->is_version ? 0 : f->size});
    }
    if (mark < l->least) {
        visit_set_mark(l->visit, f->hash, l->least);
    }
    is_new = mark != VISIT_SEEN && l->least != VISIT_SEEN;
    if (is_new && !f->is_new && l->count->newest != NULL) {
        free(map_put_text(l->count->newest, f->hash, mem_strdup(f->hash)));
    }
    catalog_set_new(l->catalog, f, is_new);
}

/* All files at the first look and for "seen"; else those that have changed. */
static void mark_files(const struct news_look *l)
{
    const struct catalog_file *f;
    size_t cursor = 0;

    if (!l->core->is_watched) {
        forget_newest(l->count);
    }
    if (l->least == VISIT_SEEN ||
        !catalog_has_reader(l->catalog, CATALOG_FOR_NEWS)) {
        catalog_add_reader(l->catalog, CATALOG_FOR_NEWS);
        forget_newest(l->count);
        while ((f = catalog_next(l->catalog, &cursor)) != NULL) {
            mark_file(l, f);
        }
    }
    while ((f = catalog_next_changed(l->catalog, CATALOG_FOR_NEWS)) != NULL) {
        if (!f->is_dropped) {
            mark_file(l, f);
        }
    }
}

static void look_at(struct newscmd *n, const struct group *g, bool is_seen)
{
    struct core *c = n->core;
    const char *name = group_name(g);
    struct news_look l = {.core = c,
                          .group = name,
                          .catalog = filelist_catalog(c->files, name),
                          .count = map_get_text(n->counts, name),
                          .least = is_seen ? VISIT_SEEN : VISIT_NOTED};
    const struct catalog_totals *now = catalog_totals(l.catalog);
    struct news_count *count = l.count;
    bool has_changed = count == NULL || is_seen;

    if (count == NULL) {
        l.count = count = mem_calloc(1, sizeof *count);
        map_put_text(n->counts, name, count);
    }
    l.visit = filelist_visit(c->files, name);
    note_arrival(c, g, l.visit);
    if (is_seen) {
        visit_set_time(l.visit, clock_wall());
        core_touch_file(c, name, NULL);
    }
    mark_files(&l);
    visit_save(l.visit, l.catalog);
    count->is_followed =
        c->is_watched && (now->files > 0 || count->is_followed);
    has_changed |= count->files != now->news ||
                   (count->is_followed &&
                    (count->items != now->files || count->bytes != now->bytes));
    count->files = now->news;
    count->items = now->files;
    count->bytes = now->bytes;
    count->visited = visit_time(l.visit);
    if (has_changed) {
        n->on_counts(c);
    }
}

/* At all groups when `only` is NULL. */
static void look(struct newscmd *n, const char *only, bool is_seen)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (only == NULL || strcmp(only, group_name(g)) == 0) {
            look_at(n, g, is_seen);
        }
    }
}

void newscmd_mark_seen(struct newscmd *n, const char *group, const char *hash)
{
    const struct catalog *k =
        n != NULL ? filelist_loaded(n->core->files, group) : NULL;
    const struct catalog_file *f = k != NULL ? catalog_get(k, hash) : NULL;

    if (f != NULL && f->is_new) {
        visit_set_mark(filelist_visit(n->core->files, group), hash, VISIT_SEEN);
        catalog_set_new(filelist_catalog(n->core->files, group), f, false);
        core_touch_file(n->core, group, hash);
        newscmd_changed(n);
    }
}

void newscmd_fill_group(const struct newscmd *n, struct row_group *row)
{
    const struct news_count *count =
        n != NULL ? map_get_text(n->counts, row->name) : NULL;

    if (count != NULL) {
        row->news = count->files;
        row->files = count->all.files;
        row->only_here = count->all.only_here;
        row->visited = count->visited;
    }
    /* The tracker's figures are as old as the last list of groups. */
    if (count != NULL && count->is_followed && n->core->is_watched) {
        const struct catalog *k = filelist_loaded(n->core->files, row->name);

        if (k != NULL) {
            row->items = catalog_totals(k)->files;
            row->bytes = catalog_totals(k)->bytes;
        }
    }
}

/* ---- Tables ------------------------------------------------------------- */

struct news_hit {
    const char *group;
    const struct catalog_file *file;
};

struct news_hits {
    const struct search_pattern *part; /* NULL: what is new is wanted */
    enum search_fit best;              /* of those in the list */
    struct news_hit *list;
    size_t count;
};

static void add_hit(struct news_hits *h, const char *group,
                    const struct catalog_file *f)
{
    if ((h->count & (h->count - 1)) == 0) {
        h->list = mem_resize(h->list, 2 * h->count + 1, sizeof *h->list);
    }
    h->list[h->count++] = (struct news_hit){group, f};
}

/* A better fit than those so far empties the list. */
static bool fits_best(struct news_hits *h, const struct catalog_file *f)
{
    const enum search_fit fit = search_pattern_fit_item(h->part, f);

    if (fit > h->best) {
        h->best = fit;
        h->count = 0;
    }
    return fit == h->best;
}

static void find_in(const struct catalog *k, const char *group,
                    struct news_hits *h)
{
    const struct catalog_file *f;
    size_t cursor = 0;

    while ((h->part != NULL || catalog_totals(k)->news > 0) &&
           (f = catalog_next(k, &cursor)) != NULL) {
        if (f->publisher != NULL &&
            (h->part != NULL ? fits_best(h, f) : f->is_new)) {
            add_hit(h, group, f);
        }
    }
}

static int newest_first(const void *left, const void *right)
{
    const struct catalog_file *a = ((const struct news_hit *)left)->file;
    const struct catalog_file *b = ((const struct news_hit *)right)->file;

    return a->time == b->time  ? strcmp(a->name, b->name)
           : a->time > b->time ? -1
                               : 1;
}

static void keep_newest(struct news_hits *h, size_t most)
{
    if (h->count > 1) {
        qsort(h->list, h->count, sizeof *h->list, newest_first);
    }
    h->count = h->count < most ? h->count : most;
}

/* The catalog is walked only when one of the newest has gone, and others wait
 * for its place. A file that was seen by itself stays in the table, or it would
 * vanish under the cursor. */
static void find_newest(const struct catalog *k, const char *group,
                        struct news_count *count, struct news_hits *all)
{
    struct news_hits h = {.part = NULL};
    const char *hash;
    size_t cursor = 0;

    while (count->newest != NULL &&
           (hash = map_next(count->newest, &cursor, NULL, NULL)) != NULL) {
        const struct catalog_file *f = catalog_get(k, hash);

        if (f != NULL && f->publisher != NULL) {
            add_hit(&h, group, f);
        }
    }
    if (h.count < catalog_totals(k)->news &&
        (count->newest == NULL || h.count < map_count(count->newest))) {
        h.count = 0;
        find_in(k, group, &h);
    }
    keep_newest(&h, ROWS_NEWS_MAX);
    forget_newest(count);
    count->newest = map_new();
    for (size_t i = 0; i < h.count; i++) {
        hash = h.list[i].file->hash;
        map_put_text(count->newest, hash, mem_strdup(hash));
        add_hit(all, group, h.list[i].file);
    }
    free(h.list);
}

/* Returns how well the results of a search fit. */
static enum search_fit fill(struct core *c, const char *part,
                            bool ignores_accents, enum search_mode mode,
                            bool is_for_screen, struct rows *rows)
{
    struct search_pattern pattern = {0};
    struct news_hits h = {.part = part != NULL ? &pattern : NULL,
                          .best = SEARCH_FIT_PATH};
    const struct group *g;
    size_t cursor = 0;

    if (part != NULL) {
        search_pattern_init(&pattern, part, ignores_accents, mode);
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        struct news_count *count = map_get_text(c->news->counts, group_name(g));
        const struct catalog *k;

        if (part == NULL && is_for_screen &&
            filelist_must_wait(c->files, group_name(g))) {
            continue; /* its turn comes with newscmd_changed() */
        }
        k = filelist_catalog(c->files, group_name(g));
        if (part == NULL && is_for_screen && count != NULL) {
            find_newest(k, group_name(g), count, &h);
        } else {
            find_in(k, group_name(g), &h);
        }
    }
    keep_newest(&h, is_for_screen ? ROWS_NEWS_MAX : SIZE_MAX);
    rows_init(rows, part != NULL ? ROWS_FOUND : ROWS_NEWS);
    for (size_t i = 0; i < h.count; i++) {
        const struct catalog_file *f = h.list[i].file;
        const char *group = h.list[i].group;

        if (!is_for_screen || !continuation_hides(c, group, f)) {
            struct row_file *row = rows_add(rows);

            filelist_fill_row(c->files, group, f, row);
            continuation_fill_row(c, f, row);
        } else if (f->is_new) { /* nor is it counted */
            catalog_set_new(filelist_catalog(c->files, group), f, false);
            newscmd_changed(c->news);
        }
    }
    free(h.list);
    search_pattern_close(&pattern);
    return h.best;
}

/* ---- Screens ------------------------------------------------------------ */

static void on_recount(void *arg)
{
    struct newscmd *n = arg;
    const struct group *g;
    size_t cursor = 0;
    bool has_changed = false;

    n->recount_ms = 0;
    while (!n->core->is_stopping &&
           (g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        struct news_count *count = map_get_text(n->counts, group_name(g));
        struct filelist_count now =
            filelist_count(n->core->files, group_name(g));

        if (count != NULL) {
            has_changed |= count->all.files != now.files ||
                           count->all.only_here != now.only_here;
            count->all = now;
            n->recount_ms += count->items / NEWS_FILES_PER_MS;
        }
    }
    if (has_changed) {
        n->on_counts(n->core);
    }
}

/* The tracker tells new counts only for the groups that a screen shows. */
static void on_poll(void *arg)
{
    struct newscmd *n = arg;
    const struct group *g;
    size_t cursor = 0;

    while (n->core->is_watched && !n->core->is_stopping &&
           (g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        const struct news_count *count = map_get_text(n->counts, group_name(g));

        if (count != NULL && count->items > 0 &&
            !core_watches(n->core, group_name(g))) {
            filelist_follow(n->core->files, group_name(g));
            timer_start(n->poll, NEWS_COPIES_MS);
        }
    }
}

/* What the user has downloaded is not new to a screen; what a rule has, is. */
static void see_downloads(struct newscmd *n, struct rows *news)
{
    for (size_t i = 0; i < news->count; i++) {
        struct row_file *row = &news->files[i];

        if (row->is_new && row->state != TRANSFER_NONE && !row->has_update &&
            !row->is_followed) {
            newscmd_mark_seen(n, row->group, row->hash);
            row->is_new = false;
        }
    }
}

static void on_soon(void *arg)
{
    struct newscmd *n = arg;
    const struct group *g;
    struct rows rows;
    size_t cursor = 0;

    if (n->core->is_stopping) {
        return;
    }
    while ((g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (n->core->is_watched
                ? !filelist_must_wait(n->core->files, group_name(g))
                : filelist_loaded(n->core->files, group_name(g)) != NULL) {
            look_at(n, g, false);
        }
    }
    if (n->core->is_watched) {
        if (!timer_is_running(n->recount)) {
            timer_start(n->recount, n->recount_ms);
        }
        if (!timer_is_running(n->poll)) {
            timer_start(n->poll, NEWS_COPIES_MS);
        }
        keepers_ask(n->core);
        fill(n->core, NULL, false, SEARCH_BY_WORDS, true, &rows);
        see_downloads(n, &rows);
        if (rows.count > 0 || !n->was_empty) {
            n->was_empty = rows.count == 0;
            core_post_rows(n->core, NULL, NULL, &rows);
        }
    }
}

void newscmd_changed(struct newscmd *n)
{
    if (n != NULL && !timer_is_running(n->soon)) {
        timer_start(n->soon, NEWSCMD_SOON_MS);
    }
}

void newscmd_greet(struct newscmd *n)
{
    const struct group *g;
    size_t cursor = 0;

    if (n == NULL || !n->core->is_watched) {
        return;
    }
    while ((g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        filelist_follow(n->core->files, group_name(g));
    }
    n->was_empty = false;
    timer_start(n->soon, 0);
    diary_show(n->core->diary);
}

void newscmd_presence(struct newscmd *n, json_t *notice)
{
    const char *name = json_string_value(json_object_get(notice, "group"));
    const struct group *g =
        n != NULL && name != NULL ? group_find(n->core, name) : NULL;
    const json_t *came = json_object_get(notice, "came");
    const struct news_count *count;

    if (g == NULL) {
        return;
    }
    for (size_t i = 0; i < json_array_size(came) && i < LATELY_OF_KIND; i++) {
        const char *user = json_string_value(json_array_get(came, i));

        if (keepers_is_other_member(g, user)) {
            diary_add(n->core->diary, (struct lately_news){
                                          .kind = LATELY_ONLINE, .user = user});
        }
    }
    /* The tracker tells by itself who has what only for the watched group. */
    count = map_get_text(n->counts, name);
    if (count != NULL && count->files > 0 && !core_watches(n->core, name)) {
        filelist_follow(n->core->files, name);
    }
}

/* ---- Commands ----------------------------------------------------------- */

static void answer(struct core *c, const struct command *command)
{
    struct rows rows;

    look(c->news, command->group, command->kind == COMMAND_SEEN);
    if (command->kind == COMMAND_SEEN) {
        timer_start(c->news->soon, 0);
        filelist_show(c->files);
        core_reply(c, command->request, 0, NULL);
    } else if (command->kind == COMMAND_LATELY) {
        diary_reply(c->diary, command->request, ROWS_LATELY);
    } else {
        const bool is_inside = command_has(command, COMMAND_OPTION_ALL);
        const bool is_screen = core_is_of_screen(c, command->request);
        enum search_fit best;
        struct rows globbed;

        rows_init(&globbed, ROWS_FOUND);
        best = fill(c, command->text, is_inside, SEARCH_BY_WORDS, is_screen,
                    &rows);
        if (rows.count == 0 && choice_has_wildcard(command->text)) {
            fill(c, command->text, is_inside, SEARCH_BY_GLOB, is_screen,
                 is_inside ? &globbed : &rows);
        }
        if (rows.kind == ROWS_FOUND && is_inside) {
            searchcmd_run(c, c->news->lists, command, &rows, best, &globbed);
        } else {
            core_reply_rows(c, command->request, &rows);
        }
    }
}

static void warn_of_old_lists(struct core *c, const struct command *command)
{
    const struct group *g;
    size_t cursor = 0;

    while (command->kind != COMMAND_LATELY &&
           (g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (command->group == NULL ||
            strcmp(command->group, group_name(g)) == 0) {
            filelist_warn_if_old(c->files, group_name(g), command->request);
        }
    }
}

/* Without a list, "nothing is new" would be a guess; the diary needs none. */
static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct news_ask *a = arg;

    a->has_list |= k != NULL;
    if (code != 0 && a->task.command->kind != COMMAND_LATELY &&
        (a->err.code == 0 || code != P2P_ENOTRACKER)) {
        err_set(&a->err, code, "%s", text != NULL ? text : err_text(code));
    }
    if (--a->waits > 0) {
        return;
    }
    if ((a->err.code == P2P_ENOTRACKER || a->err.code == P2P_EPIN) &&
        a->has_list) {
        a->err.code = 0;
    }
    if (task_resume(&a->task, a->err.code, a->err.text)) {
        warn_of_old_lists(a->task.core, a->task.command);
        answer(a->task.core, a->task.command);
        task_free(&a->task);
    }
}

/* A tracker that is away while others answer is not waited for, nor one that
 * has been silent since `silent_ms`. */
static void ask_all(struct news_ask *a, int64_t silent_ms)
{
    struct core *c = a->task.core;
    const struct group *g;
    size_t cursor = 0;

    if (!task_resume(&a->task, 0, NULL)) {
        return;
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const char *name = group_name(g);

        if (route_heard_ms(c, name) >= silent_ms &&
            (route_is_open(c, name) || session_logins(c->session) == 0)) {
            a->waits++;
            filelist_ask_known(c->files, name, NULL, on_listed, a);
        } else if (filelist_set_old(c->files, name)) {
            a->waits++;
            filelist_ask_stored(c->files, name, NULL, on_listed, a);
        }
    }
    on_listed(a, 0, NULL, NULL);
}

static void on_toured(void *arg)
{
    struct news_tour *t = arg;

    timer_free(t->patience);
    if (t->ask != NULL) {
        ask_all(t->ask, INT64_MIN);
    }
    free(t);
}

static void on_tour_is_slow(void *arg)
{
    struct news_tour *t = arg;
    struct news_ask *a = t->ask;
    struct core *c = a->task.core;
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (route_heard_ms(c, group_name(g)) < t->since_ms &&
            filelist_set_old(c->files, group_name(g))) {
            t->ask = NULL;
            ask_all(a, t->since_ms);
            return;
        }
    }
    t->since_ms = loop_now_ms(c->loop);
    timer_start(t->patience, CATALOG_SYNC_SILENT_MS);
}

static void ask_lists(struct core *c, const struct command *command)
{
    struct news_ask *a = task_new(c, command, &news_task);
    struct news_tour *t;

    a->waits = 1;
    if (command->group != NULL) {
        filelist_ask_known(c->files, command->group, NULL, on_listed, a);
        return;
    }
    t = mem_alloc(sizeof *t);
    *t = (struct news_tour){a, timer_new(c->loop, on_tour_is_slow, t),
                            loop_now_ms(c->loop)};
    timer_start(t->patience, CATALOG_SYNC_SILENT_MS);
    group_sync_all(c, on_toured, t);
}

void newscmd_run(struct core *c, const struct command *command)
{
    if (profile_user(c->profile) == NULL) {
        core_reply(c, command->request, P2P_ENOTLOGIN, NULL);
    } else if (core_is_of_screen(c, command->request)) {
        answer(c, command); /* its lists are followed all the time */
    } else if (!core_refuse_without_tracker(c, command->request)) {
        ask_lists(c, command);
    }
}

void newscmd_traffic(struct core *c, const struct command *command)
{
    diary_reply(c->diary, command->request, ROWS_TRAFFIC);
}

struct newscmd *newscmd_new(struct core *c, void (*on_counts)(struct core *c))
{
    struct newscmd *n = mem_calloc(1, sizeof *n);

    n->core = c;
    n->on_counts = on_counts;
    n->soon = timer_new(c->loop, on_soon, n);
    n->recount = timer_new(c->loop, on_recount, n);
    n->poll = timer_new(c->loop, on_poll, n);
    n->counts = map_new();
    n->lists = listcache_new(c, searchcmd_wake);
    return n;
}

void newscmd_free(struct newscmd *n)
{
    timer_free(n->soon);
    timer_free(n->recount);
    timer_free(n->poll);
    map_free(n->counts, count_free);
    listcache_free(n->lists);
    free(n);
}
