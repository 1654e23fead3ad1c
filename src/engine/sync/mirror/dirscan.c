/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/dirscan.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/copywatch.h"
#include "engine/local/disk/dirwatch.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/scan/tree.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* What editors, browsers, rsync and p2ptui itself call a file that is not
 * finished. Names with a dot in front are hidden anyway. */
enum { PAGE_MIN = 512 /* bytes, in SQLite */ };

/* One walk. The data of a directory is not NULL if its ctimes can be used. */
struct dir_walk {
    struct treewalk walk;
    struct dirscan *d;
    const struct dirscan_request *request;
    struct rules *rules;
    struct err *err;
    bool is_frozen; /* the entry that was judged last */
    size_t top_length;
};

static int add_file(void *arg, const struct treewalk_entry *x)
{
    struct dirscan *d = ((struct dir_walk *)arg)->d;
    const struct stat *status = &x->status;
    struct dirscan_file *f;

    if (d->file_count == DIRSCAN_FILES_MAX) {
        d->is_partial = true;
        leftout_add(&d->left_out, x->path, LEFTOUT_TOO_MANY);
        return 0;
    }
    if (d->file_count == d->file_room) {
        d->file_room = d->file_room * 2 + 64;
        d->files = mem_resize(d->files, d->file_room, sizeof *d->files);
    }
    f = &d->files[d->file_count++];
    *f = (struct dirscan_file){
        .path = mem_strdup(x->path),
        .rights = {status->st_mode, status->st_uid, status->st_gid},
        /* A database is a whole number of pages. */
        .needs_journal = status->st_size > 0 &&
                         status->st_size % PAGE_MIN == 0 &&
                         sidecar_is_needed(x->parent->fd, x->name)};
    storage_make_stamp(status, &f->stamp);
    f->stamp.ctime_ns = x->parent->data != NULL ? f->stamp.ctime_ns : 0;
    return 0;
}

static void watch_directory(struct dirscan *d, int notify, int fd,
                            const char *path)
{
    int watch = dirwatch_add(notify, fd);

    if (watch < 0 && errno == ENOSPC && copywatch_yield()) {
        watch = dirwatch_add(notify, fd);
    }
    if (watch < 0) {
        if (!d->is_unwatched) {
            log_warn("mirror", "cannot watch %s: %s",
                     path[0] != '\0' ? path : "it", strerror(errno));
        }
        d->is_unwatched = true;
        return;
    }
    if (d->dir_count == d->dir_room) {
        d->dir_room = d->dir_room * 2 + 16;
        d->dirs = mem_resize(d->dirs, d->dir_room, sizeof *d->dirs);
    }
    d->dirs[d->dir_count++] = (struct dirscan_dir){mem_strdup(path), watch};
}

static void add_mount(struct dirscan *d, const char *path, uint64_t identity)
{
    for (size_t i = 0; i < d->mount_count; i++) {
        if (strcmp(d->mounts[i].path, path) == 0) {
            return;
        }
    }
    d->mounts = mem_resize(d->mounts, d->mount_count + 1, sizeof *d->mounts);
    d->mounts[d->mount_count++] =
        (struct dirscan_mount){mem_strdup(path), identity};
}

static int on_left_out(void *arg, const char *path, enum leftout_cause cause)
{
    const struct dir_walk *w = arg;
    struct dirscan *d = w->d;

    if (cause == LEFTOUT_NONE) {
        cause = leftout_from_errno(errno);
        d->is_partial |= *path == '\0';
        if (*path == '\0' ||
            cause == LEFTOUT_VANISHED) { /* it went while we looked */
            return 0;
        }
        cause = cause != LEFTOUT_NONE ? cause : LEFTOUT_UNREADABLE;
    }
    if (rules_keeps_content(cause)) {
        d->unread = d->unread != NULL ? d->unread : map_new();
        (void)map_put_text(d->unread, path, d);
    }
    rules_note(w->rules, path, cause);
    leftout_add(&d->left_out, path, cause);
    return 0;
}

