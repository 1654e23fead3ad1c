/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/treewalk.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/mounts.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

static int leave_out(const struct treewalk *w, const char *path,
                     enum leftout_cause cause)
{
    return w->on_left_out != NULL ? w->on_left_out(w->arg, path, cause) : 0;
}

/* The caller sets `fd`, `path` and `only` in `d`. The descriptor is closed
 * here. */
static int enter(const struct treewalk *w, const struct treewalk_dir *parent,
                 struct treewalk_dir d)
{
    int rv;

    d.depth = parent->depth + 1;
    d.mount = mounts_id(d.fd, "");
    d.is_mount = d.depth == 1 || d.mount != parent->mount;
    d.data = parent->data;
    rv = w->on_directory(w->arg, &d);
    fd_close(d.fd);
    return rv;
}

/* If `only` is set, `x` is merely a directory on the way to that path. It must
 * pass the same checks as any other entry. */
static int examine(const struct treewalk *w, struct treewalk_entry *x,
                   const char *only)
{
    struct treewalk_dir d = {.path = x->path, .only = only};
    enum leftout_cause cause;

    /* Unfinished uploads through browser links are not the user's files, so
     * they are skipped without a report. */
    if (strncmp(x->name, EXCLUSION_UPLOAD, strlen(EXCLUSION_UPLOAD)) == 0) {
        return 0;
    }
    if ((w->recall == NULL || !w->recall(w->arg, x)) &&
        fstatat(x->parent->fd, x->name, &x->status, AT_SYMLINK_NOFOLLOW) < 0) {
        return leave_out(w, x->path, LEFTOUT_NONE);
    }
    cause = w->judge(w->arg, x);
    if (cause != LEFTOUT_NONE) {
        return leave_out(w, x->path, cause);
    }
    if (!S_ISDIR(x->status.st_mode)) {
        return only == NULL ? w->on_file(w->arg, x) : 0;
    }
    d.fd = openat(x->parent->fd, x->name,
                  O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (d.fd < 0) {
        return leave_out(w, x->path, LEFTOUT_NONE);
    }
    return enter(w, x->parent, d);
}

/* Visit the first component of `rest`, a path of `size` bytes relative to
 * `d`. */
static int visit(const struct treewalk *w, const struct treewalk_dir *d,
                 const char *rest, size_t size)
{
    char *name = mem_strndup(rest, size), *only = strchr(name, '/'), *path;
    int rv = atomic_load(w->cancel) ? P2P_ECANCELED : 0;

    if (only != NULL) {
        *only++ = '\0';
    }
    path = *d->path == '\0' ? mem_strdup(name) : mem_join(d->path, name);
    /* Do not descend into a directory that is in `paths` itself: it gets a
     * complete walk anyway. */
    if (rv == 0 && (only == NULL || map_get_text(w->paths, path) == NULL)) {
        rv = examine(
            w,
            &(struct treewalk_entry){.parent = d, .name = name, .path = path},
            only);
    }
    free(path);
    free(name);
    return rv;
}

static int read_all(const struct treewalk *w, struct treewalk_dir *d)
{
    DIR *dir = fdopendir(d->fd);
    const struct dirent *entry;
    int rv = 0;

    if (dir == NULL) {
        return leave_out(w, d->path, LEFTOUT_NONE);
    }
    do {
        errno = 0;
        entry = readdir(dir);
        if (entry == NULL && errno != 0) {
            rv = leave_out(w, d->path, LEFTOUT_NONE);
        } else if (entry != NULL && strcmp(entry->d_name, ".") != 0 &&
                   strcmp(entry->d_name, "..") != 0 &&
                   (w->passes_over == NULL || !w->passes_over(entry))) {
            rv = visit(w, d, entry->d_name, strlen(entry->d_name));
        }
    } while (entry != NULL && rv == 0);
    closedir(dir);
    d->fd = -1;
    return rv;
}

/* There is no depth limit here: the `judge` callback ends the recursion. */
int treewalk_read(const struct treewalk *w, struct treewalk_dir *d)
{
    const void *path;
    size_t cursor = 0, size;
    int rv = 0;

    if (d->only != NULL) {
        return visit(w, d, d->only, strlen(d->only));
    }
    if (d->depth > 1 || w->paths == NULL) {
        return read_all(w, d);
    }
    while (rv == 0 && map_next(w->paths, &cursor, &path, &size) != NULL) {
        rv = visit(w, d, path, size);
    }
    return rv;
}

int treewalk_run(const struct treewalk *w, int fd)
{
    return enter(w, &(struct treewalk_dir){0},
                 (struct treewalk_dir){.fd = fd, .path = ""});
}
