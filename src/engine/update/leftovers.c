/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/update/leftovers.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/disk/beneath.h"
#include "engine/disk/guard.h"
#include "engine/disk/layout.h"
#include "engine/index/profiledb.h"
#include "engine/store/itemrecord.h"
#include "engine/update/trash.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct leftovers {
    struct profiledb *db;
    const struct item_record *item;
    const char *part;
    int dir;
    struct map *downloaded, *kept; /* sets of paths */
    char *trash;                   /* made and locked for the first file */
    int trash_fd;
    unsigned trashed;
};

struct leftovers *leftovers_new(struct profiledb *db,
                                const struct item_record *r, int dir,
                                const char *part)
{
    struct leftovers *l = mem_alloc(sizeof *l);

    *l = (struct leftovers){.db = db,
                            .item = r,
                            .part = part,
                            .dir = dir,
                            .downloaded = map_new(),
                            .kept = map_new(),
                            .trash_fd = -1};
    return l;
}

/* Our files have their full size from the start, and the guard's sign or, if
 * they are small, their date. */
static bool is_as_written(const struct manifest_file *f,
                          const struct stat *status, bool is_guarded)
{
    bool is_dated = f->has_mtime && status->st_mtim.tv_sec == f->mtime &&
                    status->st_mtim.tv_nsec == 0;

    return S_ISREG(status->st_mode) &&
           (guard_get(status->st_mtim.tv_nsec) != GUARD_NONE ||
            ((uint64_t)status->st_size == f->size &&
             (is_dated || !is_guarded || f->size == 0)));
}

void leftovers_find(struct leftovers *l, const struct manifest *m,
                    const struct item_layout *layout)
{
    const bool is_guarded = guard_works(l->item->directory);
    struct beneath_cache cache = {0};

    for (size_t i = 0; m->is_directory && i < m->file_count; i++) {
        char *path = mem_join(l->part, layout_file(layout, m, i));
        struct stat status;

        if (beneath_stat_next(&cache, l->dir, path, &status) == 0 &&
            is_as_written(&m->files[i], &status, is_guarded)) {
            (void)map_put_text(l->downloaded, path, l);
        }
        free(path);
    }
    beneath_cache_close(&cache);
}

bool leftovers_is_downloaded(const struct leftovers *l, const char *path)
{
    return map_get_text(l->downloaded, path) != NULL;
}

void leftovers_keep(struct leftovers *l, const char *path)
{
    (void)map_put_text(l->kept, path, l);
}

/* The row is stored first, or a crash would leave files that nobody lists. */
static void open_trash(struct leftovers *l)
{
    char date[TRASH_DATE_MAX];

    trash_lock();
    if (trash_make(l->db, l->item, date, &l->trash, NULL) == 0 &&
        profiledb_flush(l->db, NULL) == 0) {
        l->trash_fd = trash_open(l->trash, l->item->directory);
    }
}

static void move_to_trash(struct leftovers *l, int parent, const char *path)
{
    const char *name;
    int to;

    if (l->trash == NULL) {
        open_trash(l);
    }
    to = l->trash_fd < 0 ? -1
                         : beneath_open_parent(l->trash_fd, path, true, &name);
    if (to >= 0 && beneath_rename(parent, name, to, name) == 0) {
        l->trashed++;
    } else {
        log_warn("update", "cannot move %s/%s to the trash; it stays",
                 l->item->directory, path);
    }
    fd_close(to);
}

/* False when `name` is no directory to walk. */
static bool clear_directory(struct leftovers *l, int parent, const char *name,
                            const char *path, unsigned depth)
{
    int fd = beneath_open(parent, name, O_RDONLY | O_DIRECTORY, 0);
    DIR *dir = fd < 0 || depth > MANIFEST_DEPTH_MAX ? NULL : fdopendir(fd);
    const struct dirent *d;

    if (dir == NULL) {
        fd_close(fd);
        return false;
    }
    while ((d = readdir(dir)) != NULL) {
        char *one = mem_join(path, d->d_name);
        bool stays = strcmp(d->d_name, ".") == 0 ||
                     strcmp(d->d_name, "..") == 0 ||
                     map_get_text(l->kept, one) != NULL;

        if (!stays && leftovers_is_downloaded(l, one)) {
            (void)unlinkat(fd, d->d_name, 0);
        } else if (!stays &&
                   clear_directory(l, fd, d->d_name, one, depth + 1)) {
            (void)unlinkat(fd, d->d_name, AT_REMOVEDIR);
        } else if (!stays) {
            move_to_trash(l, fd, one);
        }
        free(one);
    }
    closedir(dir);
    return true;
}

char *leftovers_clear(struct leftovers *l)
{
    char *notice = NULL;

    (void)clear_directory(l, l->dir, l->part, l->part, 0);
    if (l->trash != NULL) {
        trash_settle(l->db, l->trash);
        trash_unlock();
    }
    if (l->trashed > 0) {
        notice =
            mem_printf(ngettext("%u file in %s/%s that may be yours went to "
                                "the trash; 'restore' it to another place",
                                "%u files in %s/%s that may be yours went to "
                                "the trash; 'restore' them to another place",
                                l->trashed),
                       l->trashed, l->item->directory, l->part);
    }
    fd_close(l->trash_fd);
    map_free(l->downloaded, NULL);
    map_free(l->kept, NULL);
    free(l->trash);
    free(l);
    return notice;
}
