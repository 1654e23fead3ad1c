/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/storage_files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/staging.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/storage_site.h"
#include "engine/local/store/storage_stamp.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

#define NS_PER_S INT64_C(1000000000)

/* ---- Life --------------------------------------------------------------- */

struct storage *storage_new(const struct storage_site *at)
{
    const struct manifest *m = at->m;
    const char *directory = at->directory;
    struct storage *s = mem_calloc(1, sizeof *s);
    struct stat status;

    atomic_init(&s->refs, 1);
    s->m = m;
    s->wanted_bytes = m->size;
    s->directory = mem_strdup(directory);
    s->name = mem_strdup(at->name != NULL ? at->name : m->name);
    s->layout = layout_ref(at->layout);
    s->part = at->staging != NULL ? mem_strdup(at->staging)
                                  : staging_plain_name(s->name);
    s->path = mem_printf("%s%s%s", directory,
                         strcmp(directory, "/") == 0 ? "" : "/", s->name);
    pthread_mutex_init(&s->lock, NULL);
    pthread_mutex_init(&s->sync_lock, NULL);
    pthread_mutex_init(&s->name_lock, NULL);
    pthread_mutex_init(&s->claim_lock, NULL);
    s->dirty = bitfield_new((uint32_t)m->file_count);
    s->unsynced = bitfield_new(m->piece_count);
    s->syncfs_fd = -1;
    s->seen = bitfield_new((uint32_t)m->file_count);
    s->touched = bitfield_new((uint32_t)m->file_count);
    s->assumed = bitfield_new((uint32_t)m->file_count);
    s->writers = mem_calloc(m->file_count + 1, sizeof *s->writers);
    s->disk = m->is_directory ? staging_parent(directory, s->name)
                              : mem_strdup(directory);
    s->is_guarded = guard_works(s->disk);
    if (!s->is_guarded) {
        s->remote_device = diskping_remote_device(s->disk);
        s->written_at = mem_calloc(m->file_count + 1, sizeof *s->written_at);
        for (size_t i = 0; i < m->file_count; i++) {
            s->written_at[i] = clock_wall();
        }
    }
    if (stat(directory, &status) == 0) {
        s->device = status.st_dev;
        s->inode = status.st_ino;
    }
    return s;
}

void storage_free(struct storage *s)
{
    pthread_mutex_destroy(&s->lock);
    pthread_mutex_destroy(&s->sync_lock);
    pthread_mutex_destroy(&s->name_lock);
    pthread_mutex_destroy(&s->claim_lock);
    staging_unlock(s->staging_lock);
    bitfield_free(s->chosen);
    bitfield_free(s->placed);
    bitfield_free(s->skipped);
    bitfield_free(s->bad);
    bitfield_free(s->touched);
    bitfield_free(s->assumed);
    bitfield_free(s->seen);
    bitfield_free(s->dirty);
    bitfield_free(s->unsynced);
    fd_close(s->syncfs_fd);
    layout_unref(s->layout);
    for (size_t i = 0; s->sources != NULL && i < s->m->file_count; i++) {
        free(s->sources[i].directory);
        free(s->sources[i].path);
        free(s->sources[i].item);
    }
    free(s->sources);
    free(s->twins);
    for (size_t i = 0; s->aliases != NULL && i < s->m->file_count; i++) {
        free(s->aliases[i]);
    }
    free(s->aliases);
    if (s->ops != NULL) {
        s->ops->free(s);
    }
    free(s->writers);
    free(s->written_at);
    free(s->stamps);
    free(s->path);
    free(s->disk);
    free(s->part);
    free(s->name);
    free(s->directory);
    free(s);
}

/* ---- Names -------------------------------------------------------------- */

bool storage_is_placed(const struct storage *s, size_t file)
{
    return atomic_load(&s->is_complete) ||
           (s->placed != NULL && bitfield_test(s->placed, (uint32_t)file));
}

