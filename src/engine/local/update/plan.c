/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/plan.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/guard.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/trash.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"

enum { KEY = ITEM_COPY_KEY + 1, EXTENSION_MAX = 32, KEPT_TRIES = 10000 };

struct execution {
    struct plan_top home, trash;
    const char *date;
    struct buf done, steps; /* `steps` count only when all are done */
};

/* ---- Renames: all give -1 with errno ------------------------------------ */

/* With `swaps` the two change places, and neither name is ever free. */
static int move(int from_dir, const char *from, int to_dir, const char *to,
                bool swaps)
{
    int old = beneath_open_parent(from_dir, from, false, &from);
    int new = old < 0 ? -1 : beneath_open_parent(to_dir, to, true, &to);
    int rv = new < 0 ? -1
             : swaps ? renameat2(old, from, new, to, RENAME_EXCHANGE)
                     : beneath_rename(old, from, new, to);

    fd_close(new);
    fd_close(old);
    return rv;
}

static int remove_directory(int dir, const char *path)
{
    int parent = beneath_open_parent(dir, path, false, &path);
    int rv = parent < 0 ? -1 : unlinkat(parent, path, AT_REMOVEDIR);

    fd_close(parent);
    return rv;
}

char *plan_label_path(const char *path, bool is_directory, const char *label,
                      int number)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    char mark[64];
    size_t stem, room;

    if (is_directory || dot == NULL || dot == name ||
        strlen(dot) > EXTENSION_MAX) {
        dot = name + strlen(name);
    }
    if (number > 1) {
        snprintf(mark, sizeof mark, " (%s %d)", label, number);
    } else {
        snprintf(mark, sizeof mark, " (%s)", label);
    }
    room = NAME_MAX - strlen(mark) - strlen(dot);
    stem = (size_t)(dot - name) < room ? (size_t)(dot - name) : room;
    while (stem > 1 && (name[stem] & 0xc0) == 0x80) { /* inside a character */
        stem--;
    }
    return mem_printf("%.*s%s%s", (int)(name + stem - path), path, mark, dot);
}

char *plan_move_aside(int dir, const char *path, bool is_directory,
                      const char *word, const char *date)
{
    char *label = mem_printf("%s %s", word, date), *to = NULL;
    int number = EEXIST;

    for (int i = 1; i < KEPT_TRIES && to == NULL && number == EEXIST; i++) {
        to = plan_label_path(path, is_directory, label, i);
        if (move(dir, path, dir, to, false) < 0) {
            number = errno;
            mem_set_string(&to, NULL);
        }
    }
    free(label);
    errno = number;
    return to;
}

/* Give what the user has at `path` another name. */
static int keep(struct execution *r, const char *path, bool is_directory)
{
    char *to = plan_move_aside(r->home.fd, path, is_directory, PLAN_KEPT_WORD,
                               r->date);

    if (to == NULL) {
        return -1;
    }
    planfile_pack(&r->done,
                  &(struct plan_step){.action = PLAN_KEPT, .from = to});
    free(to);
    return 0;
}

/* Whatever still stands at `path`, or in place of one of its directories, is
 * the user's. */
static int clear_way(struct execution *r, const char *path)
{
    char *part = mem_strdup(path), *slash;
    struct stat status;
    int rv;

    while ((rv = beneath_stat(r->home.fd, part, &status)) < 0 &&
           (errno == ENOTDIR || errno == ELOOP) &&
           (slash = strrchr(part, '/')) != NULL) {
        *slash = '\0';
    }
    rv = rv == 0           ? keep(r, part, S_ISDIR(status.st_mode))
         : errno == ENOENT ? 0
                           : -1;
    free(part);
    return rv;
}

/* ---- Steps: 1 when done, 0 when its file is gone, or -1 with errno ------- */

