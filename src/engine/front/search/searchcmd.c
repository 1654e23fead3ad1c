/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/search/searchcmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/front/search/listcache.h"
#include "engine/front/search/searchjob.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupowner.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "trust/roster.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    SEARCH_GATHER_MS = 50,      /* between two parts of the results */
    SEARCH_AHEAD_FOLDERS = 64,  /* that are fetched before their turn, */
    SEARCH_AHEAD_FILES = 50000, /* unless they have more files than this */
};

/* The lists may change during a search, so a folder is looked up each time. */
struct search_folder {
    char *group;
    char hash[CARD_HASH_SIZE];
    int64_t time;
    bool is_here;
};

struct searchcmd {
    struct task task;
    struct listcache *lists;
    struct search_pattern pattern;
    struct search_folder *folders;
    size_t count, next;
    struct searchjob job; /* in folders[next] */
    struct rows rows;     /* found, and not sent yet */
    struct rows globbed;  /* for the second pass */
    bool may_glob;        /* it has a wildcard, and nothing was found yet */
    size_t room, limit;   /* for further results, and for all */
    enum search_fit best; /* of the results so far */
    int64_t sent_ms;
    unsigned unread; /* folders */
    bool is_for_screen, is_waiting, is_cut;
};

static void search_clear(void *task)
{
    struct searchcmd *s = task;

    searchjob_close(&s->job);
    search_pattern_close(&s->pattern);
    rows_close(&s->rows);
    rows_close(&s->globbed);
    for (size_t i = 0; i < s->count; i++) {
        free(s->folders[i].group);
    }
    free(s->folders);
    if (!s->task.core->is_stopping) {
        transfer_pool_trim_soon(s->task.core);
    }
}

static const struct task_type search_task = {.size = sizeof(struct searchcmd),
                                             .clear = search_clear};

/* NULL when it has left the list. */
static const struct catalog_file *listed(struct core *c, const char *group,
                                         const char *hash)
{
    const struct catalog *k = filelist_loaded(c->files, group);
    const struct catalog_file *f = k != NULL ? catalog_get(k, hash) : NULL;

    return f != NULL && f->publisher != NULL ? f : NULL;
}

/* ---- Names for `get` ---------------------------------------------------- */

/* Does `get` read `label` as `f`, and "LABEL/x" as a file in it? A shell gives
 * it no group, so there no other group may have that name. */
