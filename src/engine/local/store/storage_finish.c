/* SPDX-License-Identifier: MIT */
/* storage_finish: is what lies on disk what we wrote? At the start, and at the
 * end of a download, before it gets its final name.
 */
#include "config.h"

#include "engine/local/store/storage.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/dirsync.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/staging.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/store/storage_sync.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    DATE_STEP_S = 2,    /* of FAT, the coarsest */
    DATE_RETRIES = 2,   /* for a file whose time changes while it is hashed */
    COMPLETE_AGAIN = 1, /* a result of complete_file() */
    FINISH_TRIES = 5,   /* then somebody writes to it all the time */
};
enum { BUSY_RETRIES = 20, BUSY_RETRY_MS = 100 };
#define KILLED_NS INT64_C(1000000000) /* between a write and its record */

/* ---- What is there ------------------------------------------------------ */

static bool is_missing(int number)
{
    return number == ENOENT || number == ENOTDIR || number == ELOOP;
}

int storage_look(struct storage *s, struct storage_stamp *out, size_t *missing,
                 struct err *e)
{
    struct beneath_cache cache = {0};
    int dir = storage_open_directory(s, e);
    int rv = 0;
    size_t i;

    if (dir < 0) {
        return dir;
    }
    *missing = 0;
    for (i = 0; i < s->m->file_count && rv == 0; i++) {
        char *path = storage_relative_path(s, i);
        struct stat status;

        memset(&out[i], 0, sizeof out[i]);
        if (beneath_stat_next(&cache, dir, path, &status) < 0) {
            rv = is_missing(errno)
                     ? 0
                     : STORAGE_FAIL(s, _("cannot examine %s/%s"), path, e);
            *missing += rv == 0;
        } else if (!S_ISREG(status.st_mode)) {
            (*missing)++;
        } else {
            storage_stamp_of(s, &status, &out[i]);
        }
        free(path);
    }
    beneath_cache_close(&cache);
    close(dir);
    return rv;
}

int storage_stamp_all(struct storage *s, const struct manifest *m,
                      struct storage_stamp *out, struct err *e)
{
    size_t missing;
    int rv = storage_look(s, out, &missing, e);

    if (rv == 0 && missing == m->file_count) {
        return err_set(e, P2P_ENOENT, "%s: %s", s->path, err_text(P2P_ENOENT));
    }
    return rv;
}

/* ---- At the start ------------------------------------------------------- */

static bool is_ours(const struct storage *s, size_t file,
                    const struct storage_stamp *now, int64_t written_ns)
{
    int64_t apart = now->mtime_ns - written_ns;

    if (storage_is_our_time(s, file, now->mtime_ns)) {
        return true;
    }
    if (!s->is_guarded) { /* each write of ours comes before its record */
        return apart < (DATE_STEP_S + 1) * KILLED_NS;
    }
    return guard_get(now->mtime_ns) == GUARD_NONE && apart < KILLED_NS &&
           apart > -KILLED_NS;
}

/* Without the guard, storage_claim() looks once, and not back before the
 * opening. */
static int rescue_unguarded(struct storage *s, size_t file, uint64_t size,
                            bool has_gaps, struct err *e)
{
    if (s->is_guarded || s->ops == NULL || size != s->m->files[file].size) {
        return 0;
    }
    if (has_gaps) {
        bitfield_set(s->assumed, (uint32_t)file);
    } else {
        bitfield_clear(s->assumed, (uint32_t)file);
    }
    return s->ops->rescue(s, file, size) < 0
               ? STORAGE_FAIL(s, _("cannot update %s/%s"), s->part, e)
               : 0;
}

int storage_find_damaged(struct storage *s, int64_t written_ns,
                         struct bitfield *pieces, struct err *e)
{
    struct storage_stamp *now = mem_calloc(s->m->file_count + 1, sizeof *now);
    size_t missing;
    int rv = storage_look(s, now, &missing, e);