static int on_directory(void *arg, struct treewalk_dir *dir)
{
    struct dir_walk *w = arg;

    /* A mount point is never renamed, and its source is no new name of it. */
    if (dir->depth == 1 && dir->mount == mounts_id(dir->fd, "..")) {
        w->d->top_id = mounts_directory_id(dir->fd, "");
    }
    if (dir->is_mount) {
        add_mount(w->d, dir->path,
                  mounts_identity(dir->fd, w->request->profile_mount));
    }
    /* The root of a new disk may have whole seconds. */
    if (dir->is_mount || dir->data == NULL) {
        char *absolute = mem_join(w->request->top, dir->path);

        dir->data = guard_works(absolute) ? w : NULL;
        w->d->misses_events |= dir->is_mount && !guard_is_native(absolute) &&
                               mounts_find_modes(dir->fd) != MODES_FIXED;
        free(absolute);
    }
    if (dir->only == NULL && (dir->depth > 1 || w->d->paths == NULL)) {
        /* Only the files that were asked for are known to be published. */
        w->d->is_partial |= w->request->published != NULL &&
                            w->d->paths != NULL && !w->request->has_directories;
        w->d->has_directories = true;
        if (w->request->notify >= 0) {
            watch_directory(w->d, w->request->notify, dir->fd, dir->path);
        }
    }
    if (w->is_frozen) {
        return on_left_out(w, dir->path, LEFTOUT_FROZEN);
    }
    if (rules_enter(w->rules, dir->fd, dir->path, w->err) < 0) {
        return P2P_EIO;
    }
    return w->request->is_flat ? 0 : treewalk_read(&w->walk, dir);
}

/* No link is served. One that leads out of the directory may stand for served
 * files that were moved to another disk. */
static enum leftout_cause judge_link(const struct dir_walk *w, const char *path)
{
    char *link, *target;
    bool is_inward;

    if (w->request->only_directories || w->request->published == NULL ||
        map_get_text(w->request->published, path) == NULL) {
        return LEFTOUT_LINK;
    }
    link = mem_join(w->request->top, path);
    target = realpath(link, NULL);
    is_inward = target != NULL && mounts_is_below(target, w->request->top);
    free(target);
    free(link);
    return is_inward ? LEFTOUT_LINK : rules_ask_outward(w->rules, path);
}

static enum leftout_cause judge(void *arg, const struct treewalk_entry *x)
{
    struct dir_walk *w = arg;
    const mode_t mode = x->status.st_mode;
    const enum leftout_cause cause = rules_ask(w->rules, x);

    /* A frozen directory is watched, to notice the repair of its .p2pignore. */
    w->is_frozen = cause == LEFTOUT_FROZEN && S_ISDIR(mode);
    if (cause != LEFTOUT_NONE && !w->is_frozen) {
        return cause;
    }
    /* An item's name has "--" for '/', and its place is an absolute path. */
    if (strlen(x->path) + x->parent->depth - 1 > MANIFEST_PATH_MAX ||
        w->top_length + 1 + strlen(x->path) >= PATH_MAX) {
        return LEFTOUT_TOO_LONG;
    }
    if (S_ISDIR(mode)) {
        return x->parent->depth == DIRSCAN_DEPTH_MAX ? LEFTOUT_TOO_DEEP
                                                     : LEFTOUT_NONE;
    }
    if (!S_ISREG(mode)) {
        return S_ISLNK(mode) ? judge_link(w, x->path) : LEFTOUT_SPECIAL;
    }
    /* As an item, a journal would outlive its state of the database. */
    return x->name[sidecar_stem(x->name)] != '\0' &&
                   sidecar_has_database(x->parent->fd, x->name)
               ? LEFTOUT_TEMPORARY
               : LEFTOUT_NONE;
}

/* A watch needs events from every directory that may have published files. */
static bool is_published(void *arg, const char *path)
{
    const struct dirscan_request *r = ((struct dir_walk *)arg)->request;

    return r->only_directories ||

           (r->published != NULL && map_get_text(r->published, path) != NULL);
}

static bool is_file(const struct dirent *entry)
{
    return entry->d_type == DT_REG;
}

static int compare_files(const void *a, const void *b)
{
    return strcmp(((const struct dirscan_file *)a)->path,
                  ((const struct dirscan_file *)b)->path);
}

static int compare_path(const void *path, const void *file)
{
    return strcmp(path, ((const struct dirscan_file *)file)->path);
}

const struct dirscan_file *dirscan_find(const struct dirscan *d,
                                        const char *path)
{
    return d->file_count == 0 ? NULL
                              : bsearch(path, d->files, d->file_count,
                                        sizeof *d->files, compare_path);
}

bool dirscan_covers(const struct dirscan *d, const char *path)
{
    return d->paths == NULL || tree_is_below(d->paths, path);
}

bool dirscan_may_hold(const struct dirscan *d, const char *path)
{
    return d->is_partial || !dirscan_covers(d, path) ||
           tree_is_below(d->unread, path);
}

/* A directory that is moved away gives no event for each of its files. */
void dirscan_forget_gone(const struct dirscan *d, struct map *m,
                         void (*drop)(void *value))
{
    const struct map *walked = d->has_directories ? m : d->paths;
    const void *key;
    size_t cursor = 0, length;

    while (map_next(walked, &cursor, &key, &length) != NULL) {
        char *path = mem_strndup(key, length);
        void *value =
            dirscan_find(d, path) == NULL && !dirscan_may_hold(d, path)
                ? map_remove_text(m, path)
                : NULL;

        if (value != NULL && drop != NULL) {
            drop(value);
        }
        free(path);
    }
}

