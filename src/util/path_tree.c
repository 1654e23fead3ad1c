/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/path_tree.h"

#include <stdlib.h>
#include <string.h>

#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"

bool path_tree_is_below(const char *path, const char *prefix)
{
    const size_t length = strlen(prefix);

    return strncmp(path, prefix, length) == 0 && path[length] != '\0';
}

size_t path_tree_cut(const char *path, size_t from)
{
    const char *slash = strchr(path + from, '/');

    return slash != NULL && slash[1] != '\0' ? (size_t)(slash - path) + 1 : 0;
}

size_t path_tree_parent(const char *path)
{
    size_t from = 0;

    for (size_t end; (end = path_tree_cut(path, from)) != 0;) {
        from = end;
    }
    return from;
}

char *path_tree_label(const char *path, size_t from, size_t end)
{
    const size_t stop = end != 0 ? end - 1 : strlen(path);
    char *part = mem_strndup(path + from, stop - from);
    char *shown = spelling_shown(part);

    free(part);
    return shown;
}

/* The entry for `path`, which is added unless its directory has one. */
static struct path_tree_entry *find_entry(struct path_tree *f,
                                          struct map *directories,
                                          const char *path, size_t from)
{
    const size_t end = path_tree_cut(path, from);
    struct path_tree_entry *e =
        end != 0 ? map_get(directories, path + from, end - from) : NULL;

    if (e != NULL) {
        return e;
    }
    e = &f->entries[f->count++];
    e->end = end;
    if (end != 0) {
        (void)map_put(directories, path + from, end - from, e);
    }
    return e;
}

/* Give each entry its part of `f->members`, still empty. */
static void allot_members(struct path_tree *f)
{
    size_t used = 0;

    for (size_t i = 0; i < f->count; i++) {
        struct path_tree_entry *e = &f->entries[i];

        e->members = f->members + used;
        used += e->count;
        e->count = 0;
    }
}

void path_tree_make(struct path_tree *out, const char *const *paths,
                    size_t count, const char *prefix)
{
    struct path_tree_entry **entry_of =
        mem_calloc(count, sizeof(struct path_tree_entry *));
    struct map *directories = map_new();
    const size_t from = strlen(prefix);

    *out = (struct path_tree){
        .entries = mem_calloc(count, sizeof(struct path_tree_entry)),
        .members = mem_calloc(count, sizeof(size_t))};
    for (size_t i = 0; i < count; i++) {
        if (path_tree_is_below(paths[i], prefix)) {
            entry_of[i] = find_entry(out, directories, paths[i], from);
            entry_of[i]->count++;
        }
    }
    allot_members(out);
    for (size_t i = 0; i < count; i++) {
        struct path_tree_entry *e = entry_of[i];

        if (e != NULL) {
            out->members[(size_t)(e->members - out->members) + e->count++] = i;
        }
    }
    map_free(directories, NULL);
    free(entry_of);
}

void path_tree_close(struct path_tree *f)
{
    free(f->entries);
    free(f->members);
    *f = (struct path_tree){0};
}
