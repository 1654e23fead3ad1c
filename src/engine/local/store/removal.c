/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/removal.h"

#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/copyowner.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/provenance.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_stamp.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "crypto/merkle.h"
#include "engine/local/store/place.h"

enum {
    AWAY_S = 30 * 86400,                /* then a disk does not come back */
    DEPTH_MAX = MANIFEST_DEPTH_MAX + 2, /* directories inside each other */
};

/* ---- Files of an item --------------------------------------------------- */

static char *path_of(const struct manifest *m, const struct item_layout *l,
                     const char *top, size_t file)
{
    return m->is_directory ? mem_printf("%s/%s", top, layout_file(l, m, file))
                           : mem_strdup(top);
}

static bool is_gone(int number)
{
    return number == ENOENT || number == ENOTDIR;
}

/* What has the name of a file that was not chosen is somebody else's. */
static size_t next_file(const struct bitfield *chosen, size_t from)
{
    return chosen == NULL ? from : bitfield_next_set(chosen, (uint32_t)from);
}

static int delete_files(const struct manifest *m, const struct item_layout *l,
                        const struct bitfield *chosen, int dir, const char *top)
{
    int number = 0;
    size_t i;

    for (i = next_file(chosen, 0); i < m->file_count;
         i = next_file(chosen, i + 1)) {
        char *path = path_of(m, l, top, i);
        const char *last;
        int parent = beneath_open_parent(dir, path, false, &last);

        if ((parent < 0 || unlinkat(parent, last, 0) < 0) && !is_gone(errno) &&
            number == 0) {
            number = errno;
        }
        fd_close(parent);
        beneath_remove_parents(dir, path);
        free(path);
    }
    if (chosen == NULL || bitfield_is_full(chosen)) {
        extras_delete(m, l, NULL, dir, top);
    }
    errno = number;
    return number == 0 ? 0 : -1;
}

/* What is not there was never loaded, or is moved already. */
static int move_file(int from, int to, const char *path)
{
    const char *last;
    struct stat status;
    int old = beneath_open_parent(from, path, false, &last);
    int new = -1;
    int rv = old < 0 ? -1 : fstatat(old, last, &status, AT_SYMLINK_NOFOLLOW);
    const bool is_absent = rv < 0 && is_gone(errno);

    if (rv == 0) {
        new = beneath_open_parent(to, path, true, &last);
        rv = new < 0 ? -1 : beneath_rename(old, last, new, last);
    }
    fd_close(new);
    fd_close(old);
    return is_absent ? 0 : rv;
}

static int move_top(const struct manifest *m, const struct item_layout *l,
                    const struct bitfield *chosen, int from, int to,
                    const char *top)
{
    size_t i;

    for (i = next_file(chosen, 0); i < m->file_count;
         i = next_file(chosen, i + 1)) {
        char *path = path_of(m, l, top, i);
        int rv = move_file(from, to, path);
        int number = errno;

        if (rv == 0) {
            beneath_remove_parents(from, path);
        }
        free(path);
        if (rv < 0) {
            errno = number;
            return -1;
        }
    }
    return 0;
}

static int move_all(const struct item_record *r, const struct bitfield *placed,
                    int from, int to)
{
    int rv = move_top(r->manifest, r->layout, placed, from, to, r->file_name);

    return rv == 0 && r->staging != NULL
               ? move_top(r->manifest, r->layout, NULL, from, to, r->staging)
               : rv;
}

static int delete_all(const struct item_record *r,
                      const struct bitfield *placed, int dir)
{
    int rv = delete_files(r->manifest, r->layout, placed, dir, r->file_name);

    return r->staging != NULL && delete_files(r->manifest, r->layout, NULL, dir,
                                              r->staging) < 0
               ? -1
               : rv;
}

/* Directories that were made for what did not come. */
static void remove_empty(const struct manifest *m, const struct item_layout *l,
                         int dir, const char *top)
{
    size_t i;

    for (i = 0; i < m->file_count; i++) {
        char *path = path_of(m, l, top, i);

        beneath_remove_parents(dir, path);
        free(path);
    }
}

/* ---- Places ------------------------------------------------------------- */

enum { PLACE_STATE, PLACE_BESIDE, PLACE_INSIDE, PLACES };

