/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/transfer/reversal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "engine/core/core.h"
#include "engine/group/route.h"
#include "engine/tracker/endpoint.h"
#include "engine/tracker/session.h"
#include "engine/transfer/announce.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/ratelimit.h"

struct reversal_wish {
    STAILQ_ENTRY(reversal_wish) link;
    struct route route;
    char key[2 * 32 + 1 + ENDPOINT_KEY]; /* "HASH USER_ID/ID" */
};

struct reversal {
    struct core *core;
    STAILQ_HEAD(, reversal_wish) asks; /* that wait for their turn */
    struct map *by_key;                /* the same ones */
    struct map *silent; /* key of an endpoint -> second until which it is */
    struct ratelimit sent;
    struct ratelimit calls; /* of others, that we make */
    struct map *callers;    /* user id -> struct ratelimit, the user's share */
    struct timer *timer;
};

static void on_asked(void *arg, int code, const char *text, json_t *result)
{
    (void)arg;
    (void)result;
    if (code != 0) { /* it left, or this tracker never knew it */
        log_trace("reversal", "nobody is asked to call: %s", text);
    }
}

/* To all addresses of the tracker: it may be known to one of them only. */
static void send_ask(struct reversal *r, const struct reversal_wish *a)
{
    const char *user = strchr(a->key, ' ') + 1;
    const char *id = strrchr(a->key, '/') + 1;

    log_trace("reversal", "%s is asked to call", a->key);
    session_call_all(r->core->session, a->route.pin, "swarm.meet",
                     json_pack("{s:s%,s:s%,s:s}", "hash", a->key,
                               (size_t)(user - 1 - a->key), "user_id", user,
                               (size_t)(id - 1 - user), "id", id),
                     on_asked, r);
}

static void on_turn(void *arg)
{
    struct reversal *r = arg;
    int64_t now = loop_now_ms(r->core->loop);
    struct reversal_wish *a;

    while (!STAILQ_EMPTY(&r->asks) && ratelimit_take(&r->sent, 1, now)) {
        a = STAILQ_FIRST(&r->asks);
        STAILQ_REMOVE_HEAD(&r->asks, link);
        (void)map_remove_text(r->by_key, a->key);
        if (r->core->session != NULL) {
            send_ask(r, a);
        }
        free(a);
    }
    if (!STAILQ_EMPTY(&r->asks)) {
        timer_start(r->timer, ratelimit_wait_ms(&r->sent, 1, now));
    }
}

struct reversal *reversal_new(struct core *c)
{
    struct reversal *r = mem_calloc(1, sizeof *r);
    int64_t now = loop_now_ms(c->loop);

    r->core = c;
    STAILQ_INIT(&r->asks);
    r->by_key = map_new();
    r->silent = map_new();
    r->callers = map_new();
    ratelimit_init(&r->sent, REVERSAL_ASKS_PER_MINUTE / 60.0,
                   REVERSAL_ASKS_PER_MINUTE, now);
    ratelimit_init(&r->calls, REVERSAL_CALLS_PER_SECOND, REVERSAL_CALLS_BURST,
                   now);
    r->timer = timer_new(c->loop, on_turn, r);
    return r;
}

void reversal_free(struct reversal *r)
{
    if (r == NULL) {
        return;
    }
    if (r->core->session != NULL) {
        session_forget(r->core->session, r);
    }
    timer_free(r->timer);
    map_free(r->by_key, free);
    map_free(r->silent, NULL);
    map_free(r->callers, free);
    free(r);
}

static void remember_silent(struct reversal *r, const char *key)
{
    int64_t until = loop_now_ms(r->core->loop) + REVERSAL_SILENT_MS;

    if (map_count(r->silent) >= REVERSAL_ASKS) {
        map_free(r->silent, NULL); /* costs a moment for each of them */
        r->silent = map_new();
    }
    (void)map_put_text(r->silent, key, (void *)(uintptr_t)(until / 1000 + 1));
}

bool reversal_is_silent(const struct reversal *r, const char *key)
{
    return (int64_t)(uintptr_t)map_get_text(r->silent, key) * 1000 >
           loop_now_ms(r->core->loop);
}

void reversal_ask(struct reversal *r, const char *group, const uint8_t hash[32],
                  const char *whom)
{
    char hex[2 * 32 + 1], key[sizeof((struct reversal_wish *)NULL)->key];
    struct reversal_wish *a;

    remember_silent(r, whom);
    hex_encode(hash, 32, hex);
    (void)snprintf(key, sizeof key, "%s %s", hex, whom);
    if (map_get_text(r->by_key, key) != NULL ||
        map_count(r->by_key) >= REVERSAL_ASKS) {
        return;
    }
    a = mem_calloc(1, sizeof *a);
    memcpy(a->key, key, sizeof key);
    a->route = route_of(r->core, group);
    STAILQ_INSERT_TAIL(&r->asks, a, link);
    (void)map_put_text(r->by_key, a->key, a);
    if (!timer_is_running(r->timer)) {
        timer_start(r->timer, 0);
    }
}

static struct ratelimit *share_of(struct reversal *r, const char *key,
                                  int64_t now_ms)
{
    size_t length = (size_t)(strrchr(key, '/') - key);
    struct ratelimit *share = map_get(r->callers, key, length);

    if (share == NULL) {
        if (map_count(r->callers) >= REVERSAL_CALLERS) {
            map_free(r->callers, free);
            r->callers = map_new();
        }
        share = mem_alloc(sizeof *share);
        ratelimit_init(share, REVERSAL_SHARE_PER_SECOND, REVERSAL_SHARE_BURST,
                       now_ms);
        (void)map_put(r->callers, key, length, share);
    }
    return share;
}

/* What is plentiful anybody may have; the rest is for those who have not had
 * their share, so that nobody can take it all from the others. */
static bool may_call(struct reversal *r, const char *key)
{
    int64_t now = loop_now_ms(r->core->loop);

    if (!ratelimit_take(share_of(r, key, now), 1, now) &&
        ratelimit_wait_ms(&r->calls, REVERSAL_CALLS_BURST / 2.0, now) > 0) {
        return false;
    }
    return ratelimit_take(&r->calls, 1, now);
}

bool reversal_read(struct reversal *r, json_t *params, uint8_t hash[32],
                   struct endpoint *out)
{
    const char *text = json_string_value(json_object_get(params, "hash"));

    return text != NULL && hex_decode(text, hash, 32) == 0 &&
           announce_read_peer(r->core->announce,
                              json_object_get(params, "peer"), out) &&
           out->count > 0 && may_call(r, out->key);
}
