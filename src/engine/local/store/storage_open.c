/* SPDX-License-Identifier: MIT */
/* storage_open: begin a download, or find again what a former run left. */
#include "config.h"

#include "engine/local/store/storage.h"

#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/store/storage_room.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "wire/manifest.h"

static int check_arguments(const char *directory, const char *name,
                           struct err *e)
{
    if (directory[0] != '/') {
        return err_set(e, P2P_EINVAL, _("%s is not an absolute path"),
                       directory);
    }
    if (name != NULL && !layout_is_name(name)) {
        return err_set(e, P2P_EINVAL, _("this cannot be the name of a file"));
    }
    return 0;
}

/* The file or directory; -1 with errno. */
static int open_top(const struct storage *s, int dir, const char *name)
{
    struct stat status;

    return s->m->is_directory
               ? beneath_open(dir, name, O_RDONLY | O_DIRECTORY, 0)
               : beneath_open_file(dir, name, O_RDONLY, &status);
}

static int make_file(const struct storage *s, int dir)
{
    int fd = openat(dir, s->part,
                    O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0666);

    if (fd >= 0 && ftruncate(fd, (off_t)s->m->size) < 0) {
        int number = errno;

        close(fd);
        (void)unlinkat(dir, s->part, 0);
        errno = number;
        return -1;
    }
    if (fd >= 0) {
        guard_put(fd, GUARD_OURS);
    }
    return fd < 0 ? -1 : close(fd);
}

static int lock_staging(struct storage *s, int dir, struct err *e)
{
    const bool is_remote_file =
        !s->m->is_directory && !s->is_guarded && mounts_is_remote(dir);
    /* With O_SYNC, SMB's client does not share the handle with our writers. */
    const int mode = is_remote_file ? O_RDWR | O_SYNC : O_RDONLY;
    int fd = beneath_open(dir, s->part, mode | O_NONBLOCK | O_NOCTTY, 0);
    struct staging_lock *before = s->staging_lock;

    if (fd < 0) {
        return 0;
    }
    s->staging_lock = staging_lock(fd, is_remote_file);
    staging_unlock(before);
    return s->staging_lock != NULL
               ? 0
               : err_set(e, P2P_EBUSY, _("another p2ptui is downloading to %s"),
                         s->path);
}

int storage_stage(struct storage *s, int dir, struct err *e)
{
    int rv =
        s->m->is_directory ? mkdirat(dir, s->part, 0777) : make_file(s, dir);

    s->was_begun = rv < 0 && errno == EEXIST;
    if (rv < 0 && !s->was_begun) {
        return errno == EFBIG && !s->m->is_directory
                   ? storage_refuse_size(s, 0, e)
                   : storage_refuse_top(s, s->part, e);
    }
    for (uint32_t i = 0; s->was_begun && i < s->m->file_count; i++) {
        if (storage_is_pending(s, i)) { /* it may never have been synced */
            (void)bitfield_set(s->dirty, i);
        }
    }
    return lock_staging(s, dir, e);
}

int storage_create_at(const struct storage_site *at, struct storage **out,
                      struct err *e)
{
    struct storage *s;
    int dir;
    int rv = check_arguments(at->directory, at->name, e);

    if (rv < 0) {
        return rv;
    }
    rv = storage_make_directory(at->directory, e);
    if (rv < 0) {
        return rv;
    }
    s = storage_new(at);
    dir = storage_open_directory(s, e);
    rv = dir;
    if (dir >= 0) {
        rv = storage_stage(s, dir, e);
        rv = rv == 0 ? storage_check_size(s, dir, e) : rv;
        close(dir);
    }
    if (rv < 0) {
        storage_unref(s);
        return rv;
    }
    *out = s;
    return 0;
}

int storage_create_scratch(const struct manifest *m, const char *directory,
                           uint32_t first, uint32_t count, struct storage **out,
                           struct err *e)
{
    int rv = storage_create_at(
        &(struct storage_site){m, NULL, directory, "data", NULL}, out, e);

    if (rv == 0) {
        struct storage *s = *out;

        s->is_scratch = true;
        s->wanted_bytes = (uint64_t)count * m->piece_length;
        s->skipped = bitfield_new(m->piece_count);
        bitfield_set_all(s->skipped);
        for (uint32_t i = first; i < first + count; i++) {
            bitfield_clear(s->skipped, i);
        }
    }
    return rv;
}

int storage_begin(struct storage *s, const struct item_record *overtaken,
                  struct err *e)
{
    int dir = storage_open_directory(s, e);
    int rv = dir < 0 ? dir : lock_staging(s, dir, e);

    rv = rv == 0 ? s->ops->stage(s, dir, overtaken, e) : rv;
    fd_close(dir);
    return rv;
}

bool storage_has_directory(const struct storage *s)
{
    int dir = storage_open_directory(s, NULL);

    fd_close(dir);
    return dir >= 0;
}

bool storage_was_begun(const struct storage *s)
{
    return s->was_begun;
}

void storage_put_placed(const struct storage *s, struct bitfield *verified)
{
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (!storage_is_pending(s, i)) {
            choice_put_pieces(&s->m->files[i], verified,
                              storage_is_placed(s, i));
        }
    }
}

int storage_open_at(const struct storage_site *at, struct storage **out,
                    struct err *e)
{
    struct storage *s;
    int dir;
    int rv = check_arguments(at->directory, at->name, e);

    if (rv < 0) {
        return rv;
    }
    s = storage_new(at);
    atomic_store(&s->is_complete, true);
    dir = storage_open_directory(s, e);
    rv = dir;
    if (dir >= 0) {
        int fd = open_top(s, dir, s->name);

        rv = fd < 0 ? STORAGE_FAIL(s, _("cannot open %s/%s"), s->name, e) : 0;
        fd_close(fd);
        close(dir);
    }
    if (rv < 0) {
        storage_unref(s);
        return rv;
    }
    bitfield_set_all(s->dirty); /* the former run may not have synced */
    *out = s;
    return 0;
}
