/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/filelist.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/lately.h"
#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/visit.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/group/list/groupfiles.h"
#include "engine/group/list/catalog_sync.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "trust/chronicle.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    NOTICES_MAX = 1000, /* that wait for a worker; then the loop does */
    GATHER_PER_MS = 10, /* files that make the pause 1 ms longer */
};

/* Of one name of a group; it stays until the end. */
struct group_list {
    struct groupfiles files;
    struct catalog_sync *round;
    struct map *news; /* hash -> itself: shared, and not told yet */
    int64_t news_ms;  /* since when */
    struct timer *quiet;
    json_t *fresh;         /* by hash: just shared, and not counted since */
    struct timer *counted; /* by then they should be */
    struct timer *gathering;
    json_t *notices; /* [method, params] that wait for the catalog */
    unsigned told_hidden, told_older;
    bool has_told_old;
};

struct filelist {
    struct core *core;
    struct map *groups; /* name -> struct group_list */
    struct groupfiles_lan lan;
    filelist_followed_cb fill_followed; /* or NULL */
    void *followed_arg;
};

static bool is_watched(const struct group_list *s)
{
    return core_watches(s->files.core, s->files.group);
}

/* ---- News --------------------------------------------------------------- */

/* The version of a folder that is here is told with its changes. */
static bool is_told_later(struct core *c, const struct catalog_file *f)
{
    return f->is_version && f->is_directory &&
           index_version(c->index, catalog_listing(f).group, f->by, f->name,
                         NULL) != NULL;
}

static void tell_news(const struct group_list *s)
{
    struct core *c = s->files.core;
    const char *own = profile_user(c->profile), *group = s->files.group, *hash;
    const struct catalog_file *last = NULL;
    bool is_by_one = true;
    unsigned count = 0, files = 0;
    size_t cursor = 0;

    while (own != NULL && (hash = map_next(s->news, &cursor, NULL, NULL))) {
        const struct catalog_file *f = catalog_get(s->files.catalog, hash);

        if (f != NULL && f->publisher != NULL &&
            strcmp(f->publisher, own) != 0 && !catalog_file_is_older(f) &&
            !is_told_later(c, f)) {
            is_by_one =
                is_by_one && (last == NULL || last->publisher == f->publisher);
            last = f;
            count++;
            files += f->files > 0 ? f->files : 1;
        }
    }
    if (count == 1 && last->is_version) {
        char *text =
            lately_version_text(last->publisher, catalog_path(last), NULL);

        core_notice(c, NOTICE_INFO, group, last->name, "%s", text);
        free(text);
    } else if (count == 1) {
        core_notice(c, NOTICE_INFO, group, last->name,
                    _("%s shared %s with %s"), last->publisher,
                    catalog_path(last), group);
    } else if (count > 1 && is_by_one) {
        core_notice(c, NOTICE_INFO, group, NULL,
                    ngettext("%s shared %u file with %s",
                             "%s shared %u files with %s", files),
                    last->publisher, files, group);
    } else if (count > 1) {
        core_notice(c, NOTICE_INFO, group, NULL,
                    ngettext("%u file is shared with %s",
                             "%u files are shared with %s", files),
                    files, group);
    }
}

static void on_quiet(void *arg)
{
    struct group_list *s = arg;

    if (catalog_sync_is_checking(s->round)) {
        timer_start(s->quiet, FILELIST_QUIET_MS);
        return;
    }
    if (groupfiles_load(&s->files) != NULL) {
        tell_news(s);
    }
    map_free(s->news, free);
    s->news = map_new();
}

static void add_news(struct group_list *s, const char *hash)
{
    const struct core *c = s->files.core;
    int64_t now = loop_now_ms(c->loop);

    if (map_count(s->news) == 0) {
        s->news_ms = now;
    }
    if (map_count(s->news) < CATALOG_FILES_MAX) {
        free(map_put_text(s->news, hash, mem_strdup(hash)));
    }
    if (c->is_watched && json_object_size(s->fresh) < CATALOG_FILES_MAX) {
        json_object_set_new(s->fresh, hash, json_true());
        timer_start(s->counted, FILELIST_FRESH_MS);
    }
    if (now - s->news_ms < FILELIST_BURST_MS) {
        timer_start(s->quiet, FILELIST_QUIET_MS);
    }
}

