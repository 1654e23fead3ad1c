/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/mirror/dirscan.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/disk/exclusion.h"
#include "engine/disk/guard.h"
#include "engine/disk/mounts.h"
#include "engine/disk/sidecar.h"
#include "engine/mirror/dirwatch.h"
#include "engine/store/tree.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* What editors, browsers, rsync and p2ptui itself call a file that is not
 * finished. Names with a dot in front are hidden anyway. */
static const char *const ignored[] = {
    ".part",     ".tmp",        ".temp",     ".swp",     ".swx",
    ".download", ".crdownload", ".filepart", ".partial", ".aria2",
};

/* Not by fnmatch(), which converts each name to wide characters. */
bool dirscan_is_ignored(const char *name)
{
    const char *end = name + strlen(name), *extension = strrchr(name, '.');

    for (size_t i = 0; i < sizeof ignored / sizeof ignored[0]; i++) {
        if (extension != NULL && strcmp(ignored[i], extension) == 0) {
            return true;
        }
    }
    return *name == '.' || (end > name && end[-1] == '~') ||
           (*name == '#' && end > name + 1 && end[-1] == '#');
}

static void add_dir(struct dirscan *d, const char *path, int watch)
{
    if (d->dir_count == d->dir_room) {
        d->dir_room = d->dir_room * 2 + 16;
        d->dirs = mem_resize(d->dirs, d->dir_room, sizeof *d->dirs);
    }
    d->dirs[d->dir_count++] = (struct dirscan_dir){mem_strdup(path), watch};
}

/* `path` is taken. */
static void add_file(struct dirscan *d, char *path, const struct stat *status,
                     bool has_ctime, bool needs_journal)
{
    struct dirscan_file *f;

    if (d->file_count == DIRSCAN_FILES_MAX) {
        d->is_partial = true;
        leftout_add(&d->left_out, path, LEFTOUT_TOO_MANY);
        free(path);
        return;
    }
    if (d->file_count == d->file_room) {
        d->file_room = d->file_room * 2 + 64;
        d->files = mem_resize(d->files, d->file_room, sizeof *d->files);
    }
    f = &d->files[d->file_count++];
    memset(f, 0, sizeof *f);
    f->path = path;
    f->needs_journal = needs_journal;
    storage_make_stamp(status, &f->stamp);
    f->stamp.ctime_ns = has_ctime ? f->stamp.ctime_ns : 0;
    f->rights = (struct dirscan_rights){status->st_mode, status->st_uid,
                                        status->st_gid};
}

static void watch_directory(struct dirscan *d, int notify, int fd,
                            const char *path)
{
    int watch;

    if (notify < 0) {
        return;
    }
    watch = dirwatch_add(notify, fd);
    if (watch >= 0) {
        add_dir(d, path, watch);
        return;
    }
    if (!d->is_unwatched) {
        log_warn("mirror", "cannot watch %s: %s", path[0] != '\0' ? path : "it",
                 strerror(errno));
    }
    d->is_unwatched = true;
}

enum { PAGE_MIN = 512 /* bytes, in SQLite */ };

/* One walk. */
struct dir_walk {
    struct dirscan *d;
    const struct dirscan_request *request;
    struct exclusion exclusion;
    size_t top_length;
};

/* An open directory on the way. */
struct dir_level {
    int fd;
    unsigned depth; /* 1: the top */
    uint64_t mount;
    bool has_ctime;
};

static void add_mount(struct dirscan *d, int fd, const char *path)
{
    for (size_t i = 0; i < d->mount_count; i++) {
        if (strcmp(d->mounts[i].path, path) == 0) {
            return;
        }
    }
    d->mounts = mem_resize(d->mounts, d->mount_count + 1, sizeof *d->mounts);
    d->mounts[d->mount_count++] =
        (struct dirscan_mount){mem_strdup(path), mounts_identity(fd)};
}

