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
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "crypto/random.h"
#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/removal.h"
#include "msgq/rows.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "engine/local/update/trash_internal.h"
#include "util/text.h"

enum {
    RACE_TRIES = 16, /* retries in races with the jobs of other copies */
    DAY_S = 86400,
    /* A bin whose disk is missing is forgotten this long after it has
     * expired. */
    AWAY_S = 30 * DAY_S,
    LOSS_S = 30 * DAY_S, /* how long deleted archived files are reported */
};

static const char loss_key[] = "archive loss"; /* in the table meta */

static atomic_uint keep_days = 30;
static atomic_bool is_yielding, keeps_all;
static atomic_bool has_archives; /* a hint, which saves reading all rows */

void trash_set_days(unsigned days, bool is_explicit)
{
    atomic_store(&keep_days, days);
    atomic_store(&keeps_all, is_explicit);
}

bool trash_keeps_nothing(void)
{
    return atomic_load(&keep_days) == 0;
}

void trash_set_yielding(bool lets_oldest_go)
{
    atomic_store(&is_yielding, lets_oldest_go);
}

const char *trash_archive_override(void)
{
    return atomic_load(&keeps_all)     ? "download.trash-days"
           : atomic_load(&is_yielding) ? "download.trash-yields"
                                       : NULL;
}

uint32_t trash_count_lost(struct profiledb *db)
{
    json_t *row = jsonrow_get(db, PROFILEDB_META, loss_key, NULL);
    json_int_t files = 0, time = 0;

    (void)json_unpack(row, "[II]", &files, &time);
    json_decref(row);
    return clock_wall() - LOSS_S < time ? (uint32_t)files : 0;
}

static void add_lost(struct profiledb *db, json_int_t files)
{
    /* Workers delete the bins of different copies at the same time. */
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

    pthread_mutex_lock(&mutex);
    files += trash_count_lost(db);
    jsonrow_put(db, PROFILEDB_META, loss_key,
                json_pack("[II]", files, (json_int_t)clock_wall()));
    pthread_mutex_unlock(&mutex);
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
    if (b->archived > 0) {
        pack_number(&value, b->archived);
        pack_number(&value, b->disk_size);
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

static int64_t period(void)
{
    return (int64_t)atomic_load(&keep_days) * DAY_S;
}

static int64_t until(const struct bin *b)
{
    return b->time_ms / 1000 + period();
}

static bool concerns(struct profiledb *db, const struct bin *b,
                     const char *path)
{
    char *copy = trash_roots_find_copy(db, b);
    const bool is = copy == NULL || trash_below(path, copy) != NULL ||
                    trash_below(copy, path) != NULL ||
                    trash_below(path, b->place) != NULL;

    free(copy);
    return is;
}

/* Load the bins that may have files at or below `path`. For "", load those of
 * all disks that respond. */
static struct bins load_near(struct profiledb *db, const char *path)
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

/* Lock a bin that was loaded earlier, and read its row again. Returns false,
 * without the lock, if the bin is gone. */
static bool lock_bin(struct keylock *l, struct profiledb *db, struct bin *b)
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
    b->bytes = now.all->bytes;
    b->archived = now.all->archived;
    trash_free_bins(now);
    if (has_moved) {
        keylock_release(l);
        return lock_bin(l, db, b);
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
        save(db, &(struct bin){*place, r->directory, r->group, r->name,
                               trash_clock_stamp(db), 0, 0, 0});
    } else {
        (void)err_set(e, rv, _("cannot make the trash %s: %s"), top,
                      err_text(rv));
    }
    free(top);
    free(base);
    free(disk);
    return rv;
}

/* Returns the bytes below `path` in the bin, which is "" or "/...". Adds a row
 * for each file to `out`. If `out` is NULL, it deletes empty directories
 * instead. */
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

    trash_roots_forget(db, b);
    profiledb_delete(db, PROFILEDB_TRASH, b->place, strlen(b->place));
    b->bytes = 0;
    *strrchr(top, '/') = '\0';
    (void)rmdir(top);
    free(top);
}

