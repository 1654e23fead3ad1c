/* SPDX-License-Identifier: MIT */
/* tree_paths: sets of relative paths; declared in tree.h. */
#include "config.h"

#include <string.h>

#include "engine/local/scan/tree.h"
#include "util/map.h"

bool tree_is_below(const struct map *set, const char *path)
{
    for (size_t end = 0; set != NULL && path[end] != '\0';) {
        end += 1 + strcspn(path + end + 1, "/");
        if (map_get(set, path, end) != NULL) {
            return true;
        }
    }
    return false;
}

void tree_collect_directories(struct map *set, const char *path)
{
    for (const char *at = path; (at = strchr(at + 1, '/')) != NULL;) {
        (void)map_put(set, path, (size_t)(at - path), set);
    }
}

void tree_collect_path(struct map *set, const char *path)
{
    tree_collect_directories(set, path);
    (void)map_put_text(set, path, set);
}

struct map *tree_collect_paths(const struct manifest *m)
{
    struct map *paths = map_new();

    for (size_t i = 0; i < m->file_count; i++) {
        tree_collect_path(paths, m->files[i].true_path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        tree_collect_path(paths, m->extras[i].true_path);
    }
    return paths;
}