bool storage_is_pending(const struct storage *s, size_t file)
{
    return choice_has(s->chosen, file) && !storage_is_placed(s, file);
}

static char *path_below(const struct storage *s, const char *top, size_t file)
{
    return s->m->is_directory
               ? mem_join(top, layout_source(s->layout, s->m, file))
               : mem_strdup(top);
}

char *storage_final_path(const struct storage *s, size_t file)
{
    return path_below(s, s->name, file);
}

char *storage_relative_path(const struct storage *s, size_t file)
{
    if (s->aliases != NULL && s->aliases[file] != NULL) {
        return mem_strdup(s->aliases[file]);
    }
    return path_below(s, storage_is_placed(s, file) ? s->name : s->part, file);
}

/* Drivers of FAT, exFAT and NTFS refuse some characters with ENOENT or EINVAL.
 * Blame one only in the first component of `path` that does not exist. */
static void explain_name(const char *path, int code, struct err *e)
{
    char *missing = mem_strdup(path), *slash;
    const char *refused = NULL;

    while ((code == P2P_ENOENT || code == P2P_EINVAL) &&
           access(missing, F_OK) < 0 &&
           (slash = strrchr(missing, '/')) != NULL) {
        *slash = '\0';
        refused = strpbrk(slash + 1, ":?*\"<>|\\");
    }
    if (refused != NULL) {
        (void)err_set(
            e, code,
            _("cannot make %s: this disk does not allow \"%c\" in names"), path,
            *refused);
    }
    free(missing);
}

int storage_make_directory(const char *directory, struct err *e)
{
    int rv = fd_make_dirs(directory);

    if (rv < 0) {
        (void)err_set(e, rv, _("cannot make the directory %s: %s"), directory,
                      _(err_file_text(rv)));
        explain_name(directory, rv, e);
    }
    return rv;
}

int storage_refuse_top(const struct storage *s, const char *name, struct err *e)
{
    int rv = STORAGE_FAIL(s, _("cannot make %s/%s"), name, e);

    explain_name(s->path, rv, e);
    return rv;
}

void storage_stamp_of(const struct storage *s, const struct stat *status,
                      struct storage_stamp *out)
{
    storage_make_stamp(status, out);
    if (!s->is_guarded) {
        out->ctime_ns = 0;
    }
}

static bool is_other_directory(const struct storage *s, int fd)
{
    struct stat status;

    return s->inode != 0 && fstat(fd, &status) == 0 &&
           (status.st_dev != s->device ||
            (s->is_guarded && status.st_ino != s->inode));
}

int storage_open_directory(const struct storage *s, struct err *e)
{
    int fd = open(s->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);

    if (fd >= 0 && !atomic_load(&s->is_complete) && is_other_directory(s, fd)) {
        close(fd);
        return err_set_errno(e, ENOENT, _("cannot open %s"), s->directory);
    }
    return fd >= 0 ? fd
                   : err_set_errno(e, errno, _("cannot open %s"), s->directory);
}

/* ---- Dates -------------------------------------------------------------- */

/* In seconds, within what a stamp can hold. */
static int64_t date_of(const struct manifest_file *f)
{
    const int64_t most = INT64_MAX / NS_PER_S;

    return f->mtime > most ? most : f->mtime < -most ? -most : f->mtime;
}

bool storage_put_date(const struct storage *s, size_t file, int fd)
{
    const struct manifest_file *f = &s->m->files[file];

    /* With UTIME_OMIT for the first, exfat-fuse ignores the second too. */
    return f->has_mtime &&
           futimens(fd, (struct timespec[]){{.tv_sec = (time_t)clock_wall()},
                                            {.tv_sec = (time_t)date_of(f)}}) ==
               0;
}

bool storage_is_our_time(const struct storage *s, size_t file, int64_t mtime_ns)
{
    const struct manifest_file *f = &s->m->files[file];

    return guard_get(mtime_ns) == GUARD_OURS ||
           (f->has_mtime && mtime_ns == date_of(f) * NS_PER_S);
}

