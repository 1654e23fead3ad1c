/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/weblink.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/diary/diary.h"
#include "engine/core/state/core.h"
#include "engine/front/web/link_originals.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/webhome.h"
#include "engine/front/web/webinbox.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webthumb.h"
#include "engine/front/web/weburl.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/mirror/watches_arrivals.h"
#include "engine/sync/transfer/filelist.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    TICK_S = 10,        /* between storing counts and looking at listeners */
    HOME_TICK_S = 2,    /* the same while a link depends on the network */
    REFRESH_MS = 10000, /* between two lists that guests make us ask for */
    LINGER_MS = 30000,  /* several times the upload form's longest wait */
};

/* ---- One link ----------------------------------------------------------- */

struct weblink *weblink_new(void)
{
    struct weblink *l = mem_calloc(1, sizeof *l);

    l->until = INT64_MAX;
    l->items = json_object();
    l->removed = json_object();
    l->absent = json_object();
    l->record = json_object();
    l->uploads = json_object();
    l->guests = json_array();
    return l;
}

void weblink_free(struct weblink *l)
{
    if (l != NULL) {
        free(l->group_id);
        free(l->name);
        free(l->path);
        free(l->network);
        free(l->inside);
        webinbox_unref(l->inbox);
        json_decref(l->items);
        json_decref(l->removed);
        json_decref(l->absent);
        json_decref(l->record);
        json_decref(l->uploads);
        json_decref(l->guests);
        json_decref(l->url);
        free(l->breakage.text);
        free(l);
    }
}

const char *weblink_id(const struct weblink *l, char out[WEBLINK_ID_SIZE])
{
    snprintf(out, WEBLINK_ID_SIZE, "%08" PRIx32, l->id);
    return out;
}

/* ---- What may leave ----------------------------------------------------- */

const char *weblink_refusal(const struct group *g, enum webserver_kind kind)
{
    const struct roster_member *me = g != NULL ? group_me(g) : NULL;

    if (me == NULL) {
        return _("you are not in its group");
    }
    if (group_is_damaged(g)) {
        return _("the group's history on this computer is damaged");
    }
    return kind == WEBSERVER_LOCAL || me->role >= ROSTER_MEMBER
               ? NULL
               : _("readers can make links only for their own computer, with "
                   "--local");
}

const char *weblink_withholds(struct core *c, const struct weblink *l,
                              const struct catalog_file *f)
{
    const char *group = group_roster(group_find_id(c, l->group_id))->group;
    const struct index_row *own = index_wanted_hex(c->index, f->hash),
                           *row = NULL;
    bool is_held = false;

    if (!f->is_directory && webpath_is_hidden(f->name)) {
        return _("links never give this file");
    }
    if (!webcover_has(l, f->by, f->name) || f->publisher == NULL ||
        f->is_replaced || catalog_file_is_older(f) ||
        (own != NULL && own->is_withdrawn)) {
        return _("it is not in the group's list any more");
    }
    while ((row = index_version(c->index, group, f->by, f->name, row))) {
        /* Who stopped a version does not want the next one handed out. */
        if (indexrow_is_stopped(row) && !row->is_retired &&
            (own == NULL || row == own)) {
            return _("you have stopped sharing it; 'resume' shares it again");
        }
        is_held |= !row->is_partial && (!row->is_away || row == own);
    }
    /* No guest of a group brings back what was removed from this disk. */
    return is_held || l->name != NULL ? NULL : _("it is not on this computer");
}

/* The newest version of its item that is shared from this computer. */
static const struct index_row *find_original(struct core *c,
                                             const struct weblink *l)
{
    const struct group *g = group_find_id(c, l->group_id);
    const struct index_row *row = NULL, *best = NULL;

    while (g != NULL && l->name != NULL &&
           (row = index_named(c->index, l->name, row)) != NULL) {
        if (row->is_original &&
            text_equal(row->group_id, group_roster(g)->group) &&
            webcover_has(l, row->by, row->name) &&
            (best == NULL || row->serial > best->serial)) {
            best = row;
        }
    }
    return best;
}