    for (size_t i = 0; i < s->m->file_count && rv == 0; i++) {
        const struct manifest_file *f = &s->m->files[i];

        if (s->placed != NULL && storage_is_placed(s, i)) {
            continue;
        }
        if (now[i].inode != 0) { /* a new one would lack its pieces */
            bitfield_set(s->seen, (uint32_t)i);
        }
        if (now[i].inode != 0 && !storage_is_our_time(s, i, now[i].mtime_ns)) {
            bitfield_set(s->touched, (uint32_t)i);
        }
        if (now[i].size == f->size && is_ours(s, i, &now[i], written_ns)) {
            if (s->is_guarded) {
                bitfield_set(s->assumed, (uint32_t)i);
            }
            continue;
        }
        for (uint32_t k = 0; k < f->piece_count; k++) {
            (void)bitfield_set(pieces, f->first_piece + k);
        }
        rv = rescue_unguarded(s, i, now[i].size, true, e);
    }
    free(now);
    return rv;
}

void storage_trust(struct storage *s)
{
    int dir = storage_open_directory(s, NULL);
    uint32_t i;

    for (i = 0; i < bitfield_size(s->touched) && dir >= 0; i++) {
        char *path;
        int fd;

        if (!bitfield_test(s->touched, i) || bitfield_test(s->assumed, i)) {
            continue;
        }
        path = storage_relative_path(s, i);
        fd = storage_open_beneath(s, dir, i, true, path);
        if (fd >= 0) {
            guard_put(fd, GUARD_OURS);
            bitfield_clear(s->touched, i);
            close(fd);
        }
        free(path);
    }
    fd_close(dir);
}

int storage_rescue_all(struct storage *s, struct err *e)
{
    int dir = storage_open_directory(s, NULL);
    int rv = 0;

    if (dir >= 0 && s->ops != NULL && !storage_is_complete(s)) {
        (void)s->ops->clear(s, dir, NULL);
    }
    for (size_t i = 0; dir >= 0 && rv == 0 && i < s->m->file_count; i++) {
        char *path = storage_relative_path(s, i);
        struct stat status;
        int fd = storage_is_placed(s, i)
                     ? -1
                     : beneath_open_file(dir, path, O_RDONLY, &status);

        if (fd >= 0 && storage_claim(s, i, fd) < 0) {
            rv = STORAGE_FAIL(s, _("cannot delete %s/%s"), path, e);
        }
        fd_close(fd);
        free(path);
    }
    fd_close(dir);
    return rv;
}

/* ---- At the end --------------------------------------------------------- */

/* Hash a file again: its bad pieces go to s->bad. */
static int hash_again(struct storage *s, size_t file, struct err *e)
{
    const struct manifest_file *f = &s->m->files[file];
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    bool matches;
    uint32_t k;
    int rv = 0;

    for (k = 0; k < f->piece_count && rv == 0; k++) {
        rv = storage_hash_piece(s, f->first_piece + k, leaves, &matches, e);
        if (rv == 0 && !matches) {
            bitfield_set(s->bad, f->first_piece + k);
        }
    }
    free(leaves);
    return rv;
}

/* Opening it for a write gives it its size. */
static int make_empty(struct storage *s, int dir, size_t file, const char *path,
                      struct err *e)
{
    int fd = storage_open_beneath(s, dir, file, true, path);

    if (fd < 0) {
        return STORAGE_FAIL(s, _("cannot make %s/%s"), path, e);
    }
    close(fd);
    storage_note_written(s, file, 0);
    return 0;
}

static bool has_bad_piece(const struct storage *s,
                          const struct manifest_file *f)
{
    return f->size > 0 &&
           bitfield_count_range(s->bad, f->first_piece,
                                f->first_piece + f->piece_count) > 0;
}

/* Without the guard only its date vouches for a file. */
static bool must_hash(struct storage *s, size_t file,
                      const struct storage_stamp *stamp)
{
    bool result;

    pthread_mutex_lock(&s->lock); /* it is still read meanwhile */
    result = stamp->size != s->m->files[file].size ||
             bitfield_test(s->touched, (uint32_t)file) ||
             !storage_is_our_time(s, file, stamp->mtime_ns);
    if (result) {
        (void)bitfield_set(s->touched, (uint32_t)file);
    }
    pthread_mutex_unlock(&s->lock);
    return result;
}

