/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/lan_dht.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/session/redial.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/core/state/trackernews.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/membernames.h"
#include "net/loop.h"
#include "tunnel/tunnel.h"
#include "util/clock.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    HEAD_START_MS = 12000, /* of a call: a look-up, and the other's next poll */
    BREAK_MS = 2000,       /* in which a lost tracker is often back */
    NOTICE_MS = 20000,     /* until idle members miss a tracker, and call */
    RETURN_MS = 5000,      /* until our own tracker has published its name */
    HURRIES = 12,          /* calls ahead of their time; then one in */
    HURRY_EVERY_S = 7200,
};

static const struct redial_pace pace = {
    .min_ms = 5000, .max_ms = 3600000, .share = 1};

/* A member's name is never shown or resolved, so it is the whole secret. */
static const uint8_t no_pin[TUNNEL_HALF_PIN];

struct dht_callee {
    struct lan_dht *owner;
    char key[PUBKEY_SIZE];
    struct redial redial;
    struct tunnel_call *call; /* or NULL */
    int64_t called_ms;
    int64_t talk_ms; /* when the talk with it began; 0: there is none */
    bool is_hurried;
    bool is_listed; /* by the last review */
};

struct dht_group {
    bool had_tracker;  /* since the start, or waking */
    bool is_absent;    /* its tracker, */
    int64_t lost_ms;   /* since then */
    bool is_calling;   /* somebody for the first time, */
    bool is_redialing; /* or again */
    int64_t return_ms; /* from then on members are told of it; 0: not due */
};

struct lan_dht {
    struct lan *lan;
    lan_dht_stream_cb *take_stream;
    struct map *groups;  /* id -> struct dht_group */
    struct map *callees; /* "KEY NAME" -> struct dht_callee */
    struct tunnel_publication *publication;
    char published[TUNNEL_NAME_SIZE];
    struct ratelimit hurries;
    struct timer *next;
    int64_t next_ms; /* of the next review that the clock asks for */
};

static int64_t now_of(const struct lan_dht *d)
{
    return loop_now_ms(d->lan->core->loop);
}

/* If so, a review follows at that time. */
static bool waits_until(struct lan_dht *d, int64_t ms)
{
    if (ms <= now_of(d)) {
        return false;
    }
    d->next_ms = MIN(d->next_ms, ms);
    return true;
}

static struct tunnel *tunnel_for(const struct lan_dht *d, const struct group *g)
{
    return session_dht_use_tunnel(d->lan->core->session, group_pin(g));
}

/* ---- Being called ---- */

static void on_published(void *arg)
{
    const struct lan_dht *d = arg;
    const struct tunnel_state *state = tunnel_state(d->publication);

    log_trace("lan", "our name in the DHT: %s, at %u nodes",
              tunnel_failure_word(state->failure), state->stored);
}

static void on_stream(void *arg, int fd, const char *address)
{
    const struct lan_dht *d = arg;

    d->take_stream(d->lan, fd, address, NULL);
}

static void withdraw(struct lan_dht *d)
{
    if (d->publication != NULL) {
        log_info("lan", "no longer waiting for members in the DHT");
    }
    tunnel_withdraw(d->publication);
    d->publication = NULL;
}

static void publish(struct lan_dht *d, struct group *g)
{
    static const struct tunnel_listener listener = {
        .on_state = on_published, .on_stream = on_stream, .is_slow = true};
    char name[TUNNEL_NAME_SIZE];

    membernames_own(d->lan->core, name);
    if (d->publication != NULL && strcmp(name, d->published) == 0) {
        return;
    }
    if (group_note(g, "dht", "told") == NULL) {
        group_set_note(g, "dht", "told", "yes");
        trackernews_tell_dht_name(d->lan->core, group_name(g));
    }
    withdraw(d);
    log_info("lan", "waiting for members in the DHT");
    memcpy(d->published, name, sizeof name);
    d->publication =
        tunnel_publish(tunnel_for(d, g), name, no_pin, &listener, d);
}

/* ---- Calling one computer ---- */

static void callee_free(void *callee)
{
    struct dht_callee *t = callee;

    tunnel_cancel(t->call);
    free(t);
}

static struct dht_callee *callee_of(struct lan_dht *d,
                                    const struct membername *m)
{
    char *id = mem_printf("%s %s", m->who->key, m->name);
    struct dht_callee *t = map_get_text(d->callees, id);

    if (t == NULL) {
        t = mem_calloc(1, sizeof *t);
        t->owner = d;
        memcpy(t->key, m->who->key, sizeof t->key);
        map_put_text(d->callees, id, t);
    }
    free(id);
    t->is_listed = true;
    return t;
}