const struct index_row *weblink_original(struct core *c,
                                         const struct weblink *l)
{
    const struct index_row *row = find_original(c, l);

    return row != NULL && row->is_directory && !row->is_withdrawn &&
                   !row->is_away && !indexrow_is_stopped(row) &&
                   text_equal(row->by, c->web->user_id) &&
                   webcover_admits_original(c, l, row)
               ? row
               : NULL;
}

static const struct group *usable_group(struct core *c, const struct weblink *l)
{
    const struct group *g = group_find_id(c, l->group_id);

    return clock_wall() < l->until && !webcover_is_removed(l) &&
                   weblink_refusal(g, l->kind) == NULL
               ? g
               : NULL;
}

/* The time that it takes depends on the number of links alone. */
const struct weblink *weblinks_match(const struct weblinks *w,
                                     const char *token)
{
    const struct weblink *l, *found = NULL;
    uint8_t hash[SHA256_SIZE];

    sha256_digest(token, strlen(token), hash);
    TAILQ_FOREACH(l, &w->list, entry)
    {
        volatile uint8_t difference = 0;

        for (size_t i = 0; i < sizeof hash; i++) {
            difference |= hash[i] ^ l->hash[i];
        }
        found = difference == 0 ? l : found;
    }
    return found;
}

static bool resolve(void *arg, const char *token, enum webserver_kind kind,
                    const char *address, struct webserver_scope *out)
{
    struct weblinks *w = arg;
    const struct weblink *l = weblinks_match(w, token);
    const struct group *g = l != NULL ? usable_group(w->core, l) : NULL;

    if (g == NULL || l->kind != kind || weburl_is_away(w, l) ||
        (kind == WEBSERVER_HOME && address != NULL &&
         !webhome_contains(weblisten_home(w->listen), address))) {
        return false;
    }
    if (loop_now_ms(w->core->loop) - w->refreshed_ms >= REFRESH_MS) {
        timer_start(w->refresh, 0);
    }
    *out = (struct webserver_scope){
        .id = l->id,
        .group = group_name(g),
        .name = l->name,
        .path = l->path,
        .until = l->until,
        .has_lost_items = l->has_lost_items || json_object_size(l->removed) > 0,
        .inbox = l->inbox,
        .original = l->inbox != NULL ? weblink_original(w->core, l) : NULL};
    return true;
}

static bool covers(void *arg, uint64_t id, const struct catalog_file *f)
{
    struct weblinks *w = arg;
    const struct weblink *l = weblinks_find(w, id);

    return l != NULL && usable_group(w->core, l) != NULL &&
           weblink_withholds(w->core, l, f) == NULL;
}

static bool admits(void *arg, uint64_t id, const struct listing *version,
                   const struct manifest *m)
{
    struct weblinks *w = arg;
    struct weblink *l = weblinks_find(w, id);

    return l != NULL && webcover_admit(w->core, l, version, m);
}

static void on_review(void *arg)
{
    webcover_review(arg);
}

static bool is_linked(const struct weblinks *w, const struct index_row *row)
{
    const struct weblink *l = TAILQ_FIRST(&w->list);

    while (l != NULL && !webcover_has(l, row->by, row->name)) {
        l = TAILQ_NEXT(l, entry);
    }
    return l != NULL;
}

static void on_copy(void *arg, const struct index_row *row, bool is_removed)
{
    const struct weblinks *w = arg;

    /* A withdrawal that this computer missed shows only in the row. */
    if (row->is_withdrawn && !is_removed) {
        webcover_review_soon(w->core);
    }
    if (row->is_original && is_linked(w, row)) {
        link_originals_check_soon(w->originals);
    }
}

/* The tracker's notices keep a list true only once it was asked for. */
static void on_refresh(void *arg)
{
    struct weblinks *w = arg;
    struct core *c = w->core;
    const struct weblink *l;

    w->refreshed_ms = loop_now_ms(c->loop);
    TAILQ_FOREACH(l, &w->list, entry)
    {
        const struct group *g = usable_group(c, l);

        if (g != NULL && c->session != NULL &&
            !filelist_is_current(c->files, group_name(g))) {
            filelist_ask(c->files, group_name(g), FILELIST_HELD, NULL, NULL);
        }
    }
}

