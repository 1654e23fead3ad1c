/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach_ask.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/random.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/group/reach/reach_hub.h"
#include "engine/group/reach/reach_parts.h"
#include "engine/group/reach/reach_self.h"
#include "engine/group/reach/reach_udp.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/server/server.h"
#include "net/address.h"
#include "net/loop.h"
#include "net/punch.h"
#include "trust/card.h"
#include "util/err.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

/* The trackers of a cluster are asked one after the other, until one has a
 * session of the other computer and, for a relay, somebody who relays. Hubs
 * follow.
 */
enum {
    ANSWER_MS = 3000, /* then the next tracker is asked, if there is one */
    RELAY_TRIES = 3,  /* relays that cannot be called, in one ask */
    AVOIDED = 8,
    AVOID_MS = 120000,
};

struct reach_ask {
    struct reach *reach;
    enum reach_way way;
    char *group;
    char key[ENDPOINT_KEY];
    struct opening opening;
    char tracker[ADDRESS_TEXT_MAX]; /* that was asked last */
    size_t asked;                   /* trackers and hubs */
    struct reach_hub hub;           /* if it was one; else its address is "" */
    unsigned relays;
    int code; /* for when no tracker is left */
    char via[CARD_NAME_SIZE];
    struct timer *next;
    struct punch *punch;
    struct dial *dial;
    struct reach_udp *udp;
    reach_done_cb cb;
    void *arg;
};

static void drop_ticket(struct reach_ask *a)
{
    if (a->reach->core->session != NULL) {
        session_forget(a->reach->core->session, a);
    }
    if (a->reach->hubs != NULL) {
        a->reach->hubs->forget(a->reach->hubs_arg, a);
    }
    (void)map_remove_text(a->reach->asks, a->opening.ticket);
}

void reach_cancel(struct reach_ask *a)
{
    if (a == NULL) {
        return;
    }
    drop_ticket(a);
    punch_free(a->punch);
    reach_udp_cancel(a->udp);
    dial_cancel(a->dial);
    timer_free(a->next);
    free(a->group);
    free(a);
}

static void finish(struct reach_ask *a, int fd)
{
    struct reach_outcome *o = reach_outcome(a->reach, a->key);
    int *code = a->way == REACH_MEET ? &o->met : &o->relayed;
    struct reach_ask was = *a;

    log_trace("reach", "%s to peer %.8s: %s",
              a->way == REACH_MEET ? "TCP hole punching" : "relay", a->key,
              fd < 0 ? err_text(fd) : "connected");
    *code = fd < 0 ? fd : 0;
    core_stir(a->reach->core);
    reach_cancel(a);
    was.cb(was.arg, fd, was.way == REACH_RELAY ? was.via : NULL);
}

static void on_punched(void *arg, int fd)
{
    finish(arg, fd);
}

/* An open port is reached from behind any router. Ours may have been opened
 * since its last test, so the other always tries it. */
static void meet(struct reach_ask *a, json_t *told)
{
    struct reach *r = a->reach;
    struct punch_setup s = {.tracker = a->tracker,
                            .knock = a->opening,
                            .door = server_port(r->core->server),
                            .outside = r->outside,
                            .cb = on_punched,
                            .arg = a};

    a->punch = reach_punch(
        r, reach_member(group_find(r->core, a->group), a->key), told, &s);
    if (a->punch == NULL) {
        finish(a, P2P_EAGAIN);
    }
}

void reach_called_back(struct reach *r, int fd, const char *ticket)
{
    struct reach_ask *a = map_get_text(r->asks, ticket);

    if (a != NULL && a->way == REACH_MEET) {
        finish(a, fd);
    } else {
        close(fd);
    }
}

static void on_relay(void *arg, int fd, const char *why)
{
    struct reach_ask *a = arg;

    (void)why;
    a->dial = NULL;
    if (fd >= 0) {
        (void)opening_send(fd, &a->opening); /* else TLS fails */
        finish(a, fd);
    } else if (++a->relays == RELAY_TRIES) {
        finish(a, P2P_ECONNECT);
    } else {
        a->asked = 0;
        timer_start(a->next, 0);
    }
}

static void call_relay(struct reach_ask *a, json_t *told)
{
    struct reach *r = a->reach;
    const struct group *g = group_find(r->core, a->group);
    const struct card *member = reach_member(
        g, reach_json_text(json_object_get(told, "peer"), "user_id"));
    struct reach_outcome *o = reach_outcome(r, a->key);

    json_array_insert_new(o->relays, 0,
                          json_string(member != NULL ? member->id : ""));
    json_array_remove(o->relays, AVOIDED);
    o->relayed_ms = loop_now_ms(r->core->loop);
    (void)snprintf(a->via, sizeof a->via, "%s",
                   member != NULL ? member->name : "");
    a->dial =
        reach_dial_relay(r, g, a->tracker, told, &a->opening, on_relay, a);
    if (a->dial == NULL) {
        on_relay(a, P2P_ECONNECT, NULL);
    }
}

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    struct reach_ask *a = arg;
    json_t *told = a->hub.address[0] != '\0' ? reach_told_by(&a->hub)
                                             : json_incref(result);

    (void)text;
    timer_stop(a->next);
    if (code != 0) {
        a->code = code == P2P_ENOTSUP && a->way == REACH_RELAY ? code : a->code;
        timer_start(a->next, 0);
    } else if (a->way == REACH_MEET) {
        meet(a, told);
    } else {
        call_relay(a, told);
    }
    json_decref(told);
}

