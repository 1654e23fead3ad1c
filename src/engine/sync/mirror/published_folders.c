/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/published_folders.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/mirror/mirror.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/watches.h"
#include "util/mem.h"
#include "util/text.h"

struct published_folders {
    struct published_folders *next;
    char *path;
    char *real; /* resolved on first use */
};

/* Takes `path`. */
static void add(struct published_folders **list, char *path)
{
    struct published_folders *p = mem_calloc(1, sizeof *p);

    p->path = path;
    p->next = *list;
    *list = p;
}

/* An author may also publish from a folder that she has downloaded. */
static bool is_published(const struct core *c, const struct index_row *row)
{
    if (!row->is_directory || row->pending != NULL) {
        return false;
    }
    return row->is_original ||
           text_equal(row->by, profile_user_id(c->profile)) ||
           watches_has_additions(c->mirrors->watches, row);
}

struct published_folders *published_folders_list(const struct core *c)
{
    struct published_folders *list = NULL;
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        if (is_published(c, row)) {
            add(&list, mem_join(row->directory, row->file_name));
        }
    }
    for (size_t i = 0; i < c->mirrors->count; i++) {
        add(&list, mem_strdup(mirror_directory(c->mirrors->all[i])));
    }
    return list;
}

void published_folders_free(struct published_folders *p)
{
    for (struct published_folders *next; p != NULL; p = next) {
        next = p->next;
        free(p->path);
        free(p->real);
        free(p);
    }
}

/* Resolve the symbolic links in the part of `path` that exists; free(). */
static char *resolve(const char *path)
{
    char *part = mem_strdup(path), *real = NULL, *slash, *result;
    const bool answers = diskping_answers(path, DISKPING_BRIEF);

    while (answers && (real = realpath(part, NULL)) == NULL &&
           (slash = strrchr(part, '/')) != NULL) {
        *slash = '\0';
    }
    result = real != NULL ? mem_printf("%s%s", real, path + strlen(part))
                          : mem_strdup(path);
    free(real);
    free(part);
    return result;
}

const char *published_folders_find(struct published_folders *p,
                                   const char *directory)
{
    char *real = p != NULL ? resolve(directory) : NULL;

    for (; p != NULL; p = p->next) {
        if (p->real == NULL) {
            p->real = resolve(p->path);
        }
        if (mounts_is_below(real, p->real)) {
            break;
        }
    }
    free(real);
    return p != NULL ? p->path : NULL;
}