void weblinks_refresh(struct core *c)
{
    timer_start(c->web->refresh, 0);
}

void weblinks_recheck(struct core *c)
{
    if (c->web->count > 0) {
        timer_start(c->web->tick, 0);
    }
}

static void on_sent(void *arg, uint64_t id, const char *address, uint64_t bytes)
{
    struct weblink *l = weblinks_find(arg, id);
    json_int_t sum = (json_int_t)bytes;
    json_t *guest;
    size_t i;

    if (l == NULL) {
        return;
    }
    json_array_foreach(l->guests, i, guest)
    {
        if (text_equal(json_string_value(json_array_get(guest, 0)), address)) {
            sum += json_integer_value(json_array_get(guest, 1));
            json_array_remove(l->guests, i);
            break;
        }
    }
    json_array_insert_new(
        l->guests, 0,
        json_pack("[s,I,I]", address, sum, (json_int_t)clock_wall()));
    json_array_remove(l->guests, WEBLINK_GUESTS);
    l->sent += (int64_t)bytes;
    l->is_changed = true;
}

static void tell_added(struct core *c, const char *group, const char *item,
                       const char *path)
{
    char *directory = mem_strndup(path, (size_t)(strrchr(path, '/') - path));
    char *who = mem_printf(_("%s (by a link)"), listing_name_in(directory));

    core_notice(c, NOTICE_INFO, group, item, _("A guest added %s to %s."), path,
                item);
    diary_add(c->diary, (struct lately_news){.kind = LATELY_UPDATED,
                                             .user = who,
                                             .group = group,
                                             .name = item,
                                             .changes.of[DIFF_NEW] = 1});
    free(who);
    free(directory);
}

static void on_upload(void *arg, uint64_t id, const char *added, int code)
{
    const struct weblinks *w = arg;
    struct weblink *l = weblinks_find(w, id);
    const struct group *g = l != NULL ? usable_group(w->core, l) : NULL;
    bool is_guests_own = code == P2P_ENOENT || code == P2P_EEXIST ||
                         code == P2P_ERANGE || code == P2P_EINVAL;

    if (l != NULL) {
        l->upload_ms = loop_now_ms(w->core->loop);
    }
    if (g != NULL && added != NULL) {
        l->told = l->told == P2P_EBUSY ? 0 : l->told;
        webcover_uploaded(w->core, l, added);
        watches_arrivals_add_upload(w->core, group_name(g), l->name, l->path,
                                    added);
        tell_added(w->core, group_name(g), l->name, added);
    } else if (g != NULL && code < 0 && !is_guests_own && code != l->told) {
        l->told = code;
        core_notice(
            w->core, NOTICE_WARNING, group_name(g), l->name,
            _("A guest could not add a file to %s: %s"), l->name,
            code == P2P_EFULL
                ? _("it does not fit into the link's quota")
                : _(err_file_text(code == P2P_EBUSY ? P2P_ENOENT : code)));
    }
}

/* ---- In the profile ----------------------------------------------------- */

/* A link has two rows, since the items may be many and the counts change. */
static const char link_rows[] = "link", count_rows[] = "link-counts";

static char *row_key(const struct weblinks *w, const char *kind,
                     const struct weblink *l)
{
    char id[WEBLINK_ID_SIZE];

    return mem_printf("%s/%s/%s", kind, w->user_id,
                      l != NULL ? weblink_id(l, id) : "");
}

/* Takes `value`; NULL deletes the row. */
static void put(struct weblinks *w, const char *kind, const struct weblink *l,
                json_t *value)
{
    struct profiledb *db = profile_db(w->core->profile);
    char *key = row_key(w, kind, l);

    if (l->is_for_player) {
        json_decref(value);
    } else if (value != NULL) {
        jsonrow_put(db, PROFILEDB_NOTES, key, value);
    } else {
        profiledb_delete(db, PROFILEDB_NOTES, key, strlen(key));
    }
    free(key);
}

