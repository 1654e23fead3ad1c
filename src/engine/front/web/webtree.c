/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webtree.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/websearch.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_fold.h"
#include "wire/manifest.h"

/* A directory: some of the route's entries, which are all below `prefix`. */
struct tree_level {
    const size_t *members; /* indexes into the route's entries */
    size_t count;
    const char *prefix;
    const char *path; /* below the route's directory; "" or with a last slash */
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
               ? name_fold_label(r->prefix, name_fold_parent(r->prefix), end)
               : mem_strdup(r->group);
}

char *webtree_file_name(const struct webroute *r, const struct webpath *p)
{
    const struct manifest *m = r->items[0]->manifest;

    if (!m->is_directory && r->prefix != NULL && r->prefix[0] != '\0') {
        return mem_strdup(strrchr(r->path, '/') + 1);
    }
    return webpath_name(m, p);
}

static void walk(struct tree_walk *w, const struct tree_level *level);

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
        websearch_add_item(w->search, level->path, &e,
                           r->items[w->item_of[index]]->manifest,
                           r->changed[w->item_of[index]]);
    } else {
        websearch_add_item(w->search, level->path, &e, NULL, NULL);
    }
}

static void add_directory(struct tree_walk *w, const struct tree_level *level,
                          const struct name_fold_entry *directory,
                          const char *name)
{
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
        char *prefix =
            mem_printf("%s%s" NAME_FOLD_SEPARATOR, level->prefix, name);
        char *path = mem_printf("%s%s/", level->path, name);

        websearch_add_item(w->search, level->path, &sum, NULL, NULL);
        walk(w, &(struct tree_level){members, directory->count, prefix, path});
        free(path);
        free(prefix);
    }
    free(members);
}

/* A directory whose name an item has too stays unfolded, since the URL with
 * that name is the item's. */
static void add_entry(struct tree_walk *w, const struct tree_level *level,
                      const struct name_fold_entry *e, const struct map *items)
{
    const size_t from = strlen(level->prefix);
    const char *first = w->route->entries[level->members[e->members[0]]].name;
    char *name = e->end != 0
                     ? mem_strndup(first + from,
                                   e->end - from - strlen(NAME_FOLD_SEPARATOR))
                     : NULL;

    if (name != NULL && map_get_text(items, name) == NULL) {
        add_directory(w, level, e, name);
    } else {
        for (size_t i = 0; i < e->count; i++) {
            add_item(w, level, level->members[e->members[i]]);
        }
    }
    free(name);
}

static void walk(struct tree_walk *w, const struct tree_level *level)
{
    const char **names = mem_calloc(level->count, sizeof(const char *));
    const size_t from = strlen(level->prefix);
    struct map *items = map_new();
    struct name_fold fold;

    for (size_t i = 0; i < level->count; i++) {
        names[i] = w->route->entries[level->members[i]].name;
    }
    name_fold_make(&fold, names, level->count, level->prefix);
    for (size_t i = 0; i < fold.count; i++) {
        if (fold.entries[i].end == 0) {
            (void)map_put_text(items, names[fold.entries[i].members[0]] + from,
                               items);
        }
    }
    for (size_t i = 0; i < fold.count; i++) {
        add_entry(w, level, &fold.entries[i], items);
    }
    name_fold_close(&fold);
    map_free(items, NULL);
    free(names);
}

static void walk_route(struct tree_walk *w, bool folds)
{
    const struct webroute *r = w->route;
    size_t *members = mem_calloc(r->entry_count, sizeof *members);
    const struct tree_level top = {members, r->entry_count, r->prefix, ""};

    w->item_of = mem_calloc(r->entry_count, sizeof *w->item_of);
    for (size_t i = 0, folders = 0; i < r->entry_count; i++) {
        members[i] = i;
        w->item_of[i] = folders;
        folders += r->entries[i].is_folder;
        if (!folds) {
            add_item(w, &top, i);
        }
    }
    if (folds && top.count > 0) {
        walk(w, &top);
    }
    free(w->item_of);
    free(members);
}

struct webpage_entry *webtree_list(const struct webroute *r, bool folds,
                                   size_t *count)
{
    struct tree_walk w = {
        .route = r,
        .list = mem_calloc(r->entry_count, sizeof(struct webpage_entry))};

    walk_route(&w, folds);
    *count = w.count;
    return w.list;
}

void webtree_search(const struct webroute *r, struct websearch *search)
{
    walk_route(&(struct tree_walk){.route = r, .search = search}, true);
}
