/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/repairjob.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/index/pack.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { FETCH_BYTES = 64 << 20 /* at a time: they lie in the profile */ };

static const struct manifest_file *file_of(const struct repairjob *j)
{
    return &j->record->manifest->files[j->file];
}

/* Relative to the item's directory; free(). */
static char *path_of(const struct repairjob *j)
{
    const struct item_record *r = j->record;

    return r->manifest->is_directory
               ? mem_join(r->file_name,
                          layout_source(r->layout, r->manifest, j->file))
               : mem_strdup(r->file_name);
}

static bool is_decayed(const struct repairjob *j)
{
    const struct item_record *r = j->record;
    const struct storage_stamp *stamp = &r->stamps[j->file];

    return !choice_is_whole(file_of(j), r->good) &&
           bitrot_has_file(j->db, file_of(j)->root, INDEX_STAMP_OF(stamp));
}

static char *staged_path(const struct repairjob *j)
{
    char *path = path_of(j), *slash = strrchr(path, '/'), *staged;
    char hex[17];

    hex_encode(file_of(j)->root, sizeof hex / 2, hex);
    staged = mem_printf("%.*s" EXCLUSION_REPAIR "%s",
                        slash != NULL ? (int)(slash - path) + 1 : 0, path, hex);
    free(path);
    return staged;
}

static void drop_copy(struct repairjob *j)
{
    if (j->fd >= 0) {
        char *staged = staged_path(j);
        char *path = mem_join(j->record->directory, staged);

        close(j->fd);
        j->fd = -1;
        (void)unlink(path);
        free(path);
        free(staged);
    }
}

static void next_file(struct repairjob *j)
{
    drop_copy(j);
    j->file++;
    j->count = 0;
}

void repairjob_skip(struct repairjob *j, int code, const char *why)
{
    char *path = path_of(j);

    if (j->failure.code == 0) {
        (void)err_set(&j->failure, code, _("%s/%s is not repaired: %s"),
                      j->record->directory, path, why);
    }
    free(path);
    next_file(j);
}

/* The decayed file, unless somebody has touched it since the check. */
static int open_decayed(const struct repairjob *j, int home, const char *path,
                        struct stat *status)
{
    int fd = beneath_open_file(home, path, O_RDONLY, status);
    struct storage_stamp now;

    if (fd < 0) {
        return err_from_errno(errno);
    }
    storage_make_stamp(status, &now);
    now.ctime_ns = j->record->stamps[j->file].ctime_ns != 0 ? now.ctime_ns : 0;
    if (storage_stamp_compare(&j->record->stamps[j->file], &now) ==
        STAMP_CHANGED) {
        close(fd);
        return P2P_EBUSY;
    }
    return fd;
}

static int copy_decayed(struct repairjob *j, int home, const char *path)
{
    uint64_t size = file_of(j)->size;
    struct stat status;
    char *staged = staged_path(j);
    int from = open_decayed(j, home, path, &status);
    int rv = from < 0 ? from : 0;

    if (rv == 0) {
        (void)unlinkat(home, staged, 0); /* of a repair that was killed */
        j->fd = beneath_open(home, staged, O_RDWR | O_CREAT | O_EXCL, 0600);
        rv = j->fd < 0 ? err_from_errno(errno) : 0;
    }
    for (uint64_t at = 0; at < size && rv == 0; at += DISK_BUFFER) {
        size_t now = size - at < DISK_BUFFER ? size - at : DISK_BUFFER;

        rv = fd_pread_all(from, disk_scratch(), now, at);
        rv = rv == 0 ? fd_pwrite_all(j->fd, disk_scratch(), now, at) : rv;
    }
    fd_close(from);
    free(staged);
    return rv;
}

static int write_piece(const struct repairjob *j, uint32_t piece)
{
    uint64_t offset;
    uint32_t length;
    int rv = 0;

    (void)manifest_piece(j->record->manifest, piece, &offset, &length);
    for (uint32_t at = 0; at < length && rv == 0; at += DISK_BUFFER) {
        struct iovec part = {disk_scratch(), length - at < DISK_BUFFER
                                                 ? length - at
                                                 : DISK_BUFFER};
        size_t size = part.iov_len;

        rv = storage_read(content_storage(j->fetched), piece, at, &part, 1,
                          NULL);
        rv = rv == 0 ? fd_pwrite_all(j->fd, disk_scratch(), size, offset + at)
                     : rv;
    }
    return rv;
}