bool dirscan_same_rights(const struct dirscan_rights *a,
                         const struct dirscan_rights *b)
{
    return a->mode == b->mode && a->user == b->user && a->group == b->group;
}

/* A served directory that has no .p2pignore may be a copy of one that had.
 * Returns as rules_inherit(). */
static int inherit_patterns(const struct dirscan_request *r, struct err *e)
{
    if (fd_exists_in(r->top, EXCLUSION_FILE)) {
        return 0;
    }
    return r->is_new ? rules_inherit_from_source(r->db, r->top, e)
                     : rules_inherit(r->db, RULES_SERVED, r->top, r->top, e);
}

static int load_rules(struct dir_walk *w)
{
    const struct dirscan_request *r = w->request;
    const bool is_served = !r->only_directories;

    if (is_served && r->db != NULL && inherit_patterns(r, w->err) < 0) {
        return P2P_EIO;
    }
    w->rules = rules_load(
        r->top,
        &(struct rules_setup){.db = r->db,
                              .group = r->group,
                              .remembers = is_served,
                              /* A change of .p2pignore causes a whole scan. */
                              .is_automatic = is_served && r->paths == NULL,
                              .keeps_litter = r->keeps_litter,
                              .keeps_kept = r->keeps_litter || !is_served,
                              .hidden = is_served ? HIDDEN_NONE : HIDDEN_ALL,
                              .is_published = is_published,
                              .served = r->served,
                              .arg = w});
    if (is_served && r->db != NULL) {
        rules_set_place(r->db, RULES_SERVED, r->top, r->top);
    }
    return rules_check(w->rules, w->err);
}

/* A watch's scan sees no files, so its share stores the rest. */
static void store_rules(const struct dir_walk *w)
{
    const struct dirscan_request *r = w->request;
    const bool is_whole =
        r->paths == NULL && !r->only_directories && !w->d->is_partial;

    rules_store_patterns(w->rules, is_whole);
    if (!r->only_directories) {
        w->d->has_new_findings = rules_store_verdicts(w->rules, is_whole);
    }
}

int dirscan_run(const struct dirscan_request *r, struct dirscan *out,
                struct err *e)
{
    const char *top = r->top;
    struct dir_walk w = {
        .walk = {.cancel = r->cancel,
                 .paths = r->paths,
                 .passes_over = r->only_directories ? is_file : NULL,
                 .judge = judge,
                 .on_left_out = on_left_out,
                 .on_file = add_file,
                 .on_directory = on_directory,
                 .arg = &w},
        .d = out,
        .request = r,
        .err = e,
        .top_length = strlen(top)};
    int fd = open(top, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    struct stat status = {0};
    int rv;

    *out = (struct dirscan){.paths = r->paths,
                            .has_directories = r->has_directories,
                            .is_remounted = r->is_remounted};
    if (fd < 0) {
        return err_set_errno(e, errno, _("cannot read %s"), top);
    }
    (void)fstat(fd, &status);
    out->device = status.st_dev;
    out->inode = status.st_ino;
    out->is_link = lstat(top, &status) == 0 && S_ISLNK(status.st_mode);
    rv = exclusion_check_place(top, e);
    rv = rv == 0 ? load_rules(&w) : rv;
    if (rv < 0) {
        rules_free(w.rules);
        close(fd);
        return rv;
    }
    rv = treewalk_run(&w.walk, fd);
    if (rv == 0 && !r->only_directories) {
        rv = rules_check(w.rules, e);
    }
    if (rv == 0) {
        store_rules(&w);
    }
    rules_report(w.rules, &out->left_out);
    rules_free(w.rules);
    if (rv < 0 && rv != P2P_ECANCELED) {
        return rv;
    }
    if (out->file_count > 0) {
        qsort(out->files, out->file_count, sizeof *out->files, compare_files);
    }
    return 0;
}

void dirscan_close(struct dirscan *d)
{
    for (size_t i = 0; i < d->file_count; i++) {
        free(d->files[i].path);
    }
    for (size_t i = 0; i < d->dir_count; i++) {
        free(d->dirs[i].path);
    }
    for (size_t i = 0; i < d->mount_count; i++) {
        free(d->mounts[i].path);
    }
    free(d->mounts);
    free(d->files);
    free(d->dirs);
    leftout_close(&d->left_out);
    map_free(d->unread, NULL);
    memset(d, 0, sizeof *d);
}