static int remove_old(const struct execution *r, const struct plan_step *s)
{
    struct storage_stamp now;
    int state =
        planfile_examine(&r->home, s->old.path, &s->old, STAMP_PROVEN, &now);
    char *path, *slash;

    if (state == PLANFILE_FITS && s->old.is_directory) {
        (void)remove_directory(r->home.fd, s->old.path);
    } else if (state < 0 || (state == PLANFILE_FITS &&
                             move(r->home.fd, s->old.path, r->trash.fd,
                                  s->old.path, false) < 0 &&
                             errno != EEXIST)) {
        return -1;
    }
    path = mem_strdup(s->old.path);
    while ((slash = strrchr(path, '/')) != NULL && slash > path + s->stays) {
        *slash = '\0';
        if (remove_directory(r->home.fd, path) < 0 && errno != ENOENT) {
            break;
        }
    }
    free(path);
    return 1;
}

/* Where a file cannot be changed it stays as it is, as at a download. */
static void set_attributes(const struct execution *r, const struct plan_step *s,
                           struct storage_stamp *stamp)
{
    const struct timespec times[] = {{.tv_nsec = UTIME_OMIT},
                                     {.tv_sec = (time_t)s->new.mtime}};
    struct stat status;
    int fd = beneath_open_file(r->home.fd, s->new.path, O_RDONLY, &status);

    if (fd >= 0 && s->sets_mode) {
        attributes_set_executable(fd, s->new.is_executable);
    }
    if (fd >= 0 && s->sets_date) {
        (void)futimens(fd, times);
    }
    if (fd >= 0 && fstat(fd, &status) == 0) {
        storage_make_stamp(&status, stamp);
        stamp->ctime_ns = r->home.has_ctimes ? stamp->ctime_ns : 0;
    }
    fd_close(fd);
}

static int adjust(const struct execution *r, struct plan_step *s,
                  enum storage_likeness enough)
{
    struct storage_stamp now;
    int state = planfile_examine(&r->home, s->new.path, &s->new, enough, &now);

    if (state != PLANFILE_FITS) {
        return state < 0 ? -1 : 0;
    }
    if (s->sets_date || s->sets_mode) {
        set_attributes(r, s, &now);
    }
    s->new.stamp = now;
    return 1;
}

/* Without an exchange the name is free between two renames. What the trash
 * cannot take goes back, since the staging may be deleted. */
static int replace(const struct execution *r, int dir,
                   const struct plan_step *s)
{
    const char *path = s->new.path;
    int number;

    if (move(dir, s->from, r->home.fd, path, true) < 0) {
        return move(r->home.fd, path, r->trash.fd, path, false) < 0
                   ? -1
                   : move(dir, s->from, r->home.fd, path, false);
    }
    if ((s->action == PLAN_MOVE && dir == r->home.fd) || /* the two swap */
        move(dir, s->from, r->trash.fd, path, false) == 0) {
        return 0;
    }
    number = errno;
    (void)move(dir, s->from, r->home.fd, path, true);
    errno = number;
    return -1;
}

static bool is_in_trash(const struct execution *r, const char *path)
{
    struct stat status;

    return beneath_stat(r->trash.fd, path, &status) == 0;
}

static bool is_replaceable(const struct execution *r, const struct plan_step *s)
{
    struct storage_stamp now;
    struct stat status;

    return s->replaces_any
               ? beneath_stat(r->home.fd, s->new.path, &status) == 0 &&
                     S_ISREG(status.st_mode)
               : planfile_examine(&r->home, s->new.path, &s->old, STAMP_PROVEN,
                                  &now) == PLANFILE_FITS;
}

