/* SPDX-License-Identifier: MIT */
/* trash_bin: the rows, locks and directories of the bins; declared in trash.h
 * and trash_internal.h. */
#include "config.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "crypto/random.h"
#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/trash/trash.h"
#include "engine/local/trash/trash_clock.h"
#include "engine/local/trash/trash_internal.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { RACE_TRIES = 16 /* retries in races with the jobs of other copies */ };

static atomic_bool has_archives; /* a hint, which saves reading all rows */

/* ---- Rows --------------------------------------------------------------- */

void trash_save_bin(struct profiledb *db, const struct bin *b)
{
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, b->home);
    pack_text(&value, b->group);
    pack_text(&value, b->name);
    pack_number(&value, (uint64_t)b->time_ms);
    pack_number(&value, b->bytes);
    pack_number(&value, b->archived);
    pack_number(&value, b->disk_size);
    pack_number(&value, b->spared);
    pack_text(&value, b->top);
    pack_number(&value, b->is_confirmed);
    if (b->archived > 0) {
        atomic_store(&has_archives, true);
    }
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
    b->archived = unpack_number(&u);
    b->disk_size = unpack_number(&u);
    b->spared = unpack_number(&u);
    b->top = mem_strdup(unpack_text(&u));
    b->is_confirmed = unpack_number(&u) != 0;
    if (b->archived > 0) {
        atomic_store(&has_archives, true);
    }
}

static int by_time(const void *a, const void *b)
{
    const struct bin *x = a, *y = b;

    return (x->time_ms > y->time_ms) - (x->time_ms < y->time_ms);
}

struct bins trash_load(struct profiledb *db, const char *prefix)
{
    struct bins list = {0};

    (void)profiledb_each(db, PROFILEDB_TRASH, prefix, strlen(prefix), add_row,
                         &list);
    if (list.count > 1) {
        qsort(list.all, list.count, sizeof *list.all, by_time);
    }
    return list;
}

static void close_bin(const struct bin *b)
{
    free(b->place);
    free(b->home);
    free(b->group);
    free(b->name);
    free(b->top);
}

void trash_free_bins(struct bins list)
{
    for (size_t i = 0; i < list.count; i++) {
        close_bin(&list.all[i]);
    }
    free(list.all);
}

const char *trash_below(const char *path, const char *top)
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

/* Reads only the database. A copy that has no row at its path may have moved.
 */
static bool concerns(struct profiledb *db, const struct bin *b,
                     const char *path)
{
    struct trash_proof *p = trash_proof_load(db, b->group, b->name, b->place);
    uint8_t key[INDEX_HASH];
    char *name = trash_proof_find_copy(p, b->name, key);
    char *copy = name != NULL ? mem_join(b->home, name) : mem_strdup(b->home);
    const bool may_have_moved =
        name != NULL &&
        profiledb_get(db, PROFILEDB_ITEMS, key, sizeof key, NULL, NULL) < 0;
    const bool is_related = trash_below(path, copy) != NULL ||
                            trash_below(copy, path) != NULL ||
                            trash_below(path, b->place) != NULL;
    char *top = b->top != NULL ? mem_join(b->home, b->top) : NULL;
    const bool is_named = top != NULL && trash_below(path, top) != NULL;

    free(top);
    free(copy);
    free(name);
    trash_proof_free(p);
    return may_have_moved || is_related || is_named;
}

struct bins trash_load_near(struct profiledb *db, const char *path)
{
    struct bins list = trash_load(db, "");
    size_t count = 0;

    for (struct bin *b = list.all; b < list.all + list.count; b++) {
        if (*path != '\0' ? concerns(db, b, path)
                          : diskping_answers(b->place, DISKPING_SPIN_UP)) {
            list.all[count++] = *b;
        } else {
            close_bin(b);
        }
    }
    list.count = count;
    return list;
}

/* ---- Locks -------------------------------------------------------------- */

void trash_lock(struct keylock *l, const char *home, const char *name)
{
    char *path = mem_join(home, name);
    uint8_t key[SHA256_SIZE];

    sha256_digest(path, strlen(path), key);
    free(path);
    keylock_take(l, key);
}

void trash_lock_place(struct keylock *l, struct profiledb *db,
                      const char *place)
{
    struct bins list = trash_load(db, place);

    if (list.count == 1) {
        trash_lock(l, list.all->home, list.all->name);
    } else {
        trash_lock(l, place, "");
    }
    trash_free_bins(list);
}

bool trash_lock_bin(struct keylock *l, struct profiledb *db, struct bin *b)
{
    struct bins now;
    bool has_moved;

    trash_lock(l, b->home, b->name);
    now = trash_load(db, b->place);
    if (now.count != 1) {
        keylock_release(l);
        trash_free_bins(now);
        return false;
    }
    has_moved = strcmp(b->home, now.all->home) != 0;
    mem_set_string(&b->home, now.all->home);
    b->is_confirmed = now.all->is_confirmed;
    b->bytes = now.all->bytes;
    b->archived = now.all->archived;
    b->disk_size = now.all->disk_size;
    b->spared = now.all->spared;
    mem_set_string(&b->top, now.all->top);
    trash_free_bins(now);
    if (has_moved) {
        keylock_release(l);
        return trash_lock_bin(l, db, b);
    }
    return true;
}

/* ---- Directories -------------------------------------------------------- */

