/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/trash.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <time.h>
#include <unistd.h>

#include "crypto/random.h"
#include "crypto/sha256.h"
#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/removal.h"
#include "engine/local/update/planfile.h"
#include "msgq/rows.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum {
    DAY_S = 86400,
    AWAY_S = 30 * DAY_S, /* then a disk does not come back */
    COPY_STEP = 1 << 30,
    ROOTS_PREFIX = 17, /* bytes of the key that are the item's */
    ROOTS_KEY = ROOTS_PREFIX + SHA256_SIZE,
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static atomic_uint keep_days = 30;
static atomic_bool is_yielding;

/* The directory of one update. */
struct bin {
    char *place, *home, *group, *name;
    int64_t time_ms;
    uint64_t bytes;
};

struct bins {
    struct bin *all; /* oldest first */
    size_t count, last;
};

void trash_set_days(unsigned days)
{
    atomic_store(&keep_days, days);
}

void trash_set_yielding(bool lets_oldest_go)
{
    atomic_store(&is_yielding, lets_oldest_go);
}

void trash_lock(void)
{
    if (pthread_mutex_trylock(&lock) != 0) {
        disk_step_aside();
        pthread_mutex_lock(&lock);
        disk_step_back();
    }
}

void trash_unlock(void)
{
    pthread_mutex_unlock(&lock);
}

/* ---- Rows --------------------------------------------------------------- */

static void save(struct profiledb *db, const struct bin *b)
{
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, b->home);
    pack_text(&value, b->group);
    pack_text(&value, b->name);
    pack_number(&value, (uint64_t)b->time_ms);
    pack_number(&value, b->bytes);
    profiledb_put(db, PROFILEDB_TRASH, b->place, strlen(b->place),
                  buf_head(&value), buf_length(&value));
    buf_close(&value);
}

static void add_row(void *arg, const struct profiledb_row *row)
{
    struct unpack u = {row->value, row->size, false};
    struct bins *list = arg;
    struct bin *b;

    if (row->is_damaged) {
        return;
    }
    if ((list->count & (list->count + 1)) == 0) {
        list->all = mem_resize(list->all, 2 * list->count + 1, sizeof *b);
    }
    b = &list->all[list->count++];
    b->place = mem_strdup((const char *)row->key);
    b->home = mem_strdup(unpack_text(&u));
    b->group = mem_strdup(unpack_text(&u));
    b->name = mem_strdup(unpack_text(&u));
    b->time_ms = (int64_t)unpack_number(&u);
    b->bytes = unpack_number(&u);
}

static int by_time(const void *a, const void *b)
{
    const struct bin *x = a, *y = b;

    return (x->time_ms > y->time_ms) - (x->time_ms < y->time_ms);
}

static struct bins load(struct profiledb *db, const char *prefix)
{
    struct bins list = {0};

    (void)profiledb_each(db, PROFILEDB_TRASH, prefix, strlen(prefix), add_row,
                         &list);
    if (list.count > 1) {
        qsort(list.all, list.count, sizeof *list.all, by_time);
    }
    return list;
}

static void free_bins(struct bins list)
{
    for (size_t i = 0; i < list.count; i++) {
        free(list.all[i].place);
        free(list.all[i].home);
        free(list.all[i].group);
        free(list.all[i].name);
    }
    free(list.all);
}

/* What follows `top` in a path at or below it: "" or "/...". Else NULL. */
static const char *below(const char *path, const char *top)
{
    size_t length = strlen(top);

    while (length > 0 && top[length - 1] == '/') {
        length--;
    }
    return strncmp(path, top, length) == 0 &&
                   (path[length] == '/' || path[length] == '\0')
               ? path + length
               : NULL;
}

static int64_t until(const struct bin *b)
{
    return b->time_ms / 1000 + (int64_t)atomic_load(&keep_days) * DAY_S;
}

/* ---- Roots -------------------------------------------------------------- */

struct roots_walk {
    const struct listing *listing;
    trash_root_cb found;
    void *arg;
};

static void roots_key(const char *group, const char *name, const char *place,
                      uint8_t out[ROOTS_KEY])
{
    char *item = mem_join(group, name);

    out[0] = 't'; /* no enum item_part */
    sha256_digest(item, strlen(item), out + 1);
    sha256_digest(place, strlen(place), out + ROOTS_PREFIX);
    free(item);
}

