/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/zipplace.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webpath.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/spelling.h"
#include "wire/manifest.h"

/* Sets of paths, each by its spelling_key(). */
struct zip_tree {
    struct map *items, *directories; /* what has been placed */
    struct map *wanted, *contested;  /* by one served file; by several */
};

/* The served path, escaped as the paths in a folder are; free(). NULL if the
 * item has none, or it becomes too long. */
static char *wanted_path(const struct zipplace_item *item)
{
    char *names = mem_strdup(item->served_path), *escaped = NULL, *path = NULL;

    for (char *rest = names; rest != NULL;) {
        char *name = name_escape_name(strsep(&rest, "/")), *above = escaped;

        escaped = above != NULL ? mem_join(above, name) : mem_strdup(name);
        free(above);
        free(name);
    }
    if (escaped != NULL && strlen(escaped) <= MANIFEST_PATH_MAX) {
        path = webpath_readable(NULL, escaped, 0, strlen(escaped));
    }
    free(escaped);
    free(names);
    return path;
}

static void note_wanted(struct zip_tree *t, const char *path)
{
    char *key = spelling_key(path);

    if (map_put_text(t->wanted, key, t) != NULL) {
        (void)map_put_text(t->contested, key, t);
    }
    free(key);
}

/* Reserve `path`. Returns false if it is not free. */
static bool take(struct zip_tree *t, const char *path)
{
    char *key = spelling_key(path);
    bool is_free = map_get_text(t->items, key) == NULL &&
                   map_get_text(t->directories, key) == NULL &&
                   map_get_text(t->contested, key) == NULL;

    for (const char *at = key; (at = strchr(at, '/')) != NULL; at++) {
        is_free &= map_get(t->items, key, (size_t)(at - key)) == NULL;
    }
    if (is_free) {
        (void)map_put_text(t->items, key, t);
        for (const char *at = key; (at = strchr(at, '/')) != NULL; at++) {
            (void)map_put(t->directories, key, (size_t)(at - key), t);
        }
    }
    free(key);
    return is_free;
}

/* The place of an item that has no served path, or cannot have it; free(). A
 * file may be in the way of the label's directory, so the last resort is flat.
 */
static char *take_other(struct zip_tree *t, const char *label)
{
    char *place = mem_strdup(label), *flat = name_escape_flat(label);

    for (unsigned n = 1; !take(t, place); n++) {
        free(place);
        place = n == 1 ? mem_strdup(flat) : mem_printf("%s (%u)", flat, n);
    }
    free(flat);
    return place;
}

char **zipplace_choose(const struct zipplace_item *items, size_t count)
{
    struct zip_tree t = {map_new(), map_new(), map_new(), map_new()};
    char **places = mem_calloc(count, sizeof(char *));
    char **wanted = mem_calloc(count, sizeof(char *));

    for (size_t i = 0; i < count; i++) {
        wanted[i] = wanted_path(&items[i]);
        if (wanted[i] == NULL) {
            places[i] = take_other(&t, items[i].label);
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (wanted[i] != NULL) {
            note_wanted(&t, wanted[i]);
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (wanted[i] != NULL && take(&t, wanted[i])) {
            places[i] = mem_strdup(wanted[i]);
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (places[i] == NULL) {
            places[i] = take_other(&t, items[i].label);
        }
        free(wanted[i]);
    }
    free(wanted);
    map_free(t.items, NULL);
    map_free(t.directories, NULL);
    map_free(t.wanted, NULL);
    map_free(t.contested, NULL);
    return places;
}