bool storage_is_foreign_time(const struct storage *s, size_t file,
                             int64_t mtime_ns)
{
    enum { WRITEBACK_S = 45 /* until a server has a write, and dates it */ };

    return !storage_is_our_time(s, file, mtime_ns) &&
           (s->is_guarded ||
            mtime_ns / NS_PER_S > s->written_at[file] + WRITEBACK_S);
}

/* ---- Open files --------------------------------------------------------- */

static bool is_seen(struct storage *s, size_t file)
{
    bool result;

    pthread_mutex_lock(&s->lock);
    result = bitfield_test(s->seen, (uint32_t)file);
    pthread_mutex_unlock(&s->lock);
    return result;
}

/* Make a file of a directory item. One that was there before is not made anew:
 * what was loaded into it is lost, and zeros must not pass for it. */
static int make_file(struct storage *s, int dir, size_t file, const char *path,
                     struct stat *status)
{
    const char *last;
    int parent;
    int fd;

    if (strchr(path, '/') == NULL || is_seen(s, file)) {
        errno = ENOENT;
        return -1;
    }
    if (s->has_base && mkdirat(dir, s->part, 0777) == 0) {
        attributes_make_private(dir, s->part);
    }
    parent = beneath_open_parent(dir, path, true, &last);
    if (parent < 0) {
        return -1;
    }
    fd = beneath_open_file(parent, last, O_RDWR | O_CREAT, status);
    close(parent);
    return fd;
}

void storage_note_written(struct storage *s, size_t file, uint64_t bytes)
{
    pthread_mutex_lock(&s->lock);
    bitfield_set(s->seen, (uint32_t)file);
    bitfield_set(s->dirty, (uint32_t)file);
    s->dirty_bytes += bytes;
    pthread_mutex_unlock(&s->lock);
}