void trash_note_roots(struct profiledb *db, const struct item_record *r,
                      const char *place, const struct buf *steps)
{
    struct unpack u = {buf_head(steps), buf_length(steps), false};
    uint8_t key[ROOTS_KEY];
    struct plan_step s;
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, r->listing.group);
    pack_text(&value, r->listing.by);
    pack_text(&value, place);
    while (planfile_unpack(&u, &s)) {
        if (s.old.path != NULL && s.old.size > 0) {
            pack_bytes(&value, s.old.root, sizeof s.old.root);
            pack_text(&value, s.old.path);
        }
    }
    roots_key(r->group, r->name, place, key);
    profiledb_put(db, PROFILEDB_COPIES, key, sizeof key, buf_head(&value),
                  buf_length(&value));
    buf_close(&value);
}

static void visit_roots(void *walk, const struct profiledb_row *row)
{
    const struct roots_walk *w = walk;
    struct unpack u = {row->value, row->is_damaged ? 0 : row->size, false};
    const char *group = unpack_text(&u), *by = unpack_text(&u);
    const char *place = unpack_text(&u);

    if (!text_equal(group, w->listing->group) ||
        !text_equal(by, w->listing->by)) {
        return;
    }
    while (u.left > 0 && !u.has_failed) {
        size_t size;
        const uint8_t *root = unpack_bytes(&u, &size);
        const char *path = unpack_text(&u);

        if (!u.has_failed && size == SHA256_SIZE) {
            w->found(w->arg, root, place, path);
        }
    }
}

void trash_each_root(struct profiledb *db, const struct item_record *r,
                     trash_root_cb found, void *arg)
{
    uint8_t key[ROOTS_KEY];

    roots_key(r->group, r->name, "", key);
    (void)profiledb_each(db, PROFILEDB_COPIES, key, ROOTS_PREFIX, visit_roots,
                         &(struct roots_walk){&r->listing, found, arg});
}

/* ---- Directories -------------------------------------------------------- */

/* A rename between two mounts fails before it looks for its file. */
static bool is_one_disk(const char *a, const char *b)
{
    char *from = mem_printf("%s/" EXCLUSION_TRASH "-probe", a);
    char *to = mem_printf("%s/" EXCLUSION_TRASH "-probe", b);
    struct stat x, y;
    bool result = stat(a, &x) == 0 && stat(b, &y) == 0 &&
                  x.st_dev == y.st_dev && access(from, F_OK) < 0 &&
                  rename(from, to) < 0 && errno != EXDEV;

    free(from);
    free(to);
    return result;
}

int trash_open(const char *place, const char *home)
{
    const char *rest = below(place, home);
    int dir, fd;

    if (rest == NULL || below(rest, "/" EXCLUSION_TRASH) == NULL) {
        errno = ENODEV;
        return is_one_disk(place, home)
                   ? open(place, O_PATH | O_DIRECTORY | O_CLOEXEC)
                   : -1;
    }
    dir = open(home, O_PATH | O_DIRECTORY | O_CLOEXEC);
    fd = dir < 0 ? -1 : beneath_open(dir, rest + 1, O_PATH | O_DIRECTORY, 0);
    fd_close(dir);
    return fd;
}

int trash_make(struct profiledb *db, const struct item_record *r,
               char date[TRASH_DATE_MAX], char **place, struct err *e)
{
    bool is_near = is_one_disk(profiledb_dir(db), r->directory);
    const char *base = is_near ? profiledb_dir(db) : r->directory;
    char *top = mem_printf("%s/%s", base, is_near ? "trash" : EXCLUSION_TRASH);
    time_t now = (time_t)clock_wall();
    struct stat status;
    struct tm local;
    uint32_t random;
    int rv;

    if (localtime_r(&now, &local) == NULL ||
        strftime(date, TRASH_DATE_MAX, "%Y-%m-%d", &local) == 0) {
        date[0] = '\0';
    }
    random_fill(&random, sizeof random);
    *place = mem_printf("%s/%s-%08x", top, date, (unsigned)random);
    if ((mkdir(top, 0700) < 0 && errno != EEXIST) || lstat(top, &status) < 0) {
        rv = err_from_errno(errno);
    } else if (!S_ISDIR(status.st_mode)) {
        rv = P2P_EEXIST;
    } else {
        rv = mkdir(*place, 0700) < 0 ? err_from_errno(errno) : fd_sync_dir(top);
    }
    rv = rv == 0 ? fd_sync_dir(base) : rv;
    if (rv == 0) {
        save(db, &(struct bin){*place, r->directory, r->group, r->name,
                               clock_wall_ms(), 0});
    } else {
        (void)err_set(e, rv, _("cannot make the trash %s: %s"), top,
                      err_text(rv));
    }
    free(top);
    return rv;
}

