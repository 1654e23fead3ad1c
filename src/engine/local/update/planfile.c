/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/planfile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/fs_names.h"
#include "engine/local/index/pack.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/leaves.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct planfile planfile_describe(const struct item_record *r, const char *top,
                                  size_t i)
{
    const struct manifest *m = r->manifest;
    struct planfile f = {0};
    const char *local, *target;

    if (i < m->file_count) {
        const struct manifest_file *x = &m->files[i];

        f = (struct planfile){.is_executable = x->is_executable,
                              .has_mtime = x->has_mtime,
                              .mtime = x->mtime,
                              .size = x->size};
        memcpy(f.root, x->root, x->size > 0 ? sizeof f.root : 0);
        local = layout_file(r->layout, m, i);
    } else {
        local = layout_extra(r->layout, m, i - m->file_count);
        target = layout_target(r->layout, m, i - m->file_count);
        f.is_directory = target == NULL;
        f.link = f.own_link =
            target != NULL ? extras_link_text(local, target) : NULL;
    }
    f.path = f.own_path =
        m->is_directory ? mem_join(top, local) : mem_strdup(top);
    return f;
}

struct planfile planfile_locate(const struct item_record *r, size_t i)
{
    struct planfile f = planfile_describe(r, r->file_name, i);

    if (r->layout != NULL && r->manifest->is_directory &&
        i < r->manifest->file_count) {
        free(f.own_path);
        f.path = f.own_path =
            mem_join(r->file_name, layout_source(r->layout, r->manifest, i));
    }
    return f;
}

void planfile_close(const struct planfile *f)
{
    free(f->own_path);
    free(f->own_link);
}

/* ---- As bytes ----------------------------------------------------------- */

static void pack_file(struct buf *out, const struct planfile *f)
{
    const uint64_t numbers[] = {f->is_directory,
                                f->is_executable,
                                f->has_mtime,
                                (uint64_t)f->mtime,
                                f->size,
                                f->stamp.size,
                                (uint64_t)f->stamp.mtime_ns,
                                (uint64_t)f->stamp.ctime_ns,
                                f->stamp.inode,
                                f->stamp.device};

    pack_text(out, f->path);
    if (f->path != NULL) {
        pack_text(out, f->link);
        pack_bytes(out, f->root, sizeof f->root);
        pack_numbers(out, numbers, sizeof numbers / sizeof *numbers);
    }
}

static void unpack_file(struct unpack *u, struct planfile *f)
{
    const uint8_t *root;
    size_t size;

    *f = (struct planfile){.path = unpack_text(u)};
    if (f->path == NULL) {
        return;
    }
    f->link = unpack_text(u);
    root = unpack_bytes(u, &size);
    if (size == sizeof f->root) {
        memcpy(f->root, root, size);
    }
    f->is_directory = unpack_number(u) != 0;
    f->is_executable = unpack_number(u) != 0;
    f->has_mtime = unpack_number(u) != 0;
    f->mtime = (int64_t)unpack_number(u);
    f->size = unpack_number(u);
    f->stamp.size = unpack_number(u);
    f->stamp.mtime_ns = (int64_t)unpack_number(u);
    f->stamp.ctime_ns = (int64_t)unpack_number(u);
    f->stamp.inode = unpack_number(u);
    f->stamp.device = unpack_number(u);
}

/* The bits of one slot of a stored step. */
enum {
    MODE_IS_SET = 1,
    MODE_IS_PRIVATE = 2,
    FOLLOWS_MOVE = 4,
    IS_DEFERRED = 8
};

void planfile_pack(struct buf *out, const struct plan_step *s)
{
    pack_number(out, s->action);
    pack_file(out, &s->old);
    pack_file(out, &s->new);
    pack_text(out, s->from);
    /* These two share one slot of the stored format, since a removal has no
     * file index. */
    pack_number(out, s->action == PLAN_REMOVE ? s->is_reported : s->file);
    pack_number(out, s->stays);
    pack_number(out, s->sets_date);
    pack_number(out, (s->sets_mode ? MODE_IS_SET : 0) |
                         (s->is_private ? MODE_IS_PRIVATE : 0) |
                         (s->follows_move ? FOLLOWS_MOVE : 0) |
                         (s->is_deferred ? IS_DEFERRED : 0));
    pack_number(out, s->replaces_any);
}

bool planfile_unpack(struct unpack *u, struct plan_step *s)
{
    uint64_t mode;

    s->action = (enum plan_action)unpack_number(u);
    unpack_file(u, &s->old);
    unpack_file(u, &s->new);
    s->from = unpack_text(u);
    s->file = (uint32_t)unpack_number(u);
    s->is_reported = s->action == PLAN_REMOVE && s->file != 0;
    s->stays = (uint32_t)unpack_number(u);
    s->sets_date = unpack_number(u) != 0;
    mode = unpack_number(u);
    s->sets_mode = (mode & MODE_IS_SET) != 0;
    s->is_private = (mode & MODE_IS_PRIVATE) != 0;
    s->follows_move = (mode & FOLLOWS_MOVE) != 0;
    s->is_deferred = (mode & IS_DEFERRED) != 0;
    s->replaces_any = unpack_number(u) != 0;
    return !u->has_failed;
}

