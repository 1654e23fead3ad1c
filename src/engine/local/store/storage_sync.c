/* SPDX-License-Identifier: MIT */
/* storage_sync: bring what was written to the disk.
 *
 * Syncing thousands of files one by one takes several times as long as one
 * syncfs(), but that waits for what other programs wrote too. So it is called
 * only while next to nothing but our data waits for a disk.
 */
#include "config.h"

#include "engine/local/store/storage_sync.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    SYNC_COST = 64 * 1024, /* a disk writes that while it syncs one file */
    MEMINFO_MAX = 64 * 1024,
    TASKS_FEW = 4,                  /* are synced one after the other */
    TASKS_SLACK = 16 * 1024 * 1024, /* downloads under way, and the profile */
    UNCOVERED = -1,
};

/* What was written before one sync began. */
struct sync_batch {
    struct bitfield *files, *pieces;
    uint64_t bytes;
    int syncfs_fd;
    int covered; /* 0 or the errno of a syncfs() since then; or UNCOVERED */
};

static const char *meminfo = "/proc/meminfo";

void storage_fake_meminfo(const char *path)
{
    meminfo = path;
}

/* Bytes of all programs that are not on a disk yet; UINT64_MAX: unknown. */
static uint64_t count_unwritten(void)
{
    static const char *const keys[] = {"\nDirty:", "\nWriteback:"};
    uint64_t sum = 0;
    uint8_t *text;

    if (fd_read_file(meminfo, MEMINFO_MAX, &text, NULL) < 0) {
        return UINT64_MAX;
    }
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *at = strstr((const char *)text, keys[i]);

        if (at == NULL) {
            sum = UINT64_MAX;
            break;
        }
        sum += strtoull(at + strlen(keys[i]), NULL, 10) * 1024;
    }
    free(text);
    return sum;
}

/* Before Linux 5.8 syncfs() reports no failed write. */
static bool syncfs_reports_errors(void)
{
    struct utsname system;

    return uname(&system) == 0 && strverscmp(system.release, "5.8") >= 0;
}

static int sync_file_system(const struct storage *s, struct sync_batch *b,
                            struct err *e)
{
    if (b->syncfs_fd < 0) {
        b->syncfs_fd = open(s->disk, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    }
    return b->syncfs_fd >= 0 && syncfs(b->syncfs_fd) == 0
               ? 0
               : STORAGE_FAIL(s, _("cannot sync %s/%s"), "", e);
}

/* The disk gets all of them before the first is waited for. */
static void start_each(const struct storage *s, int dir,
                       const struct bitfield *dirty)
{
    for (uint32_t i = bitfield_next_set(dirty, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(dirty, i + 1)) {
        char *path = storage_relative_path(s, i);

        beneath_start_sync(dir, path);
        free(path);
    }
}

/* Files of one directory follow each other, so each is synced once. */
static int sync_each(const struct storage *s, const struct bitfield *dirty,
                     struct err *e)
{
    int dir = storage_open_directory(s, e);
    char *before;
    int rv = 0;

    if (dir < 0) {
        return dir;
    }
    if (bitfield_count(dirty) > 1) {
        start_each(s, dir, dirty);
    }
    before = mem_strdup("");
    for (uint32_t i = bitfield_next_set(dirty, 0);
         i != BITFIELD_NONE && rv == 0; i = bitfield_next_set(dirty, i + 1)) {
        char *path = storage_relative_path(s, i);

        if (beneath_sync(dir, path) < 0 ||
            beneath_sync_parents(dir, path, before) < 0) {
            rv = STORAGE_FAIL(s, _("cannot sync %s/%s"), path, e);
        }
        free(before);
        before = path;
    }
    free(before);
    close(dir);
    return rv;
}

/* A syncfs() misses an error that an earlier one has reported, but the file
 * itself still has it. */
static int check_covered(const struct storage *s, int number, struct err *e)
{
    int dir = storage_open_directory(s, e);
    int fd;

    if (dir < 0) {
        return dir;
    }
    fd = beneath_open(dir, s->part, O_RDONLY | O_NONBLOCK, 0);
    if (fd >= 0 ? sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WAIT_BEFORE) < 0
                : errno != ENOENT) {
        number = errno;
    }
    fd_close(fd);
    close(dir);
    return number == 0 ? 0
                       : err_set_errno(e, number, _("cannot sync %s"), s->path);
}

static int sync_files(const struct storage *s, struct sync_batch *b,
                      struct err *e)
{
    uint64_t files = bitfield_count(b->files);
    int number, rv = 0;