/* Where data may lie aside; free(). */
static char *place_path(struct profiledb *db, const struct item_record *r,
                        int place)
{
    char hex[2 * MANIFEST_HASH + 1];

    if (place == PLACE_STATE) {
        return item_aside_file(profiledb_dir(db), r->copy, "data");
    }
    hex_encode(r->manifest->hash, MANIFEST_HASH, hex);
    return place == PLACE_INSIDE
               ? mem_printf("%s/%s/" REMOVAL_PLACE "%.16s", r->directory,
                            r->file_name, hex)
               : mem_printf("%s/" REMOVAL_PLACE "%.16s", r->directory, hex);
}

static int open_place(const char *path)
{
    return open(path, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
}

/* The user's own directory may be reached through a link. */
static int open_home(const struct item_record *r)
{
    return open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
}

/* Delete what lies aside of the item. */
static void empty_places(struct profiledb *db, const struct item_record *r)
{
    int place;

    for (place = 0; place < PLACES; place++) {
        char *path = place_path(db, r, place);
        int dir = open_place(path);

        if (dir >= 0) {
            (void)delete_all(r, NULL, dir);
            close(dir);
            (void)rmdir(path);
        }
        free(path);
    }
}

static bool is_on(const char *path, dev_t disk)
{
    struct stat status;

    return stat(path, &status) == 0 && status.st_dev == disk;
}

static bool is_kept_in(struct profiledb *db, const struct item_record *r,
                       int place)
{
    char *path = place_path(db, r, place);
    const bool is = access(path, F_OK) == 0;

    free(path);
    return is;
}

static bool is_unmounted(struct profiledb *db, const struct item_record *r)
{
    return place_look(db, r->directory, r->file_name, NULL, NULL) ==
           PLACE_UNMOUNTED;
}

/* Its disk is unplugged; or, of a further copy, another one is in its place. */
static bool is_on_other_disk(struct profiledb *db, const struct item_record *r)
{
    return !is_kept_in(db, r, PLACE_STATE) &&
           !is_kept_in(db, r, PLACE_BESIDE) &&
           !is_kept_in(db, r, PLACE_INSIDE) &&
           ((r->role == INDEX_FURTHER && r->complete) || is_unmounted(db, r));
}

/* May it lie beside its old place, on a disk that is not plugged in now? */
static bool is_away(struct profiledb *db, const struct item_record *r)
{
    return is_on_other_disk(db, r) ||
           (!is_kept_in(db, r, PLACE_STATE) && access(r->directory, F_OK) < 0);
}

/* Delete a directory of ours with all that is in it; links are not followed.
 * False when it is not there. */
static bool delete_tree(int parent, const char *name, int depth)
{
    int fd =
        openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
    struct dirent *entry;

    if (dir == NULL) {
        fd_close(fd);
        return false;
    }
    while ((entry = readdir(dir)) != NULL) {
        const char *one = entry->d_name;

        if (strcmp(one, ".") != 0 && strcmp(one, "..") != 0 &&
            unlinkat(fd, one, 0) < 0 && depth < DEPTH_MAX) {
            (void)delete_tree(fd, one, depth + 1);
        }
    }
    closedir(dir);
    (void)unlinkat(parent, name, AT_REMOVEDIR);
    return true;
}

void removal_delete_scratch(const char *path)
{
    (void)delete_tree(AT_FDCWD, path, 0);
}

/* Its record is damaged, so nobody knows its files any more. Only
 * removal_take() puts something into the state directory: that may go as a
 * whole. What lies beside its old place cannot be told from other people's
 * files. */
static void drop_unknown(struct profiledb *db, struct index_key key,
                         const struct err *why)
{
    char *data = item_aside_file(profiledb_dir(db), key.copy, "data");

    if (delete_tree(AT_FDCWD, data, 0)) {
        log_warn("removal", "%s; what was removed is deleted", why->text);
    } else if (why->code != P2P_ENOENT) {
        log_warn(
            "removal",
            "%s; what was removed may still lie in a directory " REMOVAL_PLACE
            "* where it was: delete that yourself",
            why->text);
    }
    free(data);
}

/* Forget it, and delete what lies aside of it. What cannot be reached now is
 * deleted another time, if `waits`. */
static void drop(struct profiledb *db, struct index_key key, bool waits)
{
    struct item_record *r = NULL;
    struct err e = {0};

    if (item_load_aside(db, key, &r, &e) == 0) {
        waits = waits && is_away(db, r);
        empty_places(db, r);
        item_record_free(r);
    } else {
        waits = false;
        drop_unknown(db, key, &e);
    }
    if (!waits) {
        item_drop_aside(db, key);
    }
}

/* Since it was listed, it may have been brought back and removed again. */
static bool is_still_aside(struct profiledb *db, struct item_aside one)
{
    return item_find_aside(db, &one.key) == one.since_ms;
}

static void drop_listed(struct profiledb *db, const struct item_aside *one,
                        bool waits)
{
    struct keylock lock;

    keylock_take(&lock, one->key.copy);
    if (is_still_aside(db, *one)) {
        drop(db, one->key, waits);
    }
    keylock_release(&lock);
}

/* ---- Changed files ------------------------------------------------------ */

/* `*s` is opened at the first need. */
static bool hash_matches(const struct item_record *r,
                         const struct manifest_file *f, struct storage **s)
{
    uint8_t(*leaves)[32] = mem_calloc(
        r->manifest->piece_length / MERKLE_BLOCK + 1, sizeof *leaves);
    struct err e = {0};
    bool matches = *s != NULL || storage_open_at(ITEM_SITE(r), s, &e) == 0;

    for (uint32_t i = 0; matches && i < f->piece_count; i++) {
        if (storage_hash_piece(*s, f->first_piece + i, leaves, &matches, &e) <
            0) {
            matches = false;
        }
    }
    free(leaves);
    return matches;
}

/* Stamps are taken anew after a change, so they prove nothing without `good`.
 */
static bool is_unchanged(const struct item_record *r, size_t file,
                         const struct stat *status, struct storage **s)
{
    const struct manifest_file *f = &r->manifest->files[file];
    struct storage_stamp now;

    storage_make_stamp(status, &now);
    if (!S_ISREG(status->st_mode) || now.size != f->size) {
        return false;
    }
    if (r->stamps != NULL && (r->good == NULL || choice_is_whole(f, r->good)) &&
        storage_stamp_compare(&r->stamps[file], &now) == STAMP_PROVEN) {
        return true;
    }
    return hash_matches(r, f, s);
}

struct bitfield *removal_unchanged(const struct item_record *r,
                                   const struct bitfield *files, char **changed)
{
    const struct manifest *m = r->manifest;
    struct bitfield *result = bitfield_new((uint32_t)m->file_count);
    struct storage *s = NULL;
    int home = open_home(r);

    *changed = NULL;
    for (size_t i = next_file(files, 0); i < m->file_count;
         i = next_file(files, i + 1)) {
        char *path = path_of(m, r->layout, r->file_name, i);
        const char *last;
        struct stat status;
        int parent =
            home < 0 ? -1 : beneath_open_parent(home, path, false, &last);

        /* What cannot be examined cannot be moved: removal_take() says why. */
        if (parent < 0 ||
            fstatat(parent, last, &status, AT_SYMLINK_NOFOLLOW) < 0 ||
            provenance_owner(true, NULL, is_unchanged(r, i, &status, &s)) ==
                OWNER_AUTHOR) {
            bitfield_set(result, (uint32_t)i);
        } else if (*changed == NULL) {
            *changed = mem_printf("%s/%s", r->directory, path);
        } else { /* several: their folder */
            free(*changed);
            *changed = mem_printf("%s/%s/", r->directory, r->file_name);
        }
        fd_close(parent);
        free(path);
    }
    storage_unref(s);
    fd_close(home);
    return result;
}

/* ---- Taking away -------------------------------------------------------- */

/* EXDEV when somebody else was first: what is put there would be theirs. */
static int make_place(const char *path)
{
    struct stat status;
    int dir;

    if (mkdir(path, 0700) == 0) {
        return open_place(path);
    }
    dir = errno == EEXIST ? open_place(path) : -1;
    if (dir >= 0 && fstat(dir, &status) == 0 && status.st_uid == geteuid()) {
        return dir;
    }
    if (dir >= 0) {
        close(dir);
        errno = EXDEV;
    }
    return -1;
}

static int take_to(struct profiledb *db, const struct item_record *r, int from,
                   const struct bitfield *placed, int place)
{
    char *path = place_path(db, r, place);
    int dir = make_place(path);
    int rv = dir < 0 ? -1 : move_all(r, placed, from, dir);
    int number = errno;

    if (rv == 0) {
        (void)fd_sync_dir(path);
    }
    if (rv == 0 &&
        (r->complete || placed == NULL || bitfield_count(placed) > 0)) {
        struct bitfield *unchosen = item_unchosen_extras(r);

        extras_delete(r->manifest, r->layout, unchosen, from,
                      r->file_name); /* they are easily made again */
        bitfield_free(unchosen);
    } else if (rv < 0 && dir >= 0) { /* it goes as a whole or stays */
        (void)move_all(r, placed, dir, from);
        remove_empty(r->manifest, r->layout, dir, r->file_name);
        if (r->staging != NULL) {
            remove_empty(r->manifest, r->layout, dir, r->staging);
        }
        (void)rmdir(path);
    }
    fd_close(dir);
    free(path);
    errno = number;
    return rv;
}

/* Moving needs a little room, and a file system around all of it. */
static bool cannot_be_kept(int number)
{
    return number == EXDEV || number == ENOSPC || number == EDQUOT ||
           number == ENAMETOOLONG;
}

/* The record first, since nothing would delete data that it does not know of.
 * 1 when the disk of both is full: only a deletion makes room for a commit. */
static int put_aside(struct profiledb *db, struct index_key key, int home,
                     const struct removal_rescue *rescue, struct err *e)
{
    struct stat status;
    int rv;

    item_put_aside(db, key, rescue->since_ms);
    if (rescue->deletes_at_once) {
        return 1;
    }
    rv = profiledb_flush(db, e);
    if (err_is_no_room(rv) && rescue->move_out == NULL &&
        fstat(home, &status) == 0 && is_on(profiledb_dir(db), status.st_dev)) {
        return 1;
    }
    if (rv == 0 && rescue->move_out != NULL) {
        rv = rescue->move_out(rescue->arg, e);
    }
    if (rv < 0) {
        (void)item_take_back(db, key, NULL);
    }
    return rv;
}

/* What was removed from its place before, in any version. */
static void drop_earlier(struct profiledb *db, struct index_key key)
{
    (void)item_find_aside(db, &key);
    drop(db, key, false);
}

/* A folder with other files outlasts the removal. While its tag named a
 * version, a later download would take the removed files for the user's
 * deletions. An undo puts the version back. */
static void retag(const struct item_record *r, int home, bool has_version)
{
    struct xattr_tag found, own;

    item_mark(r, &own);
    if (r->complete && r->manifest->is_directory &&
        xattr_tag_read(home, r->file_name, &found) &&
        memcmp(found.item, own.item, sizeof own.item) == 0) {
        if (!has_version) {
            memcpy(own.version, xattr_tag_removed, sizeof own.version);
        }
        xattr_tag_write(home, r->file_name, &own);
    }
}

static int take(struct profiledb *db, const struct item_record *r,
                const struct bitfield *placed,
                const struct removal_rescue *rescue, struct err *e)
{
    const struct index_key key = item_key(r);
    int from = open_home(r);
    int rv;

    if (from < 0 && !is_gone(errno)) {
        return err_set_errno(e, errno, _("cannot open %s"), r->directory);
    }
    drop_earlier(db, key);
    rv = put_aside(db, key, from, rescue, e);
    if (rv < 0 || from < 0) {
        fd_close(from);
        return rv;
    }
    errno = ENOSPC;
    rv = rv > 0 ? -1 : take_to(db, r, from, placed, PLACE_STATE);
    if (rv < 0 && errno == EXDEV) {
        rv = take_to(db, r, from, placed, PLACE_BESIDE);
        if (rv < 0 && errno == EACCES && r->manifest->is_directory) {
            rv = take_to(db, r, from, placed, PLACE_INSIDE);
        }
    }
    if (rv < 0 && cannot_be_kept(errno)) {
        rv = delete_all(r, placed, from);
    }
    if (rv < 0) {
        rv = err_set_errno(e, errno, _("cannot delete %s/%s"), r->directory,
                           r->file_name);
        (void)item_take_back(db, key, NULL);
    } else {
        retag(r, from, false);
    }
    (void)fd_sync_dir(r->directory); /* or a power cut brings the files back */
    close(from);
    return rv;
}

int removal_take(struct profiledb *db, const struct item_record *r,
                 const struct bitfield *placed,
                 const struct removal_rescue *rescue, struct err *e)
{
    const struct removal_rescue none = {.since_ms = clock_wall_ms()};
    const struct index_key key = item_key(r);
    struct keylock lock;
    int rv;

    assert(copyowner_may_write(key.copy));
    keylock_take(&lock, key.copy);
    rescue = rescue != NULL ? rescue : &none;
    rv = take(db, r, placed, rescue, e);
    if (rv < 0 && rescue->move_back != NULL) {
        rescue->move_back(rescue->arg);
    } else if (rv == 0 && rescue->deletes_at_once) {
        item_drop_aside(db, key);
    }
    keylock_release(&lock);
    return rv;
}

/* ---- And back ----------------------------------------------------------- */

/* If a file or symbolic link stands where a parent should be, `path` is cut to
 * name it. */
static bool is_taken(int dir, char *path)
{
    struct stat status;

    while (beneath_stat(dir, path, &status) < 0) {
        char *slash = strrchr(path, '/');

        if ((errno != ENOTDIR && errno != ELOOP) || slash == NULL) {
            return false;
        }
        *slash = '\0';
    }
    return true;
}

/* Runs before the first move, so that a clash does not stop undo halfway. */
static int check_names(const struct item_record *r, int from, int to,
                       struct err *e)
{
    int rv = 0;

    for (size_t i = 0; i < r->manifest->file_count && rv == 0; i++) {
        char *path = path_of(r->manifest, r->layout, r->file_name, i);
        struct stat status;

        if (beneath_stat(from, path, &status) == 0 && is_taken(to, path)) {
            rv = err_set(e, P2P_EEXIST,
                         _("%s/%s is in the way; move it, and repeat 'undo'"),
                         r->directory, path);
        }
        free(path);
    }
    return rv;
}

static int bring_back_from(const struct item_record *r, const char *path,
                           int to, struct err *e)
{
    int dir = open_place(path);
    int rv = dir >= 0 ? check_names(r, dir, to, e) : 0;

    if (dir >= 0 && rv == 0 && move_all(r, r->chosen, dir, to) < 0) {
        rv = err_set_errno(e, errno, _("cannot put %s/%s back"), r->directory,
                           r->file_name);
    }
    fd_close(dir);
    return rv;
}

static int bring_back(struct profiledb *db, const struct item_record *r,
                      const char *rescued, struct err *e)
{
    int rv = fd_make_dirs(r->directory);
    int to = rv < 0 ? -1 : open_home(r);
    struct bitfield *unchosen;
    int place;

    if (to < 0) {
        return err_set(e, rv < 0 ? rv : err_from_errno(errno),
                       _("cannot open %s"), r->directory);
    }
    if (rescued != NULL) {
        rv = bring_back_from(r, rescued, to, e);
    }
    for (place = 0; place < PLACES && rv == 0; place++) {
        char *path = place_path(db, r, place);

        rv = bring_back_from(r, path, to, e);
        (void)rmdir(path);
        free(path);
    }
    unchosen = item_unchosen_extras(r);
    if (rv == 0 && r->complete &&
        extras_make(r->manifest, r->layout, unchosen, to, r->file_name) < 0) {
        log_warn("removal", "%s: %s", r->name, err_text(err_from_errno(errno)));
    }
    bitfield_free(unchosen);
    if (rv == 0) {
        retag(r, to, true);
    }
    (void)fd_sync_dir(r->directory); /* before the record says they are here */
    close(to);
    return rv;
}

int removal_find_last(struct profiledb *db, int64_t until_ms,
                      struct item_aside *out, struct err *e)
{
    int64_t newest = (clock_wall() - REMOVAL_KEEP_S) * 1000;
    struct item_aside *list;
    size_t count = item_list_aside(db, &list);
    bool found = false;
    size_t i;

    for (i = 0; i < count; i++) {
        if (list[i].since_ms >= newest && list[i].since_ms <= until_ms) {
            newest = list[i].since_ms;
            *out = list[i];
            found = true;
        }
    }
    free(list);
    return found ? 0
                 : err_set(
                       e, P2P_ENOENT,
                       _("no removal of the last 10 minutes is left to undo"));
}

/* The version that a removed update was to replace may have its row again. */
static bool is_base_of(const struct item_record *there,
                       const struct item_record *r)
{
    return there->complete && !there->is_original && !r->complete &&
           there->listing.serial < r->listing.serial;
}

static int check_vacant(const struct item_record *r,
                        const struct item_record *there, struct err *e)
{
    /* `remove` would delete what lies aside. */
    if (there != NULL && !there->complete) {
        return err_set(e, P2P_EEXIST,
                       _("%s is on this computer again; 'forget' that first"),
                       r->name);
    }
    if (there != NULL && !is_base_of(there, r)) {
        return err_set(e, P2P_EEXIST,
                       _("%s is on this computer again; 'remove' that first"),
                       r->name);
    }
    return 0;
}

static int check_disk(struct profiledb *db, const struct item_record *r,
                      const char *rescued, struct err *e)
{
    const bool lacks_rescued = rescued != NULL && access(rescued, F_OK) < 0;

    return lacks_rescued || is_on_other_disk(db, r) || is_unmounted(db, r)
               ? err_set(e, P2P_ENOENT,
                         _("what was removed from %s/%s is "
                           "not there; plug that disk in"),
                         r->directory, r->file_name)
               : 0;
}

static int undo(struct profiledb *db, struct index_key key, const char *rescued,
                struct item_record **out, struct err *e)
{
    struct item_record *r = NULL, *there;
    int rv = item_load_aside(db, key, &r, e);

    there = rv == 0 ? item_load_at(db, r->copy, NULL) : NULL;
    rv = rv == 0 ? check_vacant(r, there, e) : rv;
    rv = rv == 0 ? check_disk(db, r, rescued, e) : rv;
    rv = rv == 0 ? bring_back(db, r, rescued, e) : rv;
    if (rv == 0 && there != NULL) {
        item_forget_row(db, item_key(there));
    }
    item_record_free(there);
    rv = rv == 0 ? item_take_back(db, key, e) : rv;
    if (rv < 0) {
        item_record_free(r);
        return rv;
    }
    for (size_t i = 0; r->stamps != NULL && i < r->manifest->file_count; i++) {
        r->stamps[i].ctime_ns = 0; /* the renames have changed it */
    }
    item_update(db, r);
    *out = r;
    return 0;
}

int removal_undo(struct profiledb *db, const struct item_aside *removed,
                 const char *rescued, struct item_record **out, struct err *e)
{
    struct keylock lock;
    int rv;

    assert(copyowner_may_write(removed->key.copy));
    keylock_take(&lock, removed->key.copy);
    rv = is_still_aside(db, *removed) ? undo(db, removed->key, rescued, out, e)
                                      : 1;
    keylock_release(&lock);
    return rv;
}

void removal_end_undo(struct profiledb *db, int64_t since_ms)
{
    struct item_aside *list;
    const size_t count = item_list_aside(db, &list);

    for (size_t i = 0; i < count; i++) {
        if (list[i].since_ms == since_ms) {
            drop_listed(db, &list[i], false);
        }
    }
    free(list);
}

int64_t removal_clear(struct profiledb *db)
{
    int64_t now = clock_wall();
    struct item_aside *list;
    size_t count = item_list_aside(db, &list);
    int64_t next = -1;
    size_t i;

    for (i = 0; i < count; i++) {
        int64_t left = list[i].since_ms / 1000 + REMOVAL_KEEP_S - now;

        /* Or the clock was set back by more than a correction. */
        if (left <= 0 || left > INT64_C(2) * REMOVAL_KEEP_S) {
            drop_listed(db, &list[i], left > -AWAY_S);
        } else if (next < 0 || left < next) {
            next = left;
        }
    }
    free(list);
    return next;
}

/* A place is empty if all files have gone to the trash instead. */
static bool has_data(const char *path)
{
    DIR *dir = opendir(path);
    const struct dirent *entry;
    bool has_any = false;

    while (dir != NULL && !has_any && (entry = readdir(dir)) != NULL) {
        has_any =
            strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
    }
    if (dir != NULL) {
        closedir(dir);
    }
    return has_any;
}

static bool lies_on(struct profiledb *db, struct index_key key, dev_t disk)
{
    struct item_record *r = NULL;
    bool result = false;
    int place;

    if (item_load_aside(db, key, &r, NULL) < 0) {
        return false;
    }
    for (place = 0; place < PLACES && !result; place++) {
        char *path = place_path(db, r, place);

        result = diskping_answers(path, DISKPING_BRIEF) && is_on(path, disk) &&
                 has_data(path);
        free(path);
    }
    item_record_free(r);
    return result;
}

void removal_make_room(struct profiledb *db, const char *directory)
{
    struct stat status;
    struct item_aside *list;
    size_t count;
    size_t i;

    if (stat(directory, &status) < 0) {
        return;
    }
    count = item_list_aside(db, &list);
    for (i = 0; i < count; i++) {
        if (lies_on(db, list[i].key, status.st_dev)) {
            drop_listed(db, &list[i], true);
        }
    }
    free(list);
}
