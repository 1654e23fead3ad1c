/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/kept_backup.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/move.h"
#include "engine/local/index/kept.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/leaves.h"
#include "engine/local/update/plan.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    NAME_TRIES = 10000,
    MTIME_SLACK = 2, /* seconds; FAT stores no finer times */
};

static bool hash_file(int dir, const char *path, uint8_t root[KEPT_ROOT])
{
    struct stat status;
    const int fd = beneath_open_file(dir, path, O_RDONLY, &status);
    bool is_hashed = fd >= 0;

    memset(root, 0, KEPT_ROOT);
    if (is_hashed && status.st_size > 0) {
        is_hashed = leaves_hash_file(fd, (uint64_t)status.st_size, root);
    }
    fd_close(fd);
    return is_hashed;
}

/* Whether the backup has the content of `f` at `path`. A file that an earlier
 * run has copied is not read again. */
static bool is_backed_up(const struct kept_backup *b, const struct kept_file *f,
                         const struct stat *source, const char *path)
{
    const struct kept_file *listed = map_get_text(b->to.list, path);
    uint8_t ours[KEPT_ROOT], theirs[KEPT_ROOT];
    struct stat status;

    if (beneath_stat(b->to.fd, path, &status) < 0 ||
        status.st_size != source->st_size) {
        return false;
    }
    if (listed != NULL && memcmp(listed->root, f->root, KEPT_ROOT) == 0 &&
        llabs(status.st_mtime - source->st_mtime) <= MTIME_SLACK) {
        return true;
    }
    return hash_file(b->from.fd, f->path, ours) &&
           hash_file(b->to.fd, path, theirs) &&
           memcmp(ours, theirs, KEPT_ROOT) == 0;
}

/* The path for a later try. If a file has the name of one of its directories,
 * the kept file goes to the top. */
static char *label_path(const char *path, bool is_blocked, int number)
{
    const char *slash = is_blocked ? strrchr(path, '/') : NULL;

    return plan_label_path(slash != NULL ? slash + 1 : path, false, "kept",
                           number);
}

/* Returns 0 or an errno. No file of the backup is replaced. */
static int copy_file(struct kept_backup *b, const struct kept_file *f)
{
    struct stat source;
    bool is_blocked = false;
    int number = EEXIST;
    char *path;

    if (beneath_stat(b->from.fd, f->path, &source) < 0) {
        return errno == ENOENT || errno == ENOTDIR ? 0 : errno; /* deleted */
    }
    path = mem_strdup(f->path);
    for (int i = 1; number == EEXIST && i <= NAME_TRIES; i++) {
        if (is_backed_up(b, f, &source, path)) {
            number = 0;
        } else if (move_copy((struct move_path){b->from.fd, f->path},
                             (struct move_path){b->to.fd, path}) == 0) {
            b->has_copied = true;
            number = 0;
        } else if (errno == EEXIST || errno == ENOTDIR || errno == ELOOP) {
            is_blocked |= errno != EEXIST;
            free(path);
            path = label_path(f->path, is_blocked, i);
        } else {
            number = errno;
        }
    }
    if (number == 0 &&
        choice_find(b->manifest, path, strlen(path), &(size_t){0}) == 0) {
        kept_add(b->to.list, path, f->root);
    }
    free(path);
    return number;
}

/* A file that fails does not keep the others from being copied. */
static void copy_files(struct kept_backup *b)
{
    struct selection_matcher *filter =
        selection_matcher_new(b->filter, b->manifest);
    struct selection_matcher *only =
        selection_matcher_new(b->only, b->manifest);
    const struct kept_file *f;
    size_t at = 0;

    while (!atomic_load(b->is_stopped) &&
           (f = map_next(b->from.list, &at, NULL, NULL)) != NULL) {
        const bool is_wanted =
            !f->leftover.is_set &&
            !selection_matcher_excludes(filter, f->path, NULL, false) &&
            !selection_matcher_excludes(only, f->path, NULL, false);
        const int number = is_wanted ? copy_file(b, f) : 0;

        if (number != 0 && b->err.code == 0) {
            (void)err_set_errno(&b->err, number,
                                _("cannot copy the kept file %s/%s"),
                                b->from.path, f->path);
        }
    }
    selection_matcher_free(filter);
    selection_matcher_free(only);
}

static bool open_folder(struct kept_backup *b, struct kept_folder *x)
{
    x->fd = open(x->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (x->fd < 0) {
        (void)err_set_errno(&b->err, errno,
                            _("the kept files are not copied: cannot open %s"),
                            x->path);
        return false;
    }
    if (kept_load(b->db, x->copy, x->list) < 0) {
        (void)err_set(&b->err, P2P_EIO, _("cannot read %s"), "profile.db");
        return false;
    }
    return true;
}

void kept_backup_run(struct kept_backup *b)
{
    b->from.list = map_new();
    b->to.list = map_new();
    if (open_folder(b, &b->from) && open_folder(b, &b->to)) {
        copy_files(b);
        kept_recount(b->db, b->to.copy, b->to.list, b->to.path);
        kept_save(b->db, b->to.copy, b->to.list);
    }
    fd_close(b->from.fd);
    fd_close(b->to.fd);
    map_free(b->from.list, free);
    map_free(b->to.list, free);
}
