/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/leftovers.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/move.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/predecessor_search.h"
#include "engine/local/trash/trash.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct leftovers {
    struct profiledb *db;
    const struct item_record *item;
    int dir;
    struct map *downloaded, *kept; /* sets of paths */
    struct bitfield *parked;       /* files that wait for their new names */
    /* Created and locked when the first file goes to the trash; else NULL. */
    char *trash;
    struct keylock lock;
    int trash_fd;
    unsigned trashed;
};

/* Whether a staged file is as we wrote it. Our files bear the sign of guard.h
 * in their mtime, or else have their full size and the manifest's date, as
 * small files do. For an empty file, or on a disk that cannot keep the sign,
 * the size must do. */
static bool is_as_written(const struct manifest_file *f,
                          const struct stat *status, bool is_guarded)
{
    bool is_dated = f->has_mtime && status->st_mtim.tv_sec == f->mtime &&
                    status->st_mtim.tv_nsec == 0;

    return S_ISREG(status->st_mode) &&
           (guard_get(status->st_mtim.tv_nsec) != GUARD_NONE ||
            ((uint64_t)status->st_size == f->size &&
             (is_dated || !is_guarded || f->size == 0)));
}

static void find_downloaded(struct leftovers *l, const struct item_record *r)
{
    const bool is_guarded =
        guard_works_at(l->item->directory, l->item->file_name);
    struct beneath_cache cache = {0};

    for (size_t i = 0; i < r->manifest->file_count; i++) {
        const struct planfile f = planfile_describe(r, l->item->staging, i);
        struct stat status;

        if (beneath_stat_next(&cache, l->dir, f.path, &status) == 0 &&
            is_as_written(&r->manifest->files[i], &status, is_guarded)) {
            (void)map_put_text(l->downloaded, f.path, l);
        }
        planfile_close(&f);
    }
    beneath_cache_close(&cache);
}

/* A file with a second name may also lie outside the staging. */
static bool is_usable(const struct leftovers *l, const char *path)
{
    struct stat status;

    return beneath_stat(l->dir, path, &status) == 0 &&
           S_ISREG(status.st_mode) && status.st_nlink == 1;
}

/* If the overtaken version wrote the file, give it its new size and our sign,
 * so that storage_claim() does not take it for the user's. */
static void take_over(const struct leftovers *l, const char *path,
                      uint64_t size)
{
    struct stat status;
    const int fd = map_get_text(l->downloaded, path) != NULL
                       ? beneath_open_file(l->dir, path, O_RDWR, &status)
                       : -1;

    if (fd >= 0 && ftruncate(fd, (off_t)size) == 0) {
        guard_put(fd, GUARD_OURS);
    }
    fd_close(fd);
}

/* Mark a needed file to stay. */
static void keep_file(struct leftovers *l, size_t file)
{
    const struct planfile f =
        planfile_describe(l->item, l->item->staging, file);

    if (is_usable(l, f.path)) {
        (void)map_put_text(l->kept, f.path, l);
        take_over(l, f.path, f.size);
    }
    planfile_close(&f);
}

/* Returns the descriptor of the trash directory, which is created at the first
 * call, or -1 with errno. Its row is committed before any file moves, or a
 * crash would leave files in the trash that nothing lists. */
static int open_trash(struct leftovers *l)
{
    if (l->trash == NULL) {
        int rv;

        trash_lock(&l->lock, l->item->directory, l->item->name);
        rv = trash_make(l->db, l->item, &l->trash, NULL);
        rv = rv == 0 ? profiledb_flush(l->db, NULL) : rv;
        l->trash_fd = rv == 0 ? trash_open(l->trash, l->item->directory) : -1;
        errno = err_is_no_room(rv) ? ENOSPC : EIO;
    }
    return l->trash_fd;
}

static void close_trash(struct leftovers *l)
{
    if (l->trash != NULL) {
        trash_settle(l->db, l->trash);
        keylock_release(&l->lock);
        fd_close(l->trash_fd);
        free(l->trash);
    }
}

static void move_to_trash(struct leftovers *l, const char *path)
{
    if (open_trash(l) >= 0 &&
        move_file((struct move_path){l->dir, path},
                  (struct move_path){l->trash_fd, path}) == 0) {
        l->trashed++;
    } else {
        log_warn("update", "cannot move %s/%s to the trash; it stays",
                 l->item->directory, path);
    }
}

/* The sign also identifies a file that a crash has left on its way to a new
 * name. */
static bool is_ours(const struct leftovers *l, const char *path)
{
    struct stat status;

    return map_get_text(l->downloaded, path) != NULL ||
           (beneath_stat(l->dir, path, &status) == 0 &&
            S_ISREG(status.st_mode) &&
            guard_get(status.st_mtim.tv_nsec) == GUARD_OURS);
}

