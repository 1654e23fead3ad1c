/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/plan.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/copyowner.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/move.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/open_writers.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/place.h"
#include "engine/local/update/plan_trash.h"
#include "engine/local/update/planfile.h"
#include "engine/local/trash/trash.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum { KEY = ITEM_COPY_KEY + 1 };

/* The state of one run of a plan. */
struct execution {
    /* Descriptors of the directory that contains the item, of the plan's trash
     * directory, and of "/". */
    int home, trash, root;
    /* The item's folder, held open so that renaming it cannot split the update
     * between two directories. -1 if the plan replaces the folder itself. */
    int top;
    char *name; /* "NAME/" as in the steps; NULL if `top` is not open */
    /* The set of databases whose steps are skipped, because they were used
     * since the plan was made; or NULL. */
    struct map *changed;
    /* Of the deferred PLAN_KEEP steps: old path -> new path. */
    struct map *deferred;
    bool has_ctimes, has_item, has_server;
    const char *date;
    /* `done` has the steps that count as carried out. Those of this run collect
     * in `steps`, and are added only when all have run and are synced. */
    struct buf done, steps;
    /* The directories of the last move, which the next one mostly shares. */
    struct beneath_cache source, target;
    struct plan_step previous; /* the step that ran last; or zeros */
};

/* ---- Renames: all give -1 with errno ------------------------------------ */

static struct move_path at_home(const struct execution *r, const char *path)
{
    if (path[0] == '/') {
        return (struct move_path){r->root, path + 1};
    }
    return r->name != NULL && strncmp(path, r->name, strlen(r->name)) == 0
               ? (struct move_path){r->top, path + strlen(r->name)}
               : (struct move_path){r->home, path};
}

static struct move_path in_trash(const struct execution *r, const char *path)
{
    return (struct move_path){r->trash, path};
}

static struct move_path through(struct beneath_cache *cache,
                                struct move_path at)
{
    at.dir = beneath_cache_enter(cache, at.dir, &at.path);
    return at;
}

/* `other` may be NULL. */
static bool has_same_parent(const char *path, const char *other)
{
    const char *slash = strrchr(path, '/');
    const size_t length = slash != NULL ? (size_t)(slash - path) + 1 : 0;

    return other != NULL && strncmp(path, other, length) == 0 &&
           strchr(other + length, '/') == NULL;
}

static int examine(const struct execution *r, struct move_path at,
                   const struct planfile *f, enum storage_likeness enough,
                   struct storage_stamp *now)
{
    return planfile_examine(&(struct plan_top){at.dir, r->has_ctimes, NULL},
                            at.path, f, enough, now);
}

static int stat_at(struct move_path at, struct stat *status)
{
    return beneath_stat(at.dir, at.path, status);
}

static bool exists(struct move_path at)
{
    struct stat status;

    return stat_at(at, &status) == 0;
}

static bool is_in_use(struct move_path at)
{
    return open_writers_is_active(at.dir, at.path);
}

static int remove_directory(struct move_path at)
{
    int parent = beneath_open_parent(at.dir, at.path, false, &at.path);
    int rv = parent < 0 ? -1 : unlinkat(parent, at.path, AT_REMOVEDIR);

    fd_close(parent);
    return rv;
}

/* Rename `path` to `kept`, and record that. Returns 1 if `successor`, which may
 * be NULL, has taken its place, and 0 if the name is free. An open database
 * fails with EBUSY, since its program finds the journals by their names. */
static int keep_as(struct execution *r, const char *path, const char *kept,
                   const struct move_successor *successor)
{
    const struct move_path from = at_home(r, path), to = at_home(r, kept);
    bool is_replaced;

    if (sidecar_has_database(from.dir, from.path) &&
        open_writers_find(from.dir, from.path) == OPEN_WRITERS_EXISTS) {
        errno = EBUSY;
        return -1;
    }
    attributes_make_parents(from.dir, from.path, to.dir, to.path);
    is_replaced = successor != NULL && !r->has_server &&
                  move_displace(from, to, successor) == 0;
    if (!is_replaced && move_file(from, to) < 0) {
        return -1;
    }
    planfile_pack(&r->done,
                  &(struct plan_step){.action = PLAN_KEPT, .from = kept});
    return beneath_sync_parents(to.dir, to.path, from.path) < 0 ? -1
                                                                : is_replaced;
}

