/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/diff.h"

#include <stdlib.h>
#include <string.h>

#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

static const char *path_of(const struct manifest *m, size_t file)
{
    return m->is_directory ? m->files[file].true_path : "/";
}

static bool is_same(const struct manifest_file *a,
                    const struct manifest_file *b)
{
    return a->size == b->size &&
           (a->size == 0 || memcmp(a->root, b->root, sizeof a->root) == 0);
}

static void pair(struct diff *d, uint32_t old, uint32_t new,
                 enum diff_kind kind)
{
    d->old_files[old].kind = d->new_files[new].kind = kind;
    if (kind != DIFF_MOVED) {
        d->old_files[old].at_path = new;
        d->new_files[new].at_path = old;
    }
    if (kind != DIFF_CHANGED) {
        d->old_files[old].content = new;
        d->new_files[new].content = old;
    }
}

static void pair_at_path(struct diff *d, const struct manifest *old, uint32_t k,
                         const struct manifest *new, uint32_t i)
{
    pair(d, k, i,
         is_same(&old->files[k], &new->files[i]) ? DIFF_SAME : DIFF_CHANGED);
}

/* Pair the files that have the same path. Both lists are sorted, so a merge
 * finds most. But they are sorted by escaped names, which may differ between
 * versions, so the rest is looked up in a map. */
static void match_paths(struct diff *d, const struct manifest *old,
                        const struct manifest *new)
{
    struct map *left = map_new();

    for (uint32_t i = 0; i < new->file_count; i++) {
        d->new_files[i] = (struct diff_file){DIFF_NEW, DIFF_NONE, DIFF_NONE};
    }
    for (uint32_t k = 0, i = 0; k < old->file_count; k++) {
        while (i + 1 < new->file_count &&
               strcmp(new->files[i].path, old->files[k].path) != 0 &&
               manifest_compare_paths(new->files[i].path, old->files[k].path) <
                   0) {
            i++;
        }
        d->old_files[k] =
            (struct diff_file){DIFF_REMOVED, DIFF_NONE, DIFF_NONE};
        if (strcmp(path_of(old, k), path_of(new, i)) == 0) {
            pair_at_path(d, old, k, new, i);
            i += i + 1 < new->file_count;
        } else {
            map_put_text(left, path_of(old, k), &old->files[k]);
        }
    }
    for (uint32_t i = 0; i < new->file_count; i++) {
        const struct manifest_file *f =
            d->new_files[i].kind == DIFF_NEW
                ? map_get_text(left, path_of(new, i))
                : NULL;

        if (f != NULL) {
            pair_at_path(d, old, (uint32_t)(f - old->files), new, i);
        }
    }
    map_free(left, NULL);
}

/* Pair the moved files. Several with the same content are paired in their
 * order; `next` chains them. */
static void match_roots(struct diff *d, const struct manifest *old,
                        const struct manifest *new)
{
    struct map *roots = map_new();
    void **next = mem_calloc(old->file_count + 1, sizeof *next);

    for (size_t i = old->file_count; i-- > 0;) {
        struct manifest_file *f = &old->files[i];

        if (d->old_files[i].kind != DIFF_SAME && f->size > 0) {
            next[i] = map_put(roots, f->root, sizeof f->root, f);
        }
    }
    for (uint32_t i = 0; i < new->file_count; i++) {
        const struct manifest_file *f = &new->files[i];
        const struct manifest_file *from =
            d->new_files[i].kind != DIFF_SAME
                ? map_get(roots, f->root, sizeof f->root)
                : NULL;

        if (from != NULL && is_same(from, f)) {
            uint32_t k = (uint32_t)(from - old->files);

            pair(d, k, i, DIFF_MOVED);
            map_remove(roots, f->root, sizeof f->root);
            if (next[k] != NULL) {
                map_put(roots, f->root, sizeof f->root, next[k]);
            }
        }
    }
    free((void *)next);
    map_free(roots, NULL);
}

