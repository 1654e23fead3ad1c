/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/update/sources.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/disk/beneath.h"
#include "engine/disk/layout.h"
#include "engine/disk/staging.h"
#include "engine/store/itemrecord.h"
#include "engine/store/storage.h"
#include "engine/store/storage_files.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A file or folder in which sources are looked for. */
struct source_top {
    const char *directory, *name;
    int dir;
    const struct manifest *m;
    const struct item_layout *layout;
};

static bool needs_source(const struct storage *s, size_t file)
{
    return storage_is_pending(s, file) && s->m->files[file].size > 0 &&
           !storage_has_source(s, file);
}

/* Is there a file of at least `size` bytes? */
static void offer(struct storage *s, size_t file, const struct source_top *top,
                  size_t its_file, uint64_t size)
{
    char *path =
        top->m->is_directory
            ? mem_join(top->name, layout_file(top->layout, top->m, its_file))
            : mem_strdup(top->name);
    struct stat status;

    if (beneath_stat(top->dir, path, &status) < 0 || !S_ISREG(status.st_mode) ||
        (uint64_t)status.st_size < size) {
        free(path);
        return;
    }
    if (s->sources == NULL) {
        s->sources = mem_calloc(s->m->file_count, sizeof *s->sources);
    }
    s->sources[file] =
        (struct storage_source){mem_strdup(top->directory), path};
}

static void find_by_root(struct storage *s, const struct item_record *r)
{
    const struct manifest *m = r->manifest;
    const struct source_top top = {
        r->directory, r->file_name,
        open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC), m, r->layout};
    /* For each file that is needed: the next with its root, plus 1. */
    size_t *twins = mem_calloc(s->m->file_count + 1, sizeof *twins);
    struct map *roots = map_new();

    for (size_t i = 0; top.dir >= 0 && i < s->m->file_count; i++) {
        if (needs_source(s, i)) {
            const size_t *next =
                map_put(roots, s->m->files[i].root, MANIFEST_HASH, &twins[i]);

            twins[i] = next != NULL ? (size_t)(next - twins) + 1 : 0;
        }
    }
    for (size_t k = 0; k < m->file_count && map_count(roots) > 0; k++) {
        const struct manifest_file *f = &m->files[k];
        const size_t *first =
            f->size > 0 ? map_get(roots, f->root, MANIFEST_HASH) : NULL;

        for (size_t n = first != NULL ? (size_t)(first - twins) + 1 : 0; n > 0;
             n = twins[n - 1]) {
            offer(s, n - 1, &top, k, f->size);
            if (!storage_has_source(s, n - 1)) {
                break;
            }
            (void)map_remove(roots, f->root, MANIFEST_HASH);
        }
    }
    map_free(roots, NULL);
    free(twins);
    fd_close(top.dir);
}

static void find_by_path(struct storage *s, int dir, const char *name)
{
    const struct source_top top = {s->directory, name, dir, s->m, s->layout};
    struct stat status;

    if (strcmp(name, s->part) == 0 || beneath_stat(dir, name, &status) < 0) {
        return;
    }
    for (size_t i = 0; i < s->m->file_count; i++) {
        if (needs_source(s, i)) {
            offer(s, i, &top, i, 1);
        }
    }
}

void sources_find(struct storage *s, int dir,
                  const struct item_record *const *copies, size_t count)
{
    char *plain = staging_plain_name(s->name);

    for (size_t i = 0; i < count; i++) {
        find_by_root(s, copies[i]);
    }
    find_by_path(s, dir, plain);
    if (s->has_base) {
        find_by_path(s, dir, s->name);
    }
    free(plain);
}
