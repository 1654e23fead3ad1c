/* SPDX-License-Identifier: MIT */
/* directories: the directories of a folder that its rules have been asked
 * about. */
#include "config.h"

#include "engine/local/rules/directories.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/mounts.h"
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

uint64_t directories_id(const struct rules *r, struct rules_directory *d)
{
    if (!d->has_id) {
        d->id = mounts_directory_id(r->fd, d->path);
        d->has_id = true;
    }
    return d->id;
}

void directories_open(struct rules *r)
{
    r->directories = map_new();
    r->root = r->last_used = mem_calloc(1, sizeof *r->root);
    r->root->path = mem_strdup("");
    r->root->has_match = true;
    (void)map_put_text(r->directories, "", r->root);
}

static void directory_free(void *directory)
{
    struct rules_directory *d = directory;

    ignore_free(d->new_patterns);
    ignore_free(d->patterns);
    free(d->old_lines);
    free(d->problem);
    free(d->text);
    free(d->path);
    free(d);
}

void directories_close(struct rules *r)
{
    map_free(r->directories, directory_free);
}