/* The name to try for `path` in the attempt `number`, from 1 on; free(). */
static char *choose_kept_path(const struct execution *r, const char *path,
                              bool is_directory, int number)
{
    const char *planned = map_get_text(r->deferred, path);

    return planned != NULL && number == 1
               ? mem_strdup(planned)
               : plan_kept_path(path, is_directory, r->date, number);
}

/* Move the user's file or directory at `path` aside, to an unused "my changes"
 * name. Returns as keep_as() does. */
static int keep(struct execution *r, const char *path, bool is_directory,
                const struct move_successor *successor)
{
    int rv = -1, number = EEXIST;

    for (int i = 1; i < PLAN_NAME_TRIES && rv < 0 &&
                    (number == EEXIST || number == ENOTDIR);
         i++) {
        char *kept = choose_kept_path(r, path, is_directory, i);

        rv = keep_as(r, path, kept, is_directory ? NULL : successor);
        number = errno;
        free(kept);
    }
    errno = number;
    return rv;
}

/* A crash in move_displace() may have left the file that was moved aside from
 * `path` at `from` as well. Delete that name. */
static void finish_keeping(const struct execution *r, const char *path,
                           struct move_path from)
{
    bool is_taken = true;

    for (int i = 1; i < PLAN_NAME_TRIES && is_taken; i++) {
        char *kept = choose_kept_path(r, path, false, i);

        is_taken = exists(at_home(r, kept));
        if (is_taken) {
            move_finish(from, at_home(r, kept));
        }
        free(kept);
    }
}

/* Make way for a new entry at `path`. Whatever is still there, or in place of
 * one of its directories, is the user's, and is moved aside. Returns as
 * keep_as() does. */
static int clear_way(struct execution *r, const char *path,
                     const struct move_successor *successor)
{
    char *part = mem_strdup(path), *slash;
    struct stat status;
    int rv;

    while ((rv = stat_at(at_home(r, part), &status)) < 0 &&
           (errno == ENOTDIR || errno == ELOOP) &&
           (slash = strrchr(part, '/')) != NULL) {
        *slash = '\0';
        successor = NULL;
    }
    rv = rv == 0           ? keep(r, part, S_ISDIR(status.st_mode), successor)
         : errno == ENOENT ? 0
                           : -1;
    free(part);
    return rv;
}

/* ---- Steps: 1 when done, 0 when its file is gone, or -1 with errno ------- */

/* Run a PLAN_KEEP step. The step counts as done if the database is at its new
 * name already, since any file at the old names then belongs to the new
 * version. */
static int keep_member(struct execution *r, const struct plan_step *s)
{
    const struct move_path from = at_home(r, s->old.path),
                           to = at_home(r, s->from);
    char *database = mem_strndup(s->from, sidecar_stem(s->from));
    const bool is_done = exists(to) || exists(at_home(r, database));

    free(database);
    if (s->is_deferred) {
        free(map_put_text(r->deferred, s->old.path, mem_strdup(s->from)));
        return 1;
    }
    move_finish(from, to);
    return is_done || !exists(from) ||
                   keep_as(r, s->old.path, s->from, NULL) == 0
               ? 1
               : -1;
}

/* Whether a PLAN_REMOVE step has nothing to do: its file has moved away, and
 * the previous step has deleted the same directories if they were empty. */
static bool is_removed(struct execution *r, const struct plan_step *s)
{
    const struct move_path at = at_home(r, s->old.path);
    struct stat status;

    return r->previous.action == PLAN_REMOVE && r->previous.stays == s->stays &&
           has_same_parent(s->old.path, r->previous.old.path) &&
           beneath_stat_next(&r->source, at.dir, at.path, &status) < 0 &&
           errno == ENOENT;
}

static int move_to_trash(const struct execution *r, const char *path)
{
    attributes_make_parents(r->home, path, r->trash, path);
    return move_file(at_home(r, path), in_trash(r, path));
}

/* Run a PLAN_REMOVE step. A file that a program is writing to counts as
 * changed, and stays. */
static int remove_old(const struct execution *r, const struct plan_step *s)
{
    const struct move_path old = at_home(r, s->old.path),
                           bin = in_trash(r, s->old.path);
    struct storage_stamp now;
    int state = examine(r, old, &s->old, STAMP_PROVEN, &now);
    char *path, *slash;

    if (state == PLANFILE_FITS && s->old.is_directory) {
        (void)remove_directory(old);
    } else if (state == PLANFILE_FITS && exists(bin)) {
        move_finish(old, bin);
    } else if (state < 0 || (state == PLANFILE_FITS && !is_in_use(old) &&
                             move_to_trash(r, s->old.path) < 0)) {
        return -1;
    }
    path = mem_strdup(s->old.path);
    while ((slash = strrchr(path, '/')) != NULL && slash > path + s->stays) {
        *slash = '\0';
        if (remove_directory(at_home(r, path)) < 0 && errno != ENOENT) {
            break;
        }
    }
    free(path);
    return 1;
}