static bool has_date(const struct manifest_file *f, const struct stat *status)
{
    return f->mtime > status->st_mtim.tv_sec - DATE_STEP_S &&
           f->mtime < status->st_mtim.tv_sec + DATE_STEP_S;
}

/* The date vouches for the content as the guard's sign does. So a file that has
 * changed since its `stamp` gets none, and is noticed by that stamp. Returns
 * true if it has changed and `may_retry` is set: the caller examines it again.
 */
static bool date_file(struct storage *s, int dir, size_t file, const char *path,
                      struct storage_stamp *stamp, bool may_retry)
{
    struct storage_stamp now;
    struct stat status;
    int fd = beneath_open_file(dir, path, O_RDONLY, &status);
    bool is_dated = false, has_changed = false;

    if (fd >= 0) {
        storage_make_stamp(&status, &now);
        has_changed =
            now.size != stamp->size || now.mtime_ns != stamp->mtime_ns;
        if (!has_changed && storage_put_date(s, file, fd) &&
            fstat(fd, &status) == 0) {
            storage_stamp_of(s, &status, stamp);
            is_dated = has_date(&s->m->files[file], &status);
        }
        close(fd);
    }
    atomic_fetch_add(&s->undated, !is_dated && !(has_changed && may_retry));
    return has_changed && may_retry;
}

/* Small files got theirs when they were written. */
static bool needs_date(const struct storage *s, const struct manifest_file *f,
                       const struct stat *status)
{
    return f->has_mtime &&
           (status->st_mtim.tv_sec != f->mtime ||
            status->st_mtim.tv_nsec != 0) &&
           !has_bad_piece(s, f);
}

/* Our own chmod or rename has changed the ctime. */
static void renew_ctime(const struct storage *s, int dir, const char *path,
                        struct storage_stamp *stamp)
{
    struct storage_stamp now;
    struct stat status;

    if (stamp->ctime_ns != 0 && beneath_stat(dir, path, &status) == 0) {
        storage_stamp_of(s, &status, &now);
        if (storage_stamp_equal(stamp, &now)) {
            *stamp = now;
        }
    }
}

/* `stamp` is from before it is hashed: what comes later is noticed by it. A
 * server may date our own writes seconds late, so with `may_retry` a file
 * that has changed meanwhile gives COMPLETE_AGAIN. */
static int complete_file(struct storage *s, struct beneath_cache *cache,
                         int dir, size_t file, struct storage_stamp *stamp,
                         bool may_retry, struct err *e)
{
    const struct manifest_file *f = &s->m->files[file];
    char *path = storage_relative_path(s, file);
    struct stat status;
    const bool is_there =
        (s->is_guarded ? beneath_stat_next(cache, dir, path, &status)
                       : beneath_stat_fresh(dir, path, &status)) == 0;
    int rv = 0;

    if (f->size == 0 || (is_there && (uint64_t)status.st_size > f->size)) {
        rv = make_empty(s, dir, file, path, e);
        if (rv == 0 && beneath_stat(dir, path, &status) < 0) {
            rv = STORAGE_FAIL(s, _("cannot examine %s/%s"), path, e);
        }
    } else if (!is_there) {
        rv = STORAGE_FAIL(s, _("cannot examine %s/%s"), path, e);
    }
    if (rv == 0) {
        storage_stamp_of(s, &status, stamp);
        if (f->size > 0 && must_hash(s, file, stamp)) {
            filecache_forget(s); /* another file may have the name now */
            storage_note_written(s, file, 0); /* by somebody else */
            rv = hash_again(s, file, e);
        }
    }
    if (rv == 0 && has_bad_piece(s, f)) {
        rv = rescue_unguarded(s, file, stamp->size, false, e);
    }
    if (rv == 0 && needs_date(s, f, &status) &&
        date_file(s, dir, file, path, stamp, may_retry)) {
        rv = COMPLETE_AGAIN;
    }
    if (rv == 0 && f->is_executable) {
        extras_allow_run(dir, path);
        renew_ctime(s, dir, path, stamp);
        storage_note_written(s, file, 0);
    }
    free(path);
    return rv;
}

