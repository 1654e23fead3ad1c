/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/command/newscmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/command/keepers.h"
#include "engine/core/core.h"
#include "engine/diary/diary.h"
#include "engine/diary/visit.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/profile.h"
#include "engine/tracker/session.h"
#include "engine/transfer/filelist.h"
#include "net/loop.h"
#include "trust/chronicle.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

struct news_count {
    uint32_t files;
    int64_t visited;
    uint32_t items; /* new or not */
    uint64_t bytes;
    bool is_followed; /* for a screen, and the list has come */
};

struct newscmd {
    struct core *core;
    void (*on_counts)(struct core *c);
    struct timer *soon;
    struct map *counts; /* group -> struct news_count */
    bool was_empty;     /* the table that screens got last */
};

/* A command that waits for the lists of groups. */
struct news_ask {
    struct core *core;
    struct command *command;
    unsigned waits;
    struct err err;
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

/* Give every file of others at least this mark; returns how many are new. */
static uint32_t mark_files(struct core *c, const char *group,
                           enum visit_mark least)
{
    const struct catalog *k = filelist_catalog(c->files, group);
    struct visit *v = filelist_visit(c->files, group);
    const struct catalog_file *f;
    uint32_t count = 0;
    size_t cursor = 0;

    while ((f = catalog_next(k, &cursor)) != NULL) {
        enum visit_mark mark;

        if (f->publisher == NULL ||
            text_equal(f->publisher, profile_user(c->profile))) {
            continue;
        }
        mark = visit_mark(v, f->listing.hash);
        if (mark == VISIT_UNKNOWN) {
            diary_add(c->diary, (struct lately_news){.kind = LATELY_SHARED,
                                                     .time = f->time,
                                                     .user = f->publisher,
                                                     .group = group,
                                                     .name = f->listing.name,
                                                     .bytes = f->listing.size});
        }
        if (mark < least) {
            visit_set_mark(v, f->listing.hash, least);
        }
        count += mark != VISIT_SEEN && least != VISIT_SEEN;
    }
    return count;
}

static uint32_t sum_up(const struct catalog *k, uint64_t *bytes)
{
    const struct catalog_file *f;
    uint32_t count = 0;
    size_t cursor = 0;

    for (*bytes = 0; (f = catalog_next(k, &cursor)) != NULL; count++) {
        *bytes += f->listing.size;
    }
    return count;
}

static void look_at(struct newscmd *n, const struct group *g, bool is_seen)
{
    struct core *c = n->core;
    const struct catalog *k = filelist_catalog(c->files, group_name(g));
    struct visit *v = filelist_visit(c->files, group_name(g));
    struct news_count now, *before;

    note_arrival(c, g, v);
    if (is_seen) {
        visit_set_time(v, clock_wall());
    }
    now.files =
        mark_files(c, group_name(g), is_seen ? VISIT_SEEN : VISIT_NOTED);
    now.visited = visit_time(v);
    visit_save(v, k);
    before = map_get_text(n->counts, group_name(g));
    now.items = sum_up(k, &now.bytes);
    now.is_followed =
        c->is_watched &&
        (now.items > 0 || (before != NULL && before->is_followed));
    before = map_put_text(n->counts, group_name(g), mem_dup(&now, sizeof now));
    if (before == NULL || before->files != now.files || is_seen ||
        (now.is_followed &&
         (before->items != now.items || before->bytes != now.bytes))) {
        n->on_counts(c);
    }
    free(before);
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

void newscmd_fill_group(const struct newscmd *n, struct row_group *row)
{
    const struct news_count *count =
        n != NULL ? map_get_text(n->counts, row->name) : NULL;

    if (count != NULL) {
        row->news = count->files;
        row->visited = count->visited;
    }
    /* The tracker's figures are as old as the last list of groups. */
    if (count != NULL && count->is_followed && n->core->is_watched) {
        row->items =
            sum_up(filelist_catalog(n->core->files, row->name), &row->bytes);
    }
}

/* ---- Tables ------------------------------------------------------------- */

struct news_hit {
    const char *group;
    const struct catalog_file *file;
};

struct news_hits {
    char *part; /* of a name, folded; NULL: what is new is wanted */
    struct spelling_search whole; /* for names that a stand-in has cut */
    struct news_hit *list;
    size_t count;
};

static bool has_part(const char *name, const struct news_hits *h)
{
    const char *part = h->part;
    char *folded = spelling_name_key(name), *standin = spelling_key(name);
    bool has = strstr(folded, part) != NULL ||
               (strchr(part, '%') != NULL && strstr(standin, part) != NULL);

    for (size_t i = 0; i < sizeof h->whole.hashed / sizeof *h->whole.hashed;
         i++) {
        has = has || text_equal(h->whole.hashed[i], name);
    }
    free(folded);
    free(standin);
    return has;
}

static void find_in(struct core *c, const char *group, struct news_hits *h)
{
    const struct catalog *k = filelist_catalog(c->files, group);
    const struct visit *v = filelist_visit(c->files, group);
    const struct catalog_file *f;
    size_t cursor = 0;

    while ((f = catalog_next(k, &cursor)) != NULL) {
        if (f->publisher == NULL ||
            (h->part != NULL
                 ? !has_part(f->listing.name, h)
                 : visit_mark(v, f->listing.hash) != VISIT_NOTED ||
                       text_equal(f->publisher, profile_user(c->profile)))) {
            continue;
        }
        if ((h->count & (h->count - 1)) == 0) {
            h->list = mem_resize(h->list, 2 * h->count + 1, sizeof *h->list);
        }
        h->list[h->count++] = (struct news_hit){group, f};
    }
}

static int newest_first(const void *left, const void *right)
{
    const struct catalog_file *a = ((const struct news_hit *)left)->file;
    const struct catalog_file *b = ((const struct news_hit *)right)->file;

    return a->time == b->time  ? strcmp(a->listing.name, b->listing.name)
           : a->time > b->time ? -1
                               : 1;
}

static void fill(struct core *c, const char *part, size_t most,
                 struct rows *rows)
{
    struct news_hits h = {.part = part != NULL ? spelling_key(part) : NULL};
    const struct group *g;
    size_t cursor = 0;

    if (part != NULL) {
        spelling_search_init(&h.whole, part);
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        find_in(c, group_name(g), &h);
    }
    if (h.count > 1) {
        qsort(h.list, h.count, sizeof *h.list, newest_first);
    }
    rows_init(rows, part != NULL ? ROWS_FOUND : ROWS_NEWS);
    for (size_t i = 0; i < h.count && i < most; i++) {
        filelist_fill_row(c->files, h.list[i].group, h.list[i].file,
                          rows_add(rows));
    }
    free(h.list);
    free(h.part);
    spelling_search_close(&h.whole);
}

/* ---- Screens ------------------------------------------------------------ */

static void on_soon(void *arg)
{
    struct newscmd *n = arg;
    struct rows rows;

    if (n->core->is_stopping) {
        return;
    }
    look(n, NULL, false);
    if (n->core->is_watched) {
        keepers_ask(n->core);
        fill(n->core, NULL, NEWSCMD_ROWS, &rows);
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
        fill(c, command->text,
             core_is_of_screen(c, command->request) ? NEWSCMD_ROWS : SIZE_MAX,
             &rows);
        core_reply_rows(c, command->request, &rows);
    }
}

/* Lists are kept while the engine runs. */
static bool knows_files(struct core *c)
{
    struct rows rows;
    bool knows;

    fill(c, "", 1, &rows);
    knows = rows.count > 0;
    rows_close(&rows);
    return knows;
}

/* Without a list, "nothing is new" would be a guess; the diary needs none. */
static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct news_ask *a = arg;

    (void)k;
    if (code != 0 && a->command->kind != COMMAND_LATELY) {
        err_set(&a->err, code, "%s", text != NULL ? text : err_text(code));
    }
    if (--a->waits > 0) {
        return;
    }
    if (a->core->is_stopping) {
        core_reply(a->core, a->command->request, P2P_ECANCELED, NULL);
    } else if (a->err.code == P2P_ENOTRACKER && knows_files(a->core) &&
               (a->command->group == NULL ||
                group_find(a->core, a->command->group) != NULL)) {
        core_warn(a->core, a->command->request, "old_list", NULL, "%s",
                  _("No tracker answers; only files that were known before are "
                    "included"));
        answer(a->core, a->command);
    } else if (a->err.code != 0) {
        core_reply(a->core, a->command->request, a->err.code, a->err.text);
    } else {
        answer(a->core, a->command);
    }
    command_free(a->command);
    free(a);
}

/* A tracker that is away while others answer is not waited for. */
static void ask_all(void *arg)
{
    struct news_ask *a = arg;
    struct core *c = a->core;
    const struct group *g;
    size_t cursor = 0;

    while (!c->is_stopping &&
           (g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (route_is_open(c, group_name(g)) ||
            session_logins(c->session) == 0) {
            a->waits++;
            filelist_ask(c->files, group_name(g), NULL, on_listed, a);
        } else if (a->command->kind != COMMAND_LATELY) {
            core_warn(c, a->command->request, "old_list", group_name(g),
                      _("The tracker of %s cannot be reached; only files that "
                        "were known before are included"),
                      group_name(g));
        }
    }
    on_listed(a, 0, NULL, NULL);
}

static void ask_lists(struct core *c, const struct command *command)
{
    struct news_ask *a = mem_calloc(1, sizeof *a);

    a->core = c;
    a->command = command_copy(command);
    a->waits = 1;
    if (command->group != NULL) {
        filelist_ask(c->files, command->group, NULL, on_listed, a);
    } else {
        group_sync_all(c, ask_all, a);
    }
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
    n->counts = map_new();
    return n;
}

void newscmd_free(struct newscmd *n)
{
    timer_free(n->soon);
    map_free(n->counts, free);
    free(n);
}
