/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/sharing_select.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/share/additions.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

struct select_job {
    struct sharecmd *sharing;
    void (*then)(struct sharecmd *s, const char *root_pem);
    char *root_pem, *downloads;
    atomic_bool is_canceled;
    struct additions_scan scan;
    struct err err;
};

static void job_free(void *job)
{
    struct select_job *j = job;

    free(j->root_pem);
    free(j->downloads);
    free(j);
}

static void work(void *job)
{
    struct select_job *j = job;

    if (j->err.code == 0 && additions_scan(&j->scan, &j->err) == 0 &&
        map_count(j->scan.paths) == 0) {
        (void)profiledb_flush(j->scan.db, &j->err);
    }
}

/* Fail unless the copy is complete and still has the scanned version. The files
 * that an update brings would look like additions. */
static void check_copy(struct select_job *j, const struct index_row *copy)
{
    if (copy == NULL) {
        (void)err_set(&j->err, P2P_ENOENT,
                      _("no complete version of %s is on this computer"),
                      j->sharing->name);
    } else if (copy->state < INDEX_COMPLETE ||
               memcmp(copy->hash, j->scan.copy.hash, INDEX_HASH) != 0) {
        (void)err_set(
            &j->err, P2P_EAGAIN,
            _("%s is being downloaded; try again when it is complete"),
            copy->name);
    }
}

static void finish(struct select_job *j, struct sharecmd *s)
{
    check_copy(j,
               additions_find_copy(s->core, s->group, s->item_name, s->path));
    if (j->err.code != 0) {
        sharing_end(s, j->err.code, j->err.text);
    } else if (map_count(s->only) > 0) {
        j->then(s, j->root_pem);
    } else if (s->on_empty != NULL) {
        sharing_end(s, s->on_empty(s->arg), NULL);
    } else {
        sharing_end(s, P2P_ENOENT,
                    _("you have added no file that the folder lacks; hidden "
                      "names and edits do not count"));
    }
}

static void on_selected(void *job)
{
    struct select_job *j = job;

    if (sharing_go_on(j->sharing)) {
        finish(j, j->sharing);
    }
    job_free(j);
}

bool sharing_select(struct sharecmd *s, const char *root_pem,
                    void (*then)(struct sharecmd *s, const char *root_pem))
{
    struct core *c = s->core;
    const struct index_row *copy, *own;
    struct select_job *j;

    if (s->only != NULL || s->is_served ||
        !additions_lie_in(s->item_name, profile_user(c->profile), s->path)) {
        return false;
    }
    copy = additions_find_copy(c, s->group, s->item_name, s->path);
    own = sharing_find_own(c, s->group, s->item_name, s->path);
    s->only = map_new();
    s->is_looking = true;
    j = mem_alloc(sizeof *j);
    *j = (struct select_job){s, then, mem_strdup(root_pem),
                             .downloads = sharing_list_downloads(c, s->group)};
    j->scan = (struct additions_scan){.db = profile_db(c->profile),
                                      .cancel = &j->is_canceled,
                                      .downloads = j->downloads,
                                      .paths = s->only};
    if (copy != NULL) {
        j->scan.copy = copy->key;
    }
    if (own != NULL) {
        j->scan.shared = own->key;
    }
    check_copy(j, copy);
    disk_submit(c->port, &(struct disk_job){.work = work,
                                            .done = on_selected,
                                            .drop = job_free,
                                            .arg = j,
                                            .class = DISK_BULK});
    return true;
}
