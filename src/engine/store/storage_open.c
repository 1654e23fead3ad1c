/* SPDX-License-Identifier: MIT */
/* storage_open: begin a download, or find again what a former run left. */
#include "config.h"

#include "engine/store/storage.h"

#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/disk/beneath.h"
#include "engine/disk/extras.h"
#include "engine/disk/filecache.h"
#include "engine/disk/guard.h"
#include "engine/disk/layout.h"
#include "engine/disk/part.h"
#include "engine/store/choice.h"
#include "engine/store/item.h"
#include "engine/store/storage_files.h"
#include "engine/store/storage_room.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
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

/* A block of zeros is one that was never written. */
static bool has_gap(uint8_t (*leaves)[32], uint32_t length)
{
    static const uint8_t zeros[MERKLE_BLOCK];
    uint32_t last = (length - 1) / MERKLE_BLOCK;
    uint8_t empty[32] = {0};

    for (uint32_t i = 0; i <= last; i++) {
        if (i == 0 || i == last) {
            sha256_digest(zeros,
                          i < last ? MERKLE_BLOCK : length - i * MERKLE_BLOCK,
                          empty);
        }
        if (memcmp(leaves[i], empty, sizeof empty) == 0) {
            return true;
        }
    }
    return false;
}

/* How many more of its pieces match than hold other data, up to `size`. It
 * stops when the rest cannot change the sign. Unreadable counts as other. */
static int64_t weigh_file(struct storage *s, const struct manifest_file *f,
                          uint64_t size, bool *has_match)
{
    size_t room = s->m->piece_length / MERKLE_BLOCK;
    uint8_t(*leaves)[32] = mem_calloc(room, sizeof *leaves);
    int64_t count =
        (int64_t)((size + s->m->piece_length - 1) / s->m->piece_length);
    int64_t lead = 0;

    for (uint32_t i = 0; i < count && llabs(lead) <= count - i; i++) {
        uint64_t offset;
        uint32_t length;
        bool matches;

        memset(leaves, 0, room * sizeof *leaves);
        (void)manifest_piece(s->m, f->first_piece + i, &offset, &length);
        (void)storage_hash_piece(s, f->first_piece + i, leaves, &matches, NULL);
        lead += matches                                      ? 1
                : has_gap(leaves, length) && size == f->size ? 0
                                                             : -1;
        *has_match |= matches;
    }
    free(leaves);
    return lead;
}

/* Why the file at `path` is no unfinished copy, to be freed; or NULL. */
static char *find_misfit(struct storage *s, size_t file, const char *path,
                         const struct stat *status, bool *has_match)
{
    const struct manifest_file *f = &s->m->files[file];

    if (!S_ISREG(status->st_mode) || status->st_nlink != 1) {
        return mem_printf(_("%s is no regular file, or has hard links"), path);
    }
    if ((uint64_t)status->st_size > f->size) {
        return mem_printf(_("%s is longer than the shared file"), path);
    }
    if (weigh_file(s, f, (uint64_t)status->st_size, has_match) < 0) {
        return mem_printf(_("%s has other content, or is too short to compare"),
                          path);
    }
    return NULL;
}

/* In a copy of the finished download, any difference is the user's edit. A file
 * with the guard's sign was last written by an older release. */
static char *find_edit(struct storage *s, size_t file, const char *path,
                       const struct stat *status)
{
    const struct manifest_file *f = &s->m->files[file];
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MERKLE_BLOCK, sizeof *leaves);
    bool is_signed = guard_get(status->st_mtim.tv_nsec) == GUARD_OURS;
    bool matches = S_ISREG(status->st_mode) && status->st_nlink == 1 &&
                   (uint64_t)status->st_size == f->size;

    for (uint32_t i = 0; matches && !is_signed && i < f->piece_count; i++) {
        if (storage_hash_piece(s, f->first_piece + i, leaves, &matches, NULL) <
            0) {
            matches = false;
        }
    }
    free(leaves);
    return matches ? NULL
                   : mem_printf(
                         _("%s has other content, or is too short to compare"),
                         path);
}

/* A file leaves our NAME.part when it gets its name. */
static bool is_placed_too(const struct storage *s, int dir, size_t file)
{
    char *path = storage_final_path(s, file);
    struct stat status;
    bool result = s->m->is_directory && beneath_stat(dir, path, &status) == 0 &&
                  part_is_ours(s->m, dir, s->name, false);

    free(path);
    return result;
}

