/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/rule_state.h"

#include <stdlib.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/obstacle/obstacle.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    RETRY_MS = 2000, /* first retry delay; doubles with each failure */
    RETRY_DOUBLINGS = 10,
};

int64_t rule_state_now_ms(const struct rule_request *q)
{
    return loop_now_ms(q->terms->core->loop);
}

struct rule_request *rule_state_next(const struct local_copies *all,
                                     const struct index_row *row,
                                     const struct rule_request *after)
{
    const struct rule_terms *terms = after != NULL
                                         ? TAILQ_NEXT(after->terms, link)
                                         : TAILQ_FIRST(&all->rules);
    struct rule_request *q = NULL;

    for (; terms != NULL && q == NULL; terms = TAILQ_NEXT(terms, link)) {
        if (rule_terms_cover(terms, row->group_id, row->by, row->name)) {
            q = local_copies_find_request(terms, row->by, row->name);
        }
    }
    return q;
}

void local_copies_notify(struct rule_request *q)
{
    if (!q->is_dirty) {
        q->is_dirty = true;
        TAILQ_INSERT_TAIL(&q->terms->dirty, q, link);
        timer_start(q->terms->wake, 0);
    }
}

void local_copies_clean(struct rule_request *q)
{
    if (q->is_dirty) {
        q->is_dirty = false;
        TAILQ_REMOVE(&q->terms->dirty, q, link);
    }
}

void local_copies_postpone(struct rule_request *q)
{
    q->obstacle = OBSTACLE_IN_PROGRESS;
    q->due_ms = rule_state_now_ms(q) + RULE_SOON_MS;
    q->awaits_turn = false;
}

void rule_state_fail(struct rule_request *q, const char *why)
{
    const unsigned doublings = MIN(q->retry.failures, RETRY_DOUBLINGS);

    q->retry.failures++;
    q->retry.is_stuck |= q->retry.failures > 1;
    q->obstacle = OBSTACLE_FAILED;
    q->due_ms = rule_state_now_ms(q) + (RETRY_MS << doublings);
    mem_set_string(&q->why, why);
    timer_start(q->terms->wake, 0);
}

void rule_state_retry_now(struct rule_request *q)
{
    if (q->obstacle == OBSTACLE_FAILED) {
        q->retry.failures = 0;
        q->due_ms = rule_state_now_ms(q);
        local_copies_notify(q);
    }
}

void local_copies_note_progress(struct rule_request *q)
{
    q->retry.is_stuck = false;
}

void rule_state_cancel_download(struct rule_request *q)
{
    if (q->download != NULL) {
        local_copies_cancel(q->download);
        q->download = NULL;
    }
}