/* `above` is NULL for the top. */
static struct dir_level enter(const struct dir_walk *w,
                              const struct dir_level *above, int fd,
                              const char *path)
{
    struct dir_level level = {.fd = fd, .depth = 1, .mount = mounts_id(fd, "")};
    char *absolute;

    if (above != NULL) {
        level.depth += above->depth;
        level.has_ctime = above->has_ctime;
    }
    if (above == NULL || above->mount != level.mount) {
        add_mount(w->d, fd, path);
        level.has_ctime = false;
    }
    if (!level.has_ctime) { /* the root of a new disk may have whole seconds */
        absolute = mem_printf("%s/%s", w->request->top, path);
        level.has_ctime = guard_works(absolute);
        free(absolute);
    }
    return level;
}

/* A call for the entry at `path` failed with errno. */
static void note_unread(struct dirscan *d, const char *path)
{
    enum leftout_cause cause = leftout_from_errno(errno);

    if (*path == '\0') {
        d->is_partial = true;
    } else if (cause != LEFTOUT_VANISHED) { /* or it went while we looked */
        d->unread = d->unread != NULL ? d->unread : map_new();
        (void)map_put_text(d->unread, path, d);
        leftout_add(&d->left_out, path,
                    cause != LEFTOUT_NONE ? cause : LEFTOUT_UNREADABLE);
    }
}

/* False when it is left out. */
static bool open_below(const struct dir_walk *w, const struct dir_level *parent,
                       const char *name, const char *path,
                       struct dir_level *out)
{
    int fd;

    if (parent->depth == DIRSCAN_DEPTH_MAX) {
        leftout_add(&w->d->left_out, path, LEFTOUT_TOO_DEEP);
        return false;
    }
    fd = openat(parent->fd, name,
                O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0) {
        note_unread(w->d, path);
        return false;
    }
    if (exclusion_holds_keys(fd)) {
        leftout_add(&w->d->left_out, path, LEFTOUT_KEYS);
        close(fd);
        return false;
    }
    *out = enter(w, parent, fd, path);
    return true;
}

static enum leftout_cause find_cause(const struct dir_walk *w, const char *name,
                                     const char *path, unsigned depth,
                                     mode_t mode)
{
    enum leftout_cause cause;

    if (dirscan_is_ignored(name) && !w->request->only_directories) {
        return LEFTOUT_TEMPORARY;
    }
    cause = exclusion_cause(&w->exclusion, path, S_ISDIR(mode));
    if (cause != LEFTOUT_NONE) {
        return cause;
    }
    /* An item's name has "--" for '/', and its place is an absolute path. */
    if (strlen(path) + depth - 1 > MANIFEST_PATH_MAX ||
        w->top_length + 1 + strlen(path) >= PATH_MAX) {
        return LEFTOUT_TOO_LONG;
    }
    return S_ISREG(mode) || S_ISDIR(mode) ? LEFTOUT_NONE
           : S_ISLNK(mode)                ? LEFTOUT_LINK
                                          : LEFTOUT_SPECIAL;
}

/* Is this a file or directory that is not left out? */
static bool examine(const struct dir_walk *w, const struct dir_level *parent,
                    const char *name, const char *path, struct stat *status)
{
    enum leftout_cause cause;

    if (fstatat(parent->fd, name, status, AT_SYMLINK_NOFOLLOW) < 0) {
        note_unread(w->d, path);
        return false;
    }
    cause = find_cause(w, name, path, parent->depth, status->st_mode);
    /* As an item of its own, a journal would outlive its state of the database.
     */
    if (cause == LEFTOUT_NONE && S_ISREG(status->st_mode) &&
        name[sidecar_stem(name)] != '\0' &&
        sidecar_has_database(parent->fd, name)) {
        cause = LEFTOUT_TEMPORARY;
    }
    if (cause != LEFTOUT_NONE) {
        leftout_add(&w->d->left_out, path, cause);
    }
    return cause == LEFTOUT_NONE;
}

static void walk_directory(const struct dir_walk *w,
                           const struct dir_level *level, const char *path);

