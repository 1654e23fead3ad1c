/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/move.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/open_writers.h"
#include "util/fd.h"

enum { COPY_STEP = 64 << 10, FUSE_TYPE = 0x65735546 };

/* Returns the open parent directory of `p`, which the caller closes, and the
 * name within it. `dir` is -1 on failure. */
static struct move_path open_parent(struct move_path p, bool makes)
{
    p.dir = beneath_open_parent(p.dir, p.path, makes, &p.path);
    return p;
}

static bool is_unchanged(const struct stat *a, const struct stat *b)
{
    return a->st_size == b->st_size && a->st_mtim.tv_sec == b->st_mtim.tv_sec &&
           a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

/* Zeros are not written, so holes stay holes on any disk that has them. */
static int copy_data(int old, int new, off_t size)
{
    uint8_t *data = disk_scratch();
    int rv = 0;

    for (off_t at = 0; rv == 0 && at < size; at += COPY_STEP) {
        const size_t now =
            (size_t)(size - at < COPY_STEP ? size - at : COPY_STEP);

        if (fd_is_hole(old, now, (uint64_t)at)) {
            continue;
        }
        errno = EBUSY; /* the error if the file has shrunk */
        rv = fd_pread_all(old, data, now, (uint64_t)at);
        if (rv == 0 && (data[0] != 0 || memcmp(data, data + 1, now - 1) != 0)) {
            rv = fd_pwrite_all(new, data, now, (uint64_t)at);
        }
    }
    return rv < 0 ? -1 : ftruncate(new, size);
}

static int copy_file(struct move_path from, int dir, const char *temporary,
                     struct stat *status)
{
    const int old = beneath_open_file(from.dir, from.path, O_RDONLY, status);
    const int new = old < 0
                        ? -1
                        : openat(dir, temporary,
                                 O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    int rv = new < 0 ? -1 : copy_data(old, new, status->st_size);

    if (rv == 0) {
        attributes_copy(old, new);
        (void)futimens(new,
                       (struct timespec[]){status->st_atim, status->st_mtim});
        rv = fsync(new);
    }
    fd_close(new);
    fd_close(old);
    return rv;
}

static int copy_link(struct move_path from, int dir)
{
    char text[PATH_MAX];
    const ssize_t length =
        readlinkat(from.dir, from.path, text, sizeof text - 1);

    if (length < 0) {
        return -1;
    }
    text[length] = '\0';
    return symlinkat(text, dir, EXCLUSION_MOVE);
}

/* Both paths are single names. `status` receives the stat of the source. */
static int copy(struct move_path from, struct move_path to, struct stat *status)
{
    int rv = beneath_stat(to.dir, to.path, status), number;

    if (rv == 0) {
        errno = EEXIST;
        return -1;
    }
    if (beneath_stat(from.dir, from.path, status) < 0) {
        return -1;
    }
    (void)unlinkat(to.dir, EXCLUSION_MOVE, 0); /* left by a crash */
    errno = EXDEV;
    rv = S_ISLNK(status->st_mode) ? copy_link(from, to.dir)
         : S_ISREG(status->st_mode)
             ? copy_file(from, to.dir, EXCLUSION_MOVE, status)
             : -1;
    rv = rv == 0 ? beneath_rename(to.dir, EXCLUSION_MOVE, to.dir, to.path) : rv;
    if (rv < 0) {
        number = errno;
        (void)unlinkat(to.dir, EXCLUSION_MOVE, 0);
        errno = number;
    }
    return rv;
}

static int sync_path(struct move_path p)
{
    const int fd = openat(p.dir, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const int rv = fd < 0 || beneath_sync_parents(p.dir, p.path, "") < 0 ||
                           fd_sync_open_dir(fd) < 0
                       ? -1
                       : 0;

    fd_close(fd);
    return rv;
}

int move_copy(struct move_path from, struct move_path to)
{
    const struct move_path old = open_parent(from, false);
    const struct move_path new = old.dir < 0 ? old : open_parent(to, true);
    struct stat status;
    const int rv =
        new.dir < 0 || copy(old, new, &status) < 0 ? -1 : sync_path(to);

    fd_close(new.dir);
    fd_close(old.dir);
    return rv;
}

/* Fails with EBUSY if the file differs from `before` or has a writer.
 * `old.path` is a single name. */
static int check_unchanged(struct move_path old, const struct stat *before)
{
    struct stat now;

    if (beneath_stat(old.dir, old.path, &now) < 0) {
        return -1;
    }
    if (now.st_ino != before->st_ino || !is_unchanged(before, &now) ||
        open_writers_is_active(old.dir, old.path)) {
        errno = EBUSY;
        return -1;
    }
    return 0;
}

static int delete_unchanged(struct move_path old, const struct stat *before)
{
    if (check_unchanged(old, before) < 0) {
        return errno == ENOENT ? 0 : -1;
    }
    return unlinkat(old.dir, old.path, 0);
}

/* Choose the name for a temporary file in `dir`, and free it. Another user may
 * be updating the same folder. */
static void prepare_temporary(int dir, char name[NAME_MAX])
{
    snprintf(name, NAME_MAX, EXCLUSION_MOVE "-%lu", (unsigned long)geteuid());
    (void)unlinkat(dir, name, 0); /* left by a crash */
}

/* Rename a complete temporary file over `path`. After a failure, delete it and
 * keep errno. */
static int finish_temporary(struct move_path path, const char *name,
                            bool is_complete)
{
    int number;

    if (is_complete && renameat(path.dir, name, path.dir, path.path) == 0) {
        return 0;
    }
    number = errno;
    (void)unlinkat(path.dir, name, 0);
    errno = number;
    return -1;
}

int move_break_link(struct move_path path)
{
    char temporary[NAME_MAX];
    struct stat status;
    int rv;

    if (beneath_stat(path.dir, path.path, &status) < 0 ||
        !S_ISREG(status.st_mode) || status.st_nlink <= 1) {
        return 0;
    }
    path = open_parent(path, false);
    if (path.dir < 0) {
        return -1;
    }
    prepare_temporary(path.dir, temporary);
    rv = copy_file(path, path.dir, temporary, &status);
    rv = rv == 0 ? check_unchanged(path, &status) : rv;
    rv = finish_temporary(path, temporary, rv == 0);
    fd_close(path.dir);
    return rv;
}

int move_retarget_link(struct move_path path, const char *old, const char *new)
{
    char temporary[NAME_MAX];
    int rv;

    path = open_parent(path, false);
    if (path.dir < 0) {
        return -1;
    }
    prepare_temporary(path.dir, temporary);
    rv = symlinkat(new, path.dir, temporary);
    if (rv == 0 && !extras_is_link(path.dir, path.path, old)) {
        errno = EEXIST;
        rv = -1;
    }
    rv = finish_temporary(path, temporary, rv == 0);
    fd_close(path.dir);
    return rv;
}

int move_file(struct move_path from, struct move_path to)
{
    const struct move_path old = open_parent(from, false);
    const struct move_path new = old.dir < 0 ? old : open_parent(to, true);
    int rv =
        new.dir < 0 ? -1 : beneath_rename(old.dir, old.path, new.dir, new.path);
    struct stat status;

    if (rv < 0 && new.dir >= 0 && errno == EXDEV &&
        copy(old, new, &status) == 0) {
        rv = sync_path(to) == 0 ? delete_unchanged(old, &status) : -1;
        if (rv < 0) {
            const int number = errno;

            (void)unlinkat(new.dir, new.path, 0);
            errno = number;
        }
    }
    fd_close(new.dir);
    fd_close(old.dir);
    return rv;
}

static bool has_same_bytes(int a, int b, off_t size)
{
    enum { HALF = DISK_BUFFER / 2 };
    uint8_t *data = disk_scratch();
    bool is_same = true;

    for (off_t at = 0; is_same && at < size; at += HALF) {
        const size_t now = (size_t)(size - at < HALF ? size - at : HALF);

        is_same = fd_pread_all(a, data, now, (uint64_t)at) == 0 &&
                  fd_pread_all(b, data + HALF, now, (uint64_t)at) == 0 &&
                  memcmp(data, data + HALF, now) == 0;
    }
    return is_same;
}

static bool has_same_text(struct move_path a, struct move_path b)
{
    char one[PATH_MAX], other[PATH_MAX];
    const ssize_t length = readlinkat(a.dir, a.path, one, sizeof one);

    return length > 0 &&
           readlinkat(b.dir, b.path, other, sizeof other) == length &&
           memcmp(one, other, (size_t)length) == 0;
}

/* Whether `new` has the same content or link target as `old`. Both paths are
 * single names. `status` receives the stat of `old`. */
static bool is_copy(struct move_path old, struct move_path new,
                    struct stat *status)
{
    struct stat copied;
    const int b = beneath_open_file(new.dir, new.path, O_RDONLY, &copied);
    const int a =
        b < 0 ? -1 : beneath_open_file(old.dir, old.path, O_RDONLY, status);
    const bool is = a >= 0 ? status->st_size == copied.st_size &&
                                 has_same_bytes(a, b, copied.st_size)
                           : beneath_stat(old.dir, old.path, status) == 0 &&
                                 has_same_text(old, new);

    fd_close(a);
    fd_close(b);
    return is;
}

void move_finish(struct move_path from, struct move_path to)
{
    const struct move_path new = open_parent(to, false);
    const struct move_path old = new.dir < 0 ? new : open_parent(from, false);
    struct stat status;

    if (old.dir >= 0 && is_copy(old, new, &status) && sync_path(to) == 0) {
        (void)delete_unchanged(old, &status);
    }
    fd_close(old.dir);
    fd_close(new.dir);
}

/* A FUSE driver may ignore RENAME_EXCHANGE, overwrite the second file and
 * report success, as exfat-fuse 1.4 does. */
static bool can_exchange(int dir)
{
    struct statfs status;

    errno = ENOTSUP;
    return fstatfs(dir, &status) == 0 && status.f_type != FUSE_TYPE;
}

int move_exchange(struct move_path a, struct move_path b)
{
    const struct move_path one = open_parent(a, false);
    const struct move_path other = one.dir < 0 ? one : open_parent(b, false);
    const int rv = other.dir < 0 || !can_exchange(other.dir)
                       ? -1
                       : renameat2(one.dir, one.path, other.dir, other.path,
                                   RENAME_EXCHANGE);

    fd_close(other.dir);
    fd_close(one.dir);
    return rv;
}

static bool is_same_inode(struct move_path a, struct move_path b)
{
    struct stat one, other;

    return beneath_stat(a.dir, a.path, &one) == 0 &&
           beneath_stat(b.dir, b.path, &other) == 0 &&
           one.st_dev == other.st_dev && one.st_ino == other.st_ino;
}

/* Whether deleting the name `old` loses nothing. Both paths are single names.
 */
static bool is_duplicate(struct move_path old, struct move_path other)
{
    return is_same_inode(old, other) ||
           (is_copy(old, other, &(struct stat){0}) &&
            !open_writers_is_active(old.dir, old.path));
}

/* All paths are single names, except `whole_aside`, which is the same file as
 * `aside`. The old entry is deleted only under a name that duplicates `aside`.
 */
static int displace(struct move_path new, struct move_path old,
                    struct move_path aside, struct move_path whole_aside)
{
    /* After a crash, the second name may exist already. */
    if (!is_duplicate(old, aside) &&
        linkat(old.dir, old.path, aside.dir, aside.path, 0) < 0) {
        return -1;
    }
    if (sync_path(whole_aside) == 0 && move_exchange(new, old) == 0) {
        if (is_duplicate(new, aside)) {
            (void)unlinkat(new.dir, new.path, 0);
            return 0;
        }
        (void)move_exchange(new, old); /* the user has just replaced it */
    }
    if (is_same_inode(old, aside)) {
        (void)unlinkat(aside.dir, aside.path, 0);
    }
    return -1;
}

int move_displace(struct move_path path, struct move_path aside,
                  const struct move_successor *successor)
{
    const struct move_path old = open_parent(path, false);
    const struct move_path spare = open_parent(aside, true);
    struct move_path new = {.dir = -1};
    char temporary[NAME_MAX];
    int rv = -1;

    if (old.dir >= 0 && spare.dir >= 0 && successor->link != NULL) {
        prepare_temporary(old.dir, temporary);
        if (symlinkat(successor->link, old.dir, temporary) == 0) {
            rv = displace((struct move_path){old.dir, temporary}, old, spare,
                          aside);
        }
        if (rv < 0 && extras_is_link(old.dir, temporary, successor->link)) {
            (void)unlinkat(old.dir, temporary, 0);
        }
    } else if (old.dir >= 0 && spare.dir >= 0) {
        new = open_parent(successor->file, false);
        rv = new.dir < 0 ? -1 : displace(new, old, spare, aside);
    }
    fd_close(new.dir);
    fd_close(spare.dir);
    fd_close(old.dir);
    return rv;
}