/* Every file is there with its full size; empty ones are made, and at last what
 * there is beside files. */
static int complete_files(struct storage *s, struct err *e)
{
    struct storage_stamp *stamps =
        mem_calloc(s->m->file_count + 1, sizeof *stamps);
    struct beneath_cache cache = {0};
    int dir = storage_open_directory(s, e);
    int rv = dir < 0 ? dir : 0;
    size_t i;

    bitfield_free(s->bad);
    s->bad = bitfield_new(s->m->piece_count);
    atomic_store(&s->undated, 0);
    if (!s->is_guarded) { /* closing a remote file may set its time */
        filecache_forget(s);
    }
    for (i = 0; i < s->m->file_count && rv == 0; i++) {
        if (storage_is_pending(s, i)) {
            int retries = s->is_guarded ? 0 : DATE_RETRIES;

            do {
                rv = complete_file(s, &cache, dir, i, &stamps[i], retries-- > 0,
                                   e);
            } while (rv == COMPLETE_AGAIN);
        } else if (choice_has(s->chosen, i)) {
            stamps[i] = s->stamps[i];
        }
    }
    beneath_cache_close(&cache);
    if (rv == 0) {
        storage_expect(s, stamps);
    }
    fd_close(dir);
    free(stamps);
    return rv;
}

/* Bad pieces are loaded again, into the file that has the name now. */
static int tell_bad(struct storage *s, struct err *e)
{
    uint32_t count = bitfield_count(s->bad);

    if (count == 0) {
        return 0;
    }
    filecache_forget(s);
    s->tries++;
    if (s->tries > FINISH_TRIES) {
        bitfield_free(s->bad);
        s->bad = NULL;
        s->tries = 0; /* until somebody asks for it again */
        return err_set(
            e, P2P_EVERIFY,
            _("another program keeps writing to %s/%s; end it, then 'resume'"),
            s->directory, s->part);
    }
    return err_set(e, P2P_EVERIFY,
                   ngettext("another program wrote to it meanwhile: %u piece "
                            "is downloaded again",
                            "another program wrote to it meanwhile: %u pieces "
                            "are downloaded again",
                            count),
                   (unsigned)count);
}

struct bitfield *storage_take_bad(struct storage *s)
{
    struct bitfield *bad = s->bad;

    s->bad = NULL;
    return bad;
}

/* An SMB server refuses to rename a directory while an upload reads from it.
 * Called with s->lock, which is released between tries so that reads end. */
static int rename_staging(struct storage *s, int dir)
{
    const int retries = s->is_guarded ? 0 : BUSY_RETRIES;
    int rv = beneath_rename(dir, s->part, dir, s->name);

    for (int i = 0; rv < 0 && errno == EACCES && i < retries; i++) {
        pthread_mutex_unlock(&s->lock);
        (void)disk_sleep(BUSY_RETRY_MS);
        pthread_mutex_lock(&s->lock);
        filecache_forget(s);
        rv = beneath_rename(dir, s->part, dir, s->name);
    }
    return rv;
}

static int place_whole(struct storage *s, int dir, struct err *e)
{
    int rv = 0;

    if (s->m->extra_count > 0 && !s->omits_extras &&
        extras_make(s->m, s->layout, NULL, dir, s->part) < 0) {
        return STORAGE_FAIL(s, _("cannot make %s/%s"), s->part, e);
    }
    pthread_mutex_lock(&s->lock); /* readers see both or neither */
    if (rename_staging(s, dir) < 0) {
        rv = STORAGE_FAIL(s, _("cannot give %s/%s its final name"), s->part, e);
    } else if (!s->m->is_directory) {
        renew_ctime(s, dir, s->name, s->stamps);
    }
    if (rv == 0 && s->placed != NULL) {
        bitfield_set_all(s->placed);
    }
    atomic_store(&s->is_complete, rv == 0);
    pthread_mutex_unlock(&s->lock);
    filecache_forget(s); /* open for writing */
    return rv;
}

static int sync_directory(const struct storage *s, struct err *e)
{
    int rv;

    disk_step_aside();
    rv = dirsync(s->directory);
    disk_step_back();
    return rv < 0 ? err_set(e, rv, _("cannot sync %s"), s->directory) : 0;
}

