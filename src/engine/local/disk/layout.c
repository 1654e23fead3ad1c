/* SPDX-License-Identifier: MIT */
/* The stored form is a sequence of NUL-terminated strings: LINKS or NO_LINKS,
 * then a path and its local name for each entry of the map. A moved file has
 * the key "/NUMBER/PATH", which matches no path. */
#include "config.h"

#include "engine/local/disk/layout.h"

#include <limits.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

#define LINKS "p2pnames1"
#define NO_LINKS "p2pnames1 no-links"

struct item_layout {
    atomic_uint refs;
    struct map *names;
    bool omits_links;
    size_t count;
    /* Local paths of the files, then the path and target of each extra. An
     * entry is NULL where it equals the manifest's. */
    char **paths;
    char **moved; /* new path of each moved file; NULL if none has moved */
};

bool layout_is_name(const char *name)
{
    size_t length = strlen(name);

    return length <= NAME_MAX && name_escape_is_file_name(name, length);
}

char *layout_path(const struct item_layout *l, const char *path)
{
    struct buf local;
    char *result;

    if (l == NULL || *path == '\0') {
        return mem_strdup(path);
    }
    buf_init(&local, SIZE_MAX / 2);
    for (size_t at = 0, end = 0; path[end] != '\0'; at = end + 1) {
        const char *name;

        end = at + strcspn(path + at, "/");
        name = map_get(l->names, path, end);
        (void)(name != NULL ? buf_append_text(&local, name)
                            : buf_append(&local, path + at, end - at));
        (void)buf_append(&local, path + end, 1);
    }
    result = mem_strdup((const char *)buf_head(&local));
    buf_close(&local);
    return result;
}

static void add_path(struct item_layout *l, const char *path)
{
    char *local = path != NULL ? layout_path(l, path) : NULL;

    if (text_equal(local, path)) {
        free(local);
        local = NULL;
    }
    l->paths[l->count++] = local;
}

void layout_add_move(struct map *names, size_t file, const char *path)
{
    char *key = mem_printf("/%zu/%s", file, path);

    free(map_put_text(names, key, mem_strdup("moved")));
    free(key);
}

static void read_moves(struct item_layout *l)
{
    size_t cursor = 0, size;
    const void *bytes;

    while (map_next(l->names, &cursor, &bytes, &size) != NULL) {
        char *key = mem_strndup(bytes, size), *path = key;
        const size_t file = *key == '/' ? strtoul(key + 1, &path, 10) : 0;

        if (*path == '/' && file < l->count) {
            if (l->moved == NULL) {
                l->moved = mem_calloc(l->count, sizeof *l->moved);
            }
            mem_set_string(&l->moved[file], path + 1);
        }
        free(key);
    }
}

struct item_layout *layout_new(const struct manifest *m, struct map *names,
                               bool omits_links)
{
    struct item_layout *l;

    if (map_count(names) == 0 && !omits_links) {
        map_free(names, free);
        return NULL;
    }
    l = mem_calloc(1, sizeof *l);
    atomic_init(&l->refs, 1);
    l->names = names;
    l->omits_links = omits_links;
    l->paths =
        mem_calloc(m->file_count + 2 * m->extra_count + 1, sizeof *l->paths);
    for (size_t i = 0; i < m->file_count; i++) {
        add_path(l, m->files[i].path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        add_path(l, m->extras[i].path);
        add_path(l, m->extras[i].target);
    }
    read_moves(l);
    return l;
}

struct item_layout *layout_original(const struct manifest *m)
{
    struct map *names;

    if (!m->has_standins || !m->is_directory) {
        return NULL;
    }
    names = map_new();
    for (size_t i = 0; i < m->file_count; i++) {
        name_escape_collect(names, m->files[i].path, m->files[i].true_path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        name_escape_collect(names, m->extras[i].path, m->extras[i].true_path);
        name_escape_collect(names, m->extras[i].target,
                            m->extras[i].true_target);
    }
    return layout_new(m, names, false);
}

struct item_layout *layout_ref(struct item_layout *l)
{
    if (l != NULL) {
        atomic_fetch_add(&l->refs, 1);
    }
    return l;
}

void layout_unref(struct item_layout *l)
{
    if (l == NULL || atomic_fetch_sub(&l->refs, 1) != 1) {
        return;
    }
    for (size_t i = 0; i < l->count; i++) {
        free(l->paths[i]);
        free(l->moved != NULL ? l->moved[i] : NULL);
    }
    free(l->paths);
    free(l->moved);
    map_free(l->names, free);
    free(l);
}

static const char *local_or(const struct item_layout *l, size_t index,
                            const char *path)
{
    return l != NULL && l->paths[index] != NULL ? l->paths[index] : path;
}

const char *layout_file(const struct item_layout *l, const struct manifest *m,
                        size_t file)
{
    return local_or(l, file, m->files[file].path);
}

const char *layout_source(const struct item_layout *l, const struct manifest *m,
                          size_t file)
{
    return l != NULL && l->moved != NULL && l->moved[file] != NULL
               ? l->moved[file]
               : layout_file(l, m, file);
}

const char *layout_extra(const struct item_layout *l, const struct manifest *m,
                         size_t extra)
{
    return local_or(l, m->file_count + 2 * extra, m->extras[extra].path);
}

const char *layout_target(const struct item_layout *l, const struct manifest *m,
                          size_t extra)
{
    return local_or(l, m->file_count + 2 * extra + 1, m->extras[extra].target);
}

const char *layout_own_name(const struct item_layout *l)
{
    return l != NULL ? map_get_text(l->names, "") : NULL;
}

bool layout_omits_links(const struct item_layout *l)
{
    return l != NULL && l->omits_links;
}

static int put_string(struct buf *out, const void *text, size_t length)
{
    int rv = buf_append(out, text, length);

    return rv == 0 ? buf_append(out, "", 1) : rv;
}

int layout_format(const struct item_layout *l, struct buf *out)
{
    const char *name = l->omits_links ? NO_LINKS : LINKS;
    int rv = put_string(out, name, strlen(name));
    size_t cursor = 0, length;
    const void *path;

    while (rv == 0 &&
           (name = map_next(l->names, &cursor, &path, &length)) != NULL) {
        rv = put_string(out, path, length);
        rv = rv == 0 ? put_string(out, name, strlen(name)) : rv;
    }
    return rv;
}

int layout_parse(const struct manifest *m, const char *data, size_t size,
                 struct item_layout **out)
{
    const char *end = data + size;
    struct map *names;

    if (size == 0 || end[-1] != '\0' ||
        (strcmp(data, LINKS) != 0 && strcmp(data, NO_LINKS) != 0)) {
        return P2P_EINVAL;
    }
    names = map_new();
    for (const char *path = data + strlen(data) + 1; path < end;) {
        const char *name = path + strlen(path) + 1;

        if (name == end || !layout_is_name(name)) {
            map_free(names, free);
            return P2P_EINVAL;
        }
        free(map_put_text(names, path, mem_strdup(name)));
        path = name + strlen(name) + 1;
    }
    *out = layout_new(m, names, strcmp(data, NO_LINKS) == 0);
    return 0;
}