static void clear(struct leftovers *l, int parent, const char *name,
                  const char *path, unsigned depth)
{
    int fd = beneath_open(parent, name, O_RDONLY | O_DIRECTORY, 0);
    DIR *dir = fd < 0 || depth > MANIFEST_DEPTH_MAX ? NULL : fdopendir(fd);
    const bool is_kept = map_get_text(l->kept, path) != NULL;
    const struct dirent *d;

    if (dir == NULL) {
        fd_close(fd);
        if (is_kept && (depth > 0 || !l->item->manifest->is_directory)) {
            return;
        }
        if (is_ours(l, path)) {
            (void)unlinkat(parent, name, 0);
        } else {
            move_to_trash(l, path);
        }
        return;
    }
    while ((d = readdir(dir)) != NULL) {
        char *one = mem_join(path, d->d_name);

        if (strcmp(d->d_name, ".") != 0 && strcmp(d->d_name, "..") != 0) {
            clear(l, fd, d->d_name, one, depth + 1);
        }
        free(one);
    }
    closedir(dir);
    if (!is_kept) {
        (void)unlinkat(parent, name, AT_REMOVEDIR);
    }
}

/* ---- Files that the new version has renamed ----------------------------- */

static char *parking_path(const struct leftovers *l, uint32_t file)
{
    return mem_printf("%s/" EXCLUSION_MOVE "/%u", l->item->staging, file);
}

static bool rename_staged(const struct leftovers *l, const char *from,
                          const char *to)
{
    return move_file((struct move_path){l->dir, from},
                     (struct move_path){l->dir, to}) == 0;
}

/* Park the staged file at `from`, which becomes `file` of the new version. */
static void park(struct leftovers *l, const char *from, uint32_t file)
{
    const struct planfile f =
        planfile_describe(l->item, l->item->staging, file);
    char *parked = parking_path(l, file);

    if (strcmp(from, f.path) != 0 && is_usable(l, from) &&
        rename_staged(l, from, parked)) {
        if (map_remove_text(l->downloaded, from) != NULL) {
            (void)map_put_text(l->downloaded, parked, l);
        }
        take_over(l, parked, f.size);
        (void)map_put_text(l->kept, parked, l);
        (void)bitfield_set(l->parked, file);
    }
    free(parked);
    planfile_close(&f);
}

/* A new name may still be in use, as after a swap. So renamed files wait in a
 * directory of their own while the staging is cleared. */
static void park_renamed(struct leftovers *l, const struct item_record *old,
                         const struct bitfield *needed)
{
    const struct manifest *m = l->item->manifest;
    uint32_t *found = predecessor_find(
        &(struct predecessor_task){old->manifest, m, NULL, needed});

    for (uint32_t i = 0; i < m->file_count; i++) {
        if (found[i] != DIFF_NONE) {
            const struct planfile f =
                planfile_describe(old, l->item->staging, found[i]);

            park(l, f.path, i);
            planfile_close(&f);
        }
    }
    free(found);
}

/* Give the parked files their new names, and clear away those that cannot get
 * one. The next storage_sync() makes the names durable, before the journal
 * records any piece. */
static void unpark(struct leftovers *l)
{
    char *parking = mem_join(l->item->staging, EXCLUSION_MOVE);

    for (uint32_t i = 0; (i = bitfield_next_set(l->parked, i)) != BITFIELD_NONE;
         i++) {
        const struct planfile f =
            planfile_describe(l->item, l->item->staging, i);
        char *parked = parking_path(l, i);

        (void)rename_staged(l, parked, f.path);
        (void)map_remove_text(l->kept, parked);
        free(parked);
        planfile_close(&f);
    }
    clear(l, l->dir, parking, parking, 1);
    free(parking);
}

unsigned leftovers_clear(struct profiledb *db, const struct item_record *r,
                         int dir, const struct item_record *overtaken,
                         const struct bitfield *needed)
{
    struct leftovers l = {.db = db, .item = r, .dir = dir};
    struct stat status;

    if (beneath_stat(dir, r->staging, &status) < 0) {
        return 0;
    }
    l.downloaded = map_new();
    l.kept = map_new();
    l.parked = bitfield_new((uint32_t)r->manifest->file_count);
    if (overtaken != NULL) {
        find_downloaded(&l, overtaken);
    }
    if (overtaken != NULL && needed != NULL &&
        overtaken->manifest->is_directory && r->manifest->is_directory) {
        park_renamed(&l, overtaken, needed);
    }
    for (uint32_t i = 0; needed != NULL && i < r->manifest->file_count; i++) {
        if (bitfield_test(needed, i) && !bitfield_test(l.parked, i)) {
            keep_file(&l, i);
        }
    }
    if (needed != NULL && r->manifest->is_directory) {
        (void)map_put_text(l.kept, r->staging, &l);
    }
    find_downloaded(&l, r);
    clear(&l, dir, r->staging, r->staging, 0);
    if (bitfield_count(l.parked) > 0) {
        unpark(&l);
    }
    close_trash(&l);
    bitfield_free(l.parked);
    map_free(l.downloaded, NULL);
    map_free(l.kept, NULL);
    return l.trashed;
}

static int copy_to_new_bin(struct profiledb *db, const struct item_record *r,
                           const char *path)
{
    struct leftovers l = {
        .db = db,
        .item = r,
        .dir = open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC)};
    const int rv = l.dir < 0 || open_trash(&l) < 0
                       ? -1
                       : move_copy((struct move_path){l.dir, path},
                                   (struct move_path){l.trash_fd, path});
    const int number = errno;

    close_trash(&l);
    fd_close(l.dir);
    errno = number;
    return rv;
}

int leftovers_rescue(struct profiledb *db, const struct item_record *r,
                     const char *path)
{
    return plan_rescue_exchanged(db, r, path) ? 0
                                              : copy_to_new_bin(db, r, path);
}
