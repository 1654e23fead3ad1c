/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/relocate.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/place/placerow.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

struct relocate {
    struct relocate_setup setup;
    char *path, *parent; /* the latter ends with a slash */
    char *found;
};

static void relocate_free(void *job)
{
    struct relocate *r = job;

    free(r->path);
    free(r->parent);
    free(r->found);
    free(r);
}

/* A hidden or temporary name means that the folder was put away. */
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
        }
    }
    closedir(list);
}

/* A version that is under way gets its row at the old path. */
static int move_item(const struct relocate *r, struct index_row *row)
{
    struct core *c = r->setup.core;
    const struct sharecmd *s;
    size_t cursor = 0;

    while ((s = map_next(c->shares, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(s->path, r->path) == 0) {
            return P2P_EBUSY;
        }
    }
    if (strcmp(r->found, r->path) == 0) { /* it is back */
        return P2P_EBUSY;
    }
    if (row == NULL && sharing_find_behind(c, r->setup.group, r->setup.name,
                                           r->path) != NULL) {
        return P2P_ENOENT; /* an unfinished update cannot move */
    }
    sharing_put_alias(c, r->setup.group, r->found, r->setup.name);
    return row == NULL ||
                   placerow_move(c, row,
                                 &(struct placerow_files){
                                     .directory = row->directory,
                                     .name = r->found + strlen(r->parent)})
               ? 0
           : row->transfer != NULL ? P2P_EBUSY
                                   : P2P_ENOENT;
}

static void on_searched(void *job)
{
    struct relocate *r = job;
    const struct relocate_setup *s = &r->setup;

    if (s->on_done != NULL && (r->found == NULL || s->core->is_stopping)) {
        s->on_done(s->arg, P2P_ENOENT, NULL);
    } else if (s->on_done != NULL) {
        struct index_row *row =
            sharing_find_own(s->core, s->group, s->name, r->path);

        if (transfer_read_first(s->core, row, on_searched, r)) {
            return;
        }
        s->on_done(s->arg, move_item(r, row), r->found);
    }
    relocate_free(r);
}

struct relocate *relocate_start(const struct relocate_setup *setup)
{
    struct relocate *r = mem_calloc(1, sizeof *r);

    r->setup = *setup;
    r->path = mem_strdup(setup->path);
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
