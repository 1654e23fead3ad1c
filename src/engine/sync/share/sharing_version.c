/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/sharing_version.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/provenance.h"
#include "engine/local/update/merged_additions.h"
#include "engine/local/update/versions.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/share/removedfiles.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

enum { SERIAL_AHEAD_S = 86400 };

/* Key in the table meta. The value is the item's name. */
#define ALIAS_KEY "as %s %s" /* group, path */

static bool lies_at(const struct index_row *row, const char *path)
{
    const char *slash = strrchr(path, '/');
    size_t length = slash > path ? (size_t)(slash - path) : 1;

    return strcmp(row->file_name, slash + 1) == 0 &&
           strlen(row->directory) == length &&
           memcmp(row->directory, path, length) == 0;
}

static bool is_own(const struct core *c, const struct index_row *row,
                   const char *group)
{
    return strcmp(row->group, group) == 0 &&
           text_equal(row->by, profile_user_id(c->profile)) &&
           row->state >= INDEX_COMPLETE && !transfer_is_going(row->transfer);
}

bool sharing_is_at(const struct core *c, const struct index_row *row)
{
    return local_copies_lock_holder(c, row->copy, COPYLOCK_SHARING) != NULL;
}

struct index_row *sharing_find_behind(struct core *c, const char *group,
                                      const char *name, const char *path)
{
    char *listed = name_escape_name(name);
    struct index_row *row = NULL;

    while ((row = index_named(c->index, listed, row)) != NULL) {
        if (original_is_mine(c, row) && strcmp(row->group, group) == 0 &&
            lies_at(row, path) &&
            (row->state == INDEX_INCOMPLETE ||
             original_newer(c, row) != NULL)) {
            break;
        }
    }
    free(listed);
    return row;
}

bool sharing_is_of_group(struct core *c, const struct index_row *row)
{
    const struct group *g = group_find(c, row->group);

    return g != NULL && strcmp(row->group_id, group_roster(g)->group) == 0;
}

bool sharing_is_orphan(struct core *c, const char *group,
                       const uint8_t hash[32])
{
    const struct group *g = group_find(c, group);
    const struct catalog *k = filelist_loaded(c->files, group);
    const struct index_row *row = index_get(c->index, hash);
    const struct catalog_file *f;
    char hex[CARD_HASH_SIZE];

    hex_encode(hash, MANIFEST_HASH, hex);
    f = k != NULL ? catalog_get(k, hex) : NULL;
    return f != NULL ? f->is_orphan
                     : g != NULL && row != NULL &&
                           roster_find(group_roster(g), row->by) == NULL;
}

static bool is_orphan_at(struct core *c, const struct index_row *row,
                         const char *group, const char *path)
{
    return row->pending == NULL && strcmp(row->group, group) == 0 &&
           lies_at(row, path) && sharing_is_of_group(c, row) &&
           continuation_is_gone(c, group, row->by);
}

const char *sharing_find_continued(const struct sharecmd *s)
{
    struct core *c = s->core;
    const struct catalog *k = filelist_loaded(c->files, s->group);
    const struct catalog_file *f = NULL;
    const struct index_row *row = NULL;
    char hex[CARD_HASH_SIZE], *listed;

    if (s->is_served || s->name == NULL) {
        return NULL;
    }
    if (s->parent != NULL && k != NULL) {
        hex_encode(s->parent->hash, MANIFEST_HASH, hex);
        f = catalog_get(k, hex);
    }
    if (f != NULL && continuation_is_gone(c, s->group, f->by)) {
        return f->by;
    }
    listed = name_escape_name(sharing_name(s));
    do {
        row = index_named(c->index, listed, row);
    } while (row != NULL && !is_orphan_at(c, row, s->group, s->path));
    free(listed);
    return row != NULL ? row->by : NULL;
}

struct index_row *sharing_find_copy_at(struct core *c, const char *group,
                                       const char *name, const char *path)
{
    char *listed = name_escape_name(name);
    struct index_row *row = NULL;

    do {
        row = index_named_copy(c->index, listed, row);
    } while (row != NULL &&
             !(text_equal(row->group, group) && lies_at(row, path)));
    free(listed);
    return row;
}