/* Set the mode and date of the step's new file. As in a download, it is no
 * error if the disk refuses. */
static void set_attributes(const struct execution *r, const struct plan_step *s,
                           struct storage_stamp *stamp)
{
    const struct timespec times[] = {{.tv_nsec = UTIME_OMIT},
                                     {.tv_sec = (time_t)s->new.mtime}};
    const struct move_path at = at_home(r, s->new.path);
    struct stat status;
    int fd = beneath_open_file(at.dir, at.path, O_RDONLY, &status);

    if (fd >= 0 && s->sets_mode) {
        attributes_set_executable(fd, s->new.is_executable);
    }
    if (fd >= 0 && s->sets_date) {
        (void)futimens(fd, times);
    }
    if (fd >= 0 && fstat(fd, &status) == 0) {
        storage_make_stamp(&status, stamp);
        stamp->ctime_ns = r->has_ctimes ? stamp->ctime_ns : 0;
    }
    fd_close(fd);
}

static int adjust(const struct execution *r, struct plan_step *s,
                  enum storage_likeness enough)
{
    const struct move_path at = at_home(r, s->new.path);
    struct storage_stamp now;
    int state = examine(r, at, &s->new, enough, &now);

    if (state != PLANFILE_FITS) {
        return state < 0 ? -1 : 0;
    }
    if (s->sets_date || s->sets_mode) {
        if (move_break_link(at) < 0) {
            return errno == EBUSY ? 0 : -1; /* in use: it counts as edited */
        }
        set_attributes(r, s, &now);
    }
    s->new.stamp = now;
    return 1;
}

/* Put `from` in place of the old file, which goes to the trash. The two are
 * exchanged atomically if the disk can; otherwise the name is briefly unused.
 * If the trash then cannot take the old file, the exchange is undone, since the
 * staging, where that file now lies, may be deleted. */
static int replace(const struct execution *r, struct move_path from,
                   const struct plan_step *s)
{
    const struct move_path to = at_home(r, s->new.path),
                           bin = in_trash(r, s->new.path);
    int number;

    if (move_exchange(from, to) < 0) {
        return move_file(to, bin) < 0 ? -1 : move_file(from, to);
    }
    if ((s->action == PLAN_MOVE && from.dir != r->trash) || /* the two swap */
        move_file(from, bin) == 0) {
        return 0;
    }
    number = errno;
    (void)move_exchange(from, to);
    errno = number;
    return -1;
}

static bool is_replaceable(const struct execution *r, const struct plan_step *s)
{
    const struct move_path old = at_home(r, s->new.path);
    struct storage_stamp now;
    struct stat status;

    return (s->replaces_any
                ? stat_at(old, &status) == 0 && S_ISREG(status.st_mode)
                : examine(r, old, &s->old, STAMP_PROVEN, &now) ==
                      PLANFILE_FITS) &&
           !is_in_use(old);
}

/* Run a PLAN_PLACE or PLAN_MOVE step. If the trash has the old file already,
 * then any other file at its path is the user's. */
static int place(struct execution *r, struct plan_step *s)
{
    const struct move_path to = at_home(r, s->new.path),
                           bin = in_trash(r, s->new.path);
    const bool is_aside =
        s->action == PLAN_MOVE && exists(in_trash(r, s->from));
    const bool is_direct = s->action == PLAN_MOVE && !is_aside;
    const bool has_old = (s->replaces_any || s->old.path != NULL) &&
                         map_get_text(r->deferred, s->new.path) == NULL;
    const bool replaces = has_old && !exists(bin);
    const struct move_path from =
        is_aside ? in_trash(r, s->from) : at_home(r, s->from);
    struct storage_stamp now;
    int source = examine(r, from, &s->new,
                         is_direct ? STAMP_PROVEN : STAMP_CHANGED, &now);
    int rv;

    if (source == PLANFILE_FITS) {
        s->new.stamp = now;
        if (replaces && is_replaceable(r, s)) {
            return replace(r, from, s) < 0 ? -1 : adjust(r, s, STAMP_CHANGED);
        }
        if (has_old) {
            move_finish(to, bin);
        }
    }
    if (source == PLANFILE_OTHER) {
        finish_keeping(r, s->new.path, from);
    }
    /* A crash came right after the exchange, so `from` is the old file. */
    if (source == PLANFILE_OTHER && has_old && !is_direct && exists(from)) {
        move_finish(from, bin);
        if (replaces && move_file(from, bin) < 0) {
            return -1;
        }
    }
    /* The new file may be in place already: after a crash, or if the user has
     * the same content there. */
    rv = source < 0 ? -1 : adjust(r, s, STAMP_CHANGED);
    if (rv != 0 || source != PLANFILE_FITS) {
        return rv;
    }
    rv = clear_way(r, s->new.path, &(struct move_successor){.file = from});
    return rv < 0 || (rv == 0 && move_file(from, to) < 0)
               ? -1
               : adjust(r, s, STAMP_CHANGED);
}

