/* SPDX-License-Identifier: MIT */
/* The stages, each durable before the next:
 *
 *   1. the rows are committed, and no old file is touched
 *   2. small files go, unreadable ones to KEPT; ITEMS is renamed to IMPORTED
 *   3. journals, leaves and removed data leave it; it is renamed to OBSOLETE
 *   4. that is deleted, mostly while the engine runs: it can take minutes
 *
 * The engine runs only after stage 3. So a file in ITEMS is never older than
 * its row, and to import it again loses nothing.
 */
#include "config.h"

#include "engine/upgrade/oldfiles.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/upgrade/olditem.h"
#include "engine/upgrade/oldkeys.h"
#include "engine/upgrade/oldrecords.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

#define ITEMS "items"
#define IMPORTED "items.upgraded"
#define OBSOLETE "items.obsolete"
#define KEPT OLDITEM_KEPT
#define REMOVED_PREFIX ".gone-"

enum {
    QUIET_MS = 1000,
    PROGRESS_MS = 10000,
    BATCH_ITEMS = 1000, /* in one commit; the time bounds large ones */
    BATCH_MS = 500,
    DELETE_ITEMS = 50, /* in one job */
};

struct upgrade {
    struct profile *profile;
    struct profiledb *db;
    const char *dir;
    struct map *files; /* path -> why it is kept, or "": it is deleted */
    size_t items;
    bool wants_removed, has_more;
    struct core *core; /* in stage 4 */
    int64_t say_ms, flush_ms;
    struct err err;
};

bool oldfiles_has_items(const char *dir)
{
    return place_exists(dir, ITEMS) || place_exists(dir, IMPORTED);
}

static void fail(struct upgrade *u, int code, const char *path)
{
    if (code < 0 && u->err.code == 0) {
        err_set(&u->err, code, "%s: %s", path, _(err_file_text(code)));
    }
}

static char *parent_of(const char *path)
{
    return mem_strndup(path, (size_t)(strrchr(path, '/') - path));
}

/* `result` is that of the call that changed `path`. */
static void sync_change(struct upgrade *u, int result, const char *path)
{
    int code = result < 0 ? err_from_errno(errno) : 0;
    char *parent = parent_of(path);

    fail(u, code < 0 ? code : fd_sync_dir(parent), path);
    free(parent);
}

/* Under its path in the profile, below KEPT. */
static void keep(struct upgrade *u, const char *path, const char *why)
{
    const char *inside = path + strlen(u->dir);
    char *to = mem_printf("%s/" KEPT "%s", u->dir, inside);
    char *parent = parent_of(to);

    for (unsigned n = 2; access(to, F_OK) == 0; n++) {
        free(to);
        to = mem_printf("%s/" KEPT "%s.%u", u->dir, inside, n);
    }
    fail(u, fd_make_dirs(parent), parent);
    sync_change(u, rename(path, to), path);
    if (u->err.code == 0) {
        log_warn("upgrade", _("not upgraded, but kept as %s: %s"), to, why);
    }
    free(parent);
    free(to);
}

static void note_file(void *arg, const char *path, const char *why)
{
    const struct upgrade *u = arg;

    free(map_put_text(u->files, path, mem_strdup(why != NULL ? why : "")));
}

/* ---- Items -------------------------------------------------------------- */

/* False for a name that is no item's. */
static bool parse_name(const char *name, uint8_t hash[32], bool *is_removed)
{
    *is_removed = strncmp(name, REMOVED_PREFIX, strlen(REMOVED_PREFIX)) == 0;
    return hex_decode(*is_removed ? name + strlen(REMOVED_PREFIX) : name, hash,
                      32) == 0;
}

static void show_progress(struct upgrade *u)
{
    if (clock_now_ms() >= u->say_ms) {
        u->say_ms = clock_now_ms() + PROGRESS_MS;
        log_warn("upgrade",
                 _("upgrading the profile in %s; items read so far: %zu"),
                 u->dir, u->items);
    }
}

static void each_item(struct upgrade *u, const char *directory,
                      void (*visit)(struct upgrade *u, const char *path,
                                    const char *name))
{
    DIR *dir = opendir(directory);
    const struct dirent *entry;

    if (dir == NULL) {
        fail(u, errno == ENOENT ? 0 : err_from_errno(errno), directory);
        return;
    }
    for (errno = 0;
         u->err.code == 0 && !u->has_more && (entry = readdir(dir)) != NULL;
         errno = 0) {
        char *path = mem_printf("%s/%s", directory, entry->d_name);

        if (strcmp(entry->d_name, ".") != 0 &&
            strcmp(entry->d_name, "..") != 0) {
            visit(u, path, entry->d_name);
            show_progress(u);
        }
        free(path);
    }
    fail(u, errno == 0 ? 0 : err_from_errno(errno), directory);
    closedir(dir);
}

static void import_item(struct upgrade *u, const char *path, const char *name)
{
    struct err why = {0};
    uint8_t hash[32];
    bool is_removed;

    if (!parse_name(name, hash, &is_removed) ||
        is_removed != u->wants_removed) {
        return;
    }
    if (olditem_import(u->db, path, hash, is_removed, &why) < 0) {
        note_file(u, path, why.text);
    }
    if (++u->items % BATCH_ITEMS == 0 || clock_now_ms() >= u->flush_ms) {
        (void)profiledb_flush(u->db, &u->err);
        u->flush_ms = clock_now_ms() + BATCH_MS;
    }
}

