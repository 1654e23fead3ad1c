/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/apply_internal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/store/item.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

static bool lacks_directory(int home, const char *path)
{
    struct stat status;

    return beneath_stat(home, path, &status) < 0 ? errno == ENOENT
                                                 : !S_ISDIR(status.st_mode);
}

/* Add the topmost missing directory above `path` to `missing`. `present` has
 * the directories that were found so far. */
static void find_missing(int home, const char *path, struct map *present,
                         struct map *missing)
{
    for (const char *end = strchr(path, '/'); end != NULL;
         end = strchr(end + 1, '/')) {
        const size_t length = (size_t)(end - path);
        char *directory;

        if (map_get(missing, path, length) != NULL) {
            return;
        }
        if (map_get(present, path, length) != NULL) {
            continue;
        }
        directory = mem_strndup(path, length);
        if (lacks_directory(home, directory)) {
            (void)map_put_text(missing, directory, directory);
            return;
        }
        (void)map_put_text(present, directory, present);
        free(directory);
    }
}

/* A file may still be in the way. The plan then creates the directory, and
 * reports any error. */
static void make_directory(int home, const char *path)
{
    const char *name;
    const int parent = beneath_open_parent(home, path, false, &name);

    if (parent >= 0) {
        (void)mkdirat(parent, name, S_IRWXU);
    }
    fd_close(parent);
}

static bool reverts_original(const struct planner *p)
{
    return apply_is_revert(p) && p->t->new->is_original;
}

bool apply_restores_deleted(const struct planner *p, const struct node *w)
{
    struct stat status;

    if (!reverts_original(p)) {
        return false;
    }
    /* A file that moves back to its own name only borrowed this one. */
    if (w->old != NULL && w->old->to != NULL) {
        return true;
    }
    return beneath_stat(p->home.fd, w->f.path, &status) < 0 ||
           !S_ISREG(status.st_mode);
}

struct map *apply_make_private(const struct planner *p)
{
    struct map *missing = map_new(), *present;
    const char *path;
    size_t cursor = 0;

    /* A missing top comes back private, which covers all below it. */
    if (!reverts_original(p) || p->lacks_top) {
        return missing;
    }
    present = map_new();
    for (size_t i = 0; (i = apply_next_node(p, i)) < p->wanted_count; i++) {
        const struct node *w = &p->wanted[i];

        /* A moved file takes the attributes of its directory along. */
        if (w->f.path != NULL && !w->is_settled && w->from == NULL) {
            find_missing(p->home.fd, w->f.path, present, missing);
        }
    }
    map_free(present, NULL);
    while ((path = map_next(missing, &cursor, NULL, NULL)) != NULL) {
        make_directory(p->home.fd, path);
    }
    return missing;
}

void apply_end_private(const struct planner *p, struct map *directories)
{
    const char *path;
    size_t cursor = 0;

    while ((path = map_next(directories, &cursor, NULL, NULL)) != NULL) {
        if (!lacks_directory(p->home.fd, path)) {
            attributes_make_private(p->home.fd, path);
        }
    }
    map_free(directories, free);
}