struct index_row *sharing_find_own(struct core *c, const char *group,
                                   const char *name, const char *path)
{
    char *listed = name_escape_name(name);
    struct index_row *row = NULL, *best = NULL;

    while ((row = index_named(c->index, listed, row)) != NULL) {
        if (is_own(c, row, group) && !row->is_served &&
            sharing_is_of_group(c, row) &&
            (path == NULL || (lies_at(row, path) && !row->is_partial)) &&
            (best == NULL || row->serial > best->serial)) {
            best = row;
        }
    }
    free(listed);
    return best;
}

const struct manifest *sharing_base(const struct sharecmd *s)
{
    return s->parent != NULL ? s->parent : s->base;
}

bool sharing_is_unchanged(const struct sharecmd *s)
{
    const struct manifest *base = sharing_base(s);
    bool is_same = base != NULL && manifest_same_content(base, s->manifest);

    for (size_t i = 0; is_same && i < base->file_count; i++) {
        is_same =
            base->files[i].is_executable == s->manifest->files[i].is_executable;
    }
    return is_same;
}

/* ---- Notes --------------------------------------------------------------- */

static char *note_key(const struct sharecmd *s, const char *hash)
{
    return mem_printf(SENT_KEY, s->listing.group, s->listing.name, hash);
}

/* An error is ignored here: if the profile cannot be written, storing the item
 * fails later. */
static void flush_work(void *arg)
{
    const struct sharecmd *s = arg;

    (void)profiledb_flush(profile_db(s->core->profile), &(struct err){0});
}

static void flush_done(void *arg)
{
    struct sharecmd *s = arg;

    if (sharing_go_on(s)) {
        s->after_note(s);
    }
}

void sharing_put_note(const struct sharecmd *s)
{
    metarow_set(profile_db(s->core->profile), note_key(s, s->listing.hash),
                s->path);
}

void sharing_note(struct sharecmd *s, void (*then)(struct sharecmd *s))
{
    sharing_put_note(s);
    s->after_note = then;
    s->is_looking = true;
    disk_submit(s->core->port, &(struct disk_job){.work = flush_work,
                                                  .done = flush_done,
                                                  .arg = s,
                                                  .class = DISK_NORMAL});
}

bool sharing_is_noted(const struct sharecmd *s, const char *hash)
{
    char *path = metarow_get(profile_db(s->core->profile), note_key(s, hash));
    const bool is_noted = text_equal(path, s->path);

    free(path);
    return is_noted;
}

struct note_move {
    struct profiledb *db;
    const struct index_row *from;
    const char *to;
};

static void move_note(void *arg, const struct profiledb_row *row)
{
    const struct note_move *m = arg;
    const char *path = (const char *)row->value;

    if (!row->is_damaged && *path == '/' && lies_at(m->from, path)) {
        metarow_set(m->db, mem_strdup((const char *)row->key), m->to);
    }
}

void sharing_move_notes(struct core *c, const struct index_row *row,
                        const char *to)
{
    struct note_move m = {profile_db(c->profile), row, to};
    char *key = mem_printf(SENT_KEY, row->group_id, row->name, "");

    (void)profiledb_each(m.db, PROFILEDB_META, key, strlen(key), move_note, &m);
    free(key);
}

static void forget_note(struct core *c, const struct listing *l)
{
    metarow_set(profile_db(c->profile),
                mem_printf(SENT_KEY, l->group, l->name, l->hash), NULL);
}

void sharing_forget_note(const struct sharecmd *s)
{
    forget_note(s->core, &s->listing);
}

struct note_walk {
    const struct core *core;
    sharing_note_cb cb;
    void *arg;
};

static void visit_note(void *arg, const struct profiledb_row *row)
{
    const struct note_walk *w = arg;
    const char *path = (const char *)row->value;
    char *key = mem_strdup((const char *)row->key), *rest = key;
    const char *group = strsep(&rest, "/"), *name = strsep(&rest, "/");
    bool is_left = !row->is_damaged && rest != NULL && *path == '/';
    struct listing l = {0};
    const struct sharecmd *s;
    size_t cursor = 0;

    while (is_left && (s = map_next(w->core->shares, &cursor, NULL, NULL))) {
        is_left = strcmp(s->path, path) != 0;
    }
    if (is_left) {
        (void)snprintf(l.group, sizeof l.group, "%s",
                       group + strlen(SENT_PREFIX));
        (void)snprintf(l.name, sizeof l.name, "%s", name);
        (void)snprintf(l.hash, sizeof l.hash, "%s", rest);
        w->cb(w->arg, &l, path);
    }
    free(key);
}