static int sync_and_place(struct storage *s, struct err *e)
{
    int rv = storage_sync(s, e);
    int dir = rv == 0 ? storage_open_directory(s, e) : rv;

    if (dir < 0) {
        return dir;
    }
    pthread_mutex_lock(&s->name_lock);
    rv = s->ops != NULL ? s->ops->apply(s, e) : 1;
    rv = rv > 0 ? place_whole(s, dir, e) : rv;
    pthread_mutex_unlock(&s->name_lock);
    close(dir);
    return rv;
}

static int give_name(struct storage *s, struct err *e)
{
    int rv = 0;

    if (!atomic_load(&s->is_complete)) { /* or only the last sync failed */
        int dir = storage_open_directory(s, NULL);

        xattr_tag_write(dir, s->part, &s->mark); /* before the stamps' ctime */
        fd_close(dir);
        rv = complete_files(s, e);
        rv = rv == 0 ? tell_bad(s, e) : rv;
        rv = rv == 0 ? sync_and_place(s, e) : rv;
        atomic_store(&s->is_complete, rv == 0);
    }
    if (rv == 0) {
        staging_unlock(s->staging_lock);
        s->staging_lock = NULL;
    }
    return rv;
}

int storage_finish(struct storage *s, struct err *e)
{
    int rv = s->is_scratch ? 0 : give_name(s, e);

    return rv == 0 && !s->is_scratch ? sync_directory(s, e) : rv;
}

bool storage_finish_all(const struct storage_task *tasks, size_t count)
{
    const struct storage_task *t, *synced = NULL;

    if (!storage_sync_all(tasks, count)) {
        return false;
    }
    for (t = tasks; t < tasks + count; t++) {
        if (t->err->code == 0) {
            t->err->code = give_name(t->storage, t->err);
        }
    }
    for (t = tasks; t < tasks + count; t++) {
        if (t->err->code != 0) {
            continue;
        }
        if (synced != NULL &&
            strcmp(synced->storage->directory, t->storage->directory) == 0) {
            *t->err = *synced->err;
        } else {
            t->err->code = sync_directory(t->storage, t->err);
            synced = t;
        }
    }
    return true;
}

/* The chosen files that are whole in `verified`, but for `bad` pieces; and the
 * placed ones, which keep their stamps. Returns the bytes of the former. */
static uint64_t choose_whole(struct storage *s, const struct bitfield *verified,
                             const struct bitfield *bad)
{
    uint64_t bytes = 0;

    for (uint32_t i = 0; i < s->m->file_count; i++) {
        const struct manifest_file *f = &s->m->files[i];

        if (!storage_is_pending(s, i)) {
            continue;
        }
        if (!choice_is_whole(f, verified) ||
            (bad != NULL && f->piece_count > 0 &&
             bitfield_count_range(bad, f->first_piece,
                                  f->first_piece + f->piece_count) > 0)) {
            bitfield_clear(s->chosen, i);
        } else {
            bytes += f->size;
        }
    }
    return bytes;
}

int storage_finish_some(struct storage *s, const struct bitfield *verified,
                        struct err *e)
{
    struct bitfield *all = s->chosen, *edited = choice_copy(s->placed);
    bool has_some;
    int rv = 0;

    s->chosen = choice_copy(all);
    has_some = choose_whole(s, verified, NULL) > 0 &&
               bitfield_count(s->chosen) < bitfield_count(all);
    if (has_some) {
        rv = complete_files(s, e);
        (void)choose_whole(s, verified, s->bad);
        rv = rv == 0 ? sync_and_place(s, e) : rv;
        rv = rv == 0 ? sync_directory(s, e) : rv;
    }
    bitfield_free(s->chosen);
    s->chosen = all;
    bitfield_subtract(edited, s->placed);
    bitfield_subtract(all, edited); /* the staging does not have them */
    bitfield_free(edited);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (bitfield_test(s->placed, i)) {
            choice_put_pieces(&s->m->files[i], s->skipped, true);
        }
    }
    return rv < 0 ? rv : has_some;
}