/* A crash of the old version leaves .new-HASH and .old-HASH. */
static void delete_item(struct upgrade *u, const char *path, const char *name)
{
    uint8_t hash[32];
    bool is_removed;

    if (parse_name(name, hash, &is_removed) || strncmp(name, ".new-", 5) == 0 ||
        strncmp(name, ".old-", 5) == 0) {
        olditem_delete(path);
        u->has_more = access(path, F_OK) != 0 && ++u->items == DELETE_ITEMS;
    }
}

/* Nothing depends on it, so a failure is left to the next start. */
static void delete_some(void *arg)
{
    struct upgrade *u = arg;
    char *path = mem_printf("%s/" OBSOLETE, u->dir);

    u->items = 0;
    u->has_more = false;
    u->say_ms = INT64_MAX;
    each_item(u, path, delete_item);
    if (u->err.code == 0 && !u->has_more && rmdir(path) < 0 &&
        errno != ENOENT) {
        keep(u, path, _("it holds unknown files"));
    }
    free(path);
}

static void delete_more(void *arg)
{
    struct upgrade *u = arg;

    if (!u->has_more || u->core->is_stopping) {
        free(u);
        return;
    }
    disk_submit(u->core->port, &(struct disk_job){.work = delete_some,
                                                  .done = delete_more,
                                                  .drop = free,
                                                  .arg = u,
                                                  .class = DISK_BULK});
}

static void move_files(struct upgrade *u, const char *path, const char *name)
{
    uint8_t hash[32];
    bool is_removed;

    if (parse_name(name, hash, &is_removed)) {
        fail(u, olditem_move_files(u->db, path, hash, is_removed), path);
    }
}

static void clear_imported(struct upgrade *u)
{
    char *path = mem_printf("%s/" IMPORTED, u->dir);
    char *obsolete = mem_printf("%s/" OBSOLETE, u->dir);
    struct upgrade deletion = {.dir = u->dir};

    if (u->err.code == 0 && access(path, F_OK) == 0) {
        each_item(u, path, move_files);
        do { /* what an earlier upgrade has left */
            delete_some(&deletion);
        } while (deletion.has_more);
        if (u->err.code == 0) {
            sync_change(u, rename(path, obsolete), path);
            delete_some(&deletion);
        }
    }
    free(obsolete);
    free(path);
}

/* ---- The stages --------------------------------------------------------- */

static void clear_files(struct upgrade *u)
{
    const char *why;
    const void *key;
    size_t cursor = 0, size;

    while (u->err.code == 0 &&
           (why = map_next(u->files, &cursor, &key, &size)) != NULL) {
        char *path = mem_strndup(key, size);

        if (why[0] != '\0') {
            keep(u, path, why);
        } else {
            sync_change(u, unlink(path), path);
        }
        free(path);
    }
}

static void run(struct upgrade *u)
{
    char *items = mem_printf("%s/" ITEMS, u->dir);
    char *imported = mem_printf("%s/" IMPORTED, u->dir);
    bool has_items = access(items, F_OK) == 0;

    if (has_items) {
        oldkeys_expect(u->db);
    }
    clear_imported(u);
    u->wants_removed = true;
    each_item(u, items, import_item);
    u->wants_removed = false;
    each_item(u, items, import_item);
    oldrecords_import(u->db, note_file, u);
    if (u->err.code == 0 && profiledb_flush(u->db, &u->err) == 0) {
        profile_keep_db(u->profile);
        clear_files(u);
    }
    if (u->err.code == 0 && has_items) {
        sync_change(u, rename(items, imported), items);
        clear_imported(u);
    }
    free(imported);
    free(items);
}

static void delete_if_empty(struct upgrade *u, const char *path,
                            const char *name)
{
    (void)u;
    (void)name;
    (void)rmdir(path);
}

/* item_put_aside() has made directories for rows that were not committed. */
static void delete_empty_removed(const char *dir)
{
    struct upgrade u = {.dir = dir, .say_ms = INT64_MAX};
    char *removed = mem_printf("%s/removed", dir);

    each_item(&u, removed, delete_if_empty);
    (void)rmdir(removed);
    free(removed);
}

int oldfiles_import(struct profile *p, struct err *e)
{
    struct upgrade u = {.profile = p,
                        .db = profile_db(p),
                        .dir = profile_dir(p),
                        .files = map_new(),
                        .say_ms = clock_now_ms() + QUIET_MS,
                        .flush_ms = clock_now_ms() + BATCH_MS};

    run(&u);
    map_free(u.files, free);
    if (u.err.code < 0) {
        delete_empty_removed(u.dir);
        *e = u.err;
    }
    return u.err.code;
}

/* Release 0.1 ignores the format number, so it can run on an upgraded profile.
 */
static void warn_of_later_items(struct core *c)
{
    core_notice(c, NOTICE_WARNING, NULL, NULL,
                _("Records of p2ptui 0.1 were added after the profile's "
                  "upgrade, and are not read. Share or download again, at its "
                  "old path, what 'downloads' lacks; then delete %s/%s"),
                c->state_dir, ITEMS);
}

void oldfiles_finish(struct core *c)
{
    const struct upgrade deletion = {.dir = c->state_dir,
                                     .core = c,
                                     .has_more =
                                         place_exists(c->state_dir, OBSOLETE)};

    delete_more(mem_dup(&deletion, sizeof deletion));
    if (place_exists(c->state_dir, ITEMS)) {
        warn_of_later_items(c);
    }
    if (place_exists(c->state_dir, KEPT)) {
        core_notice(c, NOTICE_WARNING, NULL, NULL,
                    _("Some records of an older version could not be upgraded. "
                      "Share or download again, at its old path, what "
                      "'downloads' lacks; then delete %s/%s"),
                    c->state_dir, KEPT);
    }
}