void storage_note_piece(struct storage *s, uint32_t piece, size_t file,
                        uint64_t bytes)
{
    int fd = -1;

    pthread_mutex_lock(&s->lock);
    /* A later descriptor would miss an error that another syncfs() has seen. */
    if (s->syncfs_fd < 0 && s->m->file_count > STORAGE_SYNC_FEW) {
        pthread_mutex_unlock(&s->lock); /* a network disk may hang */
        fd = open(s->disk, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        pthread_mutex_lock(&s->lock);
    }
    if (s->syncfs_fd < 0) {
        s->syncfs_fd = fd;
        fd = -1;
    }
    bitfield_set(s->seen, (uint32_t)file);
    bitfield_set(s->dirty, (uint32_t)file);
    bitfield_set(s->unsynced, piece);
    s->dirty_bytes += bytes;
    pthread_mutex_unlock(&s->lock);
    fd_close(fd);
}

/* With the guard, a write of ours during fstat() would look like another
 * program's, so the lock stays held. Without the guard it would not. */
bool storage_stamp_idle(struct storage *s, size_t file, int fd,
                        struct storage_stamp *out)
{
    struct stat status;
    bool is_idle = s->writers[file] == 0;

    if (!s->is_guarded) {
        pthread_mutex_unlock(&s->lock);
    }
    is_idle = is_idle && fstat(fd, &status) == 0;
    if (!s->is_guarded) {
        pthread_mutex_lock(&s->lock);
    }
    if (!is_idle || s->writers[file] > 0) {
        return false;
    }
    storage_make_stamp(&status, out);
    return true;
}

static void note_touched(struct storage *s, size_t file)
{
    pthread_mutex_lock(&s->lock);
    bitfield_set(s->touched, (uint32_t)file);
    pthread_mutex_unlock(&s->lock);
}

/* With `claim_lock`. While we write ourselves it does not show. */
static int claim(struct storage *s, size_t file, int fd)
{
    const struct manifest_file *f = &s->m->files[file];
    struct storage_stamp now = {0};
    bool is_foreign;

    pthread_mutex_lock(&s->lock);
    (void)storage_stamp_idle(s, file, fd, &now);
    is_foreign = storage_is_foreign_time(s, file, now.mtime_ns);
    if (is_foreign && !s->is_guarded) {
        /* It may be only a server's clock: gaps are no edit, and one look will
         * do. */
        is_foreign = !bitfield_test(s->assumed, (uint32_t)file);
        bitfield_set(s->assumed, (uint32_t)file);
    }
    pthread_mutex_unlock(&s->lock);
    if (now.size == 0 || guard_get(now.mtime_ns) != GUARD_NONE ||
        (now.size == f->size && !is_foreign)) {
        return 0;
    }
    if (s->ops != NULL && s->ops->rescue(s, file, now.size) < 0) {
        return -1;
    }
    note_touched(s, file);
    guard_put(fd, GUARD_TOUCHED);
    return 0;
}

int storage_claim(struct storage *s, size_t file, int fd)
{
    int rv;

    pthread_mutex_lock(&s->claim_lock);
    rv = claim(s, file, fd);
    pthread_mutex_unlock(&s->claim_lock);
    return rv;
}

/* Bring a file we write to its size; refuse one with a second name, which may
 * lie outside. */
static int prepare_file(struct storage *s, size_t file, int fd)
{
    struct stat status;
    bool is_new;

    if (fstat(fd, &status) < 0) {
        return -1;
    }
    is_new = status.st_size == 0 && !is_seen(s, file);
    if (status.st_nlink > 1) {
        errno = EMLINK;
        return -1;
    }
    if (claim(s, file, fd) < 0) {
        return -1;
    }
    if ((uint64_t)status.st_size == s->m->files[file].size) {
        return 0;
    }
    if (ftruncate(fd, (off_t)s->m->files[file].size) < 0) {
        return -1;
    }
    if (!is_new) { /* what was cut off is zeros now */
        note_touched(s, file);
    }
    guard_put(fd, is_new ? GUARD_OURS : GUARD_TOUCHED);
    return 0;
}

static int open_source(const struct storage_source *from, struct stat *status)
{
    int dir, fd;

    errno = ENOENT;
    dir = from->path != NULL
              ? open(from->directory, O_PATH | O_DIRECTORY | O_CLOEXEC)
              : -1;
    fd = dir >= 0 ? beneath_open_file(dir, from->path, O_RDONLY, status) : -1;
    fd_close(dir);
    return fd;
}

int storage_open_source_of(struct storage *s, size_t file, struct stat *status)
{
    const struct storage_source *source = &s->sources[file];
    const int fd = open_source(source, status);

    if (fd >= 0 || source->item == NULL) {
        return fd;
    }
    source = s->ops->find_trashed(s, file, source->item);
    return source != NULL ? open_source(source, status) : -1;
}

int storage_open_beneath(struct storage *s, int dir, size_t file, bool writable,
                         const char *path)
{
    struct stat status;
    int fd = s->is_mapped
                 ? open_source(&s->sources[file], &status)
                 : beneath_open_file(dir, path, writable ? O_RDWR : O_RDONLY,
                                     &status);

    if (fd < 0 && errno == ENOENT && writable) {
        fd = make_file(s, dir, file, path, &status);
        if (fd < 0 && errno == ENOENT) { /* or another worker was first */
            fd = beneath_open_file(dir, path, O_RDWR, &status);
        }
    }
    /* Linux delays a close() on SMB unless the file has seen a lock call. The
     * server would then date the file again, after we have. */
    if (fd >= 0 && writable && !s->is_guarded) {
        (void)fcntl(fd, F_OFD_SETLK, &(struct flock){.l_type = F_UNLCK});
    }
    if (fd >= 0 && writable) {
        pthread_mutex_lock(&s->claim_lock);
        if (prepare_file(s, file, fd) < 0) {
            fd_close(fd);
            fd = -1;
        }
        pthread_mutex_unlock(&s->claim_lock);
    }
    return fd;
}