/* Measure a bin again, since the user may have deleted some of it. */
static void trash_count(struct profiledb *db, struct bin *b)
{
    const uint64_t bytes = walk(b, AT_FDCWD, b->place, "", NULL);
    const uint64_t archived = bytes > 0 ? trash_roots_archive(db, b) : 0;
    struct statvfs disk;

    if (bytes != b->bytes || archived != b->archived) {
        b->bytes = bytes;
        b->archived = archived;
        b->disk_size = archived > 0 && statvfs(b->place, &disk) == 0
                           ? (uint64_t)disk.f_blocks * disk.f_frsize
                           : 0;
        save(db, b);
    }
}

void trash_count_place(struct profiledb *db, const char *place)
{
    struct bins list = trash_load(db, place);

    if (list.count == 1) {
        trash_count(db, list.all);
    }
    trash_free_bins(list);
}

static void settle(struct profiledb *db, struct bin *b)
{
    trash_count(db, b);
    if (rmdir(b->place) == 0) {
        forget(db, b);
    }
}

static void settle_place(struct profiledb *db, const char *place)
{
    struct bins list = trash_load(db, place);

    if (list.count == 1) {
        settle(db, list.all);
    }
    trash_free_bins(list);
}

void trash_settle(struct profiledb *db, const char *place)
{
    struct bins list = trash_load(db, place);

    if (list.count == 1) {
        if (!atomic_load(&keeps_all)) {
            trash_roots_thin(db, list.all, settle_place);
        }
        settle(db, list.all);
    }
    trash_free_bins(list);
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

/* Whether an interrupted plan still needs this bin. */
static bool is_in_use(struct profiledb *db, const struct bin *b)
{
    const char *place = b->place;

    return profiledb_each(db, PROFILEDB_PLANS, "", 0, note_plan,
                          (void *)&place) < 0 ||
           place == NULL;
}

static void follow_copy(struct profiledb *db, struct bin *b)
{
    char *before = mem_strdup(b->place);

    if (!is_in_use(db, b) && trash_roots_follow_copy(db, b)) {
        save(db, b);
    }
    if (strcmp(before, b->place) != 0) {
        profiledb_delete(db, PROFILEDB_TRASH, before, strlen(before));
    }
    free(before);
}

/* Delete a bin's files, except for the user's own work. With the cache `held`,
 * the last good version before a mass change stays too, and with `protects`,
 * archived files do. Returns true if any file is to stay. */
static bool delete_some(struct profiledb *db, const struct bin *b,
                        struct map *held, bool protects)
{
    struct rows files;
    uint32_t lost = 0;
    bool spares_any;

    rows_init(&files, ROWS_TRASH);
    (void)walk(b, AT_FDCWD, b->place, "", &files);
    spares_any = trash_roots_mark_work(db, b, &files, 0);
    if (held != NULL) {
        spares_any |= trash_roots_mark_held(db, b, held, &files, 0);
    }
    spares_any |=
        trash_roots_mark_archived(db, b, period(), protects, &files, 0);
    for (size_t i = 0; i < files.count; i++) {
        const struct row_trash *row = rows_at(&files, i);

        if (row->until != 0 && row->until <= until(b) &&
            unlink(row->place) == 0) {
            lost += row->retention == TRASH_ARCHIVED;
        }
    }
    if (lost > 0 && !protects) {
        add_lost(db, lost);
    }
    rows_close(&files);
    return spares_any;
}

static void delete_bin(struct profiledb *db, struct bin *b, struct map *held,
                       bool protects)
{
    bool is_here, is_archive;

    if (is_in_use(db, b)) {
        return;
    }
    follow_copy(db, b);
    is_here = access(b->place, F_OK) == 0;
    is_archive = trash_roots_archive(db, b) > 0 && protects;
    if (!delete_some(db, b, held, protects)) {
        removal_delete_scratch(b->place);
    }
    if (is_here ? access(b->place, F_OK) < 0
                : !is_archive && trash_clock_agreed() > until(b) + AWAY_S) {
        forget(db, b);
    } else {
        trash_count(db, b);
    }
}

/* ---- Room and time ------------------------------------------------------ */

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

    if (atomic_load(&has_archives) && !atomic_load(&keeps_all)) {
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

static bool is_on_disk(const struct bin *b, const char *disk)
{
    struct stat x, y;

    return stat(disk, &x) == 0 && diskping_answers(b->place, DISKPING_BRIEF) &&
           stat(b->place, &y) == 0 && x.st_dev == y.st_dev;
}

/* Each pass goes from the oldest bin to the newest. Only the second one deletes
 * archived files, and counts what is left. */
uint64_t trash_make_room(struct profiledb *db, const char *directory,
                         const char *disk, uint64_t bytes)
{
    uint64_t freed = 0, left = 0, archived = 0, total = 0;
    struct bins list = trash_load(db, "");
    struct keylock lock;

    for (size_t i = 0; i < 2 * list.count; i++) {
        const bool is_second = i >= list.count;
        struct bin *b = &list.all[is_second ? i - list.count : i];

        if (directory != NULL ? trash_below(b->home, directory) == NULL
                              : !is_on_disk(b, disk)) {
            continue;
        }
        total += is_second ? 0 : b->bytes;
        if (freed < bytes && atomic_load(&is_yielding) &&
            (!is_second || (b->archived > 0 && total >= bytes))) {
            freed += b->bytes;
            if (!lock_bin(&lock, db, b)) {
                b->bytes = b->archived = 0;
                continue;
            }
            delete_bin(db, b, NULL, !is_second);
            keylock_release(&lock);
            freed -= freed < b->bytes ? freed : b->bytes;
        }
        left += is_second ? b->bytes : 0;
        archived += is_second && b->bytes > 0 ? b->archived : 0;
    }
    trash_free_bins(list);
    return archived > 0 ? 0 : left;
}

void trash_start(struct profiledb *db, bool has_history)
{
    struct bins list = trash_load(db, "");

    trash_clock_start(db, has_history,
                      list.count > 0 ? list.all[list.count - 1].time_ms : 0);
    trash_free_bins(list);
}

int64_t trash_next_expiry(void)
{
    return until(&(struct bin){.time_ms = clock_wall_ms()});
}

bool trash_is_expired(int64_t since_ms)
{
    return trash_clock_agreed() >= until(&(struct bin){.time_ms = since_ms});
}

static void expire_near(struct profiledb *db, const char *path)
{
    const bool protects = !atomic_load(&keeps_all);
    struct map *held = map_new();
    struct bins list = load_near(db, path);
    struct keylock lock;

    if (list.count > 0) {
        (void)trash_clock_stamp(db);
    }
    for (size_t i = 0; i < list.count && !disk_is_ending(); i++) {
        if (!lock_bin(&lock, db, &list.all[i])) {
            continue;
        }
        if (trash_keeps_nothing() ||
            trash_clock_agreed() >= until(&list.all[i])) {
            delete_bin(db, &list.all[i], protects ? held : NULL, protects);
        } else if (access(list.all[i].place, F_OK) < 0) {
            follow_copy(db, &list.all[i]);
            trash_count(db, &list.all[i]);
        }
        keylock_release(&lock);
    }
    trash_free_bins(list);
    trash_roots_free_cache(held);
}

void trash_expire(struct profiledb *db)
{
    expire_near(db, "");
}

void trash_recount(struct profiledb *db, const char *path)
{
    struct bins list = load_near(db, path);
    struct keylock lock;

    for (size_t i = 0; i < list.count; i++) {
        if (lock_bin(&lock, db, &list.all[i])) {
            trash_count(db, &list.all[i]);
            keylock_release(&lock);
        }
    }
    trash_free_bins(list);
}

/* ---- Commands ----------------------------------------------------------- */

static int by_path(const void *a, const void *b)
{
    const struct row_trash *x = a, *y = b;

    return strcmp(x->path, y->path);
}

/* Returns false if a bin was deleted meanwhile, or has moved with its disk, so
 * that the list may be incomplete. */
static bool list_bins(struct profiledb *db, const char *path, struct rows *out)
{
    struct map *held = map_new();
    struct keylock lock;
    struct bins list = load_near(db, path);
    bool is_whole = true;

    rows_init(out, ROWS_TRASH);
    for (size_t i = list.count; i-- > 0;) {
        struct bin *b = &list.all[i];
        size_t first = out->count;

        if (!lock_bin(&lock, db, b)) {
            is_whole = false;
            continue;
        }
        follow_copy(db, b);
        trash_count(db, b);
        (void)walk(b, AT_FDCWD, b->place, "", out);
        if (!atomic_load(&keeps_all)) {
            trash_roots_set_until(db, b, out, first);
            (void)trash_roots_mark_held(db, b, held, out, first);
        }
        (void)trash_roots_mark_archived(db, b, period(),
                                        !atomic_load(&keeps_all), out, first);
        (void)trash_roots_mark_work(db, b, out, first);
        keylock_release(&lock);
        if (out->count > first) {
            qsort(rows_at(out, first), out->count - first,
                  sizeof(struct row_trash), by_path);
        }
    }
    trash_free_bins(list);
    trash_roots_free_cache(held);
    return is_whole;
}

void trash_list_near(struct profiledb *db, const char *path, struct rows *out)
{
    expire_near(db, path);
    for (int i = 1; !list_bins(db, path, out) && i < RACE_TRIES; i++) {
        rows_close(out);
    }
}

void trash_list(struct profiledb *db, struct rows *out)
{
    trash_list_near(db, "", out);
}

/* Returns false if the bin has no file at or below `e->path`. */
static bool empty_bin(struct profiledb *db, struct bin *b,
                      struct trash_emptying *e)
{
    struct trash_roots *roots = trash_roots_load(db, b);
    const bool is_needed = is_in_use(db, b);
    bool is_named = false;
    struct rows files;

    rows_init(&files, ROWS_TRASH);
    (void)walk(b, AT_FDCWD, b->place, "", &files);
    (void)trash_roots_archive(db, b);
    (void)trash_roots_mark_work(db, b, &files, 0);
    (void)trash_roots_mark_archived(db, b, period(), !atomic_load(&keeps_all),
                                    &files, 0);
    for (size_t i = 0; i < files.count; i++) {
        struct row_trash *row = rows_at(&files, i);

        if (trash_below(row->path, e->path) == NULL &&
            strcmp(row->place, e->path) != 0) {
            continue;
        }
        is_named = true;
        if (is_needed) {
            (void)err_set(e->err, P2P_EBUSY,
                          _("an interrupted update still needs %s"), b->place);
        } else if (!e->takes_own &&
                   !trash_roots_is_published(roots, row->place +
                                                        strlen(b->place) + 1)) {
            *(struct row_trash *)rows_add(e->spared) = *row;
            *row = (struct row_trash){0};
        } else if (unlink(row->place) < 0) {
            (void)err_set_errno(e->err, errno, _("cannot delete %s"),
                                row->place);
        } else {
            e->freed += row->size;
            e->archived += row->retention == TRASH_ARCHIVED;
        }
    }
    if (is_named && !is_needed) {
        settle(db, b);
    }
    rows_close(&files);
    trash_roots_free(roots);
    return is_named;
}

void trash_empty(struct profiledb *db, struct trash_emptying *e)
{
    bool is_known = e->path[0] == '\0';
    struct bins list = load_near(db, e->path);
    struct keylock lock;

    rows_init(e->spared, ROWS_TRASH);
    for (size_t i = list.count; i-- > 0;) {
        if (lock_bin(&lock, db, &list.all[i])) {
            follow_copy(db, &list.all[i]);
            is_known |= empty_bin(db, &list.all[i], e);
            keylock_release(&lock);
        }
    }
    trash_free_bins(list);
    if (!is_known) {
        (void)err_set(e->err, P2P_ENOENT, _("%s is not in the trash"), e->path);
    }
}
