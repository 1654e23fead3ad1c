/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/list/groupfiles.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/visit.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/units.h"

/* ---- Storing ------------------------------------------------------------ */

void groupfiles_save(struct groupfiles *s)
{
    struct catalog_head head = s->head;

    timer_stop(s->saving);
    if (s->catalog == NULL) {
        return;
    }
    if (catalog_totals(s->catalog)->is_cut) {
        head.revision = -1; /* no difference brings what was left out */
    }
    if (s->store != NULL) {
        catalog_store_save(s->store, s->catalog, &head);
    }
}

void groupfiles_save_soon(struct groupfiles *s)
{
    if (!timer_is_running(s->saving)) {
        timer_start(s->saving, GROUPFILES_SAVE_MS);
    }
}

static void on_saving(void *arg)
{
    if (groupfiles_open(arg) != NULL) {
        groupfiles_save(arg);
    }
}

/* ---- Loading ------------------------------------------------------------ */

/* Worker and loop race for it: the first one loads, and the other waits. */
struct groupfiles_job {
    struct groupfiles *files; /* the loop's; NULL: it has taken the result */
    bool is_done;             /* the loop's, too */
    pthread_mutex_t lock;
    struct catalog_store *store; /* NULL: done */
    struct serials *seen;
    struct catalog *catalog;
    bool is_whole;
};

static void load_work(void *arg)
{
    struct groupfiles_job *j = arg;

    pthread_mutex_lock(&j->lock);
    if (j->store != NULL) {
        j->is_whole = catalog_store_load(j->store, j->catalog);
        j->store = NULL;
    }
    pthread_mutex_unlock(&j->lock);
}

/* False when the stored catalog is damaged. */
static bool take_loaded(struct groupfiles *s)
{
    struct groupfiles_job *j = s->loading;

    load_work(j);
    serials_free(s->seen);
    s->seen = j->seen;
    s->catalog = j->catalog;
    s->loading = NULL;
    j->files = NULL;
    timer_start(s->loaded, 0);
    return j->is_whole;
}

static void load_drop(void *arg)
{
    struct groupfiles_job *j = arg;

    pthread_mutex_destroy(&j->lock);
    free(j);
}

static void load_done(void *arg)
{
    struct groupfiles_job *j = arg;

    j->is_done = true;
    if (j->files != NULL) {
        (void)groupfiles_load(j->files);
    }
    load_drop(j);
}

static void unload(struct groupfiles *s)
{
    if (s->loading != NULL) {
        (void)take_loaded(s);
    }
    catalog_free(s->catalog);
    catalog_store_free(s->store);
    serials_free(s->seen);
    visit_free(s->visit);
    free(s->key);
    json_object_clear(s->holders);
    timer_stop(s->saving);
    *s = (struct groupfiles){.core = s->core,
                             .lan = s->lan,
                             .group = s->group,
                             .head.revision = -1,
                             .catalog_number = s->catalog_number + 1,
                             .holders = s->holders,
                             .saving = s->saving,
                             .loaded = s->loaded};
}

struct group *groupfiles_open(struct groupfiles *s)
{
    struct profile *p = s->core->profile;
    struct group *g = group_find(s->core, s->group);

    if (s->key != NULL && (g == NULL || strcmp(s->key, group_key(g)) != 0 ||
                           (s->store == NULL) != group_is_damaged(g))) {
        unload(s);
    }
    if (g == NULL) {
        return NULL;
    }
    if (s->key == NULL) {
        s->key = mem_strdup(group_key(g));
        s->seen = serials_open(profile_db(p), s->key);
        s->visit = visit_open(profile_db(p), s->key);
        s->store = group_is_damaged(g) /* its roster could judge nothing */
                       ? NULL
                       : catalog_store_open(profile_db(p), s->key, &s->head);
    }
    if (strcmp(s->head.pin, group_pin(g)) != 0) {
        snprintf(s->head.pin, sizeof s->head.pin, "%s", group_pin(g));
        s->head.revision = -1;
        s->catalog_number++;
    }
    if (s->catalog != NULL) {
        catalog_set_roster(s->catalog, group_roster(g));
    }
    return g;
}

/* The client may have ended between a withdrawal and the notice of it. */
static void drop_withdrawn(struct groupfiles *s)
{
    const struct catalog_file *f;
    size_t cursor = 0;

    while ((f = catalog_next(s->catalog, &cursor)) != NULL) {
        struct listing l = catalog_listing(f);

        if (serials_is_withdrawn(s->seen, &l)) {
            catalog_drop(s->catalog, l.hash);
            s->head.revision = -1;
            cursor--; /* the last file has taken its place */
        }
    }
}