void sharing_each_note(struct core *c, sharing_note_cb cb, void *arg)
{
    (void)profiledb_each(profile_db(c->profile), PROFILEDB_META, SENT_PREFIX,
                         strlen(SENT_PREFIX), visit_note,
                         &(struct note_walk){c, cb, arg});
}

/* ---- Names --------------------------------------------------------------- */

char *sharing_find_alias(const struct sharecmd *s, const char *path)
{
    char *name = metarow_get(profile_db(s->core->profile),
                             mem_printf(ALIAS_KEY, s->group, path));

    if (name != NULL &&
        ((sharing_find_own(s->core, s->group, name, path) == NULL &&
          sharing_find_behind(s->core, s->group, name, path) == NULL) ||
         sharing_find_own(s->core, s->group, strrchr(path, '/') + 1, path) !=
             NULL)) {
        free(name);
        name = NULL;
    }
    return name;
}

void sharing_put_alias(struct core *c, const char *group, const char *path,
                       const char *name)
{
    metarow_set(profile_db(c->profile), mem_printf(ALIAS_KEY, group, path),
                name);
}

/* The key of the row that the share has, or is about to get. */
static struct index_key key_of(const struct sharecmd *s)
{
    const struct index_row row = {.group_id = s->listing.group,
                                  .by = s->listing.by,
                                  .name = s->manifest->name,
                                  .directory = s->directory,
                                  .file_name = s->name};
    struct index_key key;

    memcpy(key.hash, s->manifest->hash, sizeof key.hash);
    indexrow_copy_key(&row, key.copy);
    return key;
}

void sharing_save_alias(const struct sharecmd *s)
{
    if (s->only != NULL) { /* the path alone still means the whole folder */
        merged_additions_note(profile_db(s->core->profile), s->path, key_of(s));
        return;
    }
    /* Imports get no alias, but an order with a model does: it finishes an
     * interrupted command. */
    if ((s->on_end == NULL) == (s->model == NULL) && s->item_name != NULL) {
        sharing_put_alias(s->core, s->group, s->path, s->item_name);
    }
}

/* ---- The history --------------------------------------------------------- */

static void keep_version(const struct sharecmd *s, struct index_key row,
                         struct signed_manifest next)
{
    struct profiledb *db = profile_db(s->core->profile);
    struct manifest *old;
    struct listing l;

    if (item_exists(db, row) && item_load_listing(db, row, &l) == 0 &&
        versions_load(db, &l, row.hash, s->base, &old, NULL) == 0) {
        (void)snprintf(l.name, sizeof l.name, "%s", old->name);
        versions_add(db, (struct signed_manifest){&l, old}, next);
        manifest_free(old);
    }
}

struct diff_counts sharing_count_changes(const struct sharecmd *s)
{
    struct diff *d = diff_new(sharing_base(s), s->manifest);
    const struct diff_counts counts = diff_count(d);

    diff_free(d);
    return counts;
}

static bool is_next_version(const struct sharecmd *s)
{
    return sharing_base(s) != NULL && s->manifest->is_directory &&
           (!s->is_first || s->is_nearby);
}

static void note_damage(struct profiledb *db, const struct listing *l)
{
    struct masschange_row row;

    masschange_store_load(db, l, &row);
    if (row.item.serial == l->serial && row.verdict.is_mass) {
        provenance_set_damage(db, l, PROVENANCE_DAMAGED,
                              row.verdict.way_back.hash);
    }
}

