/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/name_fold.h"

#include <stdlib.h>
#include <string.h>

#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/spelling.h"

enum { SEPARATOR_LENGTH = sizeof NAME_FOLD_SEPARATOR - 1 };

char *name_fold_flat(const char *path)
{
    char *name = mem_alloc(SEPARATOR_LENGTH * strlen(path) + 1);
    char *to = name;

    for (; *path != '\0'; path++) {
        if (*path == '/') {
            to = stpcpy(to, NAME_FOLD_SEPARATOR);
        } else {
            *to++ = *path;
        }
    }
    *to = '\0';
    return name;
}

bool name_fold_is_below(const char *name, const char *prefix)
{
    const size_t length = strlen(prefix);

    return strncmp(name, prefix, length) == 0 && name[length] != '\0';
}

/* The offset after the next separator, or 0. No directory is called "", "." or
 * "..", which a path or a URL would misread. */
static size_t find_separator(const char *name, size_t from)
{
    const char *start = name + from;

    for (const char *at = strstr(start, NAME_FOLD_SEPARATOR); at != NULL;
         at = strstr(at + 1, NAME_FOLD_SEPARATOR)) {
        if (name_escape_is_file_name(start, (size_t)(at - start))) {
            return (size_t)(at - name) + SEPARATOR_LENGTH;
        }
    }
    return 0;
}

size_t name_fold_cut(const char *name, size_t from)
{
    const size_t end = find_separator(name, from);

    return name[end] != '\0' ? end : 0;
}

char *name_fold_unfold(const char *name)
{
    char *path = mem_alloc(strlen(name) + 1), *to = path;
    size_t from = 0;

    for (size_t end; (end = find_separator(name, from)) != 0; from = end) {
        to = mempcpy(to, name + from, end - from - SEPARATOR_LENGTH);
        *to++ = '/';
    }
    (void)stpcpy(to, name + from);
    return path;
}

size_t name_fold_parent(const char *prefix)
{
    size_t from = 0;

    for (size_t end; (end = name_fold_cut(prefix, from)) != 0;) {
        from = end;
    }
    return from;
}

char *name_fold_label(const char *name, size_t from, size_t end)
{
    const size_t stop = end != 0 ? end - SEPARATOR_LENGTH : strlen(name);
    char *part = mem_strndup(name + from, stop - from);
    char *shown = spelling_shown(part);

    free(part);
    return shown;
}

char *name_fold_path(const char *prefix)
{
    char *path = mem_strdup("");

    for (size_t from = 0, end; (end = find_separator(prefix, from)) != 0;
         from = end) {
        char *above = path, *label = name_fold_label(prefix, from, end);

        path = mem_printf("%s%s%s", above, from > 0 ? "/" : "", label);
        free(label);
        free(above);
    }
    return path;
}

/* The entry for `name`, which is added unless its directory has one. */
static struct name_fold_entry *find_entry(struct name_fold *f,
                                          struct map *directories,
                                          const char *name, size_t from)
{
    const size_t end = name_fold_cut(name, from);
    struct name_fold_entry *e =
        end != 0 ? map_get(directories, name + from, end - from) : NULL;

    if (e != NULL) {
        return e;
    }
    e = &f->entries[f->count++];
    e->end = end;
    if (end != 0) {
        (void)map_put(directories, name + from, end - from, e);
    }
    return e;
}

/* Give each entry its part of `f->members`, still empty. */
static void allot_members(struct name_fold *f)
{
    size_t used = 0;

    for (size_t i = 0; i < f->count; i++) {
        struct name_fold_entry *e = &f->entries[i];

        if (e->count < NAME_FOLD_LEAST) {
            e->end = 0;
        }
        e->members = f->members + used;
        used += e->count;
        e->count = 0;
    }
}

void name_fold_make(struct name_fold *out, const char *const *names,
                    size_t count, const char *prefix)
{
    struct name_fold_entry **entry_of =
        mem_calloc(count, sizeof(struct name_fold_entry *));
    struct map *directories = map_new();
    const size_t from = strlen(prefix);

    *out = (struct name_fold){
        .entries = mem_calloc(count, sizeof(struct name_fold_entry)),
        .members = mem_calloc(count, sizeof(size_t))};
    for (size_t i = 0; i < count; i++) {
        if (name_fold_is_below(names[i], prefix)) {
            entry_of[i] = find_entry(out, directories, names[i], from);
            entry_of[i]->count++;
        }
    }
    allot_members(out);
    for (size_t i = 0; i < count; i++) {
        struct name_fold_entry *e = entry_of[i];

        if (e != NULL) {
            out->members[(size_t)(e->members - out->members) + e->count++] = i;
        }
    }
    map_free(directories, NULL);
    free(entry_of);
}

void name_fold_close(struct name_fold *f)
{
    free(f->entries);
    free(f->members);
    *f = (struct name_fold){0};
}