/* With a new ticket. NULL when it is no member's computer. The id is the
 * tracker's word, which must not get the proof of "key" that way. */
static json_t *pack_wish(struct reach_ask *a, const char *group_name)
{
    struct reach *r = a->reach;
    const struct card *other =
        reach_member(group_find(r->core, a->group), a->key);
    const char *slash = strchr(a->key, '/');
    struct reach_outcome *o = reach_outcome(r, a->key);
    char proof[OPENING_TOKEN];

    drop_ticket(a);
    a->opening.kind = OPENING_ASK;
    random_hex(OPENING_RANDOM, a->opening.ticket);
    (void)map_put_text(r->asks, a->opening.ticket, a);
    if (other == NULL || slash == NULL ||
        strlen(slash + 1) != ENDPOINT_ID - 1 ||
        !reach_prove(r, other, a->opening.ticket, slash + 1, proof)) {
        return NULL;
    }
    if (loop_now_ms(r->core->loop) - o->relayed_ms > AVOID_MS) {
        json_array_clear(o->relays);
    }
    return json_pack(
        "{s:s,s:s,s:s,s:s,s:s,s:o*,s:o*}", "group", group_name, "user_id",
        other->id, "id", slash + 1, "ticket", a->opening.ticket, "proof", proof,
        "avoid", a->way == REACH_RELAY ? json_copy(o->relays) : NULL, "failed",
        o->met != 0 && o->met != P2P_EAGAIN ? json_true() : NULL);
}

/* False when none is left. */
static bool ask_hub(struct reach_ask *a, size_t n, json_t *wish)
{
    const struct reach *r = a->reach;
    const struct group *g = group_find(r->core, a->group);
    bool is_self;

    json_object_set_new(wish, "group_id", json_string(group_id(g)));
    is_self = n == 0 && a->way == REACH_MEET &&
              r->hubs->ask_self(r->hubs_arg, g, wish, &a->hub) == 0;
    if (!is_self &&
        !r->hubs->ask(r->hubs_arg, g, n,
                      a->way == REACH_MEET ? "reach.meet" : "reach.relay", wish,
                      &a->hub, on_answer, a)) {
        return false;
    }
    if (n == 0 && a->way == REACH_RELAY) { /* a hub that still asks says so */
        reach_outcome(a->reach, a->key)->asked[0] = '\0';
    }
    memcpy(a->tracker, a->hub.address, sizeof a->tracker);
    timer_start(a->next, ANSWER_MS);
    if (is_self) {
        on_answer(a, 0, NULL, NULL);
    }
    return true;
}

static void ask_next(void *arg)
{
    struct reach_ask *a = arg;
    struct core *c = a->reach->core;
    struct route route = route_of(c, a->group);
    size_t places[CONTACT_LIST_MAX], n;
    size_t count = reach_trackers(a->reach, route.pin, places);
    json_t *params = pack_wish(a, route.name);

    a->hub.address[0] = '\0';
    if (params == NULL || a->asked >= count) {
        if (params == NULL || a->reach->hubs == NULL ||
            !ask_hub(a, a->asked++ - count, params)) {
            finish(a, a->code);
        }
        json_decref(params);
        return;
    }
    n = places[a->asked++];
    (void)snprintf(a->tracker, sizeof a->tracker, "%s",
                   uplink_far_end(session_uplink(c->session, n)));
    if (a->way == REACH_MEET && reach_name_at(a->reach, a->tracker) != NULL) {
        a->code = P2P_ECONNECT;
        json_decref(params);
        timer_start(a->next, 0);
        return;
    }
    if (a->asked < count) {
        timer_start(a->next, ANSWER_MS);
    }
    session_call_at(c->session, n,
                    a->way == REACH_MEET ? "reach.meet" : "reach.relay", params,
                    on_answer, a);
}

/* It leaves no outcome: the advice for people is about TCP and relays. */
static void on_udp(void *arg, int fd)
{
    struct reach_ask was = *(struct reach_ask *)arg;

    log_trace("reach", "UDP hole punching to peer %.8s: %s", was.key,
              fd < 0 ? err_text(fd) : "connected");
    core_stir(was.reach->core);
    reach_cancel(arg);
    was.cb(was.arg, fd, NULL);
}

static void ask_udp(void *arg)
{
    struct reach_ask *a = arg;

    a->udp = reach_udp_ask(a->reach, group_find(a->reach->core, a->group),
                           a->key, on_udp, a);
    if (a->udp == NULL) {
        on_udp(a, P2P_ENOTSUP);
    }
}

struct reach_ask *reach_ask(struct reach *r, enum reach_way way,
                            const char *group, const char *key,
                            reach_done_cb cb, void *arg)
{
    struct reach_ask *a = mem_calloc(1, sizeof *a);

    a->reach = r;
    a->way = way;
    a->group = mem_strdup(group);
    (void)snprintf(a->key, sizeof a->key, "%s", key);
    a->code = P2P_EAGAIN;
    a->cb = cb;
    a->arg = arg;
    a->next =
        timer_new(r->core->loop, way == REACH_UDP ? ask_udp : ask_next, a);
    timer_start(a->next, 0);
    return a;
}

bool reach_is_hard(const struct reach *r, const char *group,
                   const struct endpoint *p)
{
    struct route route = route_of(r->core, group);

    return p->callable != CALLABLE_OPEN &&
           reach_callable(r, route.pin) != CALLABLE_OPEN &&
           (p->callable == CALLABLE_STRICT ||
            reach_changes_ports(r, route.pin));
}