/* The bytes below `path`, which is "" or "/...". Its files go to `out`; without
 * that, empty directories are deleted. */
static uint64_t walk(const struct bin *b, int parent, const char *name,
                     const char *path, struct rows *out)
{
    int fd =
        openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
    const struct dirent *d;
    struct stat status;
    uint64_t bytes = 0;

    while (dir != NULL && (d = readdir(dir)) != NULL) {
        char *one;

        if (strcmp(d->d_name, ".") == 0 || strcmp(d->d_name, "..") == 0 ||
            fstatat(fd, d->d_name, &status, AT_SYMLINK_NOFOLLOW) < 0) {
            continue;
        }
        one = mem_printf("%s/%s", path, d->d_name);
        bytes += S_ISDIR(status.st_mode) ? walk(b, fd, d->d_name, one, out)
                                         : (uint64_t)status.st_size;
        if (!S_ISDIR(status.st_mode) && out != NULL) {
            *(struct row_trash *)rows_add(out) =
                (struct row_trash){.group = mem_strdup(b->group),
                                   .name = mem_strdup(b->name),
                                   .path = mem_printf("%s%s", b->home, one),
                                   .place = mem_printf("%s%s", b->place, one),
                                   .size = (uint64_t)status.st_size,
                                   .time = b->time_ms / 1000,
                                   .until = until(b)};
        }
        free(one);
    }
    if (dir != NULL) {
        closedir(dir);
    } else {
        fd_close(fd);
    }
    if (out == NULL && *path != '\0') {
        (void)unlinkat(parent, name, AT_REMOVEDIR);
    }
    return bytes;
}

static void forget(struct profiledb *db, struct bin *b)
{
    char *top = mem_strdup(b->place);
    uint8_t key[ROOTS_KEY];

    roots_key(b->group, b->name, b->place, key);
    profiledb_delete(db, PROFILEDB_COPIES, key, sizeof key);
    profiledb_delete(db, PROFILEDB_TRASH, b->place, strlen(b->place));
    b->bytes = 0;
    *strrchr(top, '/') = '\0';
    (void)rmdir(top);
    free(top);
}

/* The user may have deleted some of it. */
static void count(struct profiledb *db, struct bin *b)
{
    uint64_t bytes = walk(b, AT_FDCWD, b->place, "", NULL);

    if (bytes != b->bytes) {
        b->bytes = bytes;
        save(db, b);
    }
}

void trash_settle(struct profiledb *db, const char *place)
{
    struct bins list = load(db, place);

    if (list.count == 1) {
        count(db, list.all);
        if (rmdir(place) == 0) {
            forget(db, list.all);
        }
    }
    free_bins(list);
}

static void note_plan(void *arg, const struct profiledb_row *row)
{
    struct unpack u = {row->value, row->size, false};
    const char **place = arg;

    (void)unpack_text(&u);
    if (*place != NULL && text_equal(unpack_text(&u), *place)) {
        *place = NULL;
    }
}

/* An interrupted plan still needs its directory. */
static void delete_bin(struct profiledb *db, struct bin *b)
{
    bool is_here = access(b->place, F_OK) == 0;
    const char *place = b->place;

    if (profiledb_each(db, PROFILEDB_PLANS, "", 0, note_plan, (void *)&place) <
            0 ||
        place == NULL) {
        return;
    }
    removal_delete_scratch(b->place);
    if (is_here ? access(b->place, F_OK) < 0
                : clock_wall() > until(b) + AWAY_S) {
        forget(db, b);
    } else {
        count(db, b);
    }
}

/* ---- Room and time ------------------------------------------------------ */

uint64_t trash_size(struct profiledb *db, const char *directory)
{
    struct bins list = load(db, "");
    uint64_t sum = 0;

    for (size_t i = 0; i < list.count; i++) {
        sum += below(list.all[i].home, directory) ? list.all[i].bytes : 0;
    }
    free_bins(list);
    return sum;
}

