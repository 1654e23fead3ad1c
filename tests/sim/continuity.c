/* SPDX-License-Identifier: MIT */
/* continuity: during an update, a path that has the same type in both versions
 * exists after every rename and unlink, so that a program can always open it. A
 * changed link gets its new target only when that exists.
 *
 * Only the disk is examined. A path is watched if it has that type when the
 * update begins, since the user may have deleted or replaced it. Three
 * things are excused: files that `revert --local` cannot get, files that leave
 * the selection, and a disk that cannot exchange two files.
 */
#include "config.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/apply.h"
#include "sim/sim.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

struct path_kind {
    mode_t type;
    const char *target; /* of a link; borrowed from the manifest */
    bool has_dangled;   /* with that target */
};

static struct map *watched; /* path -> struct path_kind; NULL between updates */

static void add_path(struct map *all, const char *top, const char *relative,
                     struct path_kind entry, bool has_parents)
{
    char *path = relative != NULL ? mem_join(top, relative) : mem_strdup(top);
    char *slash;

    free(map_put_text(all, path, mem_dup(&entry, sizeof entry)));
    while (has_parents && (slash = strrchr(path + strlen(top), '/')) != NULL) {
        *slash = '\0';
        free(map_put_text(
            all, path,
            mem_dup(&(struct path_kind){.type = S_IFDIR}, sizeof entry)));
    }
    free(path);
}

static bool is_left_out(const struct apply_task *t, size_t file)
{
    return (t->omitted != NULL && bitfield_test(t->omitted, (uint32_t)file)) ||
           (!choice_has(t->new->chosen, file) &&
            keeping_is_stray(t, t->new->manifest->files[file].true_path));
}

/* A file that the user has deleted may stay so, and keeps no directory. */
static bool keeps_parents(const struct apply_task *t, const char *top,
                          size_t file)
{
    const char *inside = t->new->manifest->files[file].true_path;
    char *path = mem_join(top, inside != NULL ? inside : "");
    const bool was_deleted = t->old->manifest->is_directory && inside != NULL &&
                             choice_find(t->old->manifest, inside,
                                         strlen(inside), &(size_t){0}) > 0 &&
                             lstat(path, &(struct stat){0}) < 0;

    free(path);
    return choice_has(t->new->chosen, file) && !was_deleted;
}

/* Files that `t` will not have are left out, unless it is NULL. */
static struct map *list_version(const struct manifest *m, const char *top,
                                const struct apply_task *t)
{
    struct map *all = map_new();

    for (size_t i = 0; i < m->file_count; i++) {
        if (t != NULL && is_left_out(t, i)) {
            continue;
        }
        add_path(all, top, m->is_directory ? m->files[i].true_path : NULL,
                 (struct path_kind){.type = S_IFREG},
                 t == NULL || keeps_parents(t, top, i));
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        const char *target = m->extras[i].true_target;

        add_path(all, top, m->extras[i].true_path,
                 (struct path_kind){.type = target != NULL ? S_IFLNK : S_IFDIR,
                                    .target = target},
                 true);
    }
    return all;
}

static bool dangles(const char *path)
{
    return stat(path, &(struct stat){0}) < 0;
}

static bool has_target(const char *path, const char *target)
{
    char text[PATH_MAX] = "";

    return readlink(path, text, sizeof text - 1) > 0 &&
           text_equal(text, target);
}

void continuity_begin(const struct apply_task *t)
{
    char *top = mem_join(t->new->directory, t->new->file_name);
    struct map *before = list_version(t->old->manifest, top, NULL);
    struct map *after = list_version(t->new->manifest, top, t);
    const struct path_kind *old, *new;
    const void *key;
    size_t length;

    watched = map_new();
    for (size_t at = 0; (new = map_next(after, &at, &key, &length)) != NULL;) {
        char *path = mem_strndup(key, length);
        struct stat status;

        old = map_get_text(before, path);
        if (old != NULL && old->type == new->type &&
            (new->type != S_IFREG || !disks_is_pooled()) &&
            lstat(path, &status) == 0 &&
            (status.st_mode & S_IFMT) == new->type) {
            struct path_kind *both = mem_dup(new, sizeof *new);

            both->target = has_target(path, new->target) ? NULL : new->target;
            (void)map_put_text(watched, path, both);
        }
        free(path);
    }
    map_free(before, free);
    map_free(after, free);
    free(top);
}

/* A link may dangle for good, if its target is deleted or not selected. */
void continuity_end(void)
{
    const struct path_kind *entry;
    const void *key;
    size_t at = 0, length;

    while ((entry = map_next(watched, &at, &key, &length)) != NULL) {
        char *path = mem_strndup(key, length);

        if (entry->has_dangled && !dangles(path)) {
            sim_fail("an update has changed the link %s before its target",
                     path);
        }
        free(path);
    }
    map_free(watched, free);
    watched = NULL;
}

void continuity_check(const char *operation)
{
    const int number = errno;
    struct path_kind *entry;
    const void *key;
    size_t at = 0, length;

    while (watched != NULL &&
           (entry = map_next(watched, &at, &key, &length)) != NULL) {
        char *path = mem_strndup(key, length);

        if (lstat(path, &(struct stat){0}) < 0) {
            sim_fail("%s is missing after %s of an update", path, operation);
        }
        entry->has_dangled |= entry->target != NULL &&
                              has_target(path, entry->target) && dangles(path);
        free(path);
    }
    errno = number;
}