bool groupfiles_is_slow(struct groupfiles *s)
{
    return groupfiles_open(s) != NULL && s->catalog == NULL &&
           s->store != NULL &&
           (s->loading != NULL ||
            catalog_store_count(s->store) >= GROUPFILES_LARGE);
}

bool groupfiles_must_wait(struct groupfiles *s)
{
    struct groupfiles_job *j;

    if (s->core->is_stopping || !groupfiles_is_slow(s)) {
        return false;
    }
    if (s->loading == NULL) {
        s->loading = j = mem_calloc(1, sizeof *j);
        pthread_mutex_init(&j->lock, NULL);
        j->files = s;
        j->store = s->store;
        j->seen = serials_open(profile_db(s->core->profile), s->key);
        j->catalog = catalog_new(group_roster(groupfiles_open(s)), j->seen);
        disk_submit(s->core->port, &(struct disk_job){.work = load_work,
                                                      .done = load_done,
                                                      .drop = load_drop,
                                                      .arg = j,
                                                      .class = DISK_NORMAL});
    }
    return true;
}

static bool yields_name(void *files, const struct catalog_file *f)
{
    const struct groupfiles *s = files;

    return s->core->yields_name != NULL &&
           s->core->yields_name(s->core, s->group, f);
}

struct group *groupfiles_load(struct groupfiles *s)
{
    struct group *g = groupfiles_open(s);
    bool is_whole;

    if (g == NULL || s->catalog != NULL) {
        return g;
    }
    if (groupfiles_is_slow(s) && (s->loading == NULL || !s->loading->is_done)) {
        log_trace("filelist", "%s: read by the loop", s->group);
    }
    if (s->loading != NULL) {
        is_whole = take_loaded(s);
        catalog_set_roster(s->catalog, group_roster(g));
    } else {
        s->catalog = catalog_new(group_roster(g), s->seen);
        is_whole = s->store == NULL || catalog_store_load(s->store, s->catalog);
    }
    if (!is_whole) {
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("The stored list of files of %s is damaged; the tracker "
                      "is asked for it again"),
                    s->group);
        catalog_free(s->catalog);
        s->catalog = catalog_new(group_roster(g), s->seen);
        s->head.revision = -1;
        s->head.time = 0;
    }
    catalog_set_yields(s->catalog, yields_name, s);
    if (s->store != NULL) {
        catalog_add_reader(s->catalog, CATALOG_FOR_STORE);
    }
    if (catalog_totals(s->catalog)->files > 0 &&
        serials_has_withdrawn(s->seen)) {
        drop_withdrawn(s);
    }
    catalog_add_reader(s->catalog, CATALOG_FOR_SCREEN);
    s->may_have_older = true;
    return g;
}

bool groupfiles_has_list(struct groupfiles *s)
{
    return groupfiles_load(s) != NULL && s->head.time != 0;
}

/* ---- Telling ------------------------------------------------------------ */

void groupfiles_warn_if_cut(const struct groupfiles *s, uint64_t request)
{
    char limit[UNITS_TEXT];

    if (s->catalog != NULL && catalog_totals(s->catalog)->is_cut) {
        core_warn(s->core, request, "list_cut", s->group,
                  _("%s has more than %s files, the limit for a group; the "
                    "others are not listed. Share folders instead of single "
                    "files."),
                  s->group, units_count(CATALOG_FILES_MAX, limit));
    }
}

static void look_at_limit(struct groupfiles *s)
{
    const struct catalog_totals *t = catalog_totals(s->catalog);

    if (!s->has_told_cut) {
        groupfiles_warn_if_cut(s, 0);
    }
    s->has_told_cut = t->is_cut;
    if (t->is_cut && t->files < CATALOG_FILES_MAX) {
        s->head.revision = -1; /* there is room for what was left out */
    }
}

