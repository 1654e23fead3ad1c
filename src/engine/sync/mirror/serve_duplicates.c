/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_duplicates.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/scan/tree.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/mirror_work.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"

/* Sets that describe the served files. */
struct served_files {
    struct map *names, *sized_names;
    struct map *missing_names, *missing_stamps;
};

/* free() the result. */
static char *sized_name(const char *name, uint64_t size)
{
    return mem_printf("%s/%llu", name, (unsigned long long)size);
}

static void add_served(struct served_files *all, const struct index_row *row,
                       const struct dirscan_file *file)
{
    const int64_t stamp[] = {(int64_t)row->size, row->stamp.mtime_ns};
    char *key =
        sized_name(row->file_name, file != NULL ? file->stamp.size : row->size);

    (void)map_put_text(all->names, row->file_name, all);
    (void)map_put_text(all->sized_names, key, all);
    /* Another file may have taken the path. */
    if (file == NULL || file->stamp.mtime_ns != row->stamp.mtime_ns ||
        row->state == INDEX_DAMAGED) {
        (void)map_put_text(all->missing_names, row->file_name, all);
        (void)map_put(all->missing_stamps, stamp, sizeof stamp, all);
    }
    free(key);
}

static const char *name_of(const struct dirscan_file *file)
{
    const char *slash = strrchr(file->path, '/');

    return slash != NULL ? slash + 1 : file->path;
}

static bool may_be_copy(const struct served_files *all,
                        const struct dirscan_file *file)
{
    char *key = sized_name(name_of(file), file->stamp.size);
    const bool may_be =
        file->stamp.size > 0 && map_get_text(all->sized_names, key) != NULL;

    free(key);
    return may_be;
}

static bool may_have_moved(const struct served_files *all,
                           const struct dirscan_file *file)
{
    const int64_t stamp[] = {(int64_t)file->stamp.size, file->stamp.mtime_ns};

    return map_get_text(all->missing_names, name_of(file)) != NULL ||
           map_get(all->missing_stamps, stamp, sizeof stamp) != NULL;
}

/* A file in a copied directory may have been edited since. */
static bool may_be_edited_copy(const struct served_files *all,
                               const struct map *copied_directories,
                               const struct dirscan_file *file)
{
    const char *name = name_of(file);

    return name != file->path && map_get_text(all->names, name) != NULL &&
           map_get(copied_directories, file->path,
                   (size_t)(name - file->path) - 1) != NULL;
}

static bool drop_steps(struct mirror *s, const struct served_files *all)
{
    const struct dirscan *found = s->plan.found;
    const size_t before = map_count(s->steps);
    struct map *copied_directories = map_new();

    for (uint32_t i = 0; i < found->file_count; i++) {
        if (!bitfield_test(s->plan.known, i) &&
            may_be_copy(all, &found->files[i])) {
            tree_collect_directories(copied_directories, found->files[i].path);
        }
    }
    for (uint32_t i = 0; i < found->file_count; i++) {
        const struct dirscan_file *file = &found->files[i];

        if (!bitfield_test(s->plan.known, i) &&
            (may_be_copy(all, file) || may_have_moved(all, file) ||
             may_be_edited_copy(all, copied_directories, file))) {
            mirror_work_drop(s, file->path);
        }
    }
    map_free(copied_directories, NULL);
    return map_count(s->steps) < before;
}

bool serve_duplicates_drop(struct mirror *s)
{
    struct served_files all = {map_new(), map_new(), map_new(), map_new()};
    const struct index_row *row;
    char path[PATH_MAX];
    size_t cursor = 0;
    bool has_dropped;

    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        if (!row->is_withdrawn && mirror_work_path(s, row, path)) {
            add_served(&all, row, dirscan_find(s->plan.found, path));
        }
    }
    has_dropped = drop_steps(s, &all);
    map_free(all.missing_stamps, NULL);
    map_free(all.missing_names, NULL);
    map_free(all.sized_names, NULL);
    map_free(all.names, NULL);
    return has_dropped;
}