static void on_counted(void *arg)
{
    struct group_list *s = arg;

    if (json_object_size(s->fresh) > 0) {
        groupfiles_clear(&s->files, s->fresh);
        filelist_follow(s->files.core->files, s->files.group);
    }
}

static void on_gathered(void *arg)
{
    struct group_list *s = arg;

    if (groupfiles_must_wait(&s->files)) {
        timer_start(s->gathering, FILELIST_GATHER_MS);
    } else if (!catalog_sync_turn_to_neighbours(s->round) &&
               (s->files.core->is_watched || map_count(s->news) > 0 ||
                s->files.is_nearby || groupfiles_has_neighbours(&s->files))) {
        groupfiles_take_offers(&s->files);
    }
}

/* ---- Life --------------------------------------------------------------- */

static void on_loaded(void *arg);

static struct group_list *list_of(struct filelist *f, const char *group)
{
    struct group_list *s = map_get_text(f->groups, group);

    if (s == NULL) {
        s = mem_calloc(1, sizeof *s);
        groupfiles_init(&s->files, f->core, group, &f->lan);
        s->files.loaded = timer_new(f->core->loop, on_loaded, s);
        s->notices = json_array();
        s->round = catalog_sync_new(&s->files);
        s->news = map_new();
        s->quiet = timer_new(f->core->loop, on_quiet, s);
        s->fresh = json_object();
        s->counted = timer_new(f->core->loop, on_counted, s);
        s->gathering = timer_new(f->core->loop, on_gathered, s);
        map_put_text(f->groups, group, s);
    }
    return s;
}

static struct groupfiles *files_of(struct filelist *f, const char *group)
{
    return &list_of(f, group)->files;
}

static void list_free(void *value)
{
    struct group_list *s = value;

    catalog_sync_free(s->round);
    groupfiles_close(&s->files);
    timer_free(s->files.loaded);
    json_decref(s->notices);
    map_free(s->news, free);
    timer_free(s->quiet);
    json_decref(s->fresh);
    timer_free(s->counted);
    timer_free(s->gathering);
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
    struct group_list *s;
    size_t cursor = 0;

    if (f == NULL) {
        return;
    }
    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        catalog_sync_cancel(s->round);
    }
    map_free(f->groups, list_free);
    free(f);
}

void filelist_unload_lost(struct filelist *f)
{
    struct group_list *s;
    size_t cursor = 0;

    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        (void)groupfiles_open(&s->files);
    }
}

static bool is_my_group(void *arg, const char *id)
{
    return group_find_id(arg, id) != NULL;
}

void filelist_delete_lost(struct filelist *f)
{
    struct profile *p = f->core->profile;

    filelist_unload_lost(f);
    catalog_store_prune(profile_db(p), profile_user_id(p), is_my_group,
                        f->core);
}

/* ---- Questions ---------------------------------------------------------- */

void filelist_ask(struct filelist *f, const char *group, const char *name,
                  filelist_cb cb, void *arg)
{
    catalog_sync_ask(list_of(f, group)->round,
                     text_equal(name, FILELIST_HELD) ? CATALOG_SYNC_ENGINE
                                                     : CATALOG_SYNC_FRESH,
                     name, cb, arg);
}

void filelist_ask_known(struct filelist *f, const char *group, const char *name,
                        filelist_cb cb, void *arg)
{
    catalog_sync_ask(list_of(f, group)->round, CATALOG_SYNC_KNOWN, name, cb,
                     arg);
}

void filelist_ask_stored(struct filelist *f, const char *group,
                         const char *name, filelist_cb cb, void *arg)
{
    catalog_sync_ask(list_of(f, group)->round, CATALOG_SYNC_STORED, name, cb,
                     arg);
}

void filelist_forget(struct filelist *f, const void *arg)
{
    struct group_list *s;
    size_t cursor = 0;

    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        catalog_sync_forget(s->round, arg);
    }
}

bool filelist_is_current(struct filelist *f, const char *group)
{
    struct groupfiles *s = files_of(f, group);

    return groupfiles_open(s) != NULL && s->is_confirmed && !s->has_gap &&
           s->head.revision >= 0 && route_is_open(f->core, group);
}

bool filelist_is_old(struct filelist *f, const char *group)
{
    return !files_of(f, group)->is_confirmed;
}

bool filelist_set_old(struct filelist *f, const char *group)
{
    struct groupfiles *s = files_of(f, group);

    groupfiles_set_confirmed(s, false);
    return groupfiles_is_slow(s) ? s->head.time != 0 : groupfiles_has_list(s);
}

