/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/unshared.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/omission.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/mirror/stat_compare.h"
#include "engine/sync/share/sharing.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"

/* A download, which may lie inside the folder that is scanned. */
struct unshared_download {
    struct unshared_download *next; /* with the same file name */
    struct unshared_download *next_unchecked;
    struct index_key row;
    bool is_directory;
    char *path, *group, *by, *name;
    char *inner_path; /* in the folder; NULL until the scan has excused it */
};

/* A scan of the folder, or of a download inside it. */
struct unshared_pass {
    struct unshared *u;
    struct rules *outer; /* the folder's rules; NULL when it is the folder */
    const char *prefix;  /* the download's path in the folder */
    const struct hash_reuse *item; /* its version; NULL if it is served */
};

static void compare(struct unshared_pass *p, struct index_key row);

static const char *last_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

static bool stat_entry(const struct unshared *u, const char *path,
                       struct stat *status)
{
    char *full = mem_join(u->top, path);
    const bool exists = lstat(full, status) == 0;

    free(full);
    return exists;
}

static bool is_directory(const struct unshared *u, const char *path)
{
    struct stat status;

    return stat_entry(u, path, &status) && S_ISDIR(status.st_mode);
}

/* Returns the path of the file that `path` is the ~ backup of, or NULL; free().
 */
static char *backup_source(const char *path)
{
    const size_t length = strlen(path);

    return strlen(last_name(path)) > 1 && path[length - 1] == '~'
               ? mem_strndup(path, length - 1)
               : NULL;
}

static bool is_ignored(const struct unshared *u, struct rules *rules,
                       const char *path)
{
    return rules != NULL && rules_is_listed(rules, path, is_directory(u, path));
}

/* Whether `path`, which is relative to the item of `p`, is the unpublished
 * backup of a published file. A served file that is not published makes `wait`
 * fail by itself. */
static bool is_backup(const struct unshared_pass *p, const char *path)
{
    char *source = backup_source(path);
    struct stat status;
    bool result = false;

    if (source != NULL && p->item != NULL) {
        result =
            hash_reuse_has(p->item, source) && !hash_reuse_has(p->item, path);
    } else if (source != NULL) {
        result = stat_entry(p->u, source, &status) && S_ISREG(status.st_mode);
    }
    free(source);
    return result;
}

/* `rules` is NULL if no line may excuse the entry. */
static struct omission_facts examine(const struct unshared *u,
                                     struct rules *rules, const char *path)
{
    const char *name = last_name(path);

    return (struct omission_facts){.is_listed = is_ignored(u, rules, path),
                                   .is_temporary = *name != '.' &&
                                                   exclusion_is_transient(name),
                                   .is_served = u->place == NULL};
}

/* An entry is listed once, and not below a directory that counts. */
static void add(struct unshared *u, const char *path, enum leftout_cause cause,
                bool counts)
{
    char *printable = name_escape_printable(path, strlen(path));

    if (!tree_is_below(u->named, printable)) {
        /* What `serve` omits on purpose is no matter of one of its files. */
        if (counts || u->place != NULL || cause < LEFTOUT_IGNORED) {
            char *full = mem_join(u->top, path);

            leftout_add(&u->all, full, cause);
            free(full);
        }
        if (counts) {
            leftout_add(&u->counting, path, cause);
            (void)map_put_text(u->named, printable, u);
        }
    }
    free(printable);
}

static void judge(const struct unshared_pass *p, struct rules *rules,
                  const char *path, enum leftout_cause cause)
{
    struct unshared *u = p->u;
    /* Such a directory has only entries that have a cause of their own. */
    const bool is_bare = cause == LEFTOUT_IGNORED && is_directory(u, path) &&
                         rules_ask_empty(rules, path) != LEFTOUT_NONE;
    struct omission_facts facts = examine(u, rules, path);

    facts.is_backup = is_backup(p, path) && !is_directory(u, path);
    add(u, path, cause, !is_bare && omission_counts(cause, facts));
}

/* ---- Downloads inside the folder ----------------------------------------- */