/* Once the trash has the old file, another at its path is the user's. */
static int place(struct execution *r, struct plan_step *s)
{
    const char *path = s->new.path;
    const bool is_aside = s->action == PLAN_MOVE && is_in_trash(r, s->from);
    const bool is_direct = s->action == PLAN_MOVE && !is_aside;
    const bool replaces =
        (s->replaces_any || s->old.path != NULL) && !is_in_trash(r, path);
    const struct plan_top *top = is_aside ? &r->trash : &r->home;
    struct storage_stamp now;
    int source = planfile_examine(
        top, s->from, &s->new, is_direct ? STAMP_PROVEN : STAMP_CHANGED, &now);
    int rv;

    if (source == PLANFILE_FITS) {
        s->new.stamp = now;
        if (replaces && is_replaceable(r, s)) {
            return replace(r, top->fd, s) < 0 ? -1
                                              : adjust(r, s, STAMP_CHANGED);
        }
    }
    /* A crash came right after the exchange. */
    if (source == PLANFILE_OTHER && replaces && !is_direct &&
        move(top->fd, s->from, r->trash.fd, path, false) < 0) {
        return -1;
    }
    /* It is there after a crash, or when the user has the same. */
    rv = source < 0 ? -1 : adjust(r, s, STAMP_CHANGED);
    if (rv != 0 || source != PLANFILE_FITS) {
        return rv;
    }
    return clear_way(r, path) < 0 ||
                   move(top->fd, s->from, r->home.fd, path, false) < 0
               ? -1
               : adjust(r, s, STAMP_CHANGED);
}

static int make(struct execution *r, struct plan_step *s)
{
    int rv = adjust(r, s, STAMP_PROVEN);

    if (rv != 0) {
        return rv;
    }
    return clear_way(r, s->new.path) < 0 ||
                   extras_make_one(r->home.fd, s->new.path, s->new.link) < 0
               ? -1
               : 1;
}

/* ---- Plans -------------------------------------------------------------- */

static const char *path_of(const struct plan_step *s)
{
    return s->new.path != NULL ? s->new.path : s->old.path;
}

static int run_step(struct execution *r, struct plan_step *s)
{
    return s->action == PLAN_LEAVE    ? 1
           : s->action == PLAN_REMOVE ? remove_old(r, s)
           : s->action == PLAN_ADJUST ? adjust(r, s, STAMP_PROVEN)
           : s->action == PLAN_MAKE   ? make(r, s)
                                      : place(r, s);
}

/* Before the first step, while all is where the user has set its attributes. */
static void pass_attributes(const struct execution *r, struct unpack steps)
{
    const int home = r->home.fd;
    struct plan_step s;

    for (struct unpack u = steps; planfile_unpack(&u, &s);) {
        if (s.old.path != NULL) {
            attributes_make_parents(home, s.old.path, r->trash.fd, s.old.path);
        }
        if (s.action == PLAN_MOVE) {
            attributes_make_parents(home, s.from, home, s.new.path);
        }
    }
    while (planfile_unpack(&steps, &s)) {
        if (s.action == PLAN_PLACE) {
            attributes_prepare(home, s.from, home, s.new.path,
                               s.new.is_executable,
                               s.old.path != NULL &&
                                   s.old.is_executable == s.new.is_executable);
        }
    }
}

static int run_steps(struct execution *r, const char *home, struct unpack u,
                     struct err *e)
{
    struct plan_step s;

    while (planfile_unpack(&u, &s)) {
        int rv = run_step(r, &s);

        /* The user has taken the name between the look and the rename. */
        if (rv < 0 && (errno == EEXIST || errno == ENOTDIR)) {
            rv = run_step(r, &s);
        }
        if (rv < 0) {
            return err_set_errno(e, errno, _("cannot update %s/%s"), home,
                                 path_of(&s));
        }
        if (rv > 0) {
            planfile_pack(&r->steps, &s);
        }
    }
    return 0;
}

