/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/lost_content.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/leaves.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/manifest.h"

/* The file is hashed only if its metadata has changed. */
static bool has_content(const struct tree *t, const struct tree_file *f,
                        const struct manifest_file *published)
{
    uint8_t root[MANIFEST_HASH];
    struct storage_stamp now;
    struct stat status;
    const int fd = beneath_open_file(t->dir, f->path, O_RDONLY, &status);
    bool has = fd >= 0 && (uint64_t)status.st_size == published->size;

    if (has) {
        storage_make_stamp(&status, &now);
        has = storage_stamp_compare(&f->stamp, &now) != STAMP_CHANGED ||
              (leaves_hash_file(fd, published->size, root) &&
               memcmp(root, published->root, sizeof root) == 0);
    }
    fd_close(fd);
    return has;
}

/* Returns `path` up to its first component that is a symbolic link, or NULL;
 * free(). */
static char *find_link(const struct tree *t, const char *path)
{
    for (size_t end = 0; path[end] != '\0';) {
        struct stat status;
        char *part;

        end += 1 + strcspn(path + end + 1, "/");
        part = mem_strndup(path, end);
        if (fstatat(t->dir, part, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
            S_ISLNK(status.st_mode)) {
            return part;
        }
        free(part);
    }
    return NULL;
}

static bool is_reported_decayed(const struct leftout *l, const char *path)
{
    char *printable = name_escape_printable(path, strlen(path));
    bool is = false;

    for (size_t i = 0; l->totals[LEFTOUT_DECAYED] > 0 && i < l->count; i++) {
        is |= l->entries[i].cause == LEFTOUT_DECAYED &&
              strcmp(l->entries[i].path, printable) == 0;
    }
    free(printable);
    return is;
}

/* `links` is the set of symbolic links that are in `out`. */
static void check_held(const struct tree *t, const struct tree_file *f,
                       const struct manifest_file *published, struct map *links,
                       struct leftout *out)
{
    char *link = find_link(t, f->path);

    if (link != NULL) {
        leftout_add(out, link, LEFTOUT_REPLACED_BY_LINK);
        (void)map_put_text(links, link, links);
    } else if (is_reported_decayed(&t->left_out, f->path)) {
        leftout_add(out, f->path, LEFTOUT_DECAYED);
    } else if (rules_ask_private(t->rules, f->path, false, true) ==
                   LEFTOUT_STILL_PUBLISHED &&
               !has_content(t, f, published)) {
        leftout_add(out, f->path, LEFTOUT_STILL_PUBLISHED);
    }
    free(link);
}

void lost_content_find(const struct tree *t, const struct manifest *m,
                       struct leftout *out)
{
    struct map *links = map_new();

    for (size_t i = 0; t->is_directory && i < t->count; i++) {
        const struct tree_file *f = &t->files[i];

        if (f->is_decayed) {
            leftout_add(out, f->path, LEFTOUT_DECAYED);
        } else if (tree_is_below(t->held, f->path) && m->files[i].size > 0 &&
                   !tree_is_below(links, f->path)) {
            check_held(t, f, &m->files[i], links, out);
        }
    }
    map_free(links, NULL);
}
