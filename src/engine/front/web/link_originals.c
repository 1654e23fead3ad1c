/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/link_originals.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/core/state/copylock.h"
#include "engine/core/state/core.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/weblinktypes.h"
#include "engine/local/disk/dirwatch.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/renamed_item.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/place.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    MISSING_MS = 2000,     /* a program that saves a file needs less */
    DELAY_MS = 20,         /* lets one check cover several events */
    ORIGINALS_PER_MS = 10, /* more originals make checks rarer */
};

/* The result of a check. */
enum original_presence {
    PRESENCE_UNKNOWN, /* the disk is missing, or a directory is unreadable */
    PRESENCE_HERE,
    PRESENCE_MISSING,
    PRESENCE_MOVED,    /* `folder` is missing too */
    PRESENCE_REPLACED, /* `folder` was moved, and the path has other files */
};

/* The original of one item of one link. */
struct link_original {
    uint32_t link;
    char *item; /* its key in weblink.items */
    struct index_key row;
    char *path;   /* of the linked file or folder */
    char *folder; /* the shared folder, or the directory of a single file */
    bool is_served;
    bool was_moved; /* for MISSING_MS or longer */
    enum original_presence presence;
    int64_t checked_ms, missing_since_ms; /* the latter is 0 if not missing */
};

/* A disk job. It owns the originals while it runs. */
struct originals_check {
    struct link_originals *all; /* NULL once that is freed */
    struct profiledb *db;
    struct map *originals;
    int notify; /* its own descriptor, or -1 */
};

struct link_originals {
    struct core *core;
    struct map *originals; /* "LINK/ITEM" -> struct link_original */
    struct map *names;     /* the set of the components of their paths */
    size_t count;
    struct originals_check *check; /* the running one */
    bool needs_check;              /* after the running one */
    struct timer *soon, *deadline;
    int notify;
    struct readable *events;
};

static void free_original(void *arg)
{
    struct link_original *o = arg;

    if (o != NULL) {
        free(o->item);
        free(o->path);
        free(o->folder);
        free(o);
    }
}

/* ---- Listing the originals ---------------------------------------------- */

/* Returns the link's path inside its item as the disk spells it, or NULL if
 * that is not known; free(). */
static char *true_path_of(struct core *c, const struct weblink *l,
                          const struct index_row *row)
{
    struct manifest *m;
    char *path = NULL;
    size_t first;

    if (l->inside != NULL) {
        return mem_strdup(l->inside);
    }
    if (strpbrk(l->path, "%~") == NULL) { /* it has no escaped name */
        return mem_strdup(l->path);
    }
    m = transfer_read_manifest(c, row);
    if (m != NULL && choice_find(m, l->path, strlen(l->path), &first) > 0) {
        const char *below = m->files[first].path + strlen(l->path);

        path = mem_strdup(m->files[first].true_path);
        for (; *below != '\0'; below++) {
            if (*below == '/') {
                *strrchr(path, '/') = '\0';
            }
        }
    }
    manifest_free(m);
    return path;
}

static struct link_original *new_original(struct core *c,
                                          const struct weblink *l,
                                          const char *item,
                                          const struct index_row *row)
{
    char *inside = l->path != NULL ? true_path_of(c, l, row) : NULL;
    char *top = mem_join(row->directory, row->file_name);
    struct link_original *o = mem_calloc(1, sizeof *o);

    o->link = l->id;
    o->item = mem_strdup(item);
    o->row = row->key;
    o->path = inside != NULL ? mem_join(top, inside) : mem_strdup(top);
    o->folder = mem_strdup(row->is_directory ? top : row->directory);
    free(top);
    free(inside);
    return o;
}

/* Returns the item's original, or NULL if it has none here. Takes `known`, the
 * result of the last call, which may be NULL. */
static struct link_original *update_original(struct core *c,
                                             const struct weblink *l,
                                             const char *item,
                                             struct link_original *known)
{
    bool is_served;
    const struct index_row *row = webcover_original(c, l, item, &is_served);

    if (row == NULL) {
        /* A served file loses its row when it is deleted. */
        if (known != NULL && !is_served && !known->was_moved) {
            free_original(known);
            return NULL;
        }
    } else if (known == NULL ||
               memcmp(known->row.copy, row->copy, INDEX_HASH) != 0) {
        free_original(known);
        known = new_original(c, l, item, row);
    } else if (!known->was_moved) {
        known->row = row->key;
    }
    if (known != NULL) {
        known->is_served = is_served;
    }
    return known;
}