static void save_link(struct weblinks *w, struct weblink *l)
{
    char hash[2 * SHA256_SIZE + 1];
    char *inside =
        l->inside != NULL ? base64_encode(l->inside, strlen(l->inside)) : NULL;

    hex_encode(l->hash, sizeof l->hash, hash);
    put(w, link_rows, l,
        json_pack(
            "{s:I,s:s,s:s,s:s*,s:s*,s:I,s:I,s:b,s:O,s:I,s:s*,s:I,s:s*,s:b,s:O,"
            "s:O,s:O*,s:b,s:O,s:O}",
            "id", (json_int_t)l->id, "hash", hash, "group", l->group_id, "name",
            l->name, "path", l->path, "made", (json_int_t)l->made, "until",
            (json_int_t)l->until, "local", l->kind == WEBSERVER_LOCAL, "items",
            l->items, "number", (json_int_t)l->number, "network", l->network,
            "quota", (json_int_t)l->quota, "inside", inside, "own_phone",
            l->is_for_own_phone, "record", l->record, "uploads", l->uploads,
            "url", l->url, "lost_items", l->has_lost_items, "removed",
            l->removed, "absent", l->absent));
    l->has_new_pins = false;
    link_originals_check_soon(w->originals);
    free(inside);
}

static void save_changes(struct weblinks *w)
{
    struct weblink *l;

    TAILQ_FOREACH(l, &w->list, entry)
    {
        if (l->has_new_pins) {
            save_link(w, l);
        }
        if (l->is_changed) {
            put(w, count_rows, l,
                json_pack("{s:I,s:O}", "sent", (json_int_t)l->sent, "guests",
                          l->guests));
        }
        l->is_changed = false;
    }
}

static void insert(struct weblinks *w, struct weblink *l)
{
    struct weblink *later = TAILQ_FIRST(&w->list);
    char id[WEBLINK_ID_SIZE];

    if (l->quota > 0) {
        l->inbox = webinbox_open(&(struct webinbox_setup){
            .db = profile_db(w->core->profile),
            .user_id = w->user_id,
            .link_id = weblink_id(l, id),
            .inside = l->inside,
            .owner =
                l->is_for_own_phone ? profile_user(w->core->profile) : NULL,
            .quota = (uint64_t)l->quota,
            .reserve = w->core->reserve});
    }
    while (later != NULL && later->number <= l->number) {
        later = TAILQ_NEXT(later, entry);
    }
    if (later != NULL) {
        TAILQ_INSERT_BEFORE(later, l, entry);
    } else {
        TAILQ_INSERT_TAIL(&w->list, l, entry);
    }
    w->count++;
}

static void load_counts(struct weblinks *w, struct weblink *l)
{
    char *key = row_key(w, count_rows, l);
    json_t *row =
        jsonrow_get(profile_db(w->core->profile), PROFILEDB_NOTES, key, NULL);

    l->sent = core_json_integer(row, "sent");
    json_array_extend(l->guests, json_object_get(row, "guests"));
    json_decref(row);
    free(key);
}

/* It is stored in base64, since it need not be UTF-8. */
static char *read_inside(const json_t *row)
{
    const char *text = json_string_value(json_object_get(row, "inside"));
    uint8_t *data = NULL;
    size_t size;
    char *path =
        text != NULL && base64_decode(text, PATH_MAX, &data, &size) == 0
            ? mem_strndup((const char *)data, size)
            : NULL;

    free(data);
    return path;
}