/* Whether the step only gives a file a free name in the folder. */
static bool is_plain_move(const struct execution *r, const struct plan_step *s)
{
    return s->action == PLAN_MOVE && s->old.path == NULL && !s->replaces_any &&
           !s->sets_date && !s->sets_mode && r->has_ctimes && r->name != NULL;
}

/* Run such a step with three system calls, since a renamed directory has one
 * for each file. Returns false if the file is not in its new place afterwards;
 * place() then deals with it. */
static bool move_quickly(struct execution *r, struct plan_step *s)
{
    const struct move_path from = through(&r->source, at_home(r, s->from)),
                           to = through(&r->target, at_home(r, s->new.path));
    struct planfile source = s->new;
    struct storage_stamp now;

    source.path = from.path;
    if (strchr(from.path, '/') != NULL || strchr(to.path, '/') != NULL ||
        !planfile_has_stamp(&(struct plan_top){from.dir, true, NULL}, &source,
                            &now) ||
        beneath_rename(from.dir, from.path, to.dir, to.path) < 0 ||
        examine(r, to, &s->new, STAMP_CHANGED, &now) != PLANFILE_FITS) {
        return false;
    }
    s->new.stamp = now;
    return true;
}

/* Any other step may move or delete the cached directories. */
static void close_caches(struct execution *r)
{
    beneath_cache_close(&r->source);
    beneath_cache_close(&r->target);
}

/* The trash gets a copy of the old link, so that its name is never free. */
static int replace_link(const struct execution *r, const struct plan_step *s)
{
    if (extras_make_one(r->trash, s->old.path, s->old.link) < 0 &&
        errno != EEXIST) {
        return -1;
    }
    return move_retarget_link(at_home(r, s->new.path), s->old.link,
                              s->new.link) < 0
               ? -1
               : 1;
}

static int make(struct execution *r, struct plan_step *s)
{
    const struct move_path to = at_home(r, s->new.path);
    const struct move_successor link = {.link = s->new.link};
    int rv = adjust(r, s, STAMP_PROVEN);

    if (rv != 0) {
        return rv;
    }
    if (s->old.link != NULL && extras_is_link(to.dir, to.path, s->old.link)) {
        return replace_link(r, s);
    }
    rv = clear_way(r, s->new.path, s->new.link != NULL ? &link : NULL);
    return rv < 0 || (rv == 0 &&
                      extras_make_one(to.dir, to.path, s->new.link) < 0)
               ? -1
               : 1;
}

/* ---- Plans -------------------------------------------------------------- */

static const char *path_of(const struct plan_step *s)
{
    return s->new.path != NULL ? s->new.path : s->old.path;
}

static bool has_stem(const struct map *stems, const char *path)
{
    return stems != NULL && path != NULL &&
           map_get(stems, path, sidecar_stem(path)) != NULL;
}

static bool is_of_database(const struct map *stems, const struct plan_step *s)
{
    return has_stem(stems, s->old.path) || has_stem(stems, s->new.path) ||
           (s->action == PLAN_MOVE && has_stem(stems, s->from));
}

static void note_fitting(const struct execution *r, struct map *known,
                         const struct planfile *f)
{
    struct storage_stamp now;

    if (has_stem(r->changed, f->path) &&
        examine(r, at_home(r, f->path), f, STAMP_ASSUMED, &now) ==
            PLANFILE_FITS) {
        (void)map_put_text(known, f->path, known);
    }
}