bool filelist_must_wait(struct filelist *f, const char *group)
{
    return groupfiles_must_wait(files_of(f, group));
}

/* What a person at a shell reads instead of the warning; free(). */
static char *brief_of_old(struct core *c, const char *group, int64_t time)
{
    const struct moment when = moment_of(time, clock_wall());
    const struct group *g = group_find(c, group);
    const char *owner = g != NULL ? route_owner(c, group_pin(g)) : NULL;

    if (time == 0) {
        return mem_strdup(
            _("The tracker does not answer. This list may lack files."));
    }
    return owner != NULL && !text_equal(owner, profile_user(c->profile))
               ? mem_printf(
                     _("%s's computer does not answer. This list is from %s."),
                     owner, when.brief)
               : mem_printf(
                     _("The tracker does not answer. This list is from %s."),
                     when.brief);
}

static void warn_of_old(const struct groupfiles *s, uint64_t request)
{
    const struct moment when = moment_of(s->head.time, clock_wall());
    const char *absence = route_absence(s->core, s->group);
    struct event *e = event_notice(NOTICE_WARNING);

    e->request = request;
    e->warning = mem_strdup("old_list");
    e->group = mem_strdup(s->group);
    if (s->head.time != 0 && !(s->is_nearby && groupfiles_has_neighbours(s))) {
        e->text = mem_printf(
            _("The tracker of %s does not answer; its list of files is "
              "the one stored on %s at %s (%s)"),
            s->group, when.day, when.hour, absence);
    } else {
        e->text = mem_printf(
            _("The tracker of %s is unreachable; files that no reachable "
              "member has may be missing (%s)"),
            s->group, absence);
    }
    rows_init(&e->rows, ROWS_FIELDS);
    *(struct row_field *)rows_add(&e->rows) = (struct row_field){
        .key = mem_strdup("brief"),
        .value = brief_of_old(s->core, s->group, s->head.time)};
    core_post(s->core, e);
}

void filelist_warn_if_old(struct filelist *f, const char *group,
                          uint64_t request)
{
    const struct groupfiles *s = files_of(f, group);

    if (request != 0) {
        groupfiles_warn_if_cut(s, request);
    }
    if (!s->is_confirmed) {
        warn_of_old(s, request);
    }
}

struct catalog *filelist_catalog(struct filelist *f, const char *group)
{
    struct groupfiles *s = files_of(f, group);

    return groupfiles_load(s) != NULL ? s->catalog : NULL;
}

struct catalog *filelist_loaded(struct filelist *f, const char *group)
{
    struct groupfiles *s = map_get_text(f->groups, group);

    return s != NULL && groupfiles_open(s) != NULL ? s->catalog : NULL;
}

const struct serials *filelist_seen(struct filelist *f, const char *group)
{
    struct groupfiles *s = files_of(f, group);

    return groupfiles_open(s) != NULL ? s->seen : NULL;
}

/* ---- Changes ------------------------------------------------------------ */

void filelist_note(struct filelist *f, const char *group,
                   const struct listing *l, bool is_withdrawn)
{
    struct groupfiles *s = files_of(f, group);

    if (groupfiles_load(s) != NULL) {
        catalog_note(s->catalog, l, is_withdrawn);
        group_set_note(groupfiles_open(s), "withdrawing", l->hash, NULL);
        groupfiles_tell(s);
    }
}

static void take_counts(struct group_list *s, json_t *notice)
{
    json_t *counts = json_object_get(notice, "counts");
    const char *hash;
    json_t *pair;

    catalog_put_counts(s->files.catalog, notice);
    json_object_foreach(counts, hash, pair)
    {
        if (json_object_del(s->fresh, hash) == 0) {
            core_touch_file(s->files.core, s->files.group, hash);
        }
    }
}

static void take_published(struct group_list *s, struct group *g, json_t *row)
{
    const struct catalog_file *f = catalog_put(s->files.catalog, row);

    if (f == NULL) {
        return;
    }
    if (f->check < CATALOG_SIGNED &&
        !json_is_true(json_object_get(row, "again"))) {
        add_news(s, f->hash);
    }
    catalog_want(s->files.catalog, f->name);
    if (f->entries > group_roster(g)->count) {
        group_doubt(g);
    }
    if (serials_is_withdrawn(s->files.seen,
                             (struct listing[]){catalog_listing(f)})) {
        s->files.core->on_unsigned(s->files.core,
                                   s->files.group); /* upkeep.c */
    }
}

