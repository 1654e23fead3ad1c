/* SPDX-License-Identifier: MIT */
/* The steps that settle which version and path a request means. They change no
 * copy. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "engine/local/index/indexrow.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_path.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/step.h"
#include "engine/sync/local_copies/step_admit.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum step_end step_settle_version(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    const struct index_row *row = s->row;

    if (!s->plan->copy->has_wanted_version || !a->is_listed) {
        if (!transfer_row_listing(o->all->core, row, &a->listing)) {
            return request_queue_note_unreadable(o, &row->key)
                       ? STEP_DONE
                       : step_wait_for(o, OBSTACLE_IN_PROGRESS);
        }
        (void)snprintf(a->publisher, sizeof a->publisher, "%s", row->publisher);
        mem_set_string(&o->group, row->group);
        request_store_bind(o, &a->listing);
        manifest_free(a->manifest);
        a->manifest = NULL;
        a->is_listed = true;
    }
    if (a->manifest == NULL && row->transfer != NULL) {
        a->manifest = manifest_ref(transfer_manifest(row->transfer));
    }
    return STEP_DONE;
}

enum step_end step_settle_path(const struct running_step *s)
{
    struct open_request *o = s->request;

    if (o->target == TARGET_ANYWHERE && !s->plan->copy->is_in_destination) {
        o->target = TARGET_NAMED;
    }
    request_queue_set_destination(o, s->row->directory, s->row->file_name);
    if (o->wait.cause == OBSTACLE_SLOW_TRACKER) {
        (void)request_store_keep(o, NULL); /* it was stored without its path */
    }
    return STEP_DONE;
}

enum step_end step_settle_new_path(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;

    if (o->traits->needs_admission && o->rule.terms == NULL) {
        request_attempt_set_error(o, P2P_ECANCELED, _("canceled"));
        request_attempt_refuse(o);
        return STEP_RETURNED;
    }
    if (o->traits->needs_admission) {
        step_admit(o, s->base);
        return STEP_RETURNED;
    }
    mem_set_string(&a->directory, o->destination->directory);
    free(a->file_name);
    a->file_name = request_path_new_name(o, a->manifest);
    a->turn.has_path = true;
    return STEP_DONE;
}

enum step_end step_settle_name(const struct running_step *s)
{
    struct open_request *o = s->request;

    mem_set_string(&o->file_name, o->attempt->file_name);
    return step_yield(o);
}