static bool is_as_planned(const struct execution *r, const struct map *known,
                          const char *stem)
{
    static const char *const suffixes[] = {"", "-wal", "-journal"};
    bool is = true;

    for (size_t i = 0; is && i < sizeof suffixes / sizeof suffixes[0]; i++) {
        char *path = mem_printf("%s%s", stem, suffixes[i]);
        struct stat status;

        is = stat_at(at_home(r, path), &status) < 0 || status.st_size == 0 ||
             map_get_text(known, path) != NULL;
        free(path);
    }
    return is;
}

/* A program may have used a database since the plan was made. Collect such
 * databases in r->changed, which leaves their steps to the next plan. */
static void find_changed_databases(struct execution *r, struct unpack steps)
{
    struct map *known = map_new();
    size_t cursor = 0, size;
    struct plan_step s;
    const void *key;

    r->changed = map_new();
    for (struct unpack u = steps; planfile_unpack(&u, &s);) {
        const struct move_path at = at_home(r, path_of(&s));

        if (sidecar_has_database(at.dir, at.path)) {
            (void)map_put(r->changed, path_of(&s), sidecar_stem(path_of(&s)),
                          r);
        }
    }
    while (planfile_unpack(&steps, &s)) {
        if (s.action == PLAN_KEEP) { /* moved aside in any state */
            (void)map_remove_text(r->changed, s.old.path);
        }
        note_fitting(r, known, &s.old);
        note_fitting(r, known, &s.new);
    }
    while (map_next(r->changed, &cursor, &key, &size) != NULL) {
        char *stem = mem_strndup(key, size);

        if (is_as_planned(r, known, stem)) {
            (void)map_remove_text(r->changed, stem);
        }
        free(stem);
    }
    map_free(known, NULL);
}

/* Whether the disk itself, and not only its cache, has something at `path`. */
static bool is_on_disk(struct execution *r, const char *path)
{
    const struct move_path at = at_home(r, path);

    return r->has_server ? beneath_revalidate(at.dir, at.path)
                         : exists(through(&r->target, at));
}

static int run_step(struct execution *r, struct plan_step *s)
{
    /* An earlier step may have moved another spelling of the name away. */
    if (r->has_server && (s->action == PLAN_PLACE || s->action == PLAN_MOVE ||
                          s->action == PLAN_MAKE)) {
        (void)is_on_disk(r, s->new.path);
    }
    if (is_of_database(r->changed, s)) {
        return 0;
    }
    if (is_plain_move(r, s) && move_quickly(r, s)) {
        return 1;
    }
    if (s->action == PLAN_REMOVE && is_removed(r, s)) {
        return 1;
    }
    close_caches(r);
    return s->action == PLAN_LEAVE    ? 1
           : s->action == PLAN_KEEP   ? keep_member(r, s)
           : s->action == PLAN_REMOVE ? remove_old(r, s)
           : s->action == PLAN_ADJUST ? adjust(r, s, STAMP_PROVEN)
           : s->action == PLAN_MAKE   ? make(r, s)
                                      : place(r, s);
}

/* Pass the attributes of old files and directories on to their successors. This
 * comes before the first step, while everything is still at the path where the
 * user has set them. */
static int pass_attributes(const struct execution *r, const char *home,
                           struct unpack steps, struct err *e)
{
    struct plan_step s, moved = {0};

    for (struct unpack u = steps; planfile_unpack(&u, &s);) {
        if (s.old.path != NULL && s.action != PLAN_REMOVE) {
            attributes_make_parents(r->home, s.old.path, r->trash, s.old.path);
        }
        if (s.action == PLAN_MOVE &&
            !(has_same_parent(s.from, moved.from) &&
              has_same_parent(s.new.path, moved.new.path))) {
            const struct move_path from = at_home(r, s.from),
                                   to = at_home(r, s.new.path);

            attributes_make_parents(from.dir, from.path, to.dir, to.path);
            moved = s;
        }
    }
    while (planfile_unpack(&steps, &s)) {
        if (s.action == PLAN_PLACE) {
            const struct move_path from = at_home(r, s.from),
                                   to = at_home(r, s.new.path);

            /* A file from the trash may have other hard links. */
            if (move_break_link(from) < 0) {
                return err_set_errno(e, errno, _("cannot update %s/%s"), home,
                                     s.new.path);
            }
            attributes_prepare(from.dir, from.path, to.dir, to.path,
                               s.new.is_executable,
                               s.old.path != NULL &&
                                   s.old.is_executable == s.new.is_executable);
            if (s.is_private) {
                attributes_make_private(from.dir, from.path);
            }
        }
    }
    return 0;
}