static void history_work(void *arg)
{
    struct sharecmd *s = arg;
    const struct signed_manifest new = {&s->listing, s->manifest};
    const struct signed_manifest undone = {&s->in_the_way, s->parent};
    const bool undoes = s->takes_over && s->parent != NULL &&
                        inquiry_fits(&s->in_the_way, s->parent);

    if (is_next_version(s)) {
        masschange_judge(profile_db(s->core->profile), sharing_base(s), new,
                         MASS_PUBLISHED, s->path);
        removedfiles_record(profile_db(s->core->profile), s->path,
                            sharing_base(s), new);
        note_damage(profile_db(s->core->profile), &s->listing);
    } else if (sharing_base(s) != NULL && !s->is_served) {
        /* Served files are counted by mirrorloss.h. */
        masschange_count_file(profile_db(s->core->profile), sharing_base(s),
                              new);
    }
    if (undoes) {
        versions_add(profile_db(s->core->profile), undone, new);
    }
    if (s->has_old && undoes) { /* for the counts of the undone version */
        keep_version(s, s->old_row, undone);
    }
    if (s->has_old) {
        keep_version(s, s->old_row, new);
    }
    if (s->manifest->has_base &&
        memcmp(s->manifest->base, s->replaces, MANIFEST_HASH) != 0) {
        keep_version(s, s->base_row, new);
    }
    if (is_next_version(s)) {
        masschange_review(profile_db(s->core->profile), new, s->path, NULL,
                          NULL);
    }
}

/* The version is already published, so a cancel is ignored. */
static void history_done(void *arg)
{
    struct sharecmd *s = arg;

    s->is_looking = false;
    if (is_next_version(s)) {
        struct updatenews n = {.stage = UPDATE_PUBLISHED,
                               .group = s->group,
                               .listing = &s->listing};

        updatenews_tell(s->core, &n);
        core_touch_status(s->core);
    }
    if (!s->core->is_stopping || sharing_go_on(s)) {
        s->after_note(s);
    }
}

static struct index_key find_key(const struct sharecmd *s, const uint8_t *hash)
{
    const struct index_row *row = index_get(s->core->index, hash);

    return row != NULL ? row->key : (struct index_key){0};
}

bool sharing_keep_history(struct sharecmd *s, void (*then)(struct sharecmd *s))
{
    if (s->is_in_history || (!s->has_old && !s->manifest->has_base)) {
        return false;
    }
    s->old_row = find_key(s, s->replaces);
    s->base_row = find_key(s, s->manifest->base);
    s->after_note = then;
    s->is_in_history = s->is_looking = true;
    disk_submit(s->core->port, &(struct disk_job){.work = history_work,
                                                  .done = history_done,
                                                  .arg = s,
                                                  .class = DISK_NORMAL});
    return true;
}

/* ---- After a new key ----------------------------------------------------- */

static void on_signed(void *arg, int code, const char *text)
{
    struct sharecmd *s = arg;

    s->publication = NULL;
    if (code != 0) {
        sharing_end(s, code, text);
    } else {
        s->after_note(s);
    }
}

/* The tracker keeps the listing's serial, so a listing is not signed if another
 * member has raised its serial far into the future. */
void sharing_sign_again(struct sharecmd *s, void (*then)(struct sharecmd *s))
{
    static const struct publication_ops ops = {.on_done = on_signed};
    struct core *c = s->core;
    const struct roster *r = group_roster(group_find(c, s->group));
    struct listing own = s->listing;

    if (s->on_end == NULL && text_equal(own.by, profile_user_id(c->profile)) &&
        !listing_is_by_author(&own, r) && route_is_open(c, s->group) &&
        own.serial <= (uint64_t)route_time(c, s->group) + SERIAL_AHEAD_S) {
        own.entries = r->count;
        listing_sign(&own, profile_key(c->profile));
        s->publication = publication_start(c, PUBLICATION_SIGN, s->group, &own,
                                           &ops, s, &(struct err){0});
    }
    if (s->publication == NULL) {
        then(s);
        return;
    }
    s->listing = own;
    s->after_note = then;
    (void)snprintf(s->publisher, sizeof s->publisher, "%s",
                   profile_user(c->profile));
}

/* ---- Older versions ------------------------------------------------------ */

static bool is_base(const struct sharecmd *s, const struct index_row *row)
{
    return s->has_old && memcmp(row->hash, s->replaces, INDEX_HASH) == 0;
}