static bool has_same_target(const struct manifest_extra *a,
                            const struct manifest_extra *b)
{
    return a->target == NULL || b->target == NULL
               ? a->target == b->target
               : strcmp(a->true_target, b->true_target) == 0;
}

static void match_extras(struct diff *d, const struct manifest *old,
                         const struct manifest *new)
{
    struct map *paths = map_new();

    for (size_t i = 0; i < old->extra_count; i++) {
        d->old_extras[i] = DIFF_REMOVED;
        map_put_text(paths, old->extras[i].true_path, &old->extras[i]);
    }
    for (size_t i = 0; i < new->extra_count; i++) {
        const struct manifest_extra *x =
            map_get_text(paths, new->extras[i].true_path);

        d->new_extras[i] = DIFF_NEW;
        if (x != NULL) {
            d->old_extras[x - old->extras] = d->new_extras[i] =
                has_same_target(x, &new->extras[i]) ? DIFF_SAME : DIFF_CHANGED;
        }
        d->extras[d->new_extras[i]]++;
    }
    d->extras[DIFF_REMOVED] = (uint32_t)old->extra_count -
                              d->extras[DIFF_SAME] - d->extras[DIFF_CHANGED];
    map_free(paths, NULL);
}

struct diff *diff_new(const struct manifest *old, const struct manifest *new)
{
    struct diff *d = mem_calloc(1, sizeof *d);

    d->old_files = mem_calloc(old->file_count + 1, sizeof *d->old_files);
    d->new_files = mem_calloc(new->file_count + 1, sizeof *d->new_files);
    d->old_extras = mem_calloc(old->extra_count + 1, sizeof *d->old_extras);
    d->new_extras = mem_calloc(new->extra_count + 1, sizeof *d->new_extras);
    match_paths(d, old, new);
    match_roots(d, old, new);
    match_extras(d, old, new);
    for (size_t i = 0; i < new->file_count; i++) {
        d->files[d->new_files[i].kind]++;
        if (d->new_files[i].content == DIFF_NONE) {
            d->bytes += new->files[i].size;
        }
    }
    for (size_t i = 0; i < old->file_count; i++) {
        d->files[DIFF_REMOVED] += d->old_files[i].kind == DIFF_REMOVED;
    }
    return d;
}

void diff_free(struct diff *d)
{
    if (d != NULL) {
        free(d->old_files);
        free(d->new_files);
        free(d->old_extras);
        free(d->new_extras);
        free(d);
    }
}

struct diff_counts diff_count(const struct diff *d)
{
    struct diff_counts n;

    for (size_t i = 0; i < DIFF_KINDS; i++) {
        n.of[i] = d->files[i] + d->extras[i];
    }
    return n;
}

static void add_part(char **text, char *part, uint32_t count)
{
    if (count > 0) {
        char *longer = *text != NULL ? mem_printf("%s, %s", *text, part)
                                     : mem_strdup(part);

        free(*text);
        *text = longer;
    }
    free(part);
}

char *diff_describe(const struct diff_counts *counts)
{
    const uint32_t *n = counts->of;
    char *text = NULL;

    add_part(&text,
             mem_printf(ngettext("%u new", "%u new", n[DIFF_NEW]), n[DIFF_NEW]),
             n[DIFF_NEW]);
    add_part(&text,
             mem_printf(ngettext("%u changed", "%u changed", n[DIFF_CHANGED]),
                        n[DIFF_CHANGED]),
             n[DIFF_CHANGED]);
    add_part(&text,
             mem_printf(ngettext("%u renamed", "%u renamed", n[DIFF_MOVED]),
                        n[DIFF_MOVED]),
             n[DIFF_MOVED]);
    add_part(&text,
             mem_printf(ngettext("%u removed", "%u removed", n[DIFF_REMOVED]),
                        n[DIFF_REMOVED]),
             n[DIFF_REMOVED]);
    return text != NULL ? text : mem_strdup(_("the same content"));
}