uint64_t trash_make_room(struct profiledb *db, const char *directory,
                         const char *disk, uint64_t bytes)
{
    uint64_t freed = 0, left = 0;
    struct bins list;
    struct stat x, y;

    trash_lock();
    list = load(db, "");
    for (struct bin *b = list.all; b < list.all + list.count; b++) {
        if (directory != NULL ? below(b->home, directory) == NULL
                              : stat(disk, &x) < 0 || stat(b->place, &y) < 0 ||
                                    x.st_dev != y.st_dev) {
            continue;
        }
        if (freed < bytes && atomic_load(&is_yielding)) {
            freed += b->bytes;
            delete_bin(db, b);
            freed -= freed < b->bytes ? freed : b->bytes;
        }
        left += b->bytes;
    }
    trash_unlock();
    free_bins(list);
    return left;
}

void trash_expire(struct profiledb *db)
{
    struct bins list;

    trash_lock();
    list = load(db, "");
    for (size_t i = 0; i < list.count && !disk_is_ending(); i++) {
        if (clock_wall() >= until(&list.all[i])) {
            delete_bin(db, &list.all[i]);
        } else if (access(list.all[i].place, F_OK) < 0) {
            count(db, &list.all[i]);
        }
    }
    trash_unlock();
    free_bins(list);
}

/* ---- Commands ----------------------------------------------------------- */

static int by_path(const void *a, const void *b)
{
    const struct row_trash *x = a, *y = b;

    return strcmp(x->path, y->path);
}

void trash_list(struct profiledb *db, struct rows *out)
{
    struct bins list;

    trash_expire(db);
    trash_lock();
    list = load(db, "");
    rows_init(out, ROWS_TRASH);
    for (size_t i = list.count; i-- > 0;) {
        struct bin *b = &list.all[i];
        size_t first = out->count;

        count(db, b);
        (void)walk(b, AT_FDCWD, b->place, "", out);
        if (out->count > first) {
            qsort(rows_at(out, first), out->count - first,
                  sizeof(struct row_trash), by_path);
        }
    }
    trash_unlock();
    free_bins(list);
}