struct index_row *sharing_find_later(const struct sharecmd *s)
{
    struct index_row *row =
        s->is_served || s->model != NULL
            ? NULL
            : sharing_find_own(s->core, s->group, sharing_name(s), s->path);

    if (row == NULL || is_base(s, row) || strcmp(row->by, s->listing.by) != 0) {
        return NULL;
    }
    /* After a wait, `s` already has the listing of that row. */
    return row->serial > s->listing.serial ||
                   row == index_listed(s->core->index, &s->listing)
               ? row
               : NULL;
}

/* Whether `row` is at the same path as `shared`, whose record has replaced its
 * own: a path has only one record of an item. */
static bool is_overwritten(const struct core *c, const struct index_row *row,
                           const struct index_row *shared)
{
    if (row->pending != NULL ||
        memcmp(row->copy, shared->copy, INDEX_HASH) != 0) {
        return false;
    }
    return (row->transfer == NULL ||
            !transfer_is_being_created(row->transfer)) &&
           item_exists(profile_db(c->profile), shared->key);
}

/* The record of a row with a transfer would be deleted only later. Delete it at
 * once, so that it does not outlive the note. */
static void forget_row(struct core *c, struct index_row *row,
                       const struct index_row *shared)
{
    if (row->transfer != NULL) {
        item_forget(profile_db(c->profile), row->key);
    }
    transfer_pass_waiters(row->transfer, shared->transfer);
    local_copies_forget(c, row, 0);
}

/* Forget the rows that `shared` replaces. `s` is the share that made it, or
 * NULL after a restart. That includes an orphan's unfinished update, which must
 * not go on in the folder that continues the orphan. */
static void retire(struct core *c, const struct index_row *shared,
                   const char *path, const struct sharecmd *s)
{
    const char *by = s != NULL ? s->listing.by : shared->by;
    struct index_row *row = NULL;

    while ((row = index_named(c->index, shared->name, row)) != NULL) {
        bool is_old = s != NULL && is_base(s, row);

        if (row != shared && !transfer_is_going(row->transfer) &&
            ((is_old && s->is_served) || is_overwritten(c, row, shared) ||
             ((is_own(c, row, shared->group) ||
               (original_is_mine(c, row) &&
                strcmp(row->group, shared->group) == 0)) &&
              strcmp(row->by, by) == 0 &&
              (is_old ||
               (row->serial <= shared->serial && lies_at(row, path)))) ||
             (row->state == INDEX_INCOMPLETE && shared->is_original &&
              is_orphan_at(c, row, shared->group, path)))) {
            forget_row(c, row, shared);
            row = NULL;
        }
    }
}

void sharing_retire(const struct sharecmd *s)
{
    const struct index_row *shared = index_listed(s->core->index, &s->listing);

    if (shared == NULL) {
        return;
    }
    retire(s->core, shared, s->path, s);
    if (!s->is_served) {
        char *all = note_key(s, "");

        profiledb_delete_prefix(profile_db(s->core->profile), PROFILEDB_META,
                                all, strlen(all));
        free(all);
    } else if (s->has_old) {
        sharing_forget_note(s);
    }
}

bool sharing_settle_note(struct core *c, const struct listing *l,
                         const char *path)
{
    const struct index_row *row = index_get_hex(c->index, l->hash);

    if (row == NULL || !is_own(c, row, row->group)) {
        return false;
    }
    retire(c, row, path, NULL);
    forget_note(c, l);
    return true;
}

bool sharing_is_publishing(const struct core *c, const char *hash)
{
    const struct sharecmd *s;
    size_t cursor = 0;

    do {
        s = map_next(c->shares, &cursor, NULL, NULL);
    } while (s != NULL && !text_equal(s->listing.hash, hash));
    return s != NULL;
}

bool sharing_is_replaced(const struct core *c, const uint8_t hash[32])
{
    const struct sharecmd *s;
    size_t cursor = 0;

    while ((s = map_next(c->shares, &cursor, NULL, NULL)) != NULL) {
        if (s->has_old && s->listing.hash[0] != '\0' &&
            memcmp(s->replaces, hash, sizeof s->replaces) == 0) {
            return true;
        }
    }
    return false;
}