int storage_check_part(const struct item_record *r, int dir,
                       const struct bitfield *files, struct err *e)
{
    struct storage *s = storage_new(ITEM_SITE(r));
    struct map *found = map_new();
    const bool is_copy = part_is_copy(s->m, dir, s->part);
    bool has_match = is_copy;
    char *cause = NULL, *other = NULL;
    int rv = 0;

    extras_list_links(s->m, s->layout, dir, s->part, found);
    for (size_t i = 0; i < s->m->file_count && cause == NULL; i++) {
        char *path = storage_relative_path(s, i);
        struct stat status;

        if (beneath_stat(dir, path, &status) == 0) {
            (void)map_put_text(found, path, found);
            if (!choice_has(files, i)) {
                cause = mem_printf(_("%s is not selected"), path);
            } else if (is_copy && is_placed_too(s, dir, i)) {
                cause = mem_strdup(_("it is a copy of the finished download"));
            } else if (is_copy) {
                cause = find_edit(s, i, path, &status);
            } else {
                cause = find_misfit(s, i, path, &status, &has_match);
            }
        }
        free(path);
    }
    if (cause == NULL && !has_match) {
        cause = mem_strdup(_("no piece of it matches"));
    } else if (cause == NULL && s->m->is_directory &&
               (other = part_find_other(dir, s->part, found, 0)) != NULL) {
        cause = mem_printf(
            _("%s is not in the item, or is a link with another target"),
            other);
    }
    if (cause != NULL) {
        rv = err_set(e, P2P_EEXIST,
                     _("%s%s exists already, and cannot be continued: %s"),
                     s->path, PART_SUFFIX, cause);
    }
    free(cause);
    free(other);
    map_free(found, NULL);
    storage_unref(s);
    return rv;
}

int storage_take_part(const struct item_record *r, struct storage **out,
                      struct err *e)
{
    struct storage *s = storage_new(ITEM_SITE(r));
    int dir = r->is_alone && layout_is_name(s->name)
                  ? storage_open_directory(s, NULL)
                  : -1;
    struct stat status;
    int rv = 0;

    if (dir >= 0 && beneath_stat(dir, s->part, &status) == 0 &&
        (beneath_stat(dir, s->name, &status) < 0 ||
         (r->chosen != NULL && part_adopt(s->m, dir, s->name, PART_FINAL))) &&
        !part_adopt(s->m, dir, s->part, PART_UNFINISHED)) {
        rv = storage_check_part(r, dir, NULL, e);
        if (rv == 0) {
            part_mark(s->m, dir, s->part, PART_UNFINISHED);
            /* Links come with the last file. */
            extras_delete(s->m, s->layout, dir, s->part);
            s->was_begun = true;
            bitfield_set_all(s->dirty);
            *out = storage_ref(s);
        }
    }
    fd_close(dir);
    storage_unref(s);
    return rv;
}

static int begin_part(struct storage *s, int dir, struct err *e)
{
    char *part = storage_part_name(s);
    struct stat status;
    int rv = 0;

    if (part_adopt(s->m, dir, part, PART_UNFINISHED)) {
        s->was_begun = true;
        bitfield_set_all(s->dirty); /* it may never have been synced */
        goto out;
    }
    if (fstatat(dir, s->name, &status, AT_SYMLINK_NOFOLLOW) == 0) {
        rv = err_set(e, P2P_EEXIST, _("%s exists already"), s->path);
    } else if (part_make(s->m, dir, part, PART_UNFINISHED) < 0) {
        rv = errno == EEXIST ? err_set(e, P2P_EEXIST, _("%s%s exists already"),
                                       s->path, PART_SUFFIX)
             : errno == EFBIG && !s->m->is_directory
                 ? storage_refuse_size(s, 0, e)
                 : storage_refuse_top(s, part, e);
    }

out:
    free(part);
    return rv;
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
        rv = begin_part(s, dir, e);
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

/* All pieces match what the manifest says? 1 or 0; a code when the answer
 * cannot be read. */
static int everything_matches(struct storage *s, struct err *e)
{
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MERKLE_BLOCK, sizeof *leaves);
    bool matches = true;
    uint32_t i;
    int rv = 0;

    for (i = 0; i < s->m->piece_count && matches && rv == 0; i++) {
        rv = storage_hash_piece(s, i, leaves, &matches, e);
    }
    free(leaves);
    if (rv == P2P_EVERIFY || rv == P2P_ENOENT) { /* it is not what it was */
        return 0;
    }
    return rv < 0 ? rv : matches;
}