/* The next run of bad pieces of the file; false when there is none. */
static bool find_pieces(struct repairjob *j)
{
    const struct manifest_file *f = file_of(j);
    const struct bitfield *good = j->record->good;
    uint32_t end = f->first_piece + f->piece_count;
    uint32_t most = FETCH_BYTES / j->record->manifest->piece_length;

    j->first = j->count > 0 ? j->first + j->count : f->first_piece;
    while (j->first < end && bitfield_test(good, j->first)) {
        j->first++;
    }
    j->count = 0;
    while (j->first + j->count < end && j->count < most &&
           !bitfield_test(good, j->first + j->count)) {
        j->count++;
    }
    return j->count > 0;
}

/* Give the copy the mode and date of the decayed file, and verify it. */
static int finish_copy(const struct repairjob *j, int home, struct plan_step *s)
{
    struct storage_stamp verified;
    struct stat status;
    int old = open_decayed(j, home, s->old.path, &status);

    if (old < 0) {
        return old;
    }
    close(old);
    (void)fchmod(j->fd, status.st_mode & 07777); /* not on every disk */
    if (futimens(j->fd, (struct timespec[]){status.st_atim, status.st_mtim}) <
            0 ||
        fsync(j->fd) < 0) {
        return err_from_errno(errno);
    }
    if (planfile_examine(&(struct plan_top){.fd = home}, s->from, &s->new,
                         STAMP_PROVEN, &verified) != PLANFILE_FITS) {
        return P2P_EIO; /* the disk has misread another piece meanwhile */
    }
    s->new.stamp = verified;
    return 0;
}

static int replace_decayed(struct repairjob *j, int home, const char *path,
                           struct err *e)
{
    const struct manifest_file *f = file_of(j);
    const struct storage_stamp *decayed = &j->record->stamps[j->file];
    char *staged = staged_path(j);
    struct plan_step s = {
        .action = PLAN_PLACE,
        .from = staged,
        .file = j->file,
        .old = {.path = path, .size = f->size, .stamp = *decayed},
        .new = {.path = path, .size = f->size},
        .replaces_any = decayed->ctime_ns == 0 /* no stamp is proof */};
    struct buf steps;
    int rv;

    memcpy(s.new.root, f->root, sizeof s.new.root);
    buf_init(&steps, PACK_MAX);
    rv = finish_copy(j, home, &s);
    if (rv == 0) {
        close(j->fd); /* the plan owns the copy, also after an error */
        j->fd = -1;
        planfile_pack(&steps, &s);
        rv = plan_run(j->db, j->record, &steps, e);
        plan_save_done(j->db, j->record, NULL);
    }
    buf_close(&steps);
    free(staged);
    return rv;
}

/* Until the file needs pieces, or is done with. */
static void advance(struct repairjob *j)
{
    int home = open(j->record->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int rv = home < 0 ? err_from_errno(errno) : 0;
    char *path = path_of(j);
    struct err e = {0};

    if (rv == 0 && j->fd < 0) {
        rv = copy_decayed(j, home, path);
    }
    for (uint32_t i = 0; rv == 0 && i < j->count; i++) {
        rv = write_piece(j, j->first + i);
    }
    if (rv == 0 && !find_pieces(j) &&
        (rv = replace_decayed(j, home, path, &e)) == 0) {
        j->repaired++;
        next_file(j);
    }
    if (rv < 0) {
        repairjob_skip(j, rv,
                       e.code != 0       ? e.text
                       : rv == P2P_EBUSY ? _("it changed while it was checked; "
                                             "try again")
                                         : _(err_text(rv)));
    }
    content_unref(j->fetched);
    j->fetched = NULL;
    free(path);
    fd_close(home);
}

void repairjob_step(struct repairjob *j)
{
    if (j->record == NULL) {
        (void)item_load(j->db, j->row, &j->record, &j->failure);
    }
    if (j->record == NULL) {
        return;
    }
    if (j->fetched != NULL) {
        advance(j);
    }
    while (j->count == 0 && j->record->stamps != NULL &&
           j->record->good != NULL &&
           j->file < j->record->manifest->file_count) {
        if (!is_decayed(j) || !find_pieces(j)) {
            next_file(j);
        }
    }
}

void repairjob_close(struct repairjob *j)
{
    drop_copy(j);
    content_unref(j->fetched);
    item_record_free(j->record);
}