static void refresh(struct filelist *f, const char *group);

static void take_notice(struct group_list *s, const char *method,
                        json_t *params)
{
    struct filelist *f = s->files.core->files;
    const char *group = s->files.group;
    const bool is_counts = strcmp(method, "item.counts") == 0;
    struct catalog_head *head = &s->files.head;
    struct group *g = groupfiles_load(&s->files);

    if (g == NULL) {
        return;
    }
    if (head->revision >= 0 &&
        head->revision == core_json_integer(params, "since")) {
        head->revision = core_json_integer(params, "revision");
        head->time = clock_wall();
    } else {
        s->files.has_gap = true;
    }
    groupfiles_expire_holders(&s->files, params);
    if (is_counts) {
        take_counts(s, params);
        groupfiles_save_soon(&s->files);
    } else if (strcmp(method, "item.published") == 0) {
        take_published(s, g, params);
        groupfiles_save_soon(&s->files); /* or once it is checked */
    } else {
        catalog_drop(s->files.catalog,
                     json_string_value(json_object_get(params, "hash")));
        groupfiles_save(&s->files);
    }
    catalog_sync_check(s->round);
    if (is_watched(s) && s->files.has_gap) {
        refresh(f, group);
    } else if (catalog_sync_is_idle(s->round) && !is_watched(s) && is_counts) {
        filelist_ask(f, group, FILELIST_HELD, NULL, NULL); /* ends the watch */
    }
}

static void take_notices(struct group_list *s)
{
    for (size_t i = 0; i < json_array_size(s->notices); i++) {
        json_t *one = json_array_get(s->notices, i);

        take_notice(s, json_string_value(json_array_get(one, 0)),
                    json_array_get(one, 1));
    }
    json_array_clear(s->notices);
}

void filelist_push(struct filelist *f, const char *method, json_t *params)
{
    const char *group = json_string_value(json_object_get(params, "group"));
    struct group_list *s;

    if (group == NULL || group_find(f->core, group) == NULL) {
        return;
    }
    s = list_of(f, group);
    json_array_append_new(s->notices, json_pack("[sO]", method, params));
    if (json_array_size(s->notices) >= NOTICES_MAX ||
        !groupfiles_must_wait(&s->files)) {
        take_notices(s);
    }
}

static void on_loaded(void *arg)
{
    struct group_list *s = arg;

    if (!s->files.core->is_stopping) {
        take_notices(s);
        filelist_follow(s->files.core->files, s->files.group);
        groupfiles_tell(&s->files);
    }
    catalog_sync_resume(s->round);
}

/* ---- Neighbours --------------------------------------------------------- */

void filelist_set_neighbours(struct filelist *f,
                             const struct groupfiles_neighbours *ops, void *arg)
{
    struct group_list *s;
    size_t cursor = 0;

    f->lan = (struct groupfiles_lan){ops, arg};
    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        catalog_sync_stop_seeking(s->round);
    }
}

bool filelist_has_neighbours(struct filelist *f, const char *group)
{
    return groupfiles_has_neighbours(files_of(f, group));
}

bool filelist_has_offer(struct filelist *f, const char *group, const char *hash)
{
    const struct group *g = groupfiles_away(files_of(f, group));

    return g != NULL && f->lan.ops->offers(f->lan.arg, g, hash);
}

bool filelist_seek(struct filelist *f, const char *group, int code)
{
    return groupfiles_seek(files_of(f, group), code);
}

void filelist_hear(struct filelist *f, const char *group,
                   const struct listing *fresh)
{
    struct group_list *s = list_of(f, group);

    if (groupfiles_away(&s->files) == NULL) {
        return;
    }
    if (fresh != NULL &&
        (groupfiles_must_wait(&s->files) ||
         (groupfiles_load(&s->files) != NULL &&
          catalog_get(s->files.catalog, fresh->hash) == NULL)) &&
        fresh->serial > serials_newest(s->files.seen, fresh)) {
        add_news(s, fresh->hash);
    }
    if (!timer_is_running(s->gathering)) {
        const struct catalog *k = s->files.catalog;

        timer_start(
            s->gathering,
            FILELIST_GATHER_MS +
                (k != NULL ? catalog_totals(k)->files / GATHER_PER_MS : 0));
    }
}