static void add_names(struct map *names, const char *path)
{
    while (*path != '\0') {
        const size_t length = strcspn(path, "/");

        (void)map_put(names, path, length, names);
        path += length + (path[length] == '/');
    }
}

/* Returns the links' present originals, and empties `all->originals`. */
static struct map *list_originals(struct link_originals *all)
{
    struct map *originals = map_new();
    const struct weblink *l;

    map_free(all->names, NULL);
    all->names = map_new();
    TAILQ_FOREACH(l, &all->core->web->list, entry)
    {
        const char *item;
        json_t *pin;

        json_object_foreach(l->items, item, pin)
        {
            char *key = mem_printf("%08" PRIx32 "/%s", l->id, item);
            struct link_original *o = update_original(
                all->core, l, item, map_remove_text(all->originals, key));

            if (o != NULL) {
                (void)map_put_text(originals, key, o);
                add_names(all->names, o->path);
            }
            free(key);
        }
    }
    map_free(all->originals, free_original);
    all->originals = map_new();
    return originals;
}

/* ---- On a worker -------------------------------------------------------- */

/* Watch all directories above `path`, since any of them may be renamed. `seen`
 * is the set of those that this check has watched. Returns false if the disk
 * does not answer. */
static bool watch_parents(const struct originals_check *k, const char *path,
                          struct map *seen)
{
    char *parent, *slash;

    if (map_get(seen, path, (size_t)(strrchr(path, '/') - path)) != NULL) {
        return true;
    }
    if (!diskping_answers(path, DISKPING_BRIEF)) {
        return false;
    }
    place_note(k->db, path);
    parent = mem_strdup(path);
    while ((slash = strrchr(parent, '/')) != NULL) {
        *slash = '\0';
        if (map_put_text(seen, parent, seen) != NULL) {
            break;
        }
        dirwatch_add_names(k->notify, slash != parent ? parent : "/");
    }
    free(parent);
    return true;
}

static enum original_presence examine_path(const char *path)
{
    struct stat status;

    if (lstat(path, &status) == 0) {
        return PRESENCE_HERE;
    }
    return errno == ENOENT || errno == ENOTDIR ? PRESENCE_MISSING
                                               : PRESENCE_UNKNOWN;
}

static bool is_back(struct profiledb *db, const struct link_original *o)
{
    struct item_record *r = NULL;
    const bool is =
        item_load(db, o->row, &r, NULL) == 0 && renamed_item_is_back(r);

    item_record_free(r);
    return is;
}

static enum original_presence examine(struct profiledb *db,
                                      const struct link_original *o)
{
    const enum original_presence presence = examine_path(o->path);

    if (presence == PRESENCE_UNKNOWN ||
        (presence == PRESENCE_HERE && !o->was_moved)) {
        return presence;
    }
    if (place_check_mounted(db, o->path, NULL) < 0) {
        return PRESENCE_UNKNOWN;
    }
    if (presence == PRESENCE_HERE) {
        return is_back(db, o) ? PRESENCE_HERE : PRESENCE_REPLACED;
    }
    return examine_path(o->folder) == PRESENCE_MISSING ? PRESENCE_MOVED
                                                       : PRESENCE_MISSING;
}

static void run_check(void *arg)
{
    struct originals_check *k = arg;
    struct map *seen = map_new();
    struct link_original *o;
    size_t cursor = 0;

    while (!disk_is_ending() &&
           (o = map_next(k->originals, &cursor, NULL, NULL)) != NULL) {
        o->presence = watch_parents(k, o->path, seen) ? examine(k->db, o)
                                                      : PRESENCE_UNKNOWN;
        o->checked_ms = clock_now_ms();
    }
    map_free(seen, NULL);
}

/* ---- On the loop -------------------------------------------------------- */

static void end_link(struct core *c, const struct link_original *o)
{
    struct weblink *l;

    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        if (l->id == o->link) {
            webcover_original_missing(c, l, o->item);
        }
    }
}

/* Whether p2ptui itself is changing the files, as in a revert. */
static bool is_being_changed(struct core *c, const struct link_original *o)
{
    return copylocks_holder(transfer_pool_locks(c), o->row.copy,
                            COPYLOCK_FILES) != NULL;
}

/* Act on the result of a check. Returns the time at which the original must be
 * checked again, or INT64_MAX. */
