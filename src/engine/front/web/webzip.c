/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webzip.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/zipplace.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/zip.h"

/* The entries that come from one item: files, then empty folders. */
struct zip_span {
    size_t end; /* the number of the first entry after them */
    struct webpath scope;
    const char *name;
    uint32_t *entries; /* among the manifest's files, then its extras */
    size_t file_count;
};

struct webzip {
    const struct webroute *route;
    struct zip_span *spans; /* one for each item */
    size_t count;
    char **places; /* of each item of a group; else NULL */
    char *folder;  /* the path of the only span */
    char *entry;   /* the path that describe() gave last */
    bool is_for_windows;
};

/* The item of an entry, whose number becomes that within the item. */
static size_t span_of(const struct webzip *z, size_t *entry)
{
    size_t low = 0, high = z->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (z->spans[middle].end <= *entry) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    *entry -= low > 0 ? z->spans[low - 1].end : 0;
    return low;
}

static void describe(void *arg, size_t entry, struct zip_entry *out)
{
    struct webzip *z = arg;
    size_t i = span_of(z, &entry);
    const struct webroute_item *item = z->route->items[i];
    const struct manifest *m = item->manifest;
    const struct zip_span *s = &z->spans[i];
    size_t skip = s->scope.length + (s->scope.length > 0);

    out->folder = m->is_directory ? s->name : NULL;
    out->is_directory = entry >= s->file_count;
    if (out->is_directory) {
        out->path = m->extras[s->entries[entry]].path + skip;
        out->mtime = item->time;
    } else {
        const struct manifest_file *f = &m->files[s->entries[entry]];

        out->path = m->is_directory ? f->path + skip : s->name;
        out->size = f->size;
        out->mtime = f->has_mtime ? f->mtime : item->time;
        out->is_executable = f->is_executable;
    }
    if (m->is_directory && strchr(out->path, '%') != NULL) {
        free(z->entry);
        z->entry = webpath_readable(m, out->path - skip, skip,
                                    skip + strlen(out->path));
        out->path = z->entry;
    }
    if (z->is_for_windows) {
        char *path = out->folder != NULL
                         ? mem_printf("%s/%s", out->folder, out->path)
                         : mem_strdup(out->path);

        free(z->entry);
        z->entry = webpath_for_windows(path);
        out->folder = NULL;
        out->path = z->entry;
        free(path);
    }
}

static size_t entry_count(const struct webzip *z)
{
    return z->count > 0 ? z->spans[z->count - 1].end : 0;
}

/* Symbolic links are left out: most who unpack it have none. */
static void add_span(struct webzip *z, const struct webpath *p,
                     const char *name)
{
    const struct manifest *m = z->route->items[z->count]->manifest;
    const struct bitfield *changed = z->route->changed[z->count];
    const struct bitfield *excluded = z->route->excluded_extras[z->count];
    uint32_t *entries = mem_calloc(p->count + m->extra_count, sizeof *entries);
    size_t files = 0, folders = 0;

    for (uint32_t i = (uint32_t)p->first; i < p->first + p->count; i++) {
        if (!webpath_is_hidden(m->files[i].path) &&
            (changed == NULL || !bitfield_test(changed, i))) {
            entries[files++] = i;
        }
    }
    for (uint32_t i = 0; i < m->extra_count; i++) {
        const char *path = m->extras[i].path;

        if (m->extras[i].target == NULL &&
            (excluded == NULL || !bitfield_test(excluded, i)) &&
            (p->length == 0 ||
             strncmp(path, m->files[p->first].path, p->length + 1) == 0)) {
            entries[files + folders++] = i;
        }
    }
    z->spans[z->count] = (struct zip_span){entry_count(z) + files + folders, *p,
                                           name, entries, files};
    z->count++;
}

static void add_folder(struct webzip *z, const struct webpath *p)
{
    const struct manifest *m = z->route->items[0]->manifest;
    const char *path = p->length > 0 ? m->files[p->first].path : m->name;
    const char *slash;

    z->folder = webpath_readable(NULL, path, 0,
                                 p->length > 0 ? p->length : strlen(path));
    slash = strrchr(z->folder, '/');
    add_span(z, p, slash != NULL ? slash + 1 : z->folder);
}

static void add_items(struct webzip *z)
{
    const struct webroute *r = z->route;
    struct zipplace_item *items = mem_calloc(r->item_count, sizeof *items);

    for (size_t i = 0; i < r->item_count; i++) {
        items[i] = (struct zipplace_item){r->entries[i].name,
                                          r->items[i]->manifest->served_path};
    }
    z->places = zipplace_choose(items, r->item_count);
    for (size_t i = 0; i < r->item_count; i++) {
        const struct webpath all = {.count = r->items[i]->manifest->file_count};

        add_span(z, &all, z->places[i]);
    }
    free(items);
}

struct webzip *webzip_new(const struct webroute *r,
                          const struct webpath *folder, bool is_for_windows)
{
    struct webzip *z = mem_alloc(sizeof *z);

    *z = (struct webzip){.route = r,
                         .spans = mem_calloc(r->item_count, sizeof *z->spans),
                         .is_for_windows = is_for_windows};
    if (folder != NULL) {
        add_folder(z, folder);
    } else {
        add_items(z);
    }
    return z;
}

void webzip_free(struct webzip *z)
{
    if (z == NULL) {
        return;
    }
    for (size_t i = 0; i < z->count; i++) {
        free(z->spans[i].entries);
        free(z->places != NULL ? z->places[i] : NULL);
    }
    free(z->places);
    free(z->spans);
    free(z->folder);
    free(z->entry);
    free(z);
}

struct zip *webzip_start(struct webzip *z)
{
    return zip_new(entry_count(z), describe, z);
}

size_t webzip_locate(const struct webzip *z, size_t entry, size_t *file)
{
    size_t item = span_of(z, &entry);

    *file = z->spans[item].entries[entry];
    return item;
}

const struct webpath *webzip_scope(const struct webzip *z, size_t item)
{
    return &z->spans[item].scope;
}