static int run_steps(struct execution *r, const char *home, struct unpack u,
                     struct err *e)
{
    struct plan_step s;

    while (planfile_unpack(&u, &s)) {
        int rv = run_step(r, &s);

        /* The user has taken the name between our check and the rename. */
        if (rv < 0 && (errno == EEXIST || errno == ENOTDIR)) {
            rv = run_step(r, &s);
        }
        if (rv < 0) {
            return err_set_errno(e, errno, _("cannot update %s/%s"), home,
                                 path_of(&s));
        }
        if (rv > 0) {
            planfile_pack(&r->steps, &s);
            r->previous = s;
        }
    }
    return 0;
}

/* A step counts as done only if its file exists after all steps have run. The
 * update treats any other file as missing, and gets it again. */
static void confirm_steps(struct execution *r)
{
    struct unpack u = {buf_head(&r->steps), buf_length(&r->steps), false};
    struct plan_step s;

    while (planfile_unpack(&u, &s)) {
        if (s.new.path == NULL || is_on_disk(r, s.new.path)) {
            planfile_pack(&r->done, &s);
        }
    }
    close_caches(r);
}

/* Sync the directories of all steps. Consecutive steps mostly share their
 * directories, which are then synced once; those that are gone need no sync. */
static int sync_steps(const struct execution *r,
                      struct move_path (*locate)(const struct execution *r,
                                                 const char *path),
                      const char *top, struct unpack u, struct err *e)
{
    const char *before = "";
    struct plan_step s;
    int rv;

    while (planfile_unpack(&u, &s)) {
        const struct move_path at = locate(r, path_of(&s));

        if (beneath_sync_parents(at.dir, at.path, before) < 0 &&
            errno != ENOTDIR && errno != ELOOP) {
            return err_set_errno(e, errno, _("cannot sync %s"), top);
        }
        before = at.path;
    }
    if (locate == at_home && r->name != NULL && fd_sync_open_dir(r->top) < 0) {
        return err_set_errno(e, errno, _("cannot sync %s"), top);
    }
    rv = fd_sync_dir(top);
    return rv < 0 ? err_set(e, rv, _("cannot sync %s"), top) : 0;
}

static int load(struct profiledb *db, const uint8_t *copy, char row,
                struct buf *out, struct err *e)
{
    uint8_t key[KEY], *value = NULL;
    size_t size;
    int rv;

    memcpy(key, copy, ITEM_COPY_KEY);
    key[ITEM_COPY_KEY] = (uint8_t)row;
    rv = profiledb_get(db, PROFILEDB_PLANS, key, KEY, &value, &size);
    rv = rv == 0 ? buf_append(out, value, size) : rv;
    free(value);
    /* A missing or damaged row is no error: the files are then recognised by
     * their content. */
    return rv == 0 || rv == P2P_ENOENT || rv == P2P_EVERIFY
               ? 0
               : err_set(e, rv, _("cannot read %s"), "profile.db");
}

static void save(struct profiledb *db, const uint8_t *copy, char row,
                 const struct buf *value)
{
    uint8_t key[KEY];

    memcpy(key, copy, ITEM_COPY_KEY);
    key[ITEM_COPY_KEY] = (uint8_t)row;
    if (value != NULL) {
        profiledb_put(db, PROFILEDB_PLANS, key, KEY, buf_head(value),
                      buf_length(value));
    } else {
        profiledb_delete(db, PROFILEDB_PLANS, key, KEY);
    }
}

bool plan_was_begun(struct profiledb *db, const struct item_record *old)
{
    struct index_row row;

    itemrow_of(old, &row);
    return item_base_has_plan(db, &row);
}

int plan_load_done(struct profiledb *db, const struct item_record *old,
                   struct buf *out, struct err *e)
{
    uint8_t copy[ITEM_COPY_KEY];

    item_copy_key(old, copy);
    return load(db, copy, ITEM_PLAN_DONE, out, e);
}

void plan_save_done(struct profiledb *db, const struct item_record *old,
                    const struct buf *steps)
{
    uint8_t copy[ITEM_COPY_KEY];

    item_copy_key(old, copy);
    save(db, copy, ITEM_PLAN_DONE,
         steps != NULL && buf_length(steps) > 0 ? steps : NULL);
}

static void close_place(const struct execution *r)
{
    map_free(r->changed, NULL);
    map_free(r->deferred, free);
    free(r->name);
    fd_close(r->top);
    fd_close(r->home);
}

