/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_loop.h"

#include "engine/core/state/core.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/local_copies/item_facts.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/plan_step.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/step.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "util/log.h"

/* In one turn. A plan needs fewer, unless a stored record contradicts its row.
 */
enum { STEPS_MAX = 32 };

static step_fn *const steps[STEP_KINDS] = {
    [STEP_WAIT] = step_learn_wait,
    [STEP_OPEN] = step_learn_open,
    [STEP_QUERY_PATHS] = step_learn_queries,
    [STEP_CHECK_PATH] = step_learn_path,
    [STEP_CHECK_PATH_AGAIN] = step_learn_path_again,
    [STEP_CHECK_DESTINATION] = step_learn_destination,
    [STEP_FETCH_LINEAGE] = step_learn_lineage,
    [STEP_FETCH_MANIFEST] = step_learn_manifest,
    [STEP_FETCH_GROUP] = step_learn_group,
    [STEP_TAKE_VERSION] = step_settle_version,
    [STEP_TAKE_PATH] = step_settle_path,
    [STEP_CHOOSE_PATH] = step_settle_new_path,
    [STEP_TAKE_CHOSEN_NAME] = step_settle_name,
    [STEP_GIVE_WAY] = step_change_give_way,
    [STEP_DEMOTE] = step_change_demote,
    [STEP_FORGET] = step_change_forget,
    [STEP_JOIN] = step_change_join,
    [STEP_DOWNLOAD] = step_change_download,
    [STEP_DEFER] = step_refuse_defer,
    [STEP_REFUSE] = step_refuse,
};

static struct index_row *row_of(const struct open_request *o,
                                const struct copy_facts *copy)
{
    return copy != NULL ? index_find(o->all->core->index, &copy->key) : NULL;
}

/* The pool closes a copy that nobody has asked for in a while. */
static void keep_open(const struct open_request *o,
                      const struct copy_facts *copy)
{
    if (copy != NULL && copy->is_open && copy->has_verdict) {
        (void)transfer_of(o->all->core, row_of(o, copy));
    }
}

static enum step_end take_step(struct open_request *o,
                               const struct copy_step *plan)
{
    const struct running_step s = {.request = o,
                                   .plan = plan,
                                   .row = row_of(o, plan->copy),
                                   .base = row_of(o, plan->base)};
    struct request_attempt *a = o->attempt;

    log_trace("decide", "request for %s: %s", o->name,
              plan_step_name(plan->kind));
    if (s.row != NULL) { /* a typed name may be spelled differently */
        item_queue_enter(&o->all->items, &a->entry, s.row->name);
    }
    keep_open(o, plan->meant != NULL ? plan->meant : plan->copy);
    a->role = plan->role;
    if (plan->meant != NULL && o->options.keep != KEEP_UNSET) {
        kept_set_choice(profile_db(o->all->core->profile),
                        plan->meant->key.copy, o->options.keep);
    }
    if (plan->checks_manifest && !a->turn.has_valid_manifest &&
        !step_refuse_check_manifest(&s)) {
        return STEP_RETURNED;
    }
    a->turn.has_valid_manifest |= plan->checks_manifest;
    return steps[plan->kind](&s);
}

/* The answer about the group continues the turn that asked for it. Otherwise a
 * plan that needs both the group and a failed opening would never have both. */
static void begin_turn(struct request_turn *turn, const struct group *ready)
{
    turn->group = ready;
    turn->has_valid_manifest = turn->has_path = false;
    if (ready == NULL) {
        turn->unreadable_count = 0;
    }
}

void step_loop_run(struct open_request *o, const struct group *ready)
{
    enum step_end result = STEP_DONE;

    o->attempt->on_answer = step_loop_run;
    o->attempt->entry.obstacle = OBSTACLE_NONE;
    begin_turn(&o->attempt->turn, ready);
    for (int n = 0; n < STEPS_MAX && result == STEP_DONE; n++) {
        struct item_facts facts;
        struct copy_step plan;

        o->attempt->turn.is_planning = true;
        item_facts_gather(o, &facts);
        o->attempt->turn.is_planning = false;
        plan = plan_step(&facts);
        result = take_step(o, &plan);
        item_facts_close(&facts);
    }
    if (result == STEP_DONE) {
        (void)step_wait_for(o, OBSTACLE_IN_PROGRESS);
    }
}