/* Neighbours share their directories; those that are gone need no sync. */
static int sync_steps(int dir, const char *top, struct unpack u, struct err *e)
{
    const char *before = "";
    struct plan_step s;
    int rv;

    while (planfile_unpack(&u, &s)) {
        if (beneath_sync_parents(dir, path_of(&s), before) < 0 &&
            errno != ENOTDIR && errno != ELOOP) {
            return err_set_errno(e, errno, _("cannot sync %s"), top);
        }
        before = path_of(&s);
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
    /* Without the row, the files are known again by their content. */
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

/* If the item is there, its disk is not away: the user has deleted the trash.
 */
static bool has_item(int home, struct unpack u)
{
    struct plan_step s;
    struct stat status;
    char *top;
    bool result;

    if (home < 0 || !planfile_unpack(&u, &s)) {
        return false;
    }
    top = mem_strndup(path_of(&s), strcspn(path_of(&s), "/"));
    result = beneath_stat(home, top, &status) == 0;
    free(top);
    return result;
}

static int carry_out(struct profiledb *db, const uint8_t *copy,
                     const struct buf *plan, struct err *e)
{
    struct unpack u = {buf_head(plan), buf_length(plan), false};
    const char *home = unpack_text(&u), *trash = unpack_text(&u);
    struct execution r = {.date = unpack_text(&u)};
    int rv;

    r.home.fd = open(home, O_PATH | O_DIRECTORY | O_CLOEXEC);
    r.home.has_ctimes = r.trash.has_ctimes = guard_works(home);
    r.trash.fd = r.home.fd < 0 ? -1 : trash_open(trash, home);
    if (r.trash.fd < 0 && has_item(r.home.fd, u) && fd_make_dirs(trash) == 0) {
        r.trash.fd = trash_open(trash, home);
    }
    buf_init(&r.done, PACK_MAX);
    buf_init(&r.steps, PACK_MAX);
    rv = r.trash.fd < 0 ? err_set_errno(e, errno, _("cannot open %s"),
                                        r.home.fd < 0 ? home : trash)
                        : load(db, copy, ITEM_PLAN_DONE, &r.done, e);
    if (rv == 0) {
        pass_attributes(&r, u);
        rv = run_steps(&r, home, u, e);
        rv = rv == 0 ? sync_steps(r.trash.fd, trash, u, e) : rv;
        rv = rv == 0 ? sync_steps(r.home.fd, home, u, e) : rv;
        rv = rv == 0
                 ? buf_append(&r.done, buf_head(&r.steps), buf_length(&r.steps))
                 : rv;
        save(db, copy, ITEM_PLAN_DONE, &r.done);
    }
    if (rv == 0) {
        save(db, copy, ITEM_PLAN, NULL);
        rv = profiledb_flush(db, e); /* before an empty trash goes */
    }
    if (rv == 0) {
        trash_settle(db, trash);
    }
    buf_close(&r.done);
    buf_close(&r.steps);
    fd_close(r.trash.fd);
    fd_close(r.home.fd);
    return rv;
}

int plan_run(struct profiledb *db, const struct item_record *old,
             const struct buf *steps, struct err *e)
{
    char date[TRASH_DATE_MAX], *trash;
    uint8_t copy[ITEM_COPY_KEY];
    struct buf plan;
    int rv;

    item_copy_key(old, copy);
    trash_lock();
    rv = trash_make(db, old, date, &trash, e);
    buf_init(&plan, PACK_MAX);
    pack_text(&plan, old->directory);
    pack_text(&plan, trash);
    pack_text(&plan, date);
    rv = rv == 0 ? buf_append(&plan, buf_head(steps), buf_length(steps)) : rv;
    if (rv == 0) {
        trash_note_roots(db, old, trash, steps);
        save(db, copy, ITEM_PLAN, &plan);
        rv = profiledb_flush(db, e);
    }
    rv = rv == 0 ? carry_out(db, copy, &plan, e) : rv;
    trash_unlock();
    buf_close(&plan);
    free(trash);
    return rv;
}

static int resume(struct profiledb *db, const uint8_t *copy, struct err *e)
{
    struct buf plan;
    int rv;

    buf_init(&plan, PACK_MAX);
    trash_lock();
    rv = load(db, copy, ITEM_PLAN, &plan, e);
    if (rv == 0 && buf_length(&plan) > 0) {
        rv = carry_out(db, copy, &plan, e);
    }
    trash_unlock();
    buf_close(&plan);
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
