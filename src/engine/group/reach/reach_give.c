/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach_give.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach_parts.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/server/server.h"
#include "net/loop.h"
#include "net/punch.h"
#include "net/relay.h"
#include "trust/card.h"
#include "util/log.h"
#include "util/mem.h"

/* Each connection that comes of it goes to the server; who asked uses one. */
struct reach_visit {
    LIST_ENTRY(reach_visit) next;
    struct reach *reach;
    char user_id[CARD_ID_SIZE];
    struct opening opening;
    struct punch *punch;
    struct dial *dial;
    struct timer *limit;
};

static void end_visit(void *arg)
{
    struct reach_visit *v = arg;

    LIST_REMOVE(v, next);
    punch_free(v->punch);
    dial_cancel(v->dial);
    timer_free(v->limit);
    free(v);
}

void reach_end_visits(struct reach *r)
{
    struct reach_visit *v = LIST_FIRST(&r->visits), *next;

    for (; v != NULL; v = next) {
        next = LIST_NEXT(v, next);
        end_visit(v);
    }
}

static void on_punched(void *arg, int fd)
{
    struct reach_visit *v = arg;

    if (fd >= 0) {
        server_take(v->reach->core->server, fd, false);
    }
}

static void on_dialled(void *arg, int fd, const char *why)
{
    struct reach_visit *v = arg;

    v->dial = NULL;
    if (fd < 0) {
        log_trace("reach", "%s", why);
        return;
    }
    (void)opening_send(fd, &v->opening); /* else TLS fails */
    server_take(v->reach->core->server, fd, true);
}

static bool has_room(const struct reach *r, const char *user_id)
{
    const struct reach_visit *v;
    unsigned all = 0, own = 0;

    LIST_FOREACH(v, &r->visits, next)
    {
        all++;
        own += strcmp(v->user_id, user_id) == 0;
    }
    return all < REACH_VISITS && own < REACH_VISITS_OF_USER;
}

static bool is_proven(struct reach *r, const struct card *who,
                      const char *ticket, json_t *params)
{
    char id[ENDPOINT_ID], shown[OPENING_TOKEN], right[OPENING_TOKEN];

    endpoint_id(r->core->peer_id, id);
    return opening_token(reach_json_text(params, "proof"), shown) &&
           reach_prove(r, who, ticket, id, right) &&
           opening_is_same(shown, right);
}

static struct reach_visit *begin_visit(struct reach *r, struct group *g,
                                       json_t *params)
{
    const struct card *who =
        reach_member(g, reach_json_text(params, "user_id"));
    struct opening o = {.kind = OPENING_GIVE};
    struct reach_visit *v;

    if (who == NULL ||
        !opening_token(reach_json_text(params, "ticket"), o.ticket) ||
        !is_proven(r, who, o.ticket, params)) {
        group_doubt(g);
        return NULL;
    }
    if (!has_room(r, who->id) || !reach_use_ticket(r, o.ticket)) {
        return NULL;
    }
    v = mem_calloc(1, sizeof *v);
    v->reach = r;
    v->opening = o;
    memcpy(v->user_id, who->id, sizeof v->user_id);
    v->limit = timer_new(r->core->loop, end_visit, v);
    timer_start(v->limit, REACH_VISIT_MS);
    LIST_INSERT_HEAD(&r->visits, v, next);
    return v;
}

void reach_give(struct reach *r, enum reach_way way, struct group *g,
                json_t *params)
{
    const char *tracker = reach_json_text(params, "said_by");
    struct reach_visit *v = begin_visit(r, g, params);

    log_trace("reach", "a wish is %s", v != NULL ? "followed" : "ignored");
    if (v == NULL) {
        return;
    }
    if (way == REACH_RELAY) {
        v->dial =
            reach_dial_relay(r, g, tracker, params, &v->opening, on_dialled, v);
        return;
    }
    if (reach_name_at(r, tracker) != NULL) {
        return;
    }
    v->punch = reach_punch(r, reach_member(g, v->user_id), params,
                           &(struct punch_setup){.tracker = tracker,
                                                 .knock = v->opening,
                                                 .cb = on_punched,
                                                 .arg = v});
}

void reach_expect(struct reach *r, const struct group *g, json_t *params)
{
    const struct card *asker =
        reach_member(g, reach_json_text(params, "user_id"));
    const struct card *giver =
        reach_member(g, reach_json_text(params, "giver"));
    struct relay_ticket t = {.ticket = ""};

    if (asker != NULL && giver != NULL &&
        opening_token(reach_json_text(params, "ticket"), t.ticket) &&
        reach_prove(r, asker, t.ticket, "ask", t.proofs[0]) &&
        reach_prove(r, giver, t.ticket, "give", t.proofs[1])) {
        (void)snprintf(t.group, sizeof t.group, "%s", group_id(g));
        memcpy(t.asker, asker->id, sizeof t.asker);
        memcpy(t.giver, giver->id, sizeof t.giver);
        relay_expect(r->relay, &t);
    }
}

static bool are_members(void *core, const struct relay_ticket *t)
{
    const struct group *g = group_find_id(core, t->group);

    return reach_member(g, t->asker) != NULL &&
           reach_member(g, t->giver) != NULL;
}

void reach_follow_members(struct reach *r)
{
    if (r != NULL) {
        relay_keep_only(r->relay, are_members, r->core);
    }
}
