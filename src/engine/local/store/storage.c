/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/storage.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/layout.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/store/zeros.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    PARTS_ON_STACK = 64,
    CHECK_NAME_MS = 1000, /* how often a served file is looked up by name */
};

enum read_kind { READ_CHECKED, READ_HASHING, READ_UNCHECKED };

/* ---- Open files --------------------------------------------------------- */

/* Open a file and put it into the cache. */
static int open_file(struct storage *s, size_t file, bool writable,
                     struct filecache_file **out, struct err *e)
{
    char *path = storage_relative_path(s, file);
    int dir = storage_open_directory(s, e);
    int fd;
    int rv = 0;

    if (dir < 0) {
        free(path);
        return dir;
    }
    fd = storage_open_beneath(s, dir, file, writable, path);
    if (fd < 0 && (errno == EMFILE || errno == ENFILE)) {
        filecache_close_idle(0);
        fd = storage_open_beneath(s, dir, file, writable, path);
    }
    if (fd < 0 && !writable && (errno == EINVAL || errno == ELOOP)) {
        errno = ENOENT; /* a directory or a link has taken its place */
    }
    if (fd < 0) {
        rv = STORAGE_FAIL(s, _("cannot open %s/%s"), path, e);
    } else {
        pthread_mutex_lock(&s->lock);
        bitfield_set(s->seen, (uint32_t)file);
        pthread_mutex_unlock(&s->lock);
        *out = filecache_add(s, file, writable, fd);
        (*out)->is_remote = s->remote_device != 0;
    }
    close(dir);
    free(path);
    return rv;
}

static int get_file(struct storage *s, size_t file, bool writable,
                    struct filecache_file **out, struct err *e)
{
    *out = filecache_find(s, file, writable);
    return *out != NULL ? 0 : open_file(s, file, writable, out, e);
}

/* ---- Unchanged? --------------------------------------------------------- */

static int changed(const struct storage *s, size_t file, struct err *e)
{
    if (!s->m->is_directory) {
        return err_set(e, P2P_EVERIFY, _("%s has changed on disk"), s->path);
    }
    return err_set(e, P2P_EVERIFY, _("%s/%s has changed on disk"), s->path,
                   layout_file(s->layout, s->m, file));
}

