/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/placement/listed_files.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct listed_files {
    unsigned refs;
    struct map *served;    /* "BY SIZE NAME" */
    struct map *withdrawn; /* "SIZE PATH"; a staging file has size 0 */
    /* Directories found to hold other files. Cached, because the download of
     * each file in a directory asks again. */
    struct map *foreign;
};

/* add() and has() free `key`. */
static void add(struct map *set, char *key)
{
    (void)map_put_text(set, key, set);
    free(key);
}

static bool has(const struct map *set, char *key)
{
    const bool result = map_get_text(set, key) != NULL;

    free(key);
    return result;
}

static char *served_key(const char *by, uint64_t size, const char *name)
{
    return mem_printf("%s %" PRIu64 " %s", by, size, name);
}

static bool is_listed(const struct catalog *k, const struct index_row *row)
{
    const struct catalog_file *f = catalog_named(k, row->name);

    while (f != NULL && strcmp(f->by, row->by) != 0) {
        f = catalog_next_named(f);
    }
    return f != NULL;
}

/* Checks the catalog instead of `row->is_withdrawn`, because a computer that
 * was off has missed the notice of the withdrawal. */
bool listed_files_is_withdrawn(const struct catalog *k,
                               const struct index_row *row)
{
    return !row->is_original && !row->is_directory && row->pending == NULL &&
           !is_listed(k, row);
}

static void add_withdrawn(struct map *set, const struct index_row *row)
{
    char *staging =
        staging_name(row->file_name, row->group_id, row->by, row->name);

    add(set, mem_printf("0 %s/%s", row->directory, staging));
    if (row->state != INDEX_INCOMPLETE) {
        add(set, mem_printf("%" PRIu64 " %s/%s", row->size, row->directory,
                            row->file_name));
    }
    free(staging);
}

struct listed_files *listed_files_new(const struct catalog *k,
                                      const struct index *x, const char *group)
{
    const struct listed_files known = {1, map_new(), map_new(), map_new()};
    const struct catalog_file *f;
    const struct index_row *row;
    size_t cursor = 0;

    while ((f = catalog_next(k, &cursor)) != NULL) {
        if (f->publisher != NULL && !f->is_directory) {
            add(known.served, served_key(f->by, f->size, f->name));
        }
    }
    for (cursor = 0; (row = index_next(x, group, &cursor)) != NULL;) {
        if (row->state >= INDEX_COMPLETE && !row->is_original) {
            add(known.served, served_key(row->by, row->size, row->name));
        }
        if (listed_files_is_withdrawn(k, row)) {
            add_withdrawn(known.withdrawn, row);
        }
    }
    return mem_dup(&known, sizeof known);
}

struct listed_files *listed_files_ref(struct listed_files *known)
{
    if (known != NULL) {
        known->refs++;
    }
    return known;
}

void listed_files_unref(struct listed_files *known)
{
    if (known != NULL && --known->refs == 0) {
        map_free(known->served, NULL);
        map_free(known->withdrawn, NULL);
        map_free(known->foreign, NULL);
        free(known);
    }
}

/* ---- On the disk -------------------------------------------------------- */

struct search {
    const struct listed_files *known;
    bool (*fits)(const struct search *s, const char *path, uint64_t size);
    const char *by, *served;
    size_t top_length, files;
};

static bool is_staging(const char *path)
{
    return staging_is_name(strrchr(path, '/') + 1);
}

static bool is_served(const struct search *s, const char *path, uint64_t size)
{
    char *served = mem_printf("%s%s", s->served, path + s->top_length);
    bool result = is_staging(path);

    for (int is_second = 0; is_second < 2 && !result; is_second++) {
        char *name = catalog_paths_name(served, is_second);

        result = has(s->known->served, served_key(s->by, size, name));
        free(name);
    }
    free(served);
    return result;
}

static bool is_withdrawn(const struct search *s, const char *path,
                         uint64_t size)
{
    return has(s->known->withdrawn,
               mem_printf("%" PRIu64 " %s", is_staging(path) ? 0 : size, path));
}

static bool all_fit(struct search *s, const char *path, unsigned depth)
{
    const struct dirent *entry;
    struct stat status;
    bool result = lstat(path, &status) == 0;
    DIR *list;

    if (result && S_ISREG(status.st_mode)) {
        s->files++;
        return s->fits(s, path, (uint64_t)status.st_size);
    }
    if (!result || !S_ISDIR(status.st_mode) || depth > MANIFEST_DEPTH_MAX ||
        (list = opendir(path)) == NULL) {
        return false;
    }
    while (result && (entry = readdir(list)) != NULL) {
        char *below = mem_join(path, entry->d_name);

        result = strcmp(entry->d_name, ".") == 0 ||
                 strcmp(entry->d_name, "..") == 0 ||
                 all_fit(s, below, depth + 1);
        free(below);
    }
    closedir(list);
    return result;
}

bool listed_files_has_only_served(struct listed_files *known, const char *path,
                                  const char *by, const char *served)
{
    struct search s = {known, is_served, by, served, strlen(path), 0};

    if (map_get_text(known->foreign, path) == NULL && all_fit(&s, path, 0)) {
        return true;
    }
    add(known->foreign, mem_strdup(path));
    return false;
}

bool listed_files_has_only_withdrawn(struct listed_files *known,
                                     const char *path)
{
    struct search s = {.known = known, .fits = is_withdrawn};

    return all_fit(&s, path, 0) && s.files > 0;
}