/* Open the item's directory and folder for the steps in `u`. `present` is the
 * folder's present name, or NULL for the name in the steps. Returns P2P_ENOENT
 * if the folder is missing. Call close_place() whatever the result. */
static int open_place(struct execution *r, const char *home,
                      const char *present, struct unpack u, struct err *e)
{
    bool replaces_top = false;
    char *name = NULL;
    struct plan_step s;
    int rv = 0;

    *r =
        (struct execution){.home = open(home, O_PATH | O_DIRECTORY | O_CLOEXEC),
                           .top = -1,
                           .deferred = map_new()};
    if (r->home < 0) {
        return err_set_errno(e, errno, _("cannot open %s"), home);
    }
    while (planfile_unpack(&u, &s)) {
        replaces_top |= strchr(path_of(&s), '/') == NULL;
        name = name != NULL
                   ? name
                   : mem_strndup(path_of(&s), strcspn(path_of(&s), "/"));
    }
    if (name == NULL) {
        return 0;
    }
    present = present != NULL && !replaces_top ? present : name;
    r->has_ctimes = guard_works_at(home, present);
    r->has_item = exists((struct move_path){r->home, present});
    r->top = replaces_top
                 ? -1
                 : beneath_open(r->home, present, O_RDONLY | O_DIRECTORY, 0);
    if (r->top >= 0) {
        r->name = mem_printf("%s/", name);
    } else if (!replaces_top && errno != ENOTDIR && errno != ELOOP) {
        rv = err_set_errno(e, errno, _("cannot open %s/%s"), home, present);
    }
    r->has_server = mounts_has_server(r->top >= 0 ? r->top : r->home);
    free(name);
    return rv;
}

static int carry_out(struct profiledb *db, const uint8_t *copy,
                     struct execution *r, const struct buf *plan, struct err *e)
{
    struct unpack u = {buf_head(plan), buf_length(plan), false};
    const char *home = unpack_text(&u), *trash = unpack_text(&u);
    int rv;

    r->date = unpack_text(&u);
    r->trash = trash_open(trash, home);
    /* If the item is there, its disk is mounted. So the user has deleted the
     * trash directory, and it can be created again. */
    if (r->trash < 0 && r->has_item && fd_make_dirs(trash) == 0) {
        r->trash = trash_open(trash, home);
    }
    buf_init(&r->done, PACK_MAX);
    buf_init(&r->steps, PACK_MAX);
    rv = r->trash < 0 ? err_set_errno(e, errno, _("cannot open %s"), trash)
                      : load(db, copy, ITEM_PLAN_DONE, &r->done, e);
    if (rv == 0) {
        r->root = open("/", O_PATH | O_DIRECTORY | O_CLOEXEC);
        rv = pass_attributes(r, home, u, e);
        rv = rv == 0 ? run_steps(r, home, u, e) : rv;
        close_caches(r);
        fd_close(r->root);
        rv = rv == 0 ? sync_steps(r, in_trash, trash, u, e) : rv;
        rv = rv == 0 ? sync_steps(r, at_home, home, u, e) : rv;
        if (rv == 0) {
            confirm_steps(r);
        }
        save(db, copy, ITEM_PLAN_DONE, &r->done);
    }
    if (rv == 0) {
        trash_seal(db, trash);
        save(db, copy, ITEM_PLAN, NULL);
        /* Commit before trash_settle() deletes an empty trash directory, which
         * the stored plan would still name. */
        rv = profiledb_flush(db, e);
    }
    if (rv == 0) {
        trash_settle(db, trash);
    }
    buf_close(&r->done);
    buf_close(&r->steps);
    fd_close(r->trash);
    return rv;
}

int plan_run(struct profiledb *db, const struct item_record *old,
             const struct buf *steps, struct err *e)
{
    char date[TRASH_DATE_MAX], *trash = NULL;
    struct keylock lock;
    struct execution r;
    uint8_t copy[ITEM_COPY_KEY];
    struct buf plan;
    int rv;

    item_copy_key(old, copy);
    /* This is no assertion, because a copy whose record could not be read at
     * first may be opened later, while a command holds its lock. */
    if (!copyowner_may_write(copy)) {
        return err_set(e, P2P_EBUSY,
                       _("%s is being reverted or updated already"), old->name);
    }
    trash_lock(&lock, old->directory, old->name);
    trash_today(date);
    rv = open_place(&r, old->directory, NULL,
                    (struct unpack){buf_head(steps), buf_length(steps), false},
                    e);
    rv = rv == 0 ? trash_make(db, old, &trash, e) : rv;
    buf_init(&plan, PACK_MAX);
    pack_text(&plan, old->directory);
    pack_text(&plan, trash);
    pack_text(&plan, date);
    rv = rv == 0 ? buf_append(&plan, buf_head(steps), buf_length(steps)) : rv;
    if (rv == 0) {
        plan_trash_record(db, old, trash, steps);
        save(db, copy, ITEM_PLAN, &plan);
        rv = profiledb_flush(db, e);
    }
    rv = rv == 0 ? carry_out(db, copy, &r, &plan, e) : rv;
    keylock_release(&lock);
    close_place(&r);
    buf_close(&plan);
    free(trash);
    return rv;
}

