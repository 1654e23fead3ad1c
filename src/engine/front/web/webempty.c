/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webempty.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* The end of the component that follows the first `length` bytes of `path`. */
static size_t next_end(const char *path, size_t length)
{
    const size_t start = length + (length > 0);

    return start + strcspn(path + start, "/");
}

static bool is_at_or_below(const char *path, const char *top)
{
    const size_t length = strlen(top);

    if (strncmp(path, top, length) != 0) {
        return false;
    }
    return length == 0 || path[length] == '/' || path[length] == '\0';
}

/* Whether extra number `i` is an empty folder at or below `rest`. If
 * so, `*dir` has its paths, whose first `*length` bytes lead to `rest`. */
static bool is_on_route(const struct webroute *r, const char *rest, size_t i,
                        struct manifest_file *dir, size_t *length)
{
    const struct manifest *m = r->items[0]->manifest;
    const struct bitfield *excluded = r->excluded_extras[0];
    bool is_on = true;

    *dir = (struct manifest_file){.path = m->extras[i].path,
                                  .true_path = m->extras[i].true_path};
    *length = strlen(r->top);
    if (r->upload.inbox == NULL || m->extras[i].target != NULL ||
        (excluded != NULL && bitfield_test(excluded, (uint32_t)i))) {
        return false;
    }
    if (!is_at_or_below(dir->path, r->top)) {
        return false;
    }
    rest += *rest == '/';
    while (is_on && *rest != '\0') {
        const size_t size = strcspn(rest, "/");
        char *name;

        if (dir->path[*length] == '\0') {
            return false;
        }
        *length = next_end(dir->path, *length);
        name = webpath_component(m, dir, *length);
        is_on = strlen(name) == size && memcmp(name, rest, size) == 0;
        rest += size + (rest[size] == '/');
        free(name);
    }
    return is_on;
}

char *webempty_find(const struct webroute *r, const char *rest)
{
    struct manifest_file dir;
    size_t length;

    for (size_t i = 0; i < r->items[0]->manifest->extra_count; i++) {
        if (is_on_route(r, rest, i, &dir, &length)) {
            return webpath_on_disk_below(&dir, strlen(r->top), length);
        }
    }
    return NULL;
}

void webempty_list(const struct webroute *r, struct webpage_entry **entries,
                   size_t *count)
{
    const struct manifest *m = r->items[0]->manifest;
    struct webpage_entry *all;
    struct map *listed;

    if (r->upload.inbox == NULL || m->extra_count == 0) {
        return;
    }
    all = mem_calloc(*count + m->extra_count, sizeof *all);
    listed = map_new();
    for (size_t i = 0; i < *count; i++) {
        all[i] = (*entries)[i];
        (void)map_put_text(listed, all[i].name, listed);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        struct manifest_file dir;
        size_t length;
        char *name;

        if (!is_on_route(r, r->rest, i, &dir, &length) ||
            dir.path[length] == '\0') {
            continue;
        }
        name = webpath_component(m, &dir, next_end(dir.path, length));
        if (map_get_text(listed, name) != NULL) {
            free(name);
            continue;
        }
        (void)map_put_text(listed, name, listed);
        all[(*count)++] =
            (struct webpage_entry){.name = name, .is_folder = true};
    }
    map_free(listed, NULL);
    free(*entries);
    *entries = all;
}
