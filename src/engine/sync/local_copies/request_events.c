/* SPDX-License-Identifier: MIT */
/* request_events: what a change of the groups, lists or disks means for the
 * open requests. */
#include "config.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/obstacle/obstacle.h"
#include "msgq/event.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/text.h"

const struct rule_demand *local_copies_demand(const struct open_request *o)
{
    return &o->rule;
}

void local_copies_cancel(struct open_request *o)
{
    o->rule.terms->budget.is_counted = false;
    o->rule = (struct rule_demand){0};
    if (request_queue_row(o) != NULL) {
        request_store_drop(o);
    }
}

void local_copies_retry(struct core *c)
{
    struct local_copies *all = c->local_copies;
    struct destination *t;
    size_t cursor = 0;

    while ((t = map_next(all->targets.by_directory, &cursor, NULL, NULL)) !=
           NULL) {
        t->looked_ms = -1;
    }
    request_queue_review_held(c);
}

static void end(struct open_request *o, int code, const char *why)
{
    if (o->request == 0) {
        request_queue_tally(o, code, why);
    }
    request_attempt_release(o, code, why);
    request_store_drop(o);
}

static void withdraw(struct open_request *o, bool is_replaced)
{
    if (is_replaced && request_attempt_takes_next(o)) {
        request_attempt_await_next(o);
    } else {
        end(o, P2P_ENOENT, _("it was withdrawn from its group"));
    }
}

/* The first loop finds the downloads that have a row. The second finds those of
 * commands, which usually have none while they start. */
void local_copies_end_requests(struct core *c, const uint8_t hash[32],
                               bool is_replaced)
{
    struct local_copies *all = c->local_copies;
    struct open_request *o, *next = request_store_next(all, hash, NULL);

    while ((o = next) != NULL) {
        next = request_store_next(all, hash, o);
        withdraw(o, is_replaced);
    }
    for (o = TAILQ_FIRST(&all->lists[REQUESTS_STARTING]); o != NULL; o = next) {
        next = TAILQ_NEXT(o, link);
        if (o->attempt != NULL && o->attempt->stage != ATTEMPT_AWAITING_NEXT &&
            memcmp(o->hash, hash, INDEX_HASH) == 0) {
            withdraw(o, is_replaced);
        }
    }
}

void local_copies_group_lost(struct core *c, const char *group)
{
    struct local_copies *all = c->local_copies;

    for (int list = 0; list < REQUEST_LISTS; list++) {
        struct open_request *o, *next = TAILQ_FIRST(&all->lists[list]);

        while (list != REQUESTS_RUNNING && (o = next) != NULL) {
            next = TAILQ_NEXT(o, link);
            if (text_equal(o->group, group)) {
                end(o, P2P_EACCES, _("you are not in its group"));
            }
        }
    }
}

void local_copies_user_changed(struct core *c)
{
    struct local_copies *all = c->local_copies;
    struct open_request *o;
    unsigned count = 0;

    for (int list = 0; list < REQUESTS_ASIDE; list++) {
        TAILQ_FOREACH(o, &all->lists[list], link)
        {
            count += list != REQUESTS_RUNNING && o->is_stored &&
                     o->wait.cause != OBSTACLE_LOGGED_OUT &&
                     !request_attempt_has_group(o);
        }
    }
    if (count > 0) {
        core_notice(c, NOTICE_INFO, NULL, NULL,
                    ngettext("%u download that has not begun waits until you "
                             "log in again",
                             "%u downloads that have not begun wait until you "
                             "log in again",
                             count),
                    count);
    }
    local_copies_retry(c);
}