int trash_copy(const char *from, int dir, const char *name)
{
    struct stat status;
    int old = open(from, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
    int new =
        old < 0 || fstat(old, &status) < 0
            ? -1
            : openat(dir, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    ssize_t size = new < 0 ? -1 : 1;
    int number;

    while (size > 0) {
        size = sendfile(new, old, NULL, COPY_STEP);
    }
    if (size == 0) {
        attributes_copy(old, new);
        (void)futimens(new,
                       (struct timespec[]){status.st_atim, status.st_mtim});
        size = fsync(new);
    }
    number = errno;
    if (size < 0 && new >= 0) {
        (void)unlinkat(dir, name, 0);
    }
    fd_close(new);
    fd_close(old);
    errno = number;
    return (int)size;
}

/* Those above `place` have the attributes that they had in the copy. */
static int restore_parents(const char *place, int dir, const char *path,
                           const char **name)
{
    size_t cut = strlen(place);
    char *top;
    int bin;

    for (const char *at = path; at != NULL; at = strchr(at + 1, '/')) {
        while (cut > 0 && place[--cut] != '/') {
        }
    }
    top = mem_strndup(place, cut);
    bin = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    attributes_make_parents(bin, place + cut + 1, dir, path);
    fd_close(bin);
    free(top);
    return beneath_open_parent(dir, path, true, name);
}

/* Links are followed only in `top`, the part of the path that was typed or is
 * the item's directory. */
static int bring_back(const char *place, const char *top, const char *path,
                      struct err *e)
{
    int dir = fd_make_dirs(top) < 0 ? -1 : open(top, O_PATH | O_CLOEXEC);
    const char *name;
    int parent = dir < 0 ? -1 : restore_parents(place, dir, path, &name);
    int rv = parent < 0 ? -1 : beneath_rename(AT_FDCWD, place, parent, name);

    if (rv < 0 && parent >= 0 && errno == EXDEV) {
        rv = trash_copy(place, parent, name);
    }
    rv = rv == 0 ? beneath_sync_parents(dir, path, "") : rv;
    if (rv < 0 && errno == EEXIST) {
        rv = err_set(e, P2P_EEXIST,
                     _("%s/%s exists already; name another place behind it"),
                     top, path);
    } else if (rv < 0) {
        rv = err_set_errno(e, errno, _("cannot put %s/%s back"), top, path);
    } else if ((rv = fd_sync_dir(top)) == 0) {
        (void)unlink(place); /* of a copy */
    }
    fd_close(parent);
    fd_close(dir);
    return rv;
}

/* Rows come newest first, so the search goes on where the last one ended. */
static size_t home_length(struct bins *list, const struct row_trash *row)
{
    for (size_t n = 0; n < list->count; n++) {
        if (below(row->place, list->all[list->last].place) != NULL) {
            return strlen(list->all[list->last].home);
        }
        list->last = (list->last > 0 ? list->last : list->count) - 1;
    }
    return 0;
}

static int restore_row(struct bins *list, const struct row_trash *row,
                       const char *to, const char *rest, struct err *e)
{
    char *path =
        to != NULL ? mem_printf("%s%s", to, rest) : mem_strdup(row->path);
    size_t cut =
        to != NULL ? (size_t)(strrchr(to, '/') - to) : home_length(list, row);
    int rv;

    path[cut] = '\0';
    rv = bring_back(row->place, cut > 0 ? path : "/", path + cut + 1, e);
    free(path);
    return rv;
}

/* As with mv, a directory that exists takes it under its old name. */
static char *destination(const char *path, const char *to)
{
    struct stat status;

    return to[strlen(to) - 1] == '/' ||
                   (stat(to, &status) == 0 && S_ISDIR(status.st_mode))
               ? mem_printf("%.*s%s", (int)(below(to, to) - to), to,
                            strrchr(path, '/'))
               : mem_strdup(to);
}

/* Could `typed` be `path` as a terminal shows it, or as a keyboard gives it? */
static bool is_spelled(const char *path, const char *typed)
{
    char *shown = text_safe_string(path);
    bool result =
        strcmp(shown, typed) == 0 || spelling_is_equivalent(path, typed);

    free(shown);
    return result;
}

/* The only file that is meant, else `typed`, which is taken over. */
static char *respell(const struct rows *rows, char *typed)
{
    const char *found = NULL;

    for (size_t i = 0; i < rows->count; i++) {
        const struct row_trash *row = rows_at(rows, i);

        if (below(row->path, typed) != NULL) {
            return typed;
        }
        if (is_spelled(row->path, typed)) {
            if (found != NULL && strcmp(found, row->path) != 0) {
                return typed;
            }
            found = row->path;
        }
    }
    if (found != NULL) {
        mem_set_string(&typed, found);
    }
    return typed;
}

/* A relative path starts at the current directory, not at the item. */
static int refuse_unknown(const struct rows *rows, const char *path,
                          struct err *e)
{
    const char *name = strrchr(path, '/');

    for (size_t i = 0; name != NULL && i < rows->count; i++) {
        const struct row_trash *row = rows_at(rows, i);

        if (is_spelled(strrchr(row->path, '/'), name)) {
            return err_set(e, P2P_ENOENT,
                           _("%s is not in the trash, but %s is"), path,
                           row->path);
        }
    }
    return err_set(e, P2P_ENOENT, _("%s is not in the trash"), path);
}

int trash_restore(struct profiledb *db, const char *path, const char *to,
                  char **where, struct err *e)
{
    char *typed = mem_strndup(path, (size_t)(below(path, path) - path));
    char *target;
    struct map *seen = map_new();
    struct bins list = load(db, "");
    struct rows rows;
    int rv = 0;

    trash_list(db, &rows);
    typed = respell(&rows, typed);
    target = to != NULL && *typed != '\0' ? destination(typed, to) : NULL;
    *where = mem_strdup(target);
    trash_lock();
    for (size_t i = 0; i < rows.count && *typed != '\0'; i++) {
        struct row_trash *row = rows_at(&rows, i);
        const char *rest = below(row->path, typed);
        int one;

        rest = strcmp(row->place, typed) == 0 ? "" : rest;
        if (rest == NULL || map_put_text(seen, row->path, row) != NULL) {
            continue;
        }
        if (*where == NULL) {
            *where = mem_strdup(*rest == '\0' ? row->path : typed);
        }
        one = restore_row(&list, row, target, rest, rv == 0 ? e : NULL);
        rv = rv == 0 ? one : rv;
    }
    for (size_t i = 0; i < list.count; i++) {
        count(db, &list.all[i]);
    }
    trash_unlock();
    if (map_count(seen) == 0) {
        rv = refuse_unknown(&rows, path, e);
    }
    rows_close(&rows);
    free_bins(list);
    map_free(seen, NULL);
    free(target);
    free(typed);
    return rv;
}
