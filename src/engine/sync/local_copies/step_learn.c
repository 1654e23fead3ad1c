/* SPDX-License-Identifier: MIT */
/* The steps that bring facts, or wait for them. They change no copy. */
#include "config.h"

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/item_facts.h"
#include "engine/sync/local_copies/lock_table.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/plan_step.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_path.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/step.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/path_check/path_query.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "net/loop.h"
#include "wire/manifest.h"

enum step_end step_wait_for(struct open_request *o, enum obstacle obstacle)
{
    o->attempt->entry.obstacle = obstacle;
    return STEP_RETURNED;
}

enum step_end step_yield(struct open_request *o)
{
    item_queue_continue(&o->attempt->entry);
    return STEP_RETURNED;
}

enum step_end step_learn_wait(const struct running_step *s)
{
    struct open_request *o = s->request;

    if (s->plan->obstacle == OBSTACLE_LOCKED) { /* this tells the command */
        (void)copylocks_may_write(o->all->locks, s->row->copy,
                                  COPYLOCK_FILES | COPYLOCK_RECORD, o->request);
    }
    if (s->plan->voids_verdict) {
        o->attempt->look = (struct path_finding){0};
    }
    return step_wait_for(o, s->plan->obstacle);
}

enum step_end step_learn_open(const struct running_step *s)
{
    struct core *c = s->request->all->core;

    if (transfer_must_wait(c, s->row)) {
        return step_wait_for(s->request, OBSTACLE_OPENING);
    }
    if (transfer_of(c, s->row) == NULL &&
        !request_queue_note_unreadable(s->request, &s->plan->copy->key)) {
        return step_wait_for(s->request, OBSTACLE_IN_PROGRESS);
    }
    return STEP_DONE;
}

static void on_queried(void *attempt)
{
    struct open_request *o = request_attempt_resume(attempt);

    if (o == NULL) {
        return;
    }
    if (o->attempt->has_raw_target) {
        request_path_fix_target(o);
    }
    o->attempt->on_answer(o, NULL);
}

enum step_end step_learn_queries(const struct running_step *s)
{
    struct open_request *o = s->request;

    path_queries_answer(&o->attempt->queries, o->all->core, on_queried,
                        request_attempt_await(o, false));
    return STEP_RETURNED;
}

static void on_looked(void *attempt, enum path_verdict verdict, const char *why)
{
    struct open_request *o = request_attempt_resume(attempt);
    const struct index_row *row;

    (void)why;
    if (o == NULL) {
        return;
    }
    row = index_find(o->all->core->index, &o->attempt->look.row);
    o->attempt->look.place = verdict;
    o->attempt->look.was_away = row != NULL && row->is_away;
    o->attempt->on_answer(o, NULL);
}

enum step_end step_learn_path(const struct running_step *s)
{
    struct open_request *o = s->request;

    o->attempt->look.row = s->row->key;
    path_queries_clear(&o->attempt->queries);
    path_look_if(o->all->core, s->row, s->plan->looks_inside, on_looked,
                 request_attempt_await(o, false));
    return STEP_RETURNED;
}

enum step_end step_learn_path_again(const struct running_step *s)
{
    struct open_request *o = s->request;

    o->attempt->absences++;
    o->attempt->look = (struct path_finding){0};
    return step_yield(o);
}

enum step_end step_learn_destination(const struct running_step *s)
{
    (void)destination_is_fresh(s->request->destination,
                               item_facts_checked_since_ms(s->request));
    return step_wait_for(s->request, OBSTACLE_UNCHECKED_DESTINATION);
}

static void on_group(void *attempt, int code, const char *text, struct group *g)
{
    struct open_request *o = request_attempt_resume(attempt);

    if (o != NULL && code != 0) {
        request_attempt_fail(o, code, text);
    } else if (o != NULL) {
        o->attempt->on_answer(o, g);
    }
}

enum step_end step_learn_group(const struct running_step *s)
{
    struct open_request *o = s->request;

    group_need(o->all->core, o->group, on_group,
               request_attempt_await(o, true));
    return STEP_RETURNED;
}

static void on_manifest(void *attempt, int code, const char *text,
                        struct manifest *m)
{
    struct request_attempt *a = attempt;

    a->manifest = m;
    on_group(a, code, text, NULL);
}

enum step_end step_learn_manifest(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    struct core *c = o->all->core;

    if (s->row != NULL) {
        if (transfer_must_wait(c, s->row)) {
            return step_wait_for(o, OBSTACLE_OPENING);
        }
        a->manifest = transfer_read_manifest(c, s->row);
    }
    if (a->manifest != NULL) {
        return STEP_DONE;
    }
    inquiry_add(c, &a->listing, on_manifest, request_attempt_await(o, true));
    item_queues_run_soon(&o->all->items);
    return STEP_RETURNED;
}

/* If the manifest names no base version, the item was shared anew, and goes to
 * the script's own directory. So today's dump does not replace yesterday's. */
static void on_lineage(void *attempt, int code, const char *text,
                       struct manifest *m)
{
    struct request_attempt *a = attempt;
    struct open_request *o = a->owner;

    if (o != NULL && code == 0) {
        o->is_anew = !m->has_base;
    }
    if (o != NULL && code == 0 && o->is_anew) {
        request_queue_set_destination(o, o->anew_directory, NULL);
        o->target = TARGET_ANYWHERE;
    }
    on_manifest(a, code, text, m);
}

enum step_end step_learn_lineage(const struct running_step *s)
{
    struct open_request *o = s->request;

    inquiry_start(o->all->core, &o->attempt->listing, on_lineage,
                  request_attempt_await(o, true));
    return STEP_RETURNED;
}