void groupfiles_tell(struct groupfiles *s)
{
    const struct index_row *row = NULL;
    char hex[CARD_HASH_SIZE];
    const struct catalog_file *f;

    if (s->catalog == NULL) {
        return;
    }
    while ((f = catalog_next_changed(s->catalog, CATALOG_FOR_SCREEN)) != NULL) {
        if (!s->may_have_older && f->publisher != NULL) {
            s->may_have_older = catalog_file_is_older(f);
        }
        if (s->core->on_listed != NULL) {
            s->core->on_listed(s->core, s->group, f);
        }
        core_touch_file(s->core, s->group, f->hash);
        /* Also its namesakes, whose labels depend on it. */
        while (s->core->is_watched &&
               (row = index_named(s->core->index, f->name, row)) != NULL) {
            hex_encode(row->hash, INDEX_HASH, hex);
            core_touch_transfer(s->core, hex);
        }
    }
    look_at_limit(s);
    if (core_watches(s->core, s->group)) {
        core_refresh_files_soon(s->core);
    }
    if (s->core->on_files != NULL) {
        s->core->on_files(s->core);
    }
}

void groupfiles_set_confirmed(struct groupfiles *s, bool is_confirmed)
{
    if (s->is_confirmed != is_confirmed) {
        s->is_confirmed = is_confirmed;
        s->is_shown = false; /* all counts of holders are others */
        core_refresh_files_soon(s->core);
    }
}

void groupfiles_clear(struct groupfiles *s, json_t *by_hash)
{
    const char *hash;
    json_t *value;

    json_object_foreach(by_hash, hash, value)
    {
        core_touch_file(s->core, s->group, hash);
    }
    json_object_clear(by_hash);
}

/* ---- Holders ------------------------------------------------------------ */

/* `hash` may be NULL. */
static void expire(struct groupfiles *s, const char *hash)
{
    (void)json_object_del(json_object_get(s->holders, hash), "asked");
}

static const char *hash_in(const json_t *row)
{
    return json_string_value(json_object_get(row, "hash"));
}

void groupfiles_expire_holders(struct groupfiles *s, json_t *page_or_notice)
{
    const json_t *rows = json_object_get(page_or_notice, "items");
    json_t *counts = json_object_get(page_or_notice, "counts"), *pair;
    const char *hash;

    expire(s, hash_in(page_or_notice));
    for (size_t i = 0; i < json_array_size(rows); i++) {
        expire(s, hash_in(json_array_get(rows, i)));
    }
    json_object_foreach(counts, hash, pair)
    {
        expire(s, hash);
    }
}

void groupfiles_prune_holders(struct groupfiles *s)
{
    const char *hash;
    json_t *known;
    void *next;

    json_object_foreach_safe(s->holders, next, hash, known)
    {
        if (catalog_get(s->catalog, hash) == NULL ||
            json_is_null(json_object_get(known, "asked"))) {
            (void)json_object_del(s->holders, hash);
        }
    }
}

/* ---- Neighbours --------------------------------------------------------- */

const struct group *groupfiles_away(const struct groupfiles *s)
{
    return s->lan->ops != NULL && !route_is_writable(s->core, s->group)
               ? group_find(s->core, s->group)
               : NULL;
}

bool groupfiles_has_neighbours(const struct groupfiles *s)
{
    const struct group *g = groupfiles_away(s);

    return g != NULL && !route_is_open(s->core, s->group) &&
           s->lan->ops->has_any(s->lan->arg, g);
}

bool groupfiles_seek(const struct groupfiles *s, int code)
{
    const struct group *g =
        route_must_defer(s->core, s->group, code) || code == P2P_ETIMEDOUT
            ? groupfiles_away(s)
            : NULL;

    return g != NULL && s->lan->ops->seek(s->lan->arg, g);
}

void groupfiles_take_offers(struct groupfiles *s)
{
    const struct group *g = groupfiles_away(s);

    if (g != NULL && groupfiles_load(s) != NULL) {
        /* The list of a read-only tracker stays valid beside the offers. */
        if (!route_is_open(s->core, s->group)) {
            s->is_nearby = true;
            groupfiles_set_confirmed(s, false);
            groupfiles_clear(s, s->holders);
        }
        catalog_begin_offers(s->catalog);
        s->lan->ops->list(s->lan->arg, g, s->catalog);
        catalog_end_offers(s->catalog);
        groupfiles_tell(s);
    }
}

/* ---- Life --------------------------------------------------------------- */

void groupfiles_init(struct groupfiles *s, struct core *c, const char *group,
                     const struct groupfiles_lan *lan)
{
    *s = (struct groupfiles){.core = c,
                             .lan = lan,
                             .group = mem_strdup(group),
                             .head.revision = -1,
                             .holders = json_object(),
                             .saving = timer_new(c->loop, on_saving, s)};
}

void groupfiles_close(struct groupfiles *s)
{
    groupfiles_save(s);
    unload(s);
    json_decref(s->holders);
    timer_free(s->saving);
    free(s->group);
}