bool filelist_withdraw_later(struct filelist *f, const char *group,
                             const struct listing *l)
{
    struct groupfiles *s = files_of(f, group);
    struct group *g = groupfiles_load(s);
    const struct catalog_file *next;

    if (g == NULL) {
        return false;
    }
    catalog_note(s->catalog, l, true);
    if (!serials_is_withdrawn(s->seen, l)) {
        return false;
    }
    for (const struct catalog_file *one = catalog_named(s->catalog, l->name);
         one != NULL; one = next) {
        const struct listing version = catalog_listing(one);

        next = catalog_next_named(one);
        if (strcmp(version.by, l->by) == 0) {
            group_set_note(g, "withdrawing", version.hash,
                           one->is_nearby ? NULL : "yes");
            catalog_drop(s->catalog, version.hash);
        }
    }
    s->head.revision = -1;
    s->catalog_number++;
    groupfiles_save(s);
    groupfiles_tell(s);
    f->core->on_unsigned(f->core, group); /* the tracker may just be back */
    return true;
}

bool filelist_is_withdrawing(struct filelist *f, const char *group,
                             const char *hash)
{
    const struct group *g = group_find(f->core, group);

    return g != NULL && group_note(g, "withdrawing", hash) != NULL;
}

void filelist_note_gone(struct filelist *f, const char *group,
                        const struct listing *l)
{
    struct groupfiles *s = files_of(f, group);

    if (groupfiles_away(s) != NULL && groupfiles_load(s) != NULL) {
        s->head.revision = -1;
        s->catalog_number++;
        catalog_drop(s->catalog, l->hash);
        catalog_note(s->catalog, l, false);
        serials_set_gone(s->seen, l, true);
        groupfiles_save(s);
        groupfiles_tell(s);
    }
}

/* ---- The table ---------------------------------------------------------- */

static const struct index_row *whole_row(const struct groupfiles *s,
                                         const struct catalog_file *f)
{
    const struct index_row *row = index_active_hex(s->core->index, f->hash);

    return row != NULL && transfer_row_is_whole(row) ? row : NULL;
}

/* Whether the tracker counts its holders now. */
static bool is_counted(const struct groupfiles *s, const struct catalog_file *f)
{
    return s->is_confirmed && !f->is_nearby;
}

/* Others are online only as far as the tracker or members say so now. */
static uint32_t copies_online(const struct groupfiles *s,
                              const struct catalog_file *f)
{
    const uint32_t told = is_counted(s, f) ? f->copies.online : f->near_seeders;
    const struct index_row *own = told == 0 ? whole_row(s, f) : NULL;

    return own != NULL ? own->is_offered : told;
}

static uint32_t copies_known(const struct catalog_file *f)
{
    return (uint32_t)f->copies.online + f->copies.off;
}

bool filelist_is_only_here(struct filelist *f, const struct index_row *row)
{
    const struct groupfiles *s =
        f != NULL ? map_get_text(f->groups, row->group) : NULL;
    const struct catalog_file *file;
    char hash[CARD_HASH_SIZE];

    hex_encode(row->hash, INDEX_HASH, hash);
    file =
        s != NULL && s->catalog != NULL ? catalog_get(s->catalog, hash) : NULL;
    return transfer_row_is_whole(row) &&
           (file == NULL || copies_online(s, file) <= row->is_offered);
}

struct filelist_count filelist_count(struct filelist *f, const char *group)
{
    const struct groupfiles *s = files_of(f, group);
    const struct catalog_file *file;
    struct filelist_count count = {0};
    size_t cursor = 0;

    while (s->catalog != NULL && (file = catalog_next(s->catalog, &cursor))) {
        const struct index_row *own =
            copies_known(file) <= 1 ? whole_row(s, file) : NULL;
        const uint32_t files = file->files > 0 ? file->files : 1;

        count.files += files;
        if (own != NULL && copies_known(file) <= own->is_offered) {
            count.only_here += files;
        }
    }
    return count;
}

char *filelist_credit(struct core *c, const char *group,
                      const struct catalog_file *f)
{
    const struct group *g = f->is_relisted ? group_find(c, group) : NULL;
    const struct deed *last =
        g != NULL ? chronicle_last(group_chronicle(g), f->by) : NULL;

    if (!f->is_relisted) {
        return NULL;
    }
    if (last == NULL) {
        return mem_strdup("?");
    }
    /* TRANSLATORS: an author who has left the group; keep it short. */
    return f->is_orphan ? mem_printf(_("%s (left)"), last->about->name)
                        : mem_printf("%s?", last->about->name);
}

