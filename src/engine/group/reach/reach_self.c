/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach_self.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "crypto/random.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/reach/reach_parts.h"
#include "engine/peers/server/server.h"
#include "net/address.h"
#include "net/loop.h"
#include "net/relay.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

struct reach_test {
    struct reach *reach;
    enum callable callable;
    bool changes_ports;
    bool has_come;
    uint16_t outside;  /* the router's port, when it began */
    uint16_t own_port; /* of the session that asked; 0: it is no TCP */
    int64_t due_ms;
    char ticket[OPENING_TOKEN];
    struct timer *limit;
};

/* People are told the worst that any tracker has found. */
static void conclude(struct reach_test *t, enum callable found)
{
    struct reach *r = t->reach;
    size_t cursor = 0;

    timer_stop(t->limit);
    if (t->callable == found) {
        return;
    }
    log_trace("reach", "this computer is %s", callable_word(found));
    t->callable = found;
    while ((t = map_next(r->tests, &cursor, NULL, NULL)) != NULL) {
        found = t->callable > found ? t->callable : found;
    }
    r->core->callable = found;
    core_post_session(r->core);
    r->on_change(r->core);
}

static void on_limit(void *arg)
{
    struct reach_test *t = arg;

    if (t->ticket[0] == '\0') { /* it was refused */
        t->due_ms = 0;
        t->reach->on_change(t->reach->core);
    } else {
        conclude(t, t->changes_ports ? CALLABLE_STRICT : CALLABLE_CLOSED);
    }
}

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    struct reach_test *t = arg;
    struct sockaddr_storage seen;

    (void)text;
    if (code != 0) {
        t->ticket[0] = '\0';
        timer_start(t->limit,
                    REACH_REFUSED_MS + random_below(REACH_REFUSED_MS));
    } else if (!address_from_text(reach_json_text(result, "address"), &seen)) {
        conclude(t, CALLABLE_UNKNOWN);
    } else if (!t->has_come) {
        t->changes_ports =
            t->own_port != 0 &&
            address_port((struct sockaddr *)&seen) != t->own_port;
        timer_start(t->limit, REACH_TEST_MS);
    }
}

void reach_tested(struct reach *r, const char *ticket)
{
    struct reach_test *t;
    size_t cursor = 0;

    while ((t = map_next(r->tests, &cursor, NULL, NULL)) != NULL) {
        if (opening_is_same(t->ticket, ticket)) {
            t->has_come = true;
            conclude(t, CALLABLE_OPEN);
        }
    }
}

/* At place `n` of the session. A call from nearby would prove nothing. */
static void begin_test(struct reach_test *t, size_t n)
{
    struct core *c = t->reach->core;
    const struct uplink *u = session_uplink(c->session, n);
    struct sockaddr_storage tracker;
    uint16_t port = server_port(c->server);

    session_forget(c->session, t);
    timer_stop(t->limit);
    t->due_ms = loop_now_ms(c->loop) + REACH_RETEST_MS;
    t->has_come = t->changes_ports = false;
    if (!address_from_text(uplink_far_end(u), &tracker) ||
        address_scope((struct sockaddr *)&tracker) != IPSCOPE_FAR) {
        conclude(t, CALLABLE_UNKNOWN);
        return;
    }
    if (tracker.ss_family == AF_INET && t->outside != 0) {
        port = t->outside;
    }
    t->own_port = uplink_own_port(u);
    random_hex(OPENING_RANDOM, t->ticket);
    session_call_at(
        c->session, n, "reach.test",
        json_pack("{s:s,s:i}", "ticket", t->ticket, "port", (int)port),
        on_answer, t);
}

static struct reach_test *test_of(struct reach *r, const char *pin)
{
    struct reach_test *t = map_get_text(r->tests, pin);

    if (t == NULL) {
        t = mem_calloc(1, sizeof *t);
        t->reach = r;
        t->limit = timer_new(r->core->loop, on_limit, t);
        (void)map_put_text(r->tests, pin, t);
    }
    return t;
}

void reach_describe(struct reach *r, const char *pin, json_t *params)
{
    uint16_t outside = (uint16_t)core_json_integer(params, "outside");
    uint64_t share = relay_stats(r->relay).share;
    struct reach_test *t = test_of(r, pin);
    size_t places[CONTACT_LIST_MAX];

    if ((outside != t->outside || loop_now_ms(r->core->loop) >= t->due_ms) &&
        reach_trackers(r, pin, places) > 0) {
        t->outside = outside;
        begin_test(t, places[0]);
    }
    if (t->callable != CALLABLE_UNKNOWN) {
        json_object_set_new(params, "reach",
                            json_string(callable_word(t->callable)));
    }
    if (share > 0) {
        json_object_set_new(params, "relay", json_integer((json_int_t)share));
    }
}

void reach_doubt(struct reach *r)
{
    struct reach_test *t;
    size_t cursor = 0;

    while ((t = map_next(r->tests, &cursor, NULL, NULL)) != NULL) {
        t->due_ms = 0;
    }
}

enum callable reach_callable(const struct reach *r, const char *pin)
{
    const struct reach_test *t = map_get_text(r->tests, pin);

    return t != NULL ? t->callable : CALLABLE_UNKNOWN;
}

bool reach_changes_ports(const struct reach *r, const char *pin)
{
    const struct reach_test *t = map_get_text(r->tests, pin);

    return t != NULL && t->changes_ports;
}

void reach_test_free(void *test)
{
    struct reach_test *t = test;

    if (t->reach->core->session != NULL) {
        session_forget(t->reach->core->session, t);
    }
    timer_free(t->limit);
    free(t);
}