    if (b->covered != UNCOVERED) {
        rv = check_covered(s, b->covered, e);
    } else if (files > STORAGE_SYNC_FEW && syncfs_reports_errors() &&
               count_unwritten() <= b->bytes + files * SYNC_COST) {
        rv = sync_file_system(s, b, e);
    } else if (files > 0) {
        rv = sync_each(s, b->files, e);
    }
    number = filecache_take_error(s);
    return rv == 0 && number != 0
               ? err_set_errno(e, number, _("cannot sync %s"), s->path)
               : rv;
}

/* Collect the errors of all files, or each would fail one more sync; and let
 * later reads see the disk, not the page cache. */
static void drop_cached(const struct storage *s, const struct bitfield *files)
{
    int dir = storage_open_directory(s, NULL);

    for (uint32_t i = bitfield_next_set(files, 0);
         i != BITFIELD_NONE && dir >= 0; i = bitfield_next_set(files, i + 1)) {
        char *path = storage_relative_path(s, i);
        int fd = beneath_open(dir, path, O_RDONLY | O_NONBLOCK, 0);

        if (fd >= 0) {
            (void)fdatasync(fd);
            (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
            close(fd);
        }
        free(path);
    }
    fd_close(dir);
}

/* Under the lock. */
static struct sync_batch take_batch(struct storage *s, int covered)
{
    struct sync_batch b = {s->dirty, s->unsynced, s->dirty_bytes, s->syncfs_fd,
                           covered};

    s->dirty = bitfield_new(bitfield_size(b.files));
    s->unsynced = bitfield_new(bitfield_size(b.pieces));
    s->dirty_bytes = 0;
    s->syncfs_fd = -1;
    s->is_syncing = bitfield_count(b.pieces) > 0;
    return b;
}

/* Under the sync lock: a second sync finds nothing dirty, but what the first
 * one took is not yet on disk. */
static int sync_dirty(struct storage *s, int covered, struct err *e)
{
    struct sync_batch b;
    int rv;

    pthread_mutex_lock(&s->lock);
    rv = s->sync_code;
    if (rv < 0) {
        pthread_mutex_unlock(&s->lock);
        return err_set(e, rv, _("cannot sync %s: %s"), s->path,
                       _(err_text(rv)));
    }
    b = take_batch(s, covered);
    pthread_mutex_unlock(&s->lock);
    rv = sync_files(s, &b, e);
    if (rv < 0) {
        drop_cached(s, b.files);
    }
    pthread_mutex_lock(&s->lock);
    if (rv < 0) {
        s->sync_code = rv;
        choice_add(s->dirty, b.files);
        choice_add(s->unsynced, b.pieces);
    }
    s->is_syncing = false;
    pthread_mutex_unlock(&s->lock);
    fd_close(b.syncfs_fd);
    bitfield_free(b.files);
    bitfield_free(b.pieces);
    return rv;
}

int storage_sync(struct storage *s, struct err *e)
{
    int rv;

    disk_step_aside();
    pthread_mutex_lock(&s->sync_lock);
    rv = sync_dirty(s, UNCOVERED, e);
    pthread_mutex_unlock(&s->sync_lock);
    disk_step_back();
    return rv;
}

/* Odd, so that it is no object's address. */
const void *storage_lane(const struct storage *s)
{
    return s->is_guarded && !s->is_scratch && !s->m->is_directory &&
                   s->m->piece_count == 1
               ? (const void *)((uintptr_t)s->device << 1 | 1)
               : NULL;
}

/* As sync_batch.covered. Stacked file systems keep a file's errors where
 * sync_file_range() does not look. */
static int cover(const struct storage_task *tasks, size_t count)
{
    const struct storage *s = tasks[0].storage;
    int dir = storage_open_directory(s, NULL), number = UNCOVERED;
    int fd = dir < 0 ? -1 : openat(dir, ".", O_RDONLY | O_CLOEXEC);
    struct statfs disk;

    if (fd >= 0 && fstatfs(fd, &disk) == 0 &&
        (disk.f_type == EXT4_SUPER_MAGIC || disk.f_type == XFS_SUPER_MAGIC ||
         disk.f_type == TMPFS_MAGIC) &&
        syncfs_reports_errors() &&
        count_unwritten() <= TASKS_SLACK + count * SYNC_COST) {
        number = syncfs(fd) == 0 ? 0 : errno;
    }
    fd_close(fd);
    fd_close(dir);
    return number;
}

bool storage_sync_all(const struct storage_task *tasks, size_t count)
{
    int covered;
    bool is_synced;

    disk_step_aside();
    covered = count > TASKS_FEW ? cover(tasks, count) : UNCOVERED;
    is_synced = count <= TASKS_FEW || covered != UNCOVERED;
    for (size_t i = 0; is_synced && i < count; i++) {
        struct storage *s = tasks[i].storage;

        pthread_mutex_lock(&s->sync_lock);
        tasks[i].err->code = sync_dirty(s, covered, tasks[i].err);
        pthread_mutex_unlock(&s->sync_lock);
    }
    disk_step_back();
    return is_synced;
}

struct bitfield *storage_take_lost(struct storage *s)
{
    struct bitfield *lost = NULL;

    pthread_mutex_lock(&s->lock);
    if (s->sync_code < 0) {
        lost = s->unsynced;
        s->unsynced = bitfield_new(bitfield_size(lost));
        s->sync_code = 0;
    }
    pthread_mutex_unlock(&s->lock);
    return lost;
}

bool storage_has_unsynced(struct storage *s)
{
    bool result;

    pthread_mutex_lock(&s->lock);
    result = s->is_syncing || bitfield_count(s->unsynced) > 0;
    pthread_mutex_unlock(&s->lock);
    return result;
}

/* The hash comes last: a clean page may leave the cache at any time. */
bool storage_rewrite_piece(struct storage *s, uint32_t piece)
{
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f =
        manifest_piece(s->m, piece, &offset, &length);
    struct iovec data = {.iov_len = length};
    uint8_t(*leaves)[32];
    bool matches = false;

    if (storage_is_placed(s, (size_t)(f - s->m->files))) {
        return true; /* it was synced before it got its name */
    }
    data.iov_base = mem_alloc(length);
    leaves = mem_calloc(s->m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    if (storage_read(s, piece, 0, &data, 1, NULL) == 0 &&
        storage_write(s, piece, 0, data.iov_base, length, NULL) == 0) {
        (void)storage_hash_piece(s, piece, leaves, &matches, NULL);
    }
    free(leaves);
    free(data.iov_base);
    return matches;
}
