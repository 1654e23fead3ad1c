/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_job.h"

#include <string.h>

#include "engine/core/state/copylock.h"
#include "engine/core/state/core.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/placement/job_mark.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "trust/listing.h"

bool follow_job_is_foreign(const struct follow_rule *r,
                           const struct index_row *row)
{
    const struct job_copy copy = {r->terms.key, row->by, row->directory,
                                  row->file_name};

    if (r->terms.is_once || row->is_original ||
        strcmp(row->directory, r->terms.directory) == 0) {
        return false;
    }
    return job_mark_is_for_other(profile_db(r->all->core->profile), copy,
                                 r->terms.directory);
}

/* Demotion pauses an unfinished copy, which would fail a running job or `get`.
 */
static bool is_in_use(const struct follows *all, const struct index_row *row)
{
    const struct follow_rule *r;

    TAILQ_FOREACH(r, &all->rules, link)
    {
        if (r->terms.is_confined &&
            mounts_is_below(row->directory, r->terms.directory) &&
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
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