/* `path` is taken. */
static void walk_entry(const struct dir_walk *w, const struct dir_level *parent,
                       const char *name, char *path)
{
    struct dir_level below;
    struct stat status;

    if (!examine(w, parent, name, path, &status)) {
        free(path);
    } else if (S_ISREG(status.st_mode)) {
        /* A database is a whole number of pages. */
        add_file(w->d, path, &status, parent->has_ctime,
                 status.st_size > 0 && status.st_size % PAGE_MIN == 0 &&
                     sidecar_is_needed(parent->fd, name));
    } else {
        w->d->has_directories = true;
        if (open_below(w, parent, name, path, &below)) {
            walk_directory(w, &below, path);
        }
        free(path);
    }
}

/* Closes the directory. Recursion ends at DIRSCAN_DEPTH_MAX. */
static void walk_directory(const struct dir_walk *w,
                           const struct dir_level *level, const char *path)
{
    DIR *dir = fdopendir(level->fd);
    struct dirent *entry;

    if (dir == NULL) {
        fd_close(level->fd);
        note_unread(w->d, path);
        return;
    }
    watch_directory(w->d, w->request->notify, level->fd, path);
    if (w->request->is_flat) {
        closedir(dir);
        return;
    }
    do {
        errno = 0;
        entry = readdir(dir);
        if (entry == NULL && errno != 0) {
            note_unread(w->d, path);
        } else if (entry != NULL && strcmp(entry->d_name, ".") != 0 &&
                   strcmp(entry->d_name, "..") != 0 &&
                   (entry->d_type != DT_REG || !w->request->only_directories)) {
            walk_entry(w, level, entry->d_name,
                       path[0] == '\0'
                           ? mem_strdup(entry->d_name)
                           : mem_printf("%s/%s", path, entry->d_name));
        }
    } while (entry != NULL && !atomic_load(w->request->cancel));
    closedir(dir);
}

/* Go on from `name`, which is a part of `path`. The directories on the way pass
 * the same checks as in a walk of all. */
static void walk_path(const struct dir_walk *w, const struct dir_level *parent,
                      char *path, char *name)
{
    char *slash = strchr(name, '/');
    struct dir_level below;
    struct stat status;

    if (slash == NULL) {
        walk_entry(w, parent, name, mem_strdup(path));
        return;
    }
    *slash = '\0';
    if (map_get_text(w->d->paths, path) == NULL && /* or it is walked anyway */
        examine(w, parent, name, path, &status) && S_ISDIR(status.st_mode) &&
        open_below(w, parent, name, path, &below)) {
        *slash = '/';
        walk_path(w, &below, path, slash + 1);
        close(below.fd);
    }
}

static void walk_top(const struct dir_walk *w, int fd)
{
    struct dir_level top = enter(w, NULL, fd, "");
    const void *key;
    size_t cursor = 0, length;

    if (w->d->paths == NULL) {
        walk_directory(w, &top, "");
        return;
    }
    while (!atomic_load(w->request->cancel) &&
           map_next(w->d->paths, &cursor, &key, &length) != NULL) {
        char *path = mem_strndup(key, length);

        walk_path(w, &top, path, path);
        free(path);
    }
    close(fd);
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

int dirscan_run(const struct dirscan_request *r, struct dirscan *out,
                struct err *e)
{
    const char *top = r->top;
    struct dir_walk w = {.d = out, .request = r, .top_length = strlen(top)};
    int fd = open(top, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int rv;

    *out = (struct dirscan){.paths = r->paths,
                            .has_directories =
                                r->has_directories || r->paths == NULL,
                            .is_remounted = r->is_remounted};
    if (fd < 0) {
        return err_set_errno(e, errno, _("cannot read %s"), top);
    }
    rv = exclusion_check_place(top, e);
    rv = rv == 0 ? exclusion_open(&w.exclusion, top, r->keeps_litter, e) : rv;
    if (rv < 0) {
        close(fd);
        return rv;
    }
    walk_top(&w, fd);
    exclusion_close(&w.exclusion);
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
