/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "job GROUP_KEY BY PATH"   the --into directory that the copy at PATH was
 *                             made for
 */
#include "config.h"

#include "engine/sync/follow/follow_job.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/copylock.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/mem.h"

static char *job_key(const struct follow_rule *r, const char *by,
                     const char *directory, const char *file_name)
{
    return mem_printf("job %s %s %s/%s", r->key, by, directory, file_name);
}

void follow_job_note(const struct follow_item *i, const char *directory,
                     const char *file_name)
{
    const struct follow_rule *r = i->rule;
    char *key = job_key(r, i->by, directory, file_name);

    profiledb_put(profile_db(r->all->core->profile), PROFILEDB_FOLLOWS, key,
                  strlen(key), r->directory, strlen(r->directory));
    free(key);
}

bool follow_job_is_foreign(const struct follow_rule *r,
                           const struct index_row *row)
{
    uint8_t *into = NULL;
    char *key;
    bool is;

    if (r->is_once || row->is_original ||
        strcmp(row->directory, r->directory) == 0) {
        return false;
    }
    key = job_key(r, row->by, row->directory, row->file_name);
    is = profiledb_get(profile_db(r->all->core->profile), PROFILEDB_FOLLOWS,
                       key, strlen(key), &into, NULL) == 0 &&
         strcmp((char *)into, r->directory) != 0;
    free(into);
    free(key);
    return is;
}

/* Demotion pauses an unfinished copy, which would fail a running job or `get`.
 */
static bool is_in_use(const struct follows *all, const struct index_row *row)
{
    const struct follow_rule *r;

    TAILQ_FOREACH(r, &all->rules, link)
    {
        if (r->is_confined && mounts_is_below(row->directory, r->directory) &&
            follow_rule_covers(r, row->group_id, row->by, row->name)) {
            return true;
        }
    }
    return transfer_is_going(row->transfer) ||
           transfer_choice_is_promised(row->transfer) ||
           copylocks_is_wanted(transfer_pool_locks(all->core), row->copy,
                               COPYLOCK_RECORD | COPYLOCK_MAIN);
}

bool follow_job_release(const struct follow_rule *r, const struct listing *l)
{
    struct index_row *row = index_main(r->all->core->index, l, INDEX_DOWNLOAD);

    if (row == NULL || !follow_job_is_foreign(r, row)) {
        return true;
    }
    if (is_in_use(r->all, row)) {
        return false;
    }
    local_copies_demote(r->all->core, row);
    return true;
}
