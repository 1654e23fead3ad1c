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
#include "engine/local/disk/guard.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/move.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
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

/* Mark a needed file to stay. If the overtaken version wrote it, it gets its
 * new size and our sign, so that storage_claim() does not take it for the
 * user's. */
static void keep_file(struct leftovers *l, size_t file, bool is_overtaken)
{
    const struct planfile f =
        planfile_describe(l->item, l->item->staging, file);
    struct stat status;

    if (beneath_stat(l->dir, f.path, &status) == 0 && S_ISREG(status.st_mode) &&
        status.st_nlink == 1) {
        int fd = is_overtaken && map_get_text(l->downloaded, f.path) != NULL
                     ? beneath_open_file(l->dir, f.path, O_RDWR, &status)
                     : -1;

        (void)map_put_text(l->kept, f.path, l);
        if (fd >= 0 && ftruncate(fd, (off_t)f.size) == 0) {
            guard_put(fd, GUARD_OURS);
        }
        fd_close(fd);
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
        if (map_get_text(l->downloaded, path) != NULL) {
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
    if (overtaken != NULL) {
        find_downloaded(&l, overtaken);
    }
    for (uint32_t i = 0; needed != NULL && i < r->manifest->file_count; i++) {
        if (bitfield_test(needed, i)) {
            keep_file(&l, i, overtaken != NULL);
        }
    }
    if (needed != NULL && r->manifest->is_directory) {
        (void)map_put_text(l.kept, r->staging, &l);
    }
    find_downloaded(&l, r);
    clear(&l, dir, r->staging, r->staging, 0);
    close_trash(&l);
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
