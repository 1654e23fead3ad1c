/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/link_originals.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/core/state/core.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/weblinktypes.h"
#include "engine/front/web/webpath.h"
#include "engine/local/disk/dirwatch.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/renamed_item.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/hex.h"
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
    ORIGINAL_UNKNOWN, /* the disk is missing, or a directory is unreadable */
    ORIGINAL_HERE,
    ORIGINAL_MISSING,
    ORIGINAL_MOVED,    /* `folder` is missing too */
    ORIGINAL_REPLACED, /* it was missing, and the path has other files */
};

/* What is stored about a missing original, in weblink.absent. */
struct original_absence {
    uint8_t copy[INDEX_HASH];
    struct renamed_item_sample sample;
};

/* The original of one item of one link. */
struct link_original {
    uint32_t link;
    char *item; /* its key in weblink.items */
    struct index_key row;
    struct renamed_item_sample sample; /* taken when an absence begins */
    char *inside; /* the link's path inside the item, or NULL */
    char *path;   /* of the linked file or folder */
    char *folder; /* the shared folder, or the directory of a single file */
    bool is_single_file;
    bool has_row;
    bool is_absent; /* it has an entry in weblink.absent */
    bool is_recent; /* any absence is known to be shorter than MISSING_MS */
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
    bool is_starting; /* the links have not been checked since their load */
    struct timer *soon, *deadline;
    int notify;
    struct readable *events;
};

static void free_original(void *arg)
{
    struct link_original *o = arg;

    if (o != NULL) {
        free(o->item);
        free(o->inside);
        free(o->path);
        free(o->folder);
        free(o);
    }
}

/* Whether only the files of `o->sample` count as this original. */
static bool needs_same_files(const struct link_original *o)
{
    return o->is_absent && !o->is_recent;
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
        path = webpath_on_disk(&m->files[first], strlen(l->path));
    }
    manifest_free(m);
    return path;
}

/* Take over the stored absence, unless the item has a new path by now. */
static void load_absence(struct weblink *l, struct link_original *o)
{
    const char *hex = json_string_value(json_object_get(l->absent, o->item));
    struct original_absence last;

    o->is_absent = hex != NULL && hex_decode(hex, &last, sizeof last) == 0 &&
                   memcmp(last.copy, o->row.copy, INDEX_HASH) == 0;
    if (o->is_absent) {
        o->sample = last.sample;
    } else if (json_object_del(l->absent, o->item) == 0) {
        l->has_new_pins = true;
    }
}

static struct link_original *new_original(const struct link_originals *all,
                                          struct weblink *l, const char *item,
                                          const struct index_row *row)
{
    char *inside = l->path != NULL ? true_path_of(all->core, l, row) : NULL;
    char *top = mem_join(row->directory, row->file_name);
    struct link_original *o = mem_calloc(1, sizeof *o);

    o->link = l->id;
    o->item = mem_strdup(item);
    o->row = row->key;
    o->is_single_file = !row->is_directory;
    o->has_row = true;
    o->inside = mem_strdup(l->path);
    o->path = inside != NULL ? mem_join(top, inside) : mem_strdup(top);
    o->folder = mem_strdup(row->is_directory ? top : row->directory);
    load_absence(l, o);
    o->is_recent = !all->is_starting && !o->is_absent;
    free(top);
    free(inside);
    return o;
}

/* Returns the item's original, or NULL if it has none here. Takes `known`, the
 * result of the last call, which may be NULL. May remove `item` from `l`. */
static struct link_original *update_original(const struct link_originals *all,
                                             struct weblink *l,
                                             const char *item,
                                             struct link_original *known)
{
    bool is_served;
    const struct index_row *row =
        webcover_original(all->core, l, item, &is_served);

    if (known != NULL) {
        known->has_row = row != NULL;
    }
    if (row != NULL && known != NULL &&
        memcmp(known->row.copy, row->copy, INDEX_HASH) == 0) {
        known->row = row->key;
        return known;
    }
    /* A served file loses its row as soon as it is deleted, even by a program
     * that is saving it. Only a file that was here just now can be saved. */
    if (row == NULL && is_served) {
        if (known != NULL && known->is_recent) {
            return known;
        }
        webcover_original_missing(all->core, l, item);
    }
    free_original(known);
    return row != NULL ? new_original(all, l, item, row) : NULL;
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
    struct weblink *l;

    map_free(all->names, NULL);
    all->names = map_new();
    TAILQ_FOREACH(l, &all->core->web->list, entry)
    {
        const char *item;
        json_t *pin, *next;

        json_object_foreach_safe(l->items, next, item, pin)
        {
            char *key = mem_printf("%08" PRIx32 "/%s", l->id, item);
            struct link_original *o = update_original(
                all, l, item, map_remove_text(all->originals, key));

            if (o != NULL) {
                (void)map_put_text(originals, key, o);
                add_names(all->names, o->path);
            }
            free(key);
        }
    }
    map_free(all->originals, free_original);
    all->originals = map_new();
    all->is_starting = false;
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

static enum original_presence examine_path(const char *path, bool is_file)
{
    struct stat status;