static void on_row(void *arg, const struct profiledb_row *row)
{
    struct weblinks *w = arg;
    struct profiledb *db = profile_db(w->core->profile);
    json_t *j = json_loadb((const char *)row->value, row->size, 0, NULL);
    const char *hash = json_string_value(json_object_get(j, "hash"));
    struct weblink *l = weblink_new();

    l->id = (uint32_t)core_json_integer(j, "id");
    l->group_id = core_json_text(j, "group");
    l->name = core_json_text(j, "name");
    l->path = core_json_text(j, "path");
    l->made = core_json_integer(j, "made");
    l->until = core_json_integer(j, "until");
    l->number = core_json_integer(j, "number");
    l->network = core_json_text(j, "network");
    l->quota = core_json_integer(j, "quota");
    l->inside = read_inside(j);
    l->url = json_incref(json_object_get(j, "url"));
    l->is_for_own_phone = json_is_true(json_object_get(j, "own_phone"));
    l->has_lost_items = json_is_true(json_object_get(j, "lost_items"));
    l->kind = json_is_true(json_object_get(j, "local")) ? WEBSERVER_LOCAL
              : l->network != NULL                      ? WEBSERVER_HOME
                                                        : WEBSERVER_PUBLIC;
    if (row->is_damaged || hash == NULL || l->group_id == NULL ||
        hex_decode(hash, l->hash, sizeof l->hash) < 0 ||
        json_object_update(l->items, json_object_get(j, "items")) < 0) {
        profiledb_report(db, "%s", _("A link was damaged, and has ended."));
        profiledb_delete(db, PROFILEDB_NOTES, row->key, row->key_size);
        weblink_free(l);
    } else {
        json_object_update(l->removed, json_object_get(j, "removed"));
        json_object_update(l->absent, json_object_get(j, "absent"));
        json_object_update(l->record, json_object_get(j, "record"));
        json_object_update(l->uploads, json_object_get(j, "uploads"));
        load_counts(w, l);
        insert(w, l);
    }
    json_decref(j);
}

void weblinks_add(struct weblinks *w, struct weblink *l,
                  char token[WEBLINK_TOKEN_SIZE])
{
    for (const struct weblink *o = TAILQ_FIRST(&w->list); o != NULL;
         o = TAILQ_NEXT(o, entry)) {
        l->number = o->number + 1;
    }
    do {
        random_fill(&l->id, sizeof l->id);
    } while (l->id == 0 || weblinks_find(w, l->id) != NULL);
    random_hex(WEBLINK_RANDOM, token);
    sha256_digest(token, strlen(token), l->hash);
    insert(w, l);
    save_link(w, l);
}

static void drop(struct weblinks *w, struct weblink *l)
{
    TAILQ_REMOVE(&w->list, l, entry);
    w->count--;
    weblink_free(l);
    link_originals_check_soon(w->originals);
}

static bool is_uploading(const struct weblinks *w, const struct weblink *l)
{
    const int64_t now = loop_now_ms(w->core->loop);

    if (l->inbox == NULL || weburl_is_away(w, l)) {
        return false;
    }
    return webinbox_totals(l->inbox).reserved > 0 ||
           (l->upload_ms != 0 && now - l->upload_ms < LINGER_MS);
}

void weblinks_end(struct weblinks *w, struct weblink *l)
{
    put(w, link_rows, l, NULL);
    put(w, count_rows, l, NULL);
    if (is_uploading(w, l)) {
        w->linger_ms[l->kind] = loop_now_ms(w->core->loop) + LINGER_MS;
    }
    if (l->inbox != NULL) {
        const struct index_row *row = find_original(w->core, l);
        char *top =
            row != NULL ? mem_join(row->directory, row->file_name) : NULL;

        webinbox_end(l->inbox, top, w->core->port);
        free(top);
    }
    drop(w, l);
    w->has_stale_cache = w->count == 0;
    core_touch_status(w->core); /* a note may name the link */
}

/* ---- All of them -------------------------------------------------------- */