static unsigned count_other_failing(const struct dht_callee *own)
{
    const struct dht_callee *t;
    size_t cursor = 0;
    unsigned count = 0;

    while ((t = map_next(own->owner->callees, &cursor, NULL, NULL)) != NULL) {
        count += t != own && t->redial.has_failed && t->talk_ms == 0;
    }
    return count;
}

/* A rest follows every call, since the other may yet refuse the talk. */
static void on_called(void *arg, const struct tunnel_result *result)
{
    struct dht_callee *t = arg;
    struct lan *l = t->owner->lan;

    log_trace("lan", "calling a member's name: %s",
              tunnel_failure_word(result->failure));
    t->call = NULL;
    redial_rest(&t->redial, &pace, count_other_failing(t), now_of(t->owner));
    if (result->failure == TUNNEL_OK) {
        t->owner->take_stream(l, result->fd, result->address, t->key);
    } else {
        (void)redial_count(&t->redial, result);
    }
    timer_start(l->review, 0);
}

/* Most members who are off have left an old record, which is not tried. */
static void call_if_due(struct dht_callee *t, const struct group *g,
                        const char *name)
{
    static const struct tunnel_caller caller = {.on_done = on_called};
    struct lan_dht *d = t->owner;
    const int64_t wall = clock_wall();
    const int64_t tried = redial_newer_than(&t->redial, wall);

    if (t->call != NULL ||
        (waits_until(d, t->redial.rest_until_ms) &&
         !(t->is_hurried && ratelimit_take(&d->hurries, 1, now_of(d))))) {
        return;
    }
    t->called_ms = now_of(d);
    t->call = tunnel_call(tunnel_for(d, g), name, no_pin,
                          MAX(tried, wall - TUNNEL_FRESH_S), &caller, t);
}

/* By any route. Before its greeting, a stream may be any of his computers. */
static struct lan_line *find_talk(const struct lan *l,
                                  const struct membername *m)
{
    struct lan_line *k, *greeting = NULL;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (strcmp(k->key, m->who->key) != 0) {
            continue;
        }
        if (k->neighbour == NULL) {
            greeting = k->is_over_udp ? k : greeting;
        } else if (strcmp(lanmsg_text(k->computer, "computer"), m->computer) ==
                   0) {
            return k;
        }
    }
    return greeting;
}

/* `k` is the talk with it, or NULL. One that has lasted ends its failures. */
static void follow_talk(struct dht_callee *t, const struct lan_line *k)
{
    if (t->talk_ms != 0 && now_of(t->owner) - t->talk_ms >= LAN_LASTING_MS) {
        t->redial = (struct redial){0};
    }
    t->talk_ms = k != NULL && k->neighbour != NULL ? k->begun_ms : 0;
    if (t->talk_ms != 0) {
        tunnel_cancel(t->call);
        t->call = NULL;
    }
}

/* ---- One group ---- */

static struct dht_group *state_of(struct lan_dht *d, const struct group *g)
{
    struct dht_group *s = map_get_text(d->groups, group_id(g));

    if (s == NULL) {
        s = mem_calloc(1, sizeof *s);
        map_put_text(d->groups, group_id(g), s);
    }
    return s;
}

static void follow_tracker(const struct lan_dht *d, const struct group *g,
                           struct dht_group *s)
{
    if (route_is_open(d->lan->core, group_name(g))) {
        s->had_tracker = true;
        s->is_absent = false;
    } else if (!s->is_absent &&
               !route_is_connecting(d->lan->core, group_name(g))) {
        s->is_absent = true;
        s->lost_ms = now_of(d);
    }
}

/* A call keeps later names waiting, but only a talk takes a hub's place. */
static void call_members(struct lan_dht *d, const struct group *g,
                         struct dht_group *s, const struct membername *names,
                         size_t count)
{
    unsigned talks = 0, calls = 0;

    for (size_t i = 0; i < count; i++) {
        struct dht_callee *t = callee_of(d, &names[i]);
        struct lan_line *k = find_talk(d->lan, &names[i]);

        follow_talk(t, k);
        if (k != NULL) {
            k->is_wanted |= s->is_absent && talks < LAN_HUBS;
            talks++;
            s->is_calling |= k->neighbour == NULL ||
                             (!neighbour_is_synced(k->neighbour, g) &&
                              waits_until(d, k->begun_ms + LAN_LASTING_MS));
            continue;
        }
        if (talks + calls < LAN_HUBS &&
            (s->is_absent || !t->redial.has_failed)) {
            call_if_due(t, g, names[i].name);
        }
        if (t->call != NULL) {
            calls += waits_until(d, t->called_ms + HEAD_START_MS);
            s->is_calling |= !t->redial.has_failed;
            s->is_redialing |= t->redial.has_failed;
        }
    }
}