static struct unshared_download *find_download(const struct unshared *u,
                                               const char *path)
{
    struct unshared_download *d = map_get_text(u->inner, last_name(path));
    struct stat here, there;

    for (; d != NULL; d = d->next) {
        if (stat_entry(u, path, &here) && stat(d->path, &there) == 0 &&
            here.st_dev == there.st_dev && here.st_ino == there.st_ino) {
            break;
        }
    }
    return d;
}

/* Queue the download that is at `path` or contains it for
 * unshared_check_group(). */
static void note_excused(struct unshared *u, const char *path)
{
    struct unshared_download *d = NULL;
    char *part = mem_strdup(path), *slash;

    while ((d = find_download(u, part)) == NULL &&
           (slash = strrchr(part, '/')) != NULL) {
        *slash = '\0';
    }
    if (d != NULL && d->inner_path == NULL) {
        d->inner_path = mem_strdup(part);
        d->next_unchecked = u->unchecked;
        u->unchecked = d;
    }
    free(part);
}

/* The rules leave out a downloaded folder as a whole, with whatever the user
 * has changed or added in it. */
static void enter_download(struct unshared *u, struct rules *rules,
                           const char *path)
{
    const struct unshared_download *d = find_download(u, path);

    add(u, path, LEFTOUT_DOWNLOAD, false);
    if (!is_ignored(u, rules, path)) {
        note_excused(u, path);
    }
    if (d != NULL && d->is_directory && u->place != NULL) {
        compare(&(struct unshared_pass){.u = u, .outer = rules, .prefix = path},
                d->row);
    }
}

/* `own` are the download's rules, and `path` is relative to it. */
static void add_inner(const struct unshared_pass *p, struct rules *own,
                      const char *path, enum leftout_cause cause)
{
    char *full = mem_join(p->prefix, path);
    struct omission_facts facts = examine(p->u, p->outer, full);

    facts.is_listed |= rules_is_listed(own, path, is_directory(p->u, full));
    facts.is_backup = is_backup(p, path) && !is_directory(p->u, full);
    if (omission_counts(cause, facts)) {
        add(p->u, full, LEFTOUT_DOWNLOAD, true);
    }
    free(full);
}

/* ---- Comparing ----------------------------------------------------------- */

static void on_left_out(void *arg, struct rules *rules, const char *path,
                        enum leftout_cause cause)
{
    const struct unshared_pass *p = arg;

    if (p->outer != NULL) {
        add_inner(p, rules, path, cause);
    } else if (cause == LEFTOUT_DOWNLOAD) {
        enter_download(p->u, rules, path);
    } else {
        judge(p, rules, path, cause);
    }
}

/* The length of `path` up to the end of its first hidden or temporary name that
 * is not published; or 0. */
static size_t find_new_hidden(const struct hash_reuse *item, const char *path)
{
    size_t found = 0;

    for (size_t end = 0; found == 0 && path[end] != '\0';) {
        char *part;

        end += 1 + strcspn(path + end + 1, "/");
        part = mem_strndup(path, end);
        if (exclusion_is_temporary(last_name(part)) &&
            strcmp(last_name(part), EXCLUSION_FILE) != 0 &&
            !hash_reuse_has(item, part)) {
            found = end;
        }
        free(part);
    }
    return found;
}

/* The comparison opens no new file. */
static bool is_forbidden(const struct unshared *u, const char *path)
{
    char *full = mem_join(u->top, path);
    const bool is = access(full, R_OK) < 0 && errno == EACCES;

    free(full);
    return is;
}

/* The second question makes the rules read the file, which may be a key now. */
static bool is_held_back(struct rules *rules, const char *path)
{
    return rules_ask_private(rules, path, false, true) ==
               LEFTOUT_STILL_PUBLISHED ||
           rules_ask_private(rules, path, false, false) == LEFTOUT_SECRET;
}

/* The comparison takes every published path, so the rules are asked whether
 * they would hold back its change. */