static int64_t apply_result(struct core *c, struct link_original *o)
{
    const struct index_row *row = index_find(c->index, &o->row);

    if (o->presence == PRESENCE_REPLACED) {
        end_link(c, o);
        return INT64_MAX;
    }
    if (o->presence == PRESENCE_HERE) {
        o->was_moved = false;
    }
    if (o->presence == PRESENCE_HERE || o->presence == PRESENCE_UNKNOWN) {
        o->missing_since_ms = 0;
        return INT64_MAX;
    }
    if (o->missing_since_ms == 0 || is_being_changed(c, o)) {
        o->missing_since_ms = o->checked_ms;
    }
    if (o->checked_ms < o->missing_since_ms + MISSING_MS) {
        return o->missing_since_ms + MISSING_MS;
    }
    /* A served directory that has moved as a whole keeps its rows. */
    if (o->presence == PRESENCE_MOVED && (row != NULL || !o->is_served)) {
        o->was_moved = true;
    } else if (row == NULL || !row->is_unmounted) {
        end_link(c, o);
    }
    return INT64_MAX;
}

static void free_check(void *arg)
{
    struct originals_check *k = arg;

    map_free(k->originals, free_original);
    fd_close(k->notify);
    free(k);
}

static void on_checked(void *arg)
{
    struct originals_check *k = arg;
    struct link_originals *all = k->all;
    struct map *originals = k->originals;
    int64_t due_ms = INT64_MAX;
    struct link_original *o;
    size_t cursor = 0;

    if (all != NULL) {
        all->check = NULL;
    }
    if (all == NULL || all->core->is_stopping) {
        free_check(k);
        return;
    }
    k->originals = all->originals;
    all->originals = originals;
    free_check(k);
    while ((o = map_next(originals, &cursor, NULL, NULL)) != NULL) {
        const int64_t ms = apply_result(all->core, o);

        due_ms = ms < due_ms ? ms : due_ms;
    }
    if (due_ms != INT64_MAX) {
        const int64_t wait_ms = due_ms - clock_now_ms();

        timer_start(all->deadline, wait_ms > 0 ? wait_ms : 0);
    }
    if (all->needs_check) {
        link_originals_check_soon(all);
    }
}

static void on_event(void *arg, const struct dirwatch_event *e)
{
    struct link_originals *all = arg;

    if (e->change == DIRWATCH_LOST ||
        (e->name != NULL && map_get_text(all->names, e->name) != NULL)) {
        link_originals_check_soon(all);
    }
}

static void on_readable(void *arg)
{
    struct link_originals *all = arg;

    dirwatch_read(all->notify, on_event, all);
}

static void close_notify(struct link_originals *all)
{
    readable_free(all->events);
    all->events = NULL;
    fd_close(all->notify);
    all->notify = -1;
}

/* Without inotify, a missing original is noticed when its row changes. */
static void open_notify(struct link_originals *all)
{
    all->notify = dirwatch_open();
    if (all->notify < 0 || readable_new(all->core->loop, all->notify,
                                        on_readable, all, &all->events) < 0) {
        close_notify(all);
    }
}

static void start_check(void *arg)
{
    struct link_originals *all = arg;
    struct originals_check *k;

    all->needs_check = all->check != NULL;
    if (all->needs_check || all->core->is_stopping) {
        return;
    }
    k = mem_calloc(1, sizeof *k);
    *k = (struct originals_check){.all = all,
                                  .db = profile_db(all->core->profile),
                                  .originals = list_originals(all),
                                  .notify = -1};
    all->count = map_count(k->originals);
    if (all->count == 0) {
        close_notify(all);
        free_check(k);
        return;
    }
    if (all->notify < 0) {
        open_notify(all);
    }
    k->notify = fcntl(all->notify, F_DUPFD_CLOEXEC, 0);
    all->check = k;
    disk_submit(all->core->port, &(struct disk_job){.work = run_check,
                                                    .done = on_checked,
                                                    .drop = free_check,
                                                    .arg = k,
                                                    .class = DISK_NORMAL});
}

void link_originals_check_soon(struct link_originals *all)
{
    if (!timer_is_running(all->soon)) {
        timer_start(all->soon,
                    DELAY_MS + (int64_t)all->count / ORIGINALS_PER_MS);
    }
}

struct link_originals *link_originals_new(struct core *c)
{
    struct link_originals *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->originals = map_new();
    all->names = map_new();
    all->soon = timer_new(c->loop, start_check, all);
    all->deadline = timer_new(c->loop, start_check, all);
    all->notify = -1;
    return all;
}

void link_originals_free(struct link_originals *all)
{
    if (all->check != NULL) {
        all->check->all = NULL;
    }
    close_notify(all);
    timer_free(all->soon);
    timer_free(all->deadline);
    map_free(all->originals, free_original);
    map_free(all->names, NULL);
    free(all);
}