/* Is the name still that of the file we have open? */
static bool name_is_same(struct storage *s, size_t file,
                         const struct stat *opened)
{
    char *path = storage_relative_path(s, file);
    int dir = open(s->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    struct stat status;
    bool is_same;

    is_same = dir >= 0 && beneath_stat(dir, path, &status) == 0 &&
              status.st_ino == opened->st_ino &&
              status.st_dev == opened->st_dev;
    fd_close(dir);
    free(path);
    return is_same;
}

/* Hashing does not mind the ctime: it finds out what that would tell. */
static int check_unchanged(struct storage *s, size_t file, bool is_hashing,
                           struct filecache_file *f, struct err *e)
{
    struct storage_stamp expected;
    struct storage_stamp now;
    struct stat status;
    int64_t now_ms;

    pthread_mutex_lock(&s->lock);
    if (s->stamps == NULL) {
        pthread_mutex_unlock(&s->lock);
        return 0;
    }
    expected = s->stamps[file];
    pthread_mutex_unlock(&s->lock);
    if (fstat(f->fd, &status) < 0) {
        return err_set_errno(e, errno, _("cannot examine %s"), s->path);
    }
    storage_stamp_of(s, &status, &now);
    expected.ctime_ns = is_hashing ? 0 : expected.ctime_ns;
    if (storage_stamp_compare(&expected, &now) == STAMP_CHANGED) {
        return changed(s, file, e);
    }
    now_ms = clock_now_ms();
    if (now_ms - atomic_load(&f->checked_ms) >= CHECK_NAME_MS) {
        if (!name_is_same(s, file, &status)) {
            return changed(s, file, e);
        }
        atomic_store(&f->checked_ms, now_ms);
    }
    return 0;
}

void storage_expect(struct storage *s, const struct storage_stamp *stamps)
{
    const size_t size = s->m->file_count * sizeof *stamps;

    pthread_mutex_lock(&s->lock);
    s->stamps =
        memcpy(s->stamps != NULL ? s->stamps : mem_alloc(size), stamps, size);
    pthread_mutex_unlock(&s->lock);
    filecache_forget(s); /* they may be of files that were replaced */
}

struct storage_stamp *storage_expected(struct storage *s)
{
    struct storage_stamp *copy = NULL;

    pthread_mutex_lock(&s->lock);
    if (s->stamps != NULL) {
        copy = mem_dup(s->stamps, s->m->file_count * sizeof *copy);
    }
    pthread_mutex_unlock(&s->lock);
    return copy;
}

/* ---- Read and write ----------------------------------------------------- */

struct piece_place {
    size_t file;
    uint64_t offset; /* in the file, of the first byte */
    uint32_t rest;   /* bytes of the piece from there on */
};

/* Where `size` bytes at `offset` of a piece lie. */
static int find_place(const struct storage *s, uint32_t piece, uint32_t offset,
                      uint64_t size, struct piece_place *out)
{
    const struct manifest_file *file;
    uint64_t start;
    uint32_t length;

    if (piece >= s->m->piece_count || offset > s->m->piece_length ||
        size > s->m->piece_length - offset) {
        return P2P_ERANGE;
    }
    file = manifest_piece(s->m, piece, &start, &length);
    out->file = (size_t)(file - s->m->files);
    out->offset = start + offset;
    out->rest = offset < length ? length - offset : 0;
    return 0;
}

/* Cut the parts down to `size` bytes and zero what is behind. Returns how many
 * parts are left. */
static int cut_parts(struct iovec *parts, int count, uint64_t size)
{
    int kept = 0;
    int i;

    for (i = 0; i < count; i++) {
        size_t part = parts[i].iov_len;
        size_t keep = part < size ? part : (size_t)size;

        memset((uint8_t *)parts[i].iov_base + keep, 0, part - keep);
        parts[i].iov_len = keep;
        size -= keep;
        if (keep > 0) {
            kept = i + 1;
        }
    }
    return kept;
}

/* Has the final name been given while we looked for the other one? */
static bool was_renamed(struct storage *s, size_t file, bool was_placed)
{
    bool result;

    pthread_mutex_lock(&s->name_lock);
    result = !was_placed && storage_is_placed(s, file);
    pthread_mutex_unlock(&s->name_lock);
    return result;
}

/* Open for reading. */
static int get_readable(struct storage *s, size_t file,
                        struct filecache_file **out, struct err *e)
{
    bool was_placed = storage_is_placed(s, file);
    int rv = get_file(s, file, false, out, e);

    if (rv == P2P_ENOENT && was_renamed(s, file, was_placed)) {
        rv = get_file(s, file, false, out, e);
    }
    return rv == P2P_ENOENT && atomic_load(&s->is_complete)
               ? changed(s, file, e)
               : rv;
}

/* Has somebody else written to a file that is being loaded? Under the lock.
 * While we write ourselves it does not show. */
static bool is_touched(struct storage *s, size_t file,
                       const struct filecache_file *f)
{
    struct storage_stamp stamp;

    if (storage_stamp_idle(s, file, f->fd, &stamp) &&
        (stamp.size != s->m->files[file].size ||
         storage_is_foreign_time(s, file, stamp.mtime_ns))) {
        bitfield_set(s->touched, (uint32_t)file);
    }
    return bitfield_test(s->touched, (uint32_t)file);
}

/* Who sends bad data is banned: of such a file only what still fits is read. */
static int check_piece(struct storage *s, uint32_t piece, size_t file,
                       const struct filecache_file *f, struct err *e)
{
    uint8_t(*leaves)[32];
    bool matches;
    int rv;

    pthread_mutex_lock(&s->lock);
    matches = !is_touched(s, file, f);
    pthread_mutex_unlock(&s->lock);
    if (matches) {
        return 0;
    }
    leaves = mem_calloc(s->m->piece_length / MERKLE_BLOCK, sizeof *leaves);
    rv = storage_hash_piece(s, piece, leaves, &matches, e);
    free(leaves);
    return rv == 0 && !matches ? changed(s, file, e) : rv;
}

/* With `leaves`, the one part is hashed, and holds nothing of use afterwards.
 */
static int read_file(struct storage *s, const struct piece_place *at,
                     uint32_t piece, enum read_kind kind, struct iovec *parts,
                     int count, uint8_t (*leaves)[32], struct err *e)
{
    struct filecache_file *f;
    int rv = get_readable(s, at->file, &f, e);

    if (rv < 0) {
        return rv;
    }
    if (storage_is_placed(s, at->file) && kind != READ_UNCHECKED) {
        rv = check_unchanged(s, at->file, kind == READ_HASHING, f, e);
    } else if (kind == READ_CHECKED) {
        rv = check_piece(s, piece, at->file, f, e);
    }
    if (rv == 0) {
        rv = leaves != NULL ? zeros_hash_range(f->fd, parts->iov_base,
                                               (uint32_t)parts->iov_len,
                                               at->offset, leaves)
                            : fd_preadv_all(f->fd, parts, count, at->offset);
        if (rv == P2P_ERANGE) { /* shorter than it was */
            rv = changed(s, at->file, e);
        } else if (rv < 0) {
            (void)err_set(e, rv, _("cannot read %s: %s"), s->path,
                          _(err_text(rv)));
        }
    }
    filecache_release(f);
    return rv;
}

static int read_parts(struct storage *s, uint32_t piece, uint32_t offset,
                      struct iovec *parts, int count, enum read_kind kind,
                      struct err *e)
{
    struct iovec few[PARTS_ON_STACK];
    struct iovec *copy = few;
    struct piece_place at;
    uint64_t size = 0;
    int rv;
    int i;

    for (i = 0; i < count; i++) {
        size += parts[i].iov_len;
    }
    rv = find_place(s, piece, offset, size, &at);
    if (rv < 0) {
        return err_set(e, rv, "no such part of a piece");
    }
    if (count > PARTS_ON_STACK) {
        copy = mem_calloc((size_t)count, sizeof *copy);
    }
    memcpy(copy, parts, (size_t)count * sizeof *copy);
    count = cut_parts(copy, count, at.rest);
    if (count > 0) {
        rv = read_file(s, &at, piece, kind, copy, count, NULL, e);
    }
    if (copy != few) {
        free(copy);
    }
    return rv;
}

int storage_read(struct storage *s, uint32_t piece, uint32_t offset,
                 struct iovec *parts, int count, struct err *e)
{
    return read_parts(s, piece, offset, parts, count, READ_CHECKED, e);
}

static int keep_directory(const struct storage *s, int *dir)
{
    *dir = *dir >= 0 ? *dir : storage_open_directory(s, NULL);
    return *dir;
}

static bool has_stamp(struct storage *s, size_t file, const struct stat *status)
{
    struct storage_stamp now;
    bool is_same;

    storage_stamp_of(s, status, &now);
    pthread_mutex_lock(&s->lock);
    is_same = s->stamps != NULL &&
              storage_stamp_compare(&s->stamps[file], &now) != STAMP_CHANGED;
    pthread_mutex_unlock(&s->lock);
    return is_same;
}

/* A file of one block needs no place among the open files. False when in
 * doubt: storage_read() says what is wrong. */
static bool read_whole(struct storage *s, int *dir, size_t file,
                       struct iovec part, bool checks_afterwards)
{
    struct stat status;
    char *path;
    bool is_read;
    int fd;

    if (!s->m->is_directory || !atomic_load(&s->is_complete) ||
        part.iov_len != s->m->files[file].size || keep_directory(s, dir) < 0) {
        return false;
    }
    path = storage_final_path(s, file);
    fd = beneath_open_file(*dir, path, O_RDONLY, &status);
    is_read = fd >= 0 && fd_preadv_all(fd, &part, 1, 0) == 0 &&
              (!checks_afterwards || fstat(fd, &status) == 0) &&
              has_stamp(s, file, &status);
    fd_close(fd);
    free(path);
    return is_read;
}

bool storage_read_file(struct storage *s, int *dir, size_t file,
                       struct iovec part)
{
    return read_whole(s, dir, file, part, true);
}

int storage_read_next(struct storage *s, int *dir, uint32_t piece,
                      uint32_t offset, struct iovec *parts, int count,
                      struct err *e)
{
    struct piece_place at;

    return count == 1 && find_place(s, piece, offset, 0, &at) == 0 &&
                   at.offset == 0 &&
                   read_whole(s, dir, at.file, parts[0], false)
               ? 0
               : storage_read(s, piece, offset, parts, count, e);
}

int storage_read_unchecked(struct storage *s, uint32_t piece, uint32_t offset,
                           struct iovec *parts, int count, struct err *e)
{
    return read_parts(s, piece, offset, parts, count, READ_UNCHECKED, e);
}

/* The same of a file that is being loaded. */
static bool is_surely_ours(struct storage *s, size_t file,
                           const struct filecache_file *f)
{
    bool result;

    if (pthread_mutex_trylock(&s->lock) != 0) {
        return false;
    }
    result = !is_touched(s, file, f);
    pthread_mutex_unlock(&s->lock);
    return result;
}

/* As check_unchanged(), without waiting: false when in doubt. */
static bool is_surely_unchanged(struct storage *s, size_t file,
                                const struct filecache_file *f)
{
    struct storage_stamp now;
    struct stat status;
    bool is_same;

    if (clock_now_ms() - atomic_load(&f->checked_ms) >= CHECK_NAME_MS ||
        fstat(f->fd, &status) < 0 || pthread_mutex_trylock(&s->lock) != 0) {
        return false;
    }
    storage_stamp_of(s, &status, &now);
    is_same = s->stamps != NULL &&
              storage_stamp_compare(&s->stamps[file], &now) != STAMP_CHANGED;
    pthread_mutex_unlock(&s->lock);
    return is_same;
}

int storage_read_cached(struct storage *s, uint32_t piece, uint32_t offset,
                        const struct iovec *parts, int count)
{
    struct filecache_file *f;
    struct piece_place at;
    uint64_t size = 0;
    int rv;

    for (int i = 0; i < count; i++) {
        size += parts[i].iov_len;
    }
    if (find_place(s, piece, offset, size, &at) < 0 || size > at.rest) {
        return P2P_EAGAIN; /* storage_read() says what is wrong */
    }
    f = filecache_find(s, at.file, false);
    if (f == NULL) {
        return P2P_EAGAIN;
    }
    rv = fd_preadv_cached(f->fd, parts, count, at.offset);
    if (rv == 0 &&
        !(storage_is_placed(s, at.file) ? is_surely_unchanged(s, at.file, f)
                                        : is_surely_ours(s, at.file, f))) {
        rv = P2P_EAGAIN;
    }
    filecache_release(f);
    return rv;
}

/* Writes to a deleted file succeed, so days of data could be lost unnoticed.
 * Some file systems count no links, and on a network disk fstat() waits for all
 * earlier writes. */
static bool is_deleted(struct storage *s, size_t file,
                       const struct filecache_file *f)
{
    struct stat status;

    return !f->is_remote && fstat(f->fd, &status) == 0 &&
           status.st_nlink == 0 && !name_is_same(s, file, &status);
}

/* The first of our writes that go on at the same time sees whether the file is
 * as the last one left it. */
static int begin_write(struct storage *s, size_t file, struct filecache_file *f)
{
    if (is_deleted(s, file, f)) {
        return P2P_ENOENT;
    }
    pthread_mutex_lock(&s->lock);
    if (is_touched(s, file, f)) {
        pthread_mutex_unlock(&s->lock);
        if (storage_claim(s, file, f->fd) < 0) {
            return err_from_errno(errno);
        }
        pthread_mutex_lock(&s->lock);
    }
    s->writers[file]++;
    pthread_mutex_unlock(&s->lock);
    return 0;
}

static void end_write(struct storage *s, size_t file, struct filecache_file *f)
{
    pthread_mutex_lock(&s->lock);
    s->writers[file]--;
    if (!s->is_guarded) {
        s->written_at[file] = clock_wall();
    } else if (s->writers[file] == 0) {
        guard_put(f->fd, bitfield_test(s->touched, (uint32_t)file)
                             ? GUARD_TOUCHED
                             : GUARD_OURS);
    }
    pthread_mutex_unlock(&s->lock);
}

/* A small file comes in one write. It needs no size beforehand and no place
 * among the open files, which saves two of three system calls. */
static bool write_whole(struct storage *s, int *dir, size_t file,
                        const void *data, size_t size)
{
    char *path;
    bool is_written;
    int fd;

    pthread_mutex_lock(&s->lock);
    is_written = bitfield_test(s->seen, (uint32_t)file);
    pthread_mutex_unlock(&s->lock);
    if (is_written || !s->m->is_directory || size != s->m->files[file].size ||
        keep_directory(s, dir) < 0) {
        return false;
    }
    path = storage_relative_path(s, file);
    fd = beneath_open(*dir, path, O_WRONLY | O_CREAT | O_EXCL, 0666);
    free(path);
    if (fd < 0) {
        return false;
    }
    is_written = fd_pwrite_all(fd, data, size, 0) == 0;
    if (is_written && !storage_put_date(s, file, fd) && s->is_guarded) {
        guard_put(fd, GUARD_OURS);
    }
    return close(fd) == 0 && is_written;
}

int storage_write(struct storage *s, uint32_t piece, uint32_t offset,
                  const void *data, size_t size, struct err *e)
{
    int dir = -1;
    int rv = storage_write_next(s, &dir, piece, offset, data, size, e);

    fd_close(dir);
    return rv;
}

int storage_write_next(struct storage *s, int *dir, uint32_t piece,
                       uint32_t offset, const void *data, size_t size,
                       struct err *e)
{
    struct filecache_file *f;
    struct piece_place at;
    int rv;

    if (atomic_load(&s->is_complete)) {
        return err_set(e, P2P_EINVAL, _("%s is complete"), s->path);
    }
    rv = find_place(s, piece, offset, size, &at);
    if (rv < 0 || size > at.rest || storage_is_placed(s, at.file)) {
        return err_set(e, P2P_ERANGE, "no such part of a piece");
    }
    if (write_whole(s, dir, at.file, data, size)) {
        storage_note_piece(s, piece, at.file, size);
        return 0;
    }
    rv = get_file(s, at.file, true, &f, e);
    if (rv < 0) {
        return rv;
    }
    rv = begin_write(s, at.file, f);
    if (rv == 0) {
        rv = zeros_fill_hole(f->fd, data, size, at.offset)
                 ? 0
                 : fd_pwrite_all(f->fd, data, size, at.offset);
        end_write(s, at.file, f);
    }
    if (rv < 0) {
        (void)err_set(e, rv, _("cannot write %s/%s: %s"), s->directory, s->part,
                      _(err_text(rv)));
    }
    /* Behind the write, so that a sync that runs now is not the last one. */
    storage_note_piece(s, piece, at.file, size);
    filecache_release(f);
    return rv;
}

bool storage_clone(struct storage *s, uint32_t piece, uint32_t offset,
                   size_t size, int from)
{
    struct filecache_file *f;
    struct piece_place at;
    bool is_cloned;

    if (find_place(s, piece, offset, size, &at) < 0 ||
        storage_is_placed(s, at.file) ||
        get_file(s, at.file, true, &f, NULL) < 0) {
        return false;
    }
    is_cloned = begin_write(s, at.file, f) == 0;
    if (is_cloned) {
        is_cloned = ioctl(f->fd, FICLONERANGE,
                          &(struct file_clone_range){from, at.offset, size,
                                                     at.offset}) == 0;
        end_write(s, at.file, f);
    }
    storage_note_piece(s, piece, at.file, 0);
    filecache_release(f);
    return is_cloned;
}

static bool is_in_vain(const struct storage *s)
{
    return disk_is_ending() ||
           (s->is_cancelled != NULL && atomic_load(s->is_cancelled));
}

/* No piece covers what was appended, so the last one counts as changed. */
static bool has_grown(struct storage *s, const struct manifest_file *file)
{
    bool result;

    pthread_mutex_lock(&s->lock);
    result =
        s->stamps != NULL && s->stamps[file - s->m->files].size > file->size;
    pthread_mutex_unlock(&s->lock);
    return result;
}

static int hash_piece(struct storage *s, uint32_t piece, enum read_kind kind,
                      uint8_t (*leaves)[32], bool *matches, struct err *e)
{
    uint8_t *buffer = disk_scratch();
    const struct manifest_file *file;
    const uint8_t *expected;
    merkle_hash root;
    uint64_t start;
    uint32_t length;
    uint32_t done;
    int rv;

    *matches = false;
    if (piece >= s->m->piece_count) {
        return err_set(e, P2P_ERANGE, "no such piece");
    }
    if (is_in_vain(s)) { /* it may be one of very many */
        return err_set(e, P2P_ECANCELED, "%s", _(err_text(P2P_ECANCELED)));
    }
    expected = manifest_piece_hash(s->m, piece);
    file = manifest_piece(s->m, piece, &start, &length);
    if (kind == READ_HASHING && start + length == file->size &&
        atomic_load(&s->is_complete) && has_grown(s, file)) {
        return 0;
    }
    for (done = 0; done < length; done += DISK_BUFFER) {
        uint32_t now =
            length - done < DISK_BUFFER ? length - done : DISK_BUFFER;
        struct iovec part = {.iov_base = buffer, .iov_len = now};
        struct piece_place at = {.file = (size_t)(file - s->m->files),
                                 .offset = start + done};

        rv = read_file(s, &at, piece, kind, &part, 1,
                       leaves + done / MERKLE_BLOCK, e);
        if (rv < 0) {
            /* What was never written, or is gone, does not match. */
            return !atomic_load(&s->is_complete) &&
                           (rv == P2P_ENOENT || rv == P2P_EVERIFY)
                       ? 0
                       : rv;
        }
    }
    merkle_piece_root((const merkle_hash *)leaves,
                      (length - 1) / MERKLE_BLOCK + 1, file->size,
                      s->m->piece_length, root);
    *matches = memcmp(root, expected, sizeof root) == 0;
    return 0;
}

int storage_hash_piece(struct storage *s, uint32_t piece, uint8_t (*leaves)[32],
                       bool *matches, struct err *e)
{
    return hash_piece(s, piece, READ_HASHING, leaves, matches, e);
}

int storage_hash_unchecked(struct storage *s, uint32_t piece,
                           uint8_t (*leaves)[32], bool *matches, struct err *e)
{
    return hash_piece(s, piece, READ_UNCHECKED, leaves, matches, e);
}

/* ---- The whole ---------------------------------------------------------- */

struct storage *storage_ref(struct storage *s)
{
    atomic_fetch_add_explicit(&s->refs, 1, memory_order_relaxed);
    return s;
}

void storage_unref(struct storage *s)
{
    if (s == NULL ||
        atomic_fetch_sub_explicit(&s->refs, 1, memory_order_acq_rel) != 1) {
        return;
    }
    filecache_forget_readers(s); /* the loop frees idle items: do not block */
    filecache_forget(s);
    (void)filecache_take_error(s);
    storage_free(s);
}

const char *storage_directory(const struct storage *s)
{
    return s->directory;
}

const char *storage_disk(const struct storage *s)
{
    return s->disk;
}

uint64_t storage_remote_device(const struct storage *s)
{
    return s->remote_device;
}

const char *storage_path(const struct storage *s)
{
    return s->path;
}

const struct item_layout *storage_layout(const struct storage *s)
{
    return s->layout;
}

bool storage_is_complete(const struct storage *s)
{
    return atomic_load(&s->is_complete);
}

bool storage_has_base(const struct storage *s)
{
    return s->has_base;
}

bool storage_is_update(const struct storage *s)
{
    return s->is_update;
}

bool storage_has_source(const struct storage *s, size_t file)
{
    return s->sources != NULL && s->sources[file].path != NULL;
}

const struct bitfield *storage_placed(const struct storage *s)
{
    return s->placed;
}

const struct bitfield *storage_skipped(const struct storage *s)
{
    return s->skipped;
}

uint64_t storage_wanted_bytes(const struct storage *s)
{
    return s->wanted_bytes;
}

size_t storage_undated(const struct storage *s)
{
    return atomic_load(&s->undated);
}

bool storage_close_idle(void)
{
    filecache_close_idle(FILECACHE_IDLE_MS);
    return filecache_count() > 0;
}