static bool leads_to(const struct searchcmd *s, const char *group,
                     const struct catalog_file *f, const char *label)
{
    struct core *c = s->task.core;
    char *inside = mem_join(label, "x");
    bool leads = s->is_for_screen || /* not an option, nor a port */
                 (label[0] != '-' && label[strspn(label, "0123456789")] != 0);
    const struct group *g;
    size_t cursor = 0;

    while (leads && (g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct catalog *k = filelist_catalog(c->files, group_name(g));

        if (f->is_directory &&
            roster_find_name(group_roster(g), label) != NULL) {
            leads = false; /* "bob/x" is also bob's item x */
        } else if (strcmp(group_name(g), group) == 0) {
            leads = catalog_choose(k, label, &(struct err){0}) == f &&
                    catalog_folder_length(k, inside) == strlen(label);
        } else {
            leads = s->is_for_screen || catalog_folder_length(k, inside) == 0;
        }
    }
    free(inside);
    return leads;
}

/* The shortest of "photos", "bob/photos" and "1a2b3c4d/photos"; free(). */
static char *label_of(const struct searchcmd *s, const char *group,
                      const struct catalog_file *f)
{
    char *label;

    if (leads_to(s, group, f, f->name)) {
        return mem_strdup(f->name);
    }
    label = mem_join(f->publisher, f->name);
    if (leads_to(s, group, f, label)) {
        return label;
    }
    free(label);
    return mem_printf("%.*s/%s", LISTING_HASH_SHORT, f->hash, f->name);
}

/* ---- Results ------------------------------------------------------------ */

/* The group as a result names it: for a person at a shell, NAME@OWNER if the
 * user has several groups of that name. free() */
static char *shown_group(const struct searchcmd *s, const char *label)
{
    struct core *c = s->task.core;
    const struct group *g = group_find(c, label), *other;
    size_t cursor = 0;

    while (s->task.command->number != 0 && g != NULL &&
           (other = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (other != g &&
            text_equal(group_roster(other)->name, group_roster(g)->name)) {
            return groupowner_title(c, g);
        }
    }
    return mem_strdup(label);
}

static void send_results(struct searchcmd *s)
{
    struct event *e;

    if (s->rows.count == 0 || s->best < SEARCH_FIT_FULLY) {
        return;
    }
    e = event_new(EVENT_ROWS);
    e->request = s->task.command->request;
    e->part = EVENT_CHANGES;
    e->rows = s->rows;
    rows_init(&s->rows, ROWS_FOUND);
    s->sent_ms = loop_now_ms(s->task.core->loop);
    core_post(s->task.core, e);
}

static void take_results(struct searchcmd *s, const char *group,
                         const struct catalog_file *f)
{
    char *label = label_of(s, group, f), *shown = shown_group(s, group);
    const struct row_file *item;
    struct rows holder;

    rows_init(&holder, ROWS_FILES);
    filelist_fill_row(s->task.core->files, group, f, rows_add(&holder));
    item = holder.files;
    for (size_t i = 0; i < s->job.rows.count; i++) {
        struct row_file *row = &s->job.rows.files[i];
        char *path = row->name;

        row->name = mem_join(label, path);
        row->folder = mem_strdup(label);
        row->item_name = mem_strdup(f->name);
        row->group = mem_strdup(shown);
        row->publisher = mem_strdup(f->publisher);
        row->credit = mem_strdup(item->credit);
        row->time = item->time;
        row->piece_length = item->piece_length;
        row->seeders = item->seeders;
        row->leechers = item->leechers;
        row->copies = item->copies;
        row->copies_off = item->copies_off;
        free(path);
    }
    s->room -= s->job.rows.count;
    s->may_glob = false;
    rows_move(&s->rows, &s->job.rows);
    rows_close(&holder);
    free(shown);
    free(label);
}

/* A screen searches at every key, and shows the reply's text beside the list.
 */
static void finish(struct searchcmd *s)
{
    const uint64_t request = s->task.command->request;
    char count[UNITS_TEXT];
    char *unread = mem_printf(
        ngettext("%s folder could not be searched: its list of files cannot be "
                 "read now.",
                 "%s folders could not be searched: their lists of files "
                 "cannot be read now.",
                 s->unread),
        units_count(s->unread, count));

    if (s->unread > 0 && !s->is_for_screen) {
        core_warn(s->task.core, request, "unread_folders", NULL, "%s", unread);
    }
    if (s->is_cut && !s->is_for_screen) {
        core_warn(s->task.core, request, "search_cut", NULL,
                  _("The search stopped at the limit of %s results. Give more "
                    "of the name."),
                  units_count(SEARCH_RESULTS_MAX, count));
    }
    task_end_with(&s->task, 0,
                  s->unread > 0 && s->is_for_screen ? unread : NULL, &s->rows);
    free(unread);
}

/* ---- One folder --------------------------------------------------------- */

static void go_on(void *task);

static void step_work(void *task)
{
    searchjob_step(&((struct searchcmd *)task)->job);
}

static void step_done(void *task)
{
    struct searchcmd *s = task;
    const struct search_folder *folder = &s->folders[s->next];
    const struct catalog_file *f =
        listed(s->task.core, folder->group, folder->hash);

    if (f != NULL && s->job.best > s->best) {
        rows_close(&s->rows);
        rows_init(&s->rows, ROWS_FOUND);
        s->best = s->job.best;
        s->room = s->limit;
        s->is_cut = false;
    }
    if (f != NULL && s->job.rows.count > 0) {
        take_results(s, folder->group, f);
    }
    if (s->rows.count >= SEARCHJOB_RESULTS ||
        loop_now_ms(s->task.core->loop) - s->sent_ms >= SEARCH_GATHER_MS) {
        send_results(s);
    }
    if (f != NULL && !s->job.is_done) {
        task_read(&s->task, DISK_NORMAL, step_work, step_done);
        return;
    }
    s->unread += s->job.has_failed && folder->is_here;
    s->is_cut |= s->job.is_cut;
    searchjob_close(&s->job);
    s->next++;
    go_on(s);
}

/* That version, or else an older one; NULL if there is neither. */
static struct index_row *find_copy(struct core *c, const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);
    struct index_row *row = index_listed(c->index, &l);

    if (row == NULL) {
        row = index_main(c->index, &l, INDEX_ANY_KIND);
    }
    return row != NULL && row->pending == NULL && row->is_directory ? row
                                                                    : NULL;
}

static void describe_copy(struct core *c, const struct index_row *row,
                          struct searchjob_copy *copy)
{
    const struct transfer *t = row->transfer;

    *copy = (struct searchjob_copy){.db = profile_db(c->profile),
                                    .key = row->key,
                                    .files = row->files,
                                    .piece_length = row->piece_length};
    if (row->is_away) {
        return;
    }
    copy->state = copy_state(c, row);
    copy->is_partial = row->is_partial;
    copy->is_complete =
        t != NULL ? transfer_was_complete(t) : row->state >= INDEX_COMPLETE;
    if (t != NULL && transfer_content(t) != NULL) {
        copy->content = content_ref(transfer_content(t));
        copy->chosen = choice_copy(transfer_chosen(t));
    }
}

static void begin_job(void *task)
{
    struct searchcmd *s = task;
    const struct search_folder *folder = &s->folders[s->next];
    const struct catalog_file *f;
    const struct index_row *row;

    if (!task_resume(&s->task, 0, NULL)) {
        return;
    }
    f = listed(s->task.core, folder->group, folder->hash);
    row = f != NULL ? find_copy(s->task.core, f) : NULL;
    if (row != NULL) {
        describe_copy(s->task.core, row, &s->job.copy);
    }
    s->job.pattern = &s->pattern;
    s->job.room = s->room;
    s->job.limit = s->limit;
    s->job.best = s->best;
    task_read(&s->task, DISK_NORMAL, step_work, step_done);
}

/* ---- All folders -------------------------------------------------------- */

/* Nobody waits for a tracker that is known to be away. */
static bool can_fetch(struct core *c, const char *group, const char *hash)
{
    return c->session != NULL &&
           ((route_is_open(c, group) && !filelist_is_old(c->files, group)) ||
            lan_next_holder(c->lan, hash, 0) != 0);
}

static void fetch_ahead(struct searchcmd *s)
{
    struct core *c = s->task.core;
    size_t files = 0;

    for (size_t i = s->next;
         i < s->count && i < s->next + SEARCH_AHEAD_FOLDERS &&
         files < SEARCH_AHEAD_FILES;
         i++) {
        const struct search_folder *folder = &s->folders[i];
        const struct catalog_file *f = listed(c, folder->group, folder->hash);

        if (f != NULL && can_fetch(c, folder->group, folder->hash)) {
            const struct listing l = catalog_listing(f);

            listcache_want(s->lists, &l);
            files += f->files;
        }
    }
    inquiry_flush(c);
}

/* False while the manifest of the next folder is on its way. */
static bool fetch_next(struct searchcmd *s)
{
    const struct search_folder *folder = &s->folders[s->next];

    /* Else go_on() passes it at once, and perhaps thousands more. */
    if (can_fetch(s->task.core, folder->group, folder->hash)) {
        fetch_ahead(s);
    }
    if (!listcache_take(s->lists, folder->hash, &s->job.fetched)) {
        return false;
    }
    s->unread += s->job.fetched == NULL;
    return true;
}

static void begin_pass(struct searchcmd *s, struct rows *items,
                       enum search_mode mode)
{
    struct core *c = s->task.core;
    const char *text = s->task.command->text;

    s->may_glob = mode != SEARCH_BY_GLOB && items->count == 0 &&
                  choice_has_wildcard(text);
    s->next = s->unread = 0;
    search_pattern_close(&s->pattern);
    s->room -= items->count < s->room ? items->count : s->room;
    s->sent_ms = loop_now_ms(c->loop);
    search_pattern_init(&s->pattern, text, true, mode);
    for (size_t i = 0; !s->is_for_screen && i < items->count; i++) {
        struct row_file *row = &items->files[i];
        const struct catalog_file *f = listed(c, row->group, row->hash);
        char *shown = shown_group(s, row->group);

        if (f != NULL) {
            free(row->name);
            row->name = label_of(s, row->group, f);
        }
        free(row->group);
        row->group = shown;
    }
    rows_move(&s->rows, items);
}

static void go_on(void *task)
{
    struct searchcmd *s = task;
    struct core *c = s->task.core;

    for (; s->next < s->count && !(s->is_cut && s->best == SEARCH_FIT_FULLY);
         s->next++) {
        const struct search_folder *folder = &s->folders[s->next];
        const struct catalog_file *f = listed(c, folder->group, folder->hash);
        struct index_row *row = f != NULL ? find_copy(c, f) : NULL;

        if (f != NULL && !folder->is_here && !fetch_next(s)) {
            send_results(s);
            s->is_waiting = true;
            task_await(&s->task);
            return;
        }
        if (f == NULL || (row == NULL && s->job.fetched == NULL)) {
            s->unread += f != NULL && folder->is_here; /* removed meanwhile */
            continue;
        }
        s->job.name = mem_strdup(f->name);
        if (row != NULL && row->state == INDEX_INCOMPLETE && !row->is_away) {
            transfer_when_open(c, row, begin_job, s); /* for its pieces */
        } else {
            begin_job(s);
        }
        return;
    }
    if (s->may_glob) {
        s->best = SEARCH_FIT_FULLY;
        begin_pass(s, &s->globbed, SEARCH_BY_GLOB);
        task_sleep(&s->task, 0, go_on);
    } else {
        finish(s);
    }
}

void searchcmd_wake(struct core *c)
{
    struct searchcmd *s = tasks_next(c, &search_task, NULL);

    while (s != NULL) {
        struct searchcmd *next = tasks_next(c, &search_task, &s->task);

        if (s->is_waiting) {
            s->is_waiting = false;
            task_sleep(&s->task, 0, go_on);
        }
        s = next;
    }
}

static int in_turn(const void *left, const void *right)
{
    const struct search_folder *a = left, *b = right;

    if (a->is_here != b->is_here) {
        return b->is_here - a->is_here;
    }
    if (a->time != b->time) {
        return a->time > b->time ? -1 : 1;
    }
    return strcmp(a->hash, b->hash);
}

static void add_folders(struct searchcmd *s, const char *group)
{
    struct core *c = s->task.core;
    const struct catalog *k = filelist_catalog(c->files, group);
    const struct catalog_file *f;
    size_t cursor = 0;

    while ((f = catalog_next(k, &cursor)) != NULL) {
        struct search_folder *folder;

        if (!f->is_directory || f->publisher == NULL ||
            (s->is_for_screen && continuation_hides(c, group, f))) {
            continue;
        }
        if ((s->count & (s->count - 1)) == 0) {
            s->folders =
                mem_resize(s->folders, 2 * s->count + 1, sizeof *s->folders);
        }
        folder = &s->folders[s->count++];
        folder->group = mem_strdup(group);
        memcpy(folder->hash, f->hash, sizeof folder->hash);
        folder->time = f->time;
        folder->is_here = index_get_hex(c->index, f->hash) != NULL;
    }
}

void searchcmd_run(struct core *c, struct listcache *lists,
                   const struct command *command, struct rows *items,
                   enum search_fit best, struct rows *globbed)
{
    struct searchcmd *s = task_new(c, command, &search_task);
    const struct group *g;
    size_t cursor = 0;

    s->task.needs |= TASK_FRONT; /* also a screen's: nobody else reads it */
    s->lists = lists;
    s->is_for_screen = core_is_of_screen(c, command->request);
    s->room = s->limit = s->is_for_screen ? ROWS_NEWS_MAX : SEARCH_RESULTS_MAX;
    s->best = best;
    rows_move(&s->globbed, globbed);
    begin_pass(s, items, SEARCH_BY_WORDS);
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        add_folders(s, group_name(g));
    }
    if (s->count > 1) {
        qsort(s->folders, s->count, sizeof *s->folders, in_turn);
    }
    go_on(s);
}