/* The .part is gone but the final name is there: the last run ended between
 * the rename and its note of it. Believe mark and signs, else hash everything.
 * 1, 0 or a code. */
static int was_finished(struct storage *s, int dir, struct err *e)
{
    int fd = part_open(s->m, dir, s->name);
    enum part_owner owner;
    int rv;

    if (fd < 0) {
        return 0;
    }
    owner = part_owner(s->m, fd);
    close(fd);
    atomic_store(&s->is_complete, true);
    rv = owner == PART_FOREIGN ? 0 : 1;
    if (owner == PART_UNKNOWN ||
        (rv > 0 && (part_is_unfinished(s->m, dir, s->name, false) ||
                    !storage_is_ours(s)))) {
        rv = everything_matches(s, e);
    }
    if (rv <= 0) {
        filecache_forget(s);
        atomic_store(&s->is_complete, false);
    }
    return rv;
}

static int find_existing(struct storage *s, int dir, struct err *e)
{
    bool is_complete = atomic_load(&s->is_complete);
    char *top = is_complete ? mem_strdup(s->name) : storage_part_name(s);
    int fd = part_open(s->m, dir, top);
    int rv = 0;

    if (fd >= 0) {
        if (!is_complete && part_owner(s->m, fd) == PART_FOREIGN) {
            rv = err_set(e, P2P_EEXIST, _("%s%s belongs to another item"),
                         s->path, PART_SUFFIX);
        }
        close(fd);
    } else {
        int number = errno;

        rv = is_complete || number != ENOENT ? 0 : was_finished(s, dir, e);
        if (rv == 0) {
            rv = err_set_errno(e, number, _("cannot open %s/%s"), s->directory,
                               top);
        }
    }
    free(top);
    return rv < 0 ? rv : 0;
}

int storage_open_at(const struct storage_site *at, bool complete,
                    struct storage **out, struct err *e)
{
    struct storage *s;
    int dir;
    int rv = check_arguments(at->directory, at->name, e);

    if (rv < 0) {
        return rv;
    }
    s = storage_new(at);
    atomic_store(&s->is_complete, complete);
    dir = storage_open_directory(s, e);
    rv = dir;
    if (dir >= 0) {
        rv = find_existing(s, dir, e);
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

/* Stamps come first, so that a write during the hashing is noticed. 1, 0 or a
 * code. */
static int is_the_item(struct storage *s, struct err *e)
{
    struct storage_stamp *now = mem_calloc(s->m->file_count + 1, sizeof *now);
    size_t missing;
    bool fits = storage_look(s, now, &missing, NULL) == 0 && missing == 0;

    for (size_t i = 0; i < s->m->file_count && fits; i++) {
        fits = now[i].size == s->m->files[i].size;
    }
    storage_expect(s, now);
    free(now);
    return fits ? everything_matches(s, e) : 0;
}

/* A copy that somebody made may lack the links, and not be on the disk yet. */
static int take_found(struct storage *s, bool *was_loaded, struct err *e)
{
    int dir = storage_open_directory(s, e);
    int top, rv = 0;

    if (dir < 0) {
        return dir;
    }
    top = part_open(s->m, dir, s->name);
    *was_loaded = top >= 0 && part_owner(s->m, top) == PART_OURS;
    fd_close(top);
    if (extras_make(s->m, s->layout, dir, s->name) < 0) {
        rv = STORAGE_FAIL(s, _("cannot make %s/%s"), s->name, e);
    }
    close(dir);
    return rv == 0 ? storage_sync(s, e) : rv;
}

int storage_find(const struct storage_site *at, struct storage **out,
                 bool *was_loaded, struct err *e)
{
    char *path = mem_printf("%s/%s", at->directory,
                            at->name != NULL ? at->name : at->m->name);
    bool is_absent = access(path, F_OK) < 0 && errno == ENOENT;
    struct storage *s;
    int rv;

    free(path);
    if (is_absent || storage_open_at(at, true, &s, e) < 0) {
        return P2P_ENOENT;
    }
    rv = is_the_item(s, e);
    if (rv >= 0) {
        rv = rv > 0 ? take_found(s, was_loaded, e) : P2P_ENOENT;
    }
    if (rv < 0) {
        storage_unref(s);
        return rv;
    }
    *out = s;
    return 0;
}
