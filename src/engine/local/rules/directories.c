/* SPDX-License-Identifier: MIT */
/* directories: the directories of a folder that its rules have been asked
 * about. */
#include "config.h"

#include "engine/local/rules/directories.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/state.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"

struct rules_directory *directories_get(struct rules *r, const char *path,
                                        size_t length)
{
    struct rules_directory *d = r->last_used;

    if (length == 0) {
        return r->root;
    }
    if (d->prefix == length + 1 && memcmp(d->path, path, length) == 0) {
        return d;
    }
    d = map_get(r->directories, path, length);
    if (d == NULL) {
        d = mem_calloc(1, sizeof *d);
        d->path = mem_strndup(path, length);
        d->absolute = mem_join(r->top, d->path);
        d->prefix = length + 1;
        d->parent = directories_parent(r, d->path);
        (void)map_put_text(r->directories, d->path, d);
    }
    r->last_used = d;
    return d;
}

struct rules_directory *directories_parent(struct rules *r, const char *path)
{
    const char *slash = strrchr(path, '/');

    return directories_get(r, path, slash != NULL ? (size_t)(slash - path) : 0);
}

bool directories_is_new(const struct rules *r, const struct rules_directory *d)
{
    if (d->parent == NULL) {
        return r->setup.previous == NULL && !rules_were_stored(r);
    }
    return !state_is_in_previous(r, d->path);
}

const char *directories_inside(const struct rules *r, const char *absolute)
{
    const size_t length = strlen(r->top);

    if (strncmp(absolute, r->top, length) != 0) {
        return NULL;
    }
    if (absolute[length] == '/') {
        return absolute + length + 1;
    }
    return absolute[length] == '\0' ? "" : NULL;
}

unsigned directories_depth(const struct rules *r, const char *absolute)
{
    const char *at = directories_inside(r, absolute);
    unsigned depth = 0;

    for (; at != NULL && *at != '\0'; at = strchr(at + 1, '/')) {
        depth++;
    }
    return depth;
}

bool directories_is_near(const struct rules *r, const char *absolute)
{
    bool is_near = mounts_is_below(absolute, r->top);

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        is_near |= mounts_is_below(absolute, o->rules->top);
    }
    return is_near;
}

/* The lookup is relative where it can be, because the absolute path may exceed
 * PATH_MAX. */
int directories_open_at(const struct rules *r, const char *absolute)
{
    const int flags = O_PATH | O_DIRECTORY | O_CLOEXEC;
    const char *inside = directories_inside(r, absolute);

    if (inside == NULL || *inside == '\0') {
        return open(absolute, flags);
    }
    return openat(r->fd, inside, flags);
}

bool directories_exists(const struct rules *r, const char *absolute)
{
    const int fd = directories_open_at(r, absolute);
    const bool exists = fd >= 0 || (errno != ENOENT && errno != ENOTDIR);

    fd_close(fd);
    return exists;
}

void directories_open(struct rules *r)
{
    r->directories = map_new();
    r->root = r->last_used = mem_calloc(1, sizeof *r->root);
    r->root->path = mem_strdup("");
    r->root->absolute = mem_strdup(r->top);
    r->root->has_match = true;
    (void)map_put_text(r->directories, "", r->root);
}

static void directory_free(void *directory)
{
    struct rules_directory *d = directory;

    replaced_lines_free(d->replaced);
    ignore_free(d->new_patterns);
    ignore_free(d->patterns);
    free(d->old_lines);
    free(d->problem);
    free(d->text);
    free(d->absolute);
    free(d->path);
    free(d);
}

void directories_close(struct rules *r)
{
    map_free(r->directories, directory_free);
}