    if (lstat(path, &status) == 0) {
        return is_file && !S_ISREG(status.st_mode) ? ORIGINAL_MISSING
                                                   : ORIGINAL_HERE;
    }
    return errno == ENOENT || errno == ENOTDIR ? ORIGINAL_MISSING
                                               : ORIGINAL_UNKNOWN;
}

/* Without its record the item is being replaced, which causes another check. */
static enum original_presence examine_return(struct profiledb *db,
                                             const struct link_original *o)
{
    struct item_record *r = NULL;
    bool is_back;

    if (item_load(db, o->row, &r, NULL) < 0) {
        return ORIGINAL_UNKNOWN;
    }
    is_back = renamed_item_is_back(r, &o->sample);
    item_record_free(r);
    return is_back ? ORIGINAL_HERE : ORIGINAL_REPLACED;
}

static void take_sample(struct profiledb *db, struct link_original *o)
{
    struct item_record *r = NULL;

    if (item_load(db, o->row, &r, NULL) == 0) {
        o->sample = renamed_item_take_sample(r, o->inside);
    }
    item_record_free(r);
}

static enum original_presence examine(struct profiledb *db,
                                      struct link_original *o)
{
    const enum original_presence presence =
        examine_path(o->path, o->is_single_file);

    if (presence == ORIGINAL_UNKNOWN ||
        (presence == ORIGINAL_HERE && !needs_same_files(o))) {
        return presence;
    }
    if (place_check_mounted(db, o->path, NULL) < 0) {
        return ORIGINAL_UNKNOWN;
    }
    if (presence == ORIGINAL_HERE) {
        return examine_return(db, o);
    }
    if (!o->is_absent) {
        take_sample(db, o);
    }
    /* A served directory that has moved as a whole keeps its rows. */
    if (o->has_row && examine_path(o->folder, false) == ORIGINAL_MISSING) {
        return ORIGINAL_MOVED;
    }
    return ORIGINAL_MISSING;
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
                                                      : ORIGINAL_UNKNOWN;
        o->checked_ms = clock_now_ms();
    }
    map_free(seen, NULL);
}

/* ---- On the loop -------------------------------------------------------- */

static void end_link(struct core *c, const struct link_original *o)
{
    struct weblink *l = weblinks_find(c->web, o->link);

    if (l != NULL) {
        webcover_original_missing(c, l, o->item);
    }
}

static void set_absent(struct core *c, struct link_original *o, bool is_absent)
{
    struct original_absence absence = {.sample = o->sample};
    char hex[2 * sizeof absence + 1];
    struct weblink *l;

    if (o->is_absent == is_absent) {
        return;
    }
    o->is_absent = is_absent;
    l = weblinks_find(c->web, o->link);
    if (l == NULL) {
        return;
    }
    if (is_absent) {
        memcpy(absence.copy, o->row.copy, INDEX_HASH);
        hex_encode(&absence, sizeof absence, hex);
        json_object_set_new(l->absent, o->item, json_string(hex));
    } else {
        json_object_del(l->absent, o->item);
    }
    l->has_new_pins = true;
    timer_start(c->web->tick, 0);
}

/* Whether p2ptui itself is changing the files, as in a revert. */
static bool is_being_changed(struct core *c, const struct link_original *o)
{
    return local_copies_lock_holder(c, o->row.copy, COPYLOCK_FILES) != NULL;
}

/* Act on the result of a check. Returns the time at which the original must be
 * checked again, or INT64_MAX. */
static int64_t apply_result(struct core *c, struct link_original *o)
{
    const struct index_row *row = index_find(c->index, &o->row);
    const bool is_on_other_disk =
        o->presence == ORIGINAL_MISSING && row != NULL && row->is_unmounted;

    switch (is_on_other_disk ? ORIGINAL_UNKNOWN : o->presence) {
    case ORIGINAL_REPLACED:
        end_link(c, o);
        return INT64_MAX;
    case ORIGINAL_HERE:
        set_absent(c, o, false);
        o->is_recent = true;
        o->missing_since_ms = 0;
        return INT64_MAX;
    case ORIGINAL_UNKNOWN:
        set_absent(c, o, needs_same_files(o));
        o->missing_since_ms = 0;
        return INT64_MAX;
    case ORIGINAL_MISSING:
    case ORIGINAL_MOVED:
        break;
    }
    if (is_being_changed(c, o)) {
        o->missing_since_ms = 0;
        return o->checked_ms + MISSING_MS;
    }
    set_absent(c, o, true);
    if (o->missing_since_ms == 0) {
        o->missing_since_ms = o->checked_ms;
    }
    if (o->checked_ms < o->missing_since_ms + MISSING_MS) {
        return o->missing_since_ms + MISSING_MS;
    }
    o->is_recent = false;
    if (o->presence == ORIGINAL_MISSING) {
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

void link_originals_start(struct link_originals *all)
{
    all->is_starting = true;
    timer_start(all->soon, 0);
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