static void add_own_change(const struct unshared_pass *p, struct rules *rules,
                           const char *path, enum change_kind kind)
{
    if (rules != NULL && kind == CHANGE_CHANGED && is_held_back(rules, path)) {
        judge(p, rules, path, LEFTOUT_STILL_PUBLISHED);
    } else {
        judge(p, kind == CHANGE_NEW ? rules : NULL, path,
              is_forbidden(p->u, path) ? LEFTOUT_PERMISSION : p->u->cause);
    }
}

static void add_change(const struct unshared_pass *p,
                       const struct hash_reuse *item, struct rules *rules,
                       const struct row_change *x)
{
    const size_t hidden =
        x->kind == CHANGE_NEW ? find_new_hidden(item, x->path) : 0;
    char *path = mem_strndup(x->path, hidden > 0 ? hidden : strlen(x->path));

    if (p->outer != NULL) {
        if (x->kind == CHANGE_NEW || x->kind == CHANGE_CHANGED) {
            add_inner(p, rules, path,
                      hidden > 0 ? LEFTOUT_TEMPORARY : LEFTOUT_UNWATCHED);
        }
    } else if (hidden > 0) {
        judge(p, rules, path, LEFTOUT_TEMPORARY);
    } else {
        add_own_change(p, rules, path, x->kind);
    }
    if (p->outer == NULL && x->from != NULL) {
        judge(p, NULL, x->from, p->u->cause);
    }
    free(path);
}

static void add_changes(const struct unshared_pass *p,
                        const struct hash_reuse *item, const struct rows *rows)
{
    const struct item_record *r = item->record;
    char *top = mem_join(r->directory, r->file_name);
    struct rules *rules =
        r->manifest->is_directory
            ? rules_load(top, &(struct rules_setup){.db = item->db,
                                                    .group = r->group,
                                                    .previous = r->manifest})
            : NULL;

    for (size_t i = 0; i < rows->count; i++) {
        add_change(p, item, rules, &rows->changes[i]);
    }
    rules_free(rules);
    free(top);
}

/* The scan cannot see that a file is in use or has bit rot, so the watch's
 * word on those comes first. All other entries are judged afresh. */
static void add_reported(struct unshared *u)
{
    for (size_t i = 0; i < u->reported.count; i++) {
        const struct leftout_entry *x = &u->reported.entries[i];

        if (x->cause == LEFTOUT_BUSY || x->cause == LEFTOUT_MOVED ||
            x->cause == LEFTOUT_ARRIVING || x->cause == LEFTOUT_DECAYED ||
            x->cause == LEFTOUT_UNREADABLE) {
            add(u, x->path, x->cause, true);
        }
    }
}

static void compare(struct unshared_pass *p, struct index_key row)
{
    struct unshared *u = p->u;
    struct hash_reuse *item = hash_reuse_load(u->db, row, NULL);
    struct err e = {0};
    struct rows rows;
    struct stat_compare_job s = {.cancel = u->cancel,
                                 .downloads =
                                     p->outer == NULL ? u->downloads : NULL,
                                 .rows = &rows,
                                 .on_left_out = on_left_out,
                                 .arg = p};

    rows_init(&rows, ROWS_CHANGES);
    p->item = item;
    if (item == NULL) {
        (void)err_set(&e, P2P_EIO, _("cannot read %s"), "profile.db");
    } else if (stat_compare_run(&s, item, &e) == 0 && rows.count > 0) {
        add_changes(p, item, &rows);
    }
    if (e.code != 0 && p->outer != NULL) {
        add(u, p->prefix, LEFTOUT_DOWNLOAD,
            !is_ignored(u, p->outer, p->prefix));
    } else if (e.code != 0) {
        u->err = e;
    }
    rows_close(&rows);
    hash_reuse_free(item);
}

/* `serve` gives all temporary names one cause, also junk and the partial data
 * of downloads. */