/* ---- On disk ------------------------------------------------------------ */

/* Whether the file at `path` hashes to the root of `f`. False also if it cannot
 * be read, or changes while it is read. */
static bool has_content(int dir, const char *path, const struct planfile *f,
                        const struct storage_stamp *before)
{
    struct storage_stamp after = {0};
    merkle_hash root;
    struct stat status;
    int fd = beneath_open_file(dir, path, O_RDONLY, &status);

    if (fd >= 0 &&
        (f->size == 0 || (leaves_hash_file(fd, f->size, root) &&
                          memcmp(root, f->root, sizeof root) == 0)) &&
        beneath_stat(dir, path, &status) == 0) {
        storage_make_stamp(&status, &after);
    }
    fd_close(fd);
    return storage_stamp_equal(before, &after);
}

int planfile_examine(const struct plan_top *top, const char *path,
                     const struct planfile *f, enum storage_likeness enough,
                     struct storage_stamp *now)
{
    enum storage_likeness likeness;
    struct stat status;
    bool fits;

    *now = (struct storage_stamp){0};
    if (beneath_stat_next(top->cache, top->fd, path, &status) < 0) {
        return errno == ENOENT || errno == ENOTDIR || errno == ELOOP
                   ? PLANFILE_ABSENT
                   : -1;
    }
    if (f->link != NULL || f->is_directory) {
        fits = f->is_directory ? S_ISDIR(status.st_mode)
                               : extras_is_link(top->fd, path, f->link);
        return fits ? PLANFILE_FITS : PLANFILE_OTHER;
    }
    if (!S_ISREG(status.st_mode) || (uint64_t)status.st_size != f->size) {
        return PLANFILE_OTHER;
    }
    storage_make_stamp(&status, now);
    now->ctime_ns = top->has_ctimes ? now->ctime_ns : 0;
    likeness = storage_stamp_compare(&f->stamp, now);
    if (enough == STAMP_CHANGED ? storage_stamp_equal(&f->stamp, now)
                                : likeness >= enough) {
        now->ctime_ns = likeness == STAMP_ASSUMED ? 0 : now->ctime_ns;
        return PLANFILE_FITS;
    }
    return has_content(top->fd, path, f, now) ? PLANFILE_FITS : PLANFILE_OTHER;
}

/* The layout of an old download does not record that its disk refused symbolic
 * links, so the disk is asked too. */
static bool should_have_links(const struct item_record *r)
{
    struct fs_names *p = fs_names_new(r->directory);
    const bool should =
        item_is_whole(r) && !layout_omits_links(r->layout) &&
        (guard_is_native(r->directory) || fs_names_links(p) > 0);

    fs_names_free(p);
    return should;
}

/* In an original any link counts as present, since the user's own link may
 * spell its target differently from ours. */
static bool is_present(int dir, const struct planfile *f, bool is_original)
{
    struct stat status;

    if (f->link != NULL && !is_original) {
        return extras_is_link(dir, f->path, f->link);
    }
    return beneath_stat(dir, f->path, &status) == 0 &&
           (f->link != NULL ? S_ISLNK(status.st_mode)
                            : S_ISREG(status.st_mode));
}

unsigned planfile_count_absent(const struct item_record *r, char **first)
{
    const struct manifest *m = r->manifest;
    const size_t extras =
        m->extra_count > 0 && should_have_links(r) ? m->extra_count : 0;
    const int dir = open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    unsigned count = 0;

    for (size_t i = 0; i < m->file_count + extras; i++) {
        const struct planfile f = planfile_locate(r, i);

        if (f.size == 0 && !f.is_directory &&
            (f.link != NULL || choice_has(r->chosen, i)) &&
            !is_present(dir, &f, r->is_original) && count++ == 0) {
            *first = mem_strdup(f.path);
        }
        planfile_close(&f);
    }
    fd_close(dir);
    return count;
}

bool planfile_has_stamp(const struct plan_top *top, const struct planfile *f,
                        struct storage_stamp *now)
{
    struct stat status;

    if (!top->has_ctimes ||
        beneath_stat_next(top->cache, top->fd, f->path, &status) < 0 ||
        !S_ISREG(status.st_mode) || (uint64_t)status.st_size != f->size) {
        return false;
    }
    storage_make_stamp(&status, now);
    return storage_stamp_compare(&f->stamp, now) == STAMP_PROVEN;
}
