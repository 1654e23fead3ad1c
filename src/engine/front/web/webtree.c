/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webtree.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/front/web/webpage.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/websearch.h"
#include "util/mem.h"
#include "util/path_tree.h"

/* A directory: some of the route's entries, which are all below `prefix`. */
struct tree_level {
    const size_t *members; /* indexes into the route's entries */
    size_t count;
    const char *prefix;
};

/* It either collects entries in `list`, or passes them to `search`. */
struct tree_walk {
    const struct webroute *route;
    struct webpage_entry *list;
    size_t count;
    struct websearch *search;
    size_t *item_of; /* for a search: each folder's index among the items */
};

char *webtree_name(const struct webroute *r)
{
    const size_t end = strlen(r->prefix);

    return end > 0
               ? path_tree_label(r->prefix, path_tree_parent(r->prefix), end)
               : mem_strdup(r->group);
}

static void walk(struct tree_walk *w, const struct tree_level *level);

/* The level's prefix below the route's directory. */
static const char *path_of(const struct tree_walk *w,
                           const struct tree_level *level)
{
    return level->prefix + strlen(w->route->prefix);
}

static void collect(struct tree_walk *w, struct webpage_entry e)
{
    e.name = mem_strdup(e.name);
    w->list[w->count++] = e;
}

static void add_item(struct tree_walk *w, const struct tree_level *level,
                     size_t index)
{
    const struct webroute *r = w->route;
    struct webpage_entry e = r->entries[index];

    e.name += strlen(level->prefix);
    if (w->list != NULL) {
        collect(w, e);
    } else if (e.is_folder) {
        websearch_add_item(w->search, path_of(w, level), &e,
                           r->items[w->item_of[index]]->manifest,
                           r->changed[w->item_of[index]]);
    } else {
        websearch_add_item(w->search, path_of(w, level), &e, NULL, NULL);
    }
}

static void add_directory(struct tree_walk *w, const struct tree_level *level,
                          const struct path_tree_entry *directory)
{
    const char *first =
        w->route->entries[level->members[directory->members[0]]].name;
    const size_t from = strlen(level->prefix);
    char *name = mem_strndup(first + from, directory->end - from - 1);
    size_t *members = mem_calloc(directory->count, sizeof *members);
    struct webpage_entry sum = {
        .name = name, .is_folder = true, .has_no_cover = true};

    for (size_t i = 0; i < directory->count; i++) {
        const struct webpage_entry *e;

        members[i] = level->members[directory->members[i]];
        e = &w->route->entries[members[i]];
        sum.size += e->size;
        sum.file_count += e->is_folder ? e->file_count : 1;
        sum.mtime = MAX(sum.mtime, e->mtime);
    }
    if (w->list != NULL) {
        collect(w, sum);
    } else {
        char *prefix = mem_strndup(first, directory->end);

        websearch_add_item(w->search, path_of(w, level), &sum, NULL, NULL);
        walk(w, &(struct tree_level){members, directory->count, prefix});
        free(prefix);
    }
    free(members);
    free(name);
}

static void walk(struct tree_walk *w, const struct tree_level *level)
{
    const char **names = mem_calloc(level->count, sizeof(const char *));
    struct path_tree tree;

    for (size_t i = 0; i < level->count; i++) {
        names[i] = w->route->entries[level->members[i]].name;
    }
    path_tree_make(&tree, names, level->count, level->prefix);
    for (size_t i = 0; i < tree.count; i++) {
        const struct path_tree_entry *e = &tree.entries[i];

        if (e->end != 0) {
            add_directory(w, level, e);
        } else {
            add_item(w, level, level->members[e->members[0]]);
        }
    }
    path_tree_close(&tree);
    free(names);
}

static void walk_route(struct tree_walk *w)
{
    const struct webroute *r = w->route;
    size_t *members = mem_calloc(r->entry_count, sizeof *members);
    const struct tree_level top = {members, r->entry_count, r->prefix};

    w->item_of = mem_calloc(r->entry_count, sizeof *w->item_of);
    for (size_t i = 0, folders = 0; i < r->entry_count; i++) {
        members[i] = i;
        w->item_of[i] = folders;
        folders += r->entries[i].is_folder;
    }
    if (top.count > 0) {
        walk(w, &top);
    }
    free(w->item_of);
    free(members);
}

struct webpage_entry *webtree_list(const struct webroute *r, size_t *count)
{
    struct tree_walk w = {
        .route = r,
        .list = mem_calloc(r->entry_count, sizeof(struct webpage_entry))};

    walk_route(&w);
    *count = w.count;
    return w.list;
}

void webtree_search(const struct webroute *r, struct websearch *search)
{
    walk_route(&(struct tree_walk){.route = r, .search = search});
}