static enum leftout_cause served_cause(struct rules *rules,
                                       const struct leftout_entry *x)
{
    const enum leftout_cause other = x->cause == LEFTOUT_TEMPORARY
                                         ? rules_ask_path(rules, x->path)
                                         : LEFTOUT_NONE;

    return other == LEFTOUT_LITTER || other == LEFTOUT_DOWNLOAD ? other
                                                                : x->cause;
}

/* `serve` has just scanned the directory. */
static void judge_served(struct unshared *u)
{
    struct rules *rules = rules_load(
        u->top, &(struct rules_setup){.db = u->db, .downloads = u->downloads});

    for (size_t i = 0; i < u->reported.count; i++) {
        const struct leftout_entry *x = &u->reported.entries[i];

        if (x->cause == LEFTOUT_DOWNLOAD) {
            enter_download(u, rules, x->path);
        } else {
            judge(&(struct unshared_pass){.u = u}, rules, x->path,
                  served_cause(rules, x));
        }
    }
    rules_free(rules);
}

void unshared_scan(struct unshared *u, const atomic_bool *cancel)
{
    u->cancel = cancel;
    if (u->place == NULL) {
        judge_served(u);
        return;
    }
    add_reported(u);
    compare(&(struct unshared_pass){.u = u}, u->row);
}

/* ---- On the loop --------------------------------------------------------- */

static void list_downloads(struct unshared *u, const struct core *c)
{
    const struct index_row *row;
    size_t cursor = 0;

    u->inner = map_new();
    while ((row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        struct unshared_download *d;

        if (!sharing_is_download(row)) {
            continue;
        }
        d = mem_alloc(sizeof *d);
        *d = (struct unshared_download){
            .row = row->key,
            .is_directory = row->is_directory,
            .path = mem_join(row->directory, row->file_name),
            .group = mem_strdup(row->group),
            .by = mem_strdup(row->by),
            .name = mem_strdup(row->name)};
        d->next = map_put_text(u->inner, row->file_name, d);
    }
}

static void free_downloads(void *first)
{
    for (struct unshared_download *d = first, *next; d != NULL; d = next) {
        next = d->next;
        free(d->path);
        free(d->group);
        free(d->by);
        free(d->name);
        free(d->inner_path);
        free(d);
    }
}

const char *unshared_next_group(const struct unshared *u)
{
    return u->unchecked != NULL ? u->unchecked->group : NULL;
}

static bool is_in_list(const struct catalog *list,
                       const struct unshared_download *d)
{
    const struct catalog_file *f =
        list != NULL ? catalog_named(list, d->name) : NULL;

    while (f != NULL && strcmp(f->by, d->by) != 0) {
        f = catalog_next_named(f);
    }
    return f != NULL;
}

void unshared_check_group(struct unshared *u, const struct catalog *list)
{
    const char *group = unshared_next_group(u);
    struct unshared_download **link = &u->unchecked, *d;

    while ((d = *link) != NULL) {
        if (strcmp(d->group, group) != 0) {
            link = &d->next_unchecked;
            continue;
        }
        *link = d->next_unchecked;
        if (!is_in_list(list, d)) {
            leftout_add(&u->unlisted, d->inner_path, LEFTOUT_DOWNLOAD);
        }
    }
}

void unshared_open_served(struct unshared *u, struct core *c, const char *group,
                          const char *top)
{
    u->db = profile_db(c->profile);
    u->top = mem_strdup(top);
    u->named = map_new();
    u->downloads = sharing_list_downloads(c, group);
    list_downloads(u, c);
}

void unshared_open(struct unshared *u, struct core *c,
                   const struct index_row *row)
{
    u->place = mem_join(row->directory, row->file_name);
    unshared_open_served(u, c, row->group,
                         row->is_directory ? u->place : row->directory);
    u->row = row->key;
}

void unshared_close(struct unshared *u)
{
    leftout_close(&u->reported);
    leftout_close(&u->all);
    leftout_close(&u->counting);
    leftout_close(&u->unlisted);
    map_free(u->inner, free_downloads);
    free(u->top);
    free(u->place);
    free(u->downloads);
    map_free(u->named, NULL);
    *u = (struct unshared){0};
}