static void fill_row(const struct group_list *list,
                     const struct catalog_file *f, struct row_file *row)
{
    const struct groupfiles *s = &list->files;
    const struct listing l = catalog_listing(f);
    const struct index_row *here = index_wanted_hex(s->core->index, l.hash);

    row->group = mem_strdup(s->group);
    row->name =
        transfer_row_label(s->core, s->catalog, s->group, &l, f->publisher);
    row->item_name = mem_strdup(l.name);
    row->served_path = mem_strdup(f->path);
    row->publisher = mem_strdup(f->publisher);
    row->credit = filelist_credit(s->core, s->group, f);
    row->hash = mem_strdup(f->hash);
    row->size = f->size;
    row->time = f->time;
    row->is_new = visit_mark(s->visit, row->hash) != VISIT_SEEN &&
                  !text_equal(f->publisher, profile_user(s->core->profile));
    row->holders =
        core_json_text(json_object_get(s->holders, row->hash), "online");
    row->holders_off =
        core_json_text(json_object_get(s->holders, row->hash), "off");
    row->own_holders =
        core_json_text(json_object_get(s->holders, row->hash), "own");
    row->is_version = f->is_version;
    row->is_orphan = f->is_orphan;
    row->is_relisted = f->is_relisted;
    row->seeders = is_counted(s, f) ? f->seeders : f->near_seeders;
    row->leechers = is_counted(s, f) ? f->leechers : f->near_leechers;
    /* Who has just shared it has it, and tells the tracker so only next. */
    if (row->seeders == 0) {
        row->seeders = json_object_get(list->fresh, row->hash) != NULL;
    }
    row->copies = copies_online(s, f);
    row->copies_off =
        copies_known(f) > row->copies ? copies_known(f) - row->copies : 0;
    row->piece_count = f->piece_count;
    row->piece_length = f->piece_length;
    row->is_directory = f->is_directory;
    row->files = f->files;
    if (s->core->files->fill_followed != NULL) {
        s->core->files->fill_followed(s->core->files->followed_arg, &l, row);
    }
    if (here != NULL) {
        transfer_row_fill_file(s->core, here, row);
    }
    if (s->core->fill_backlog != NULL) {
        s->core->fill_backlog(s->core, f, row);
    }
    if (catalog_is_older(s->catalog, &l)) {
        row->state = TRANSFER_OLDER;
    } else if (s->core->fill_update != NULL) {
        s->core->fill_update(s->core, f, row);
    }
}

void filelist_set_followed(struct filelist *f, filelist_followed_cb cb,
                           void *arg)
{
    f->fill_followed = cb;
    f->followed_arg = arg;
}

void filelist_fill_row(struct filelist *f, const char *group,
                       const struct catalog_file *file, struct row_file *row)
{
    fill_row(list_of(f, group), file, row);
}

struct visit *filelist_visit(struct filelist *f, const char *group)
{
    return files_of(f, group)->visit;
}

json_t *filelist_holders(struct filelist *f, const char *group)
{
    return files_of(f, group)->holders;
}

static unsigned count_older(struct group_list *s)
{
    const struct catalog *k = s->files.catalog;
    const struct catalog_file *f;
    unsigned count = 0;
    size_t cursor = 0;

    while ((f = catalog_next(k, &cursor)) != NULL) {
        count += f->publisher != NULL && !f->was_replaced &&
                 catalog_file_is_older(f);
    }
    s->files.may_have_older = false;
    return count;
}

