/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/relocate.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/mirror/watches_parts.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

struct relocate {
    struct relocate_setup setup;
    char *path, *parent; /* `parent` ends with a slash */
    char *found;
    bool has_exact_times; /* guard_works_at() there */
};

static void relocate_free(void *job)
{
    struct relocate *r = job;

    free(r->path);
    free(r->parent);
    free(r->found);
    free(r);
}

/* Worker. Hidden and temporary names are skipped: a folder that was renamed to
 * one was put aside, and is not meant to be shared. */
static void search(void *job)
{
    struct relocate *r = job;
    DIR *list = r->setup.id != 0 ? opendir(r->parent) : NULL;
    const struct dirent *x;

    if (list == NULL) {
        return;
    }
    while (r->found == NULL && (x = readdir(list)) != NULL) {
        if ((x->d_type == DT_DIR || x->d_type == DT_UNKNOWN) &&
            !exclusion_is_temporary(x->d_name) &&
            mounts_directory_id(dirfd(list), x->d_name) == r->setup.id) {
            r->found = mem_printf("%s%s", r->parent, x->d_name);
            r->has_exact_times = guard_works_at(r->parent, x->d_name);
        }
    }
    closedir(list);
}

struct index_row *relocate_find_row(const struct relocate_setup *from)
{
    struct index_row *row =
        sharing_find_own(from->core, from->group, from->name, from->path);

    return row != NULL ? row
                       : sharing_find_behind(from->core, from->group,
                                             from->name, from->path);
}

/* Refuse while a share of the old path is running, since that share would store
 * its row there. */
int relocate_move(const struct relocate_setup *from, const char *to,
                  bool has_exact_times)
{
    struct core *c = from->core;
    struct index_row *row = relocate_find_row(from);
    const char *slash = strrchr(to, '/');
    const struct sharecmd *s;
    struct copy_location at;
    size_t cursor = 0;
    char *directory;
    bool is_moved;

    while ((s = map_next(c->shares, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(s->path, from->path) == 0) {
            return P2P_EBUSY;
        }
    }
    if (strcmp(to, from->path) == 0) { /* the folder is back at its old path */
        return P2P_EBUSY;
    }
    directory = mem_strndup(to, slash > to ? (size_t)(slash - to) : 1);
    if (row != NULL && row->state == INDEX_INCOMPLETE &&
        strcmp(directory, row->directory) != 0 &&
        item_base_has_plan(profile_db(c->profile), row)) {
        free(directory);
        return P2P_ENOENT; /* its staging and trash are in the old directory */
    }
    sharing_put_alias(c, from->group, to, from->name);
    if (row != NULL) {
        sharing_move_notes(c, row, to);
    }
    at = (struct copy_location){.directory = directory,
                                .name = slash + 1,
                                .has_exact_times = has_exact_times};
    is_moved = row == NULL || local_copies_move(c, row, &at);
    free(directory);
    return is_moved ? 0 : row->transfer != NULL ? P2P_EBUSY : P2P_ENOENT;
}

static void on_searched(void *job)
{
    struct relocate *r = job;
    const struct relocate_setup *s = &r->setup;

    if (s->on_done != NULL && (r->found == NULL || s->core->is_stopping)) {
        s->on_done(s->arg, P2P_ENOENT, NULL);
    } else if (s->on_done != NULL) {
        if (transfer_read_first(s->core, relocate_find_row(s), on_searched,
                                r)) {
            return;
        }
        s->on_done(s->arg, relocate_move(s, r->found, r->has_exact_times),
                   r->found);
    }
    relocate_free(r);
}

struct relocate *relocate_start(const struct relocate_setup *setup)
{
    struct relocate *r = mem_calloc(1, sizeof *r);

    r->setup = *setup;
    r->setup.path = r->path = mem_strdup(setup->path);
    r->parent =
        mem_strndup(r->path, (size_t)(strrchr(r->path, '/') - r->path) + 1);
    disk_submit(setup->core->port, &(struct disk_job){.work = search,
                                                      .done = on_searched,
                                                      .drop = relocate_free,
                                                      .arg = r,
                                                      .class = DISK_NORMAL});
    return r;
}

void relocate_cancel(struct relocate *r)
{
    if (r != NULL) {
        r->setup.on_done = NULL;
    }
}

const struct index_row *relocate_find_renamed(struct watches *all,
                                              const char *group,
                                              const char *path, uint64_t id)
{
    const size_t parent = (size_t)(strrchr(path, '/') - path) + 1;
    const struct item_watch *w;
    size_t cursor = 0;

    if (id == 0 || exclusion_is_temporary(path + parent)) {
        return NULL;
    }
    while ((w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        if (w->top_id == id && w->is_directory &&
            strcmp(w->group, group) == 0 && strcmp(w->path, path) != 0 &&
            strncmp(w->path, path, parent) == 0 &&
            strchr(w->path + parent, '/') == NULL) {
            const struct index_row *row =
                relocate_find_row(&(struct relocate_setup){.core = w->core,
                                                           .group = group,
                                                           .name = name_of(w),
                                                           .path = w->path});

            if (row != NULL) {
                treewatch_scan(w->tree, NULL, 0);
                return row;
            }
        }
    }
    return NULL;
}
