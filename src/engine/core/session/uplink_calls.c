/* SPDX-License-Identifier: MIT */
/* uplink_calls: ends the calls in an uplink's queue. */
#include "config.h"

#include "engine/core/session/uplink_internal.h"

#include <stdlib.h>
#include <sys/queue.h>

#include "net/loop.h"
#include "util/err.h"
#include "wire/jsonrpc.h"

void uplink_free_call(struct uplink_call *c)
{
    jsonrpc_wipe(c->params);
    json_decref(c->params);
    free(c->method);
    free(c->tied);
    free(c);
}

/* Unlink first: the callback may make calls or free the session's owner. */
void uplink_finish_call(struct uplink *u, struct uplink_call *c, int code,
                        const char *text, json_t *result)
{
    TAILQ_REMOVE(&u->calls, c, link);
    if (c->cb != NULL) {
        c->cb(c->arg, code, text, result);
    }
    uplink_free_call(c);
}

void uplink_arm_deadline(struct uplink *u)
{
    int64_t first = INT64_MAX;
    int64_t now = loop_now_ms(u->loop);
    struct uplink_call *c;

    TAILQ_FOREACH(c, &u->calls, link)
    {
        if (c->deadline_ms < first) {
            first = c->deadline_ms;
        }
    }
    if (first == INT64_MAX) {
        timer_stop(u->deadline);
    } else {
        timer_start(u->deadline, first > now ? first - now : 0);
    }
}

void uplink_forget(struct uplink *u, const void *arg)
{
    struct uplink_call *c;

    TAILQ_FOREACH(c, &u->calls, link)
    {
        if (c->arg == arg) {
            c->cb = NULL;
        }
    }
}

/* Calls that mean one connection end with it. */
void uplink_end_bound_calls(struct uplink *u, const char *why)
{
    struct uplink_call *c, *next;

    for (c = TAILQ_FIRST(&u->calls); c != NULL; c = next) {
        next = TAILQ_NEXT(c, link);
        if (c->bound) {
            uplink_finish_call(u, c, P2P_ECLOSED, why, NULL);
            next = TAILQ_FIRST(&u->calls); /* callbacks may have changed it */
        }
    }
}

void uplink_expire_bound_calls(struct uplink *u)
{
    struct uplink_call *c;

    TAILQ_FOREACH(c, &u->calls, link)
    {
        if (c->bound) {
            c->deadline_ms = loop_now_ms(u->loop);
        }
    }
    uplink_arm_deadline(u);
}

/* Who just asked should not wait longer. Calls that were sent once wait for a
 * tracker that restarts. */
void uplink_fail_calls(struct uplink *u, int code, const char *text)
{
    struct uplink_call *c, *next;

    for (c = TAILQ_FIRST(&u->calls); c != NULL; c = next) {
        next = TAILQ_NEXT(c, link);
        if (!c->internal &&
            (!c->was_sent || code == P2P_EPIN || uplink_is_unheard(u))) {
            uplink_finish_call(u, c, code, text, NULL);
            next = TAILQ_FIRST(&u->calls);
        }
    }
}

void uplink_cancel_calls(struct uplink *u)
{
    struct uplink_call *c;

    while ((c = TAILQ_FIRST(&u->calls)) != NULL) {
        uplink_finish_call(u, c, P2P_ECANCELED, err_text(P2P_ECANCELED), NULL);
    }
}