static void tell_doubts(struct group_list *s, bool always)
{
    const char *group = s->files.group;
    unsigned hidden = catalog_totals(s->files.catalog)->hidden;
    unsigned older =
        always || s->files.may_have_older ? count_older(s) : s->told_older;

    if (hidden > (always ? 0 : s->told_hidden)) {
        char *text = mem_printf(
            ngettext("%u file of %s is not shown: its publisher left "
                     "or has a new password, or it is forged",
                     "%u files of %s are not shown: their publishers "
                     "left or have new passwords, or they are forged",
                     hidden),
            hidden, group);

        core_notice(s->files.core, NOTICE_WARNING, group, NULL,
                    _("%s. What a member has comes back by itself."), text);
        free(text);
    } else if (hidden == 0 && s->told_hidden > 0) {
        core_notice(
            s->files.core, NOTICE_INFO, group, NULL,
            _("The list of %s is in order: members have signed all its files"),
            group);
    }
    if (older > (always ? 0 : s->told_older)) {
        core_notice(s->files.core, NOTICE_WARNING, group, NULL,
                    ngettext("%u file of %s is older than a version you saw",
                             "%u files of %s are older than versions you saw",
                             older),
                    older, group);
    }
    s->told_hidden = hidden;
    s->told_older = older;
}

void filelist_fill(struct filelist *f, const char *group, bool always,
                   struct rows *rows)
{
    struct group_list *s = list_of(f, group);
    const struct catalog_file *file;
    size_t cursor = 0;

    rows_init(rows, ROWS_FILES);
    if (groupfiles_load(&s->files) == NULL) {
        return;
    }
    while ((file = catalog_next(s->files.catalog, &cursor)) != NULL) {
        if (file->publisher != NULL) {
            fill_row(s, file, rows_add(rows));
        }
    }
    if (always || !catalog_sync_is_checking(s->round)) {
        tell_doubts(s, always);
    }
}

/* ---- Screens ------------------------------------------------------------ */

static void show(struct group_list *s)
{
    struct groupfiles *files = &s->files;

    if (!is_watched(s) || groupfiles_must_wait(files) ||
        !(groupfiles_has_list(files) || files->is_nearby)) {
        return;
    }
    if (!files->is_shown) {
        files->is_shown = true;
        core_touch_file(files->core, files->group, NULL);
    }
    if (!catalog_sync_is_checking(s->round)) {
        tell_doubts(s, false);
    }
}

static void on_stored(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    (void)text;
    (void)k;
    if (code == 0) {
        show(arg);
    }
}

static void on_refreshed(void *arg, int code, const char *text,
                         const struct catalog *k)
{
    struct group_list *s = arg;

    if (code == 0 && is_watched(s)) {
        if (!s->has_told_old) {
            filelist_warn_if_old(s->files.core->files, s->files.group, 0);
        }
        s->has_told_old = !s->files.is_confirmed;
    }
    on_stored(s, code, text, k);
}

/* A screen has the stored list at once, and is told if it stays that. */
static void refresh(struct filelist *f, const char *group)
{
    struct group_list *s = list_of(f, group);
    bool has_list;

    if (groupfiles_must_wait(&s->files)) {
        return;
    }
    has_list = groupfiles_has_list(&s->files);
    if (has_list && !s->files.is_confirmed) {
        catalog_sync_ask(s->round, CATALOG_SYNC_STORED, NULL, on_stored, s);
    }
    if (groupfiles_has_neighbours(&s->files)) {
        filelist_hear(f, group, NULL);
    }
    if (s->files.catalog != NULL && !catalog_sync_has_waiting(s->round, s) &&
        (route_is_open(f->core, group) ||
         (has_list && is_watched(s) && !s->has_told_old))) {
        catalog_sync_ask(s->round, CATALOG_SYNC_SCREEN, NULL, on_refreshed, s);
    }
}

void filelist_follow(struct filelist *f, const char *group)
{
    if (f->core->is_watched) {
        refresh(f, group);
    }
}

void filelist_doubt(struct filelist *f)
{
    struct group_list *s;
    size_t cursor = 0;

    while ((s = map_next(f->groups, &cursor, NULL, NULL)) != NULL) {
        s->files.has_gap = true;
        if (route_is_open(f->core, s->files.group)) {
            catalog_sync_stop_seeking(s->round);
        }
    }
}

void filelist_refresh(struct filelist *f)
{
    const char *group;
    size_t cursor = 0;

    while ((group = core_next_watched(f->core, &cursor)) != NULL) {
        files_of(f, group)->is_shown = false;
        refresh(f, group);
    }
}

void filelist_show(struct filelist *f)
{
    const char *group;
    size_t cursor = 0;

    while ((group = core_next_watched(f->core, &cursor)) != NULL) {
        struct group_list *s = list_of(f, group);

        show(s);
        if (s->files.head.time == 0 && !s->files.is_nearby &&
            catalog_sync_is_idle(s->round)) {
            refresh(f, group);
        }
    }
}