/* Returns whether this computer has to be published for it. */
static bool review_group(struct lan_dht *d, const struct group *g)
{
    struct dht_group *s = state_of(d, g);
    struct membername names[TUNNEL_GROUP_NAMES];
    size_t count;

    follow_tracker(d, g, s);
    s->is_calling = s->is_redialing = false;
    if (d->lan->router.port != 0) {
        s->return_ms = 0; /* an open router needs no DHT */
    }
    if (s->is_absent && s->had_tracker &&
        waits_until(d, s->lost_ms + BREAK_MS)) {
        s->is_calling = membernames_count(d->lan->core, g) > 0;
        return false;
    }
    if (!s->is_absent && (s->return_ms == 0 || waits_until(d, s->return_ms))) {
        return false;
    }
    count = membernames_list(d->lan->core, g, names);
    call_members(d, g, s, names, count);
    if (!s->is_absent && !s->is_calling) {
        s->return_ms = 0;
    }
    return s->is_absent && count > 0;
}

/* ---- All groups ---- */

static void drop_unlisted(struct lan_dht *d)
{
    struct dht_callee *t;
    const void *id;
    size_t cursor = 0, size;

    while ((t = map_next(d->callees, &cursor, &id, &size)) != NULL) {
        if (t->is_listed) {
            t->is_listed = t->is_hurried = false;
        } else {
            callee_free(map_remove(d->callees, id, size));
        }
    }
}

void lan_dht_review(struct lan_dht *d)
{
    struct group *g, *absent = NULL;
    size_t cursor = 0;

    d->next_ms = INT64_MAX;
    timer_stop(d->next);
    while ((g = map_next(d->lan->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (review_group(d, g)) {
            absent = g;
        }
    }
    drop_unlisted(d);
    if (absent != NULL) {
        publish(d, absent);
    } else {
        withdraw(d);
    }
    if (d->next_ms != INT64_MAX) {
        timer_start(d->next, d->next_ms - now_of(d));
    }
}

void lan_dht_tell_return(struct lan_dht *d, const struct group *g)
{
    if (membernames_count(d->lan->core, g) > 0) {
        state_of(d, g)->return_ms = now_of(d) + RETURN_MS;
        timer_start(d->lan->review, 0);
    }
}

void lan_dht_hurry(struct lan_dht *d, const char *key)
{
    struct dht_callee *t;
    size_t cursor = 0;

    while ((t = map_next(d->callees, &cursor, NULL, NULL)) != NULL) {
        t->is_hurried |= key == NULL || strcmp(t->key, key) == 0;
    }
    timer_start(d->lan->review, 0);
}

/* Until a review has found the tracker absent, the calls are yet to begin. */
bool lan_dht_is_calling(const struct lan_dht *d, const struct group *g)
{
    const struct dht_group *s = map_get_text(d->groups, group_id(g));

    return !route_is_open(d->lan->core, group_name(g)) &&
           (s == NULL || !s->is_absent || s->is_calling) &&
           membernames_count(d->lan->core, g) > 0;
}

/* One of the names is that of the tracker's own computer. */
bool lan_dht_expects_members(const struct lan_dht *d, const struct group *g)
{
    const struct dht_group *s = map_get_text(d->groups, group_id(g));

    if (s == NULL || !s->is_absent) {
        return false;
    }
    if (s->is_calling || s->is_redialing) {
        return now_of(d) - s->lost_ms < TUNNEL_CALL_SEARCH_MS;
    }
    return s->had_tracker && now_of(d) - s->lost_ms < NOTICE_MS &&
           membernames_count(d->lan->core, g) > 1;
}

static void on_next(void *arg)
{
    const struct lan_dht *d = arg;

    timer_start(d->lan->review, 0);
}

struct lan_dht *lan_dht_new(struct lan *l, lan_dht_stream_cb *take_stream)
{
    struct lan_dht *d = mem_calloc(1, sizeof *d);

    d->lan = l;
    d->take_stream = take_stream;
    d->groups = map_new();
    d->callees = map_new();
    d->next = timer_new(l->core->loop, on_next, d);
    ratelimit_init(&d->hurries, 1.0 / HURRY_EVERY_S, HURRIES, now_of(d));
    return d;
}

void lan_dht_free(struct lan_dht *d)
{
    withdraw(d);
    map_free(d->callees, callee_free);
    map_free(d->groups, free);
    timer_free(d->next);
    free(d);
}