/* Whether files can be renamed from directory `a` to `b`. The probe renames a
 * file that does not exist: between two mounts, that fails with EXDEV before
 * the file is looked up. */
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
    const char *rest = trash_below(place, home);
    int dir, fd;

    if (rest == NULL || strstr(rest, "/" EXCLUSION_TRASH) == NULL) {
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

void trash_today(char date[TRASH_DATE_MAX])
{
    const time_t now = (time_t)clock_wall();
    struct tm local;

    if (clock_localtime(&now, &local) == NULL ||
        strftime(date, TRASH_DATE_MAX, "%Y-%m-%d", &local) == 0) {
        date[0] = '\0';
    }
}

static int make_place(const char *top, const char *place)
{
    struct stat status;

    if ((mkdir(top, 0700) < 0 && errno != EEXIST) || lstat(top, &status) < 0) {
        return err_from_errno(errno);
    }
    if (!S_ISDIR(status.st_mode)) {
        return P2P_EEXIST;
    }
    return mkdir(place, 0700) < 0 ? err_from_errno(errno) : fd_sync_dir(top);
}

int trash_make(struct profiledb *db, const struct item_record *r, char **place,
               struct err *e)
{
    char *disk = mounts_disk_of(r->directory, r->file_name);
    bool is_near =
        strcmp(disk, r->directory) == 0 && is_one_disk(profiledb_dir(db), disk);
    char *base = is_near ? mem_strdup(profiledb_dir(db))
                         : staging_parent(r->directory, r->file_name);
    char *top = is_near ? mem_join(base, "trash")
                        : staging_trash(base, EXCLUSION_TRASH);
    char date[TRASH_DATE_MAX];
    uint32_t random;
    int rv = P2P_ENOENT;

    trash_today(date);
    random_fill(&random, sizeof random);
    *place = mem_printf("%s/%s-%08x", top, date, (unsigned)random);
    /* Retry, since deleting another copy's last bin may remove `top`
     * meanwhile. */
    for (int i = 0; i < RACE_TRIES && rv == P2P_ENOENT; i++) {
        rv = make_place(top, *place);
    }
    rv = rv == 0 ? fd_sync_dir(base) : rv;
    if (rv == 0) {
        trash_save_bin(db, &(struct bin){.place = *place,
                                         .home = r->directory,
                                         .group = r->group,
                                         .name = r->name,
                                         .time_ms = trash_clock_stamp(db)});
    } else {
        (void)err_set(e, rv, _("cannot make the trash %s: %s"), top,
                      err_text(rv));
    }
    free(top);
    free(base);
    free(disk);
    return rv;
}

uint64_t trash_size(struct profiledb *db, const char *directory)
{
    struct bins list = trash_load(db, "");
    uint64_t sum = 0;

    for (size_t i = 0; i < list.count; i++) {
        sum += trash_below(list.all[i].home, directory) ? list.all[i].bytes : 0;
    }
    trash_free_bins(list);
    return sum;
}

void trash_each_archive(struct profiledb *db, trash_archive_cb found, void *arg)
{
    struct bins list = {0};

    if (atomic_load(&has_archives)) {
        list = trash_load(db, "");
    }
    for (size_t i = 0; i < list.count; i++) {
        const struct bin *b = &list.all[i];

        if (b->archived > 0) {
            found(arg, &(struct trash_archive){b->home, b->group, b->name,
                                               b->archived, b->disk_size});
        }
    }
    trash_free_bins(list);
}

struct bin_walk {
    trash_file_cb found; /* NULL: remove empty directories instead */
    void *arg;
};

/* `path` is that of the directory `name` below the bin, or NULL for the bin. */
static void walk(const struct bin_walk *w, int parent, const char *name,
                 const char *path)
{
    const int fd =
        openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
    const struct dirent *d;
    struct stat status;

    while (dir != NULL && (d = readdir(dir)) != NULL) {
        char *one;

        if (strcmp(d->d_name, ".") == 0 || strcmp(d->d_name, "..") == 0 ||
            fstatat(fd, d->d_name, &status, AT_SYMLINK_NOFOLLOW) < 0) {
            continue;
        }
        one = path != NULL ? mem_join(path, d->d_name) : mem_strdup(d->d_name);
        if (S_ISDIR(status.st_mode)) {
            walk(w, fd, d->d_name, one);
        } else if (w->found != NULL) {
            w->found(w->arg, one, (uint64_t)status.st_size);
        }
        free(one);
    }
    if (dir != NULL) {
        closedir(dir);
    } else {
        fd_close(fd);
    }
    if (w->found == NULL && path != NULL) {
        (void)unlinkat(parent, name, AT_REMOVEDIR);
    }
}

void trash_walk(const struct bin *b, trash_file_cb found, void *arg)
{
    walk(&(struct bin_walk){found, arg}, AT_FDCWD, b->place, NULL);
}

void trash_forget_bin(struct profiledb *db, struct bin *b)
{
    char *top = mem_strdup(b->place);

    trash_proof_forget(db, b->group, b->name, b->place);
    profiledb_delete(db, PROFILEDB_TRASH, b->place, strlen(b->place));
    b->bytes = 0;
    *strrchr(top, '/') = '\0';
    (void)rmdir(top);
    free(top);
}

void trash_prune(struct profiledb *db, struct bin *b)
{
    walk(&(struct bin_walk){0}, AT_FDCWD, b->place, NULL);
    if (rmdir(b->place) == 0) {
        trash_forget_bin(db, b);
    }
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

bool trash_is_in_use(struct profiledb *db, const struct bin *b)
{
    const char *place = b->place;

    return profiledb_each(db, PROFILEDB_PLANS, "", 0, note_plan,
                          (void *)&place) < 0 ||
           place == NULL;
}