/* Run a stored plan again. If its folder is missing, the plan stays stored
 * until the folder is back or another plan replaces it. */
static int continue_plan(struct profiledb *db, const uint8_t *copy,
                         const struct buf *plan, struct err *e)
{
    struct unpack u = {buf_head(plan), buf_length(plan), false};
    const char *home = unpack_text(&u);
    struct item_record *base = NULL;
    struct err why = {0};
    struct execution r;
    int rv;

    (void)unpack_text(&u);
    (void)unpack_text(&u);
    /* If the folder was renamed, the base has its new name. */
    (void)item_base_load(db, copy, &base);
    rv = open_place(&r, home, base != NULL ? base->file_name : NULL, u, &why);
    item_record_free(base);
    if (rv == 0 && r.name != NULL) {
        char *top = mem_join(home, r.name);

        rv = place_check_mounted(db, top, &why);
        free(top);
    }
    if (rv == 0) {
        find_changed_databases(&r, u);
        rv = carry_out(db, copy, &r, plan, e);
    } else {
        rv = rv == P2P_ENOENT && r.home >= 0 ? 0
                                             : err_set(e, rv, "%s", why.text);
    }
    close_place(&r);
    return rv;
}

/* Which lock to take depends on the plan's trash directory. So the plan is read
 * before locking, and again afterwards, since it may have been finished or
 * replaced during the wait. */
static int resume(struct profiledb *db, const uint8_t *copy, struct err *e)
{
    struct keylock lock;
    struct buf seen, plan;
    int rv;

    buf_init(&seen, PACK_MAX);
    buf_init(&plan, PACK_MAX);
    rv = load(db, copy, ITEM_PLAN, &seen, e);
    if (rv == 0 && buf_length(&seen) > 0) {
        struct unpack u = {buf_head(&seen), buf_length(&seen), false};

        (void)unpack_text(&u);
        trash_lock_place(&lock, db, unpack_text(&u));
        rv = load(db, copy, ITEM_PLAN, &plan, e);
        if (rv == 0 && buf_length(&plan) == buf_length(&seen) &&
            memcmp(buf_head(&plan), buf_head(&seen), buf_length(&plan)) == 0) {
            rv = continue_plan(db, copy, &plan, e);
        }
        keylock_release(&lock);
    }
    buf_close(&plan);
    buf_close(&seen);
    return rv;
}

int plan_resume(struct profiledb *db, const struct item_record *old,
                struct err *e)
{
    uint8_t copy[ITEM_COPY_KEY];

    item_copy_key(old, copy);
    return resume(db, copy, e);
}

static void resume_row(void *db, const struct profiledb_row *row)
{
    struct err e = {0};

    if (row->key_size == KEY && row->key[ITEM_COPY_KEY] == ITEM_PLAN &&
        resume(db, row->key, &e) < 0) {
        log_warn("update", "%s", e.text);
    }
}

void plan_resume_all(struct profiledb *db)
{
    (void)profiledb_each(db, PROFILEDB_PLANS, "", 0, resume_row, db);
}

bool plan_rescue_exchanged(struct profiledb *db, const struct item_record *r,
                           const char *path)
{
    uint8_t copy[ITEM_COPY_KEY];
    bool is_copied = false;
    struct buf plan;

    item_copy_key(r, copy);
    buf_init(&plan, PACK_MAX);
    if (load(db, copy, ITEM_PLAN, &plan, NULL) == 0 && buf_length(&plan) > 0) {
        struct unpack u = {buf_head(&plan), buf_length(&plan), false};
        const char *home = unpack_text(&u), *trash = unpack_text(&u);

        (void)unpack_text(&u);
        is_copied = plan_trash_rescue(db, home, trash, u, path);
    }
    buf_close(&plan);
    return is_copied;
}