void weblinks_settle(struct core *c)
{
    struct weblinks *w = c->web;
    int64_t now = clock_wall(), wait_s = TICK_S;
    bool has_links[WEBSERVER_KINDS] = {false}, lingers = false;
    struct weblink *next;

    if (c->is_stopping) {
        return;
    }
    for (struct weblink *l = TAILQ_FIRST(&w->list); l != NULL; l = next) {
        next = TAILQ_NEXT(l, entry);
        webcover_expire_removed(l, now);
        if (l->until <= now) {
            weblinks_end(w, l);
        } else if (!webcover_is_removed(l)) {
            has_links[l->kind] |= !weburl_is_away(w, l);
            if (l->kind == WEBSERVER_HOME && wait_s > HOME_TICK_S) {
                wait_s = HOME_TICK_S;
            }
            wait_s = l->until - now < wait_s ? l->until - now : wait_s;
        }
    }
    for (enum webserver_kind k = 0; k < WEBSERVER_KINDS; k++) {
        if (loop_now_ms(c->loop) < w->linger_ms[k]) {
            has_links[k] = lingers = true;
        }
    }
    save_changes(w);
    if (w->count > 0 || lingers) {
        timer_start(w->tick, wait_s * 1000);
    }
    for (enum webserver_kind k = 0; k < WEBSERVER_KINDS; k++) {
        weblisten_keep(w->listen, k,
                       has_links[k] || (!LIST_EMPTY(&w->commands) &&
                                        weblisten_awaits_router(w->listen, k)));
    }
    weburl_review(c);
    if (w->has_stale_cache) { /* only now is no tile being made any more */
        w->has_stale_cache = false;
        webthumbs_clear_cache(c);
    }
}

void weblinks_group_lost(struct core *c)
{
    struct weblink *next;

    for (struct weblink *l = TAILQ_FIRST(&c->web->list); l != NULL; l = next) {
        next = TAILQ_NEXT(l, entry);
        if (group_find_id(c, l->group_id) == NULL) {
            weblinks_end(c->web, l);
        }
    }
    weblinks_settle(c);
}

static void on_tick(void *arg)
{
    weblinks_settle(arg);
}

static void unload(struct weblinks *w)
{
    struct weblink *next;

    save_changes(w);
    for (struct weblink *l = TAILQ_FIRST(&w->list); l != NULL; l = next) {
        next = TAILQ_NEXT(l, entry);
        drop(w, l);
    }
}

void weblinks_load(struct core *c)
{
    struct weblinks *w = c->web;

    if (c->is_stopping) {
        return;
    }
    unload(w);
    mem_set_string(&w->user_id, profile_user_id(c->profile));
    if (w->user_id != NULL) {
        char *prefix = row_key(w, link_rows, NULL);

        (void)profiledb_each(profile_db(c->profile), PROFILEDB_NOTES, prefix,
                             strlen(prefix), on_row, w);
        free(prefix);
        for (struct weblink *l = TAILQ_FIRST(&w->list); l != NULL;
             l = TAILQ_NEXT(l, entry)) {
            webcover_take_record(c, l);
        }
        link_originals_start(w->originals);
        webinbox_sweep(profile_db(c->profile), w->user_id, c->port);
    }
    weblinks_settle(c);
    weblinks_refresh(c);
}

void weblinks_stop(struct core *c)
{
    for (enum webserver_kind k = 0; k < WEBSERVER_KINDS; k++) {
        weblisten_keep(c->web->listen, k, false);
    }
    unload(c->web);
}

void weblinks_open(struct core *c, const struct weblisten_settings *settings,
                   void (*on_listener)(struct core *c))
{
    static const struct webserver_ops ops = {.resolve = resolve,
                                             .covers = covers,
                                             .admits = admits,
                                             .on_sent = on_sent,
                                             .on_upload = on_upload};
    struct weblinks *w = mem_calloc(1, sizeof *w);

    w->core = c;
    TAILQ_INIT(&w->list);
    w->listen = weblisten_new(c, settings, &ops, w, on_listener);
    w->tick = timer_new(c->loop, on_tick, c);
    w->refresh = timer_new(c->loop, on_refresh, w);
    w->review = timer_new(c->loop, on_review, c);
    w->fetching = json_object();
    w->originals = link_originals_new(c);
    index_observe(c->index, on_copy, w);
    c->web = w;
}

void weblinks_close(struct core *c)
{
    index_unobserve(c->index, c->web);
    weblisten_free(c->web->listen);
    link_originals_free(c->web->originals);
    timer_free(c->web->tick);
    timer_free(c->web->refresh);
    timer_free(c->web->review);
    json_decref(c->web->fetching);
    free(c->web->user_id);
    free(c->web);
}
