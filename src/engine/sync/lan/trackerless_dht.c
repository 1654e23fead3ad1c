/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_dht.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/session/dht_redial.h"
#include "engine/core/session/session.h"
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
    /* How long an attempt runs before the next name is dialled: the time for a
     * DHT lookup and for the peer's next poll. */
    HEAD_START_MS = 12000,
    BREAK_MS = 2000,   /* a lost tracker is often back within this time */
    NOTICE_MS = 35000, /* time for idle members to miss the tracker and dial */
    RETURN_MS = 5000,  /* time for our own tracker to publish its name */
    ASK_MS = 120000,   /* limit for all first attempts, if the DHT is silent */
    /* Attempts that may skip the backoff in one burst. After that, one is
     * allowed every HURRY_EVERY_S. */
    HURRIES = 12,
    HURRY_EVERY_S = 3 * 3600,
};

static const struct dht_redial_pace pace = {
    .min_ms = 5000, .max_ms = 3600000, .share = 1};

/* A member's name is never shown or resolved, so it can be the whole secret,
 * and zeros take the place of a tracker's fingerprint. */
static const uint8_t no_pin[TUNNEL_HALF_PIN];

/* The dialling state of one other computer. */
struct dht_callee {
    struct trackerless_dht *owner;
    char key[PUBKEY_SIZE];
    struct dht_redial redial;
    struct tunnel_call *call; /* or NULL */
    int64_t called_ms;
    int64_t talk_ms;         /* when its connection began; 0 if there is none */
    bool is_asked;           /* an attempt has reached the DHT */
    struct ratelimit *hurry; /* bucket for skipping the backoff, or NULL */
    bool is_listed;          /* seen in this review; else it is dropped */
};

/* The state of a group's tracker:
 *
 *   UNKNOWN --> AWAITED --> ABSENT <--> PRESENT <-- RETURNED
 *
 * Phases may be skipped. A tracker on this computer becomes PRESENT by way of
 * RETURNED, and goes through RETURNED again when an outage of the DHT ends.
 */
enum tracker_phase {
    PHASE_UNKNOWN, /* after startup or waking */
    PHASE_AWAITED, /* a command waits for it: dial members once */
    PHASE_ABSENT,  /* offline: dial members, and publish our name */
    PHASE_PRESENT,
    PHASE_RETURNED, /* ours is back: dial members once to tell them */
};

struct dht_group {
    enum tracker_phase phase;
    /* When this phase's dialling starts; it may be in the future. */
    int64_t since_ms;
    bool had_tracker;
    bool was_published; /* at the last review, our own tracker was in the DHT */
    bool has_calls;     /* attempts are under way, or about to begin */
    bool has_unasked;   /* some computers await their first attempt */
};

struct trackerless_dht {
    struct lan *lan;
    trackerless_dht_stream_cb *take_stream;
    struct map *groups;  /* id -> struct dht_group */
    struct map *callees; /* "KEY NAME" -> struct dht_callee */
    struct tunnel_publication *publication;
    char published[TUNNEL_NAME_SIZE];
    struct ratelimit own_hurries, hub_hurries;
    bool is_offline; /* publishing our name has failed */
    int64_t begun_ms;
    struct timer *next;
    int64_t next_ms; /* when the next timed review is due */
};

static int64_t now_of(const struct trackerless_dht *d)
{
    return loop_now_ms(d->lan->core->loop);
}

/* Whether `ms` is in the future. If so, schedules a review for that time. */
static bool waits_until(struct trackerless_dht *d, int64_t ms)
{
    if (ms <= now_of(d)) {
        return false;
    }
    d->next_ms = MIN(d->next_ms, ms);
    return true;
}

static struct tunnel *tunnel_for(const struct trackerless_dht *d,
                                 const struct group *g)
{
    return session_dht_use_tunnel(d->lan->core->session, group_pin(g));
}

static void callee_free(void *callee)
{
    struct dht_callee *t = callee;

    tunnel_cancel(t->call);
    free(t);
}

/* ---- Being called ---- */

/* If publishing works again after a failure, this computer is back online. The
 * others rarely retry, so it resets all backoffs and dials them. */
static void on_published(void *arg)
{
    struct trackerless_dht *d = arg;
    const struct tunnel_state *state = tunnel_state(d->publication);

    log_trace("lan", "our name in the DHT: %s, at %u nodes",
              tunnel_failure_word(state->failure), state->stored);
    if (d->is_offline && state->failure == TUNNEL_OK) {
        map_free(d->callees, callee_free);
        d->callees = map_new();
        session_retry(d->lan->core->session);
        session_dht_hurry(d->lan->core->session, true);
        timer_start(d->lan->review, 0);
    }
    d->is_offline = state->failure != TUNNEL_OK;
}

static void on_stream(void *arg, int fd, const char *address)
{
    const struct trackerless_dht *d = arg;

    d->take_stream(d->lan, fd, address, NULL);
}

static void withdraw(struct trackerless_dht *d)
{
    if (d->publication != NULL) {
        log_info("lan", "no longer waiting for members in the DHT");
    }
    tunnel_withdraw(d->publication);
    d->publication = NULL;
}

static void publish(struct trackerless_dht *d, struct group *g)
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

static struct dht_callee *callee_of(struct trackerless_dht *d,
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

static void on_step(void *arg, enum tunnel_step step)
{
    struct dht_callee *t = arg;

    t->redial.has_searched |= step == TUNNEL_STEP_SEARCH;
}

/* Even a successful attempt starts a backoff, because the peer may still refuse
 * the connection. */
static void on_called(void *arg, const struct tunnel_result *result)
{
    struct dht_callee *t = arg;
    struct lan *l = t->owner->lan;

    log_trace("lan", "calling a member's name: %s",
              tunnel_failure_word(result->failure));
    t->call = NULL;
    t->is_asked |= result->failure != TUNNEL_DHT_SILENT &&
                   result->failure != TUNNEL_NO_HELPER;
    dht_redial_rest(&t->redial, &pace, count_other_failing(t),
                    now_of(t->owner));
    if (result->failure == TUNNEL_OK) {
        t->owner->take_stream(l, result->fd, result->address, t->key);
    } else {
        (void)dht_redial_count(&t->redial, result);
    }
    timer_start(l->review, 0);
}

/* Dial `name` unless its backoff is running. Records older than TUNNEL_FRESH_S
 * are not tried: most members who are offline have left one behind. */
static void call_if_due(struct dht_callee *t, const struct group *g,
                        const char *name)
{
    static const struct tunnel_caller caller = {on_step, on_called};
    struct trackerless_dht *d = t->owner;
    const int64_t wall = clock_wall();
    int64_t tried;

    if (t->hurry != NULL &&
        t->redial.rest_until_ms - now_of(d) > HEAD_START_MS &&
        ratelimit_take(t->hurry, 1, now_of(d))) {
        dht_redial_hurry(&t->redial, wall);
    }
    if (t->call != NULL || waits_until(d, t->redial.rest_until_ms)) {
        return;
    }
    tried = dht_redial_newer_than(&t->redial, wall);
    t->called_ms = now_of(d);
    t->call = tunnel_call(tunnel_for(d, g), name, no_pin,
                          MAX(tried, wall - TUNNEL_FRESH_S), &caller, t);
}

/* Find a connection to this computer by any route, or NULL. Before its
 * greeting, a DHT stream may lead to any of the member's computers, so it
 * counts too. */
static struct trackerless_conn *find_talk(const struct lan *l,
                                          const struct membername *m)
{
    struct trackerless_conn *k, *greeting = NULL;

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

/* `k` is the current connection to the computer, or NULL. A connection that has
 * lasted LAN_LASTING_MS resets the backoff. */
static void follow_talk(struct dht_callee *t, const struct trackerless_conn *k)
{
    if (t->talk_ms != 0 && now_of(t->owner) - t->talk_ms >= LAN_LASTING_MS) {
        t->redial = (struct dht_redial){0};
    }
    t->talk_ms = k != NULL && k->neighbour != NULL ? k->begun_ms : 0;
    if (t->talk_ms != 0) {
        t->is_asked = true;
        tunnel_cancel(t->call);
        t->call = NULL;
    }
}

/* ---- One group ---- */

static struct dht_group *state_of(struct trackerless_dht *d,
                                  const struct group *g)
{
    struct dht_group *s = map_get_text(d->groups, group_id(g));

    if (s == NULL) {
        s = mem_calloc(1, sizeof *s);
        map_put_text(d->groups, group_id(g), s);
    }
    return s;
}

static void enter(const struct trackerless_dht *d, struct dht_group *s,
                  enum tracker_phase phase, int64_t delay_ms)
{
    s->phase = phase;
    s->since_ms = now_of(d) + delay_ms;
}

static void follow_tracker(const struct trackerless_dht *d,
                           const struct group *g, struct dht_group *s)
{
    const struct core *c = d->lan->core;
    const bool is_published = d->lan->is_tracker_published;
    const bool is_back = is_published && !s->was_published;

    s->was_published = is_published;
    if (!route_is_open(c, group_name(g))) {
        if (s->phase != PHASE_ABSENT &&
            !route_is_connecting(c, group_name(g))) {
            enter(d, s, PHASE_ABSENT, s->had_tracker ? BREAK_MS : 0);
        }
        return;
    }
    if ((is_back || !s->had_tracker || s->phase == PHASE_ABSENT) &&
        session_dht_is_own(c->session, group_pin(g)) &&
        membernames_count(c, g) > 0) {
        enter(d, s, PHASE_RETURNED, is_back ? BREAK_MS : RETURN_MS);
    } else if (s->phase != PHASE_RETURNED || !s->has_unasked ||
               (d->lan->router.port != 0 && !is_published)) {
        s->phase = PHASE_PRESENT; /* a forwarded port needs no DHT */
    }
    s->had_tracker = true;
}

static bool is_greeting(struct trackerless_dht *d,
                        const struct trackerless_conn *k, const struct group *g)
{
    return (k->neighbour == NULL || !neighbour_is_synced(k->neighbour, g)) &&
           waits_until(d, k->begun_ms + LAN_LASTING_MS);
}

/* Dial the names in order until LAN_HUBS hubs are connected. A running attempt
 * delays later names, but only a connection counts as a hub. The computers of
 * one member count as one hub, since that member may have been removed. */
static void call_members(struct trackerless_dht *d, const struct group *g,
                         struct dht_group *s, const struct membername *names,
                         size_t count)
{
    const bool is_absent = s->phase == PHASE_ABSENT;
    const struct card *last_hub = NULL;
    unsigned hubs = 0, calls = 0;

    for (size_t i = 0; i < count; i++) {
        struct dht_callee *t = callee_of(d, &names[i]);
        struct trackerless_conn *k = find_talk(d->lan, &names[i]);

        follow_talk(t, k);
        if (k != NULL) {
            k->is_wanted |= s->phase != PHASE_RETURNED && hubs < LAN_HUBS;
            hubs += names[i].who != last_hub;
            last_hub = names[i].who;
            s->has_calls |=
                k->neighbour == NULL || !neighbour_is_in(k->neighbour, g);
            s->has_unasked |= is_greeting(d, k, g);
            continue;
        }
        if (hubs + calls < LAN_HUBS && (is_absent || !t->is_asked)) {
            call_if_due(t, g, names[i].name);
        }
        if (t->call != NULL) {
            calls += waits_until(d, t->called_ms + HEAD_START_MS);
            s->has_calls = true;
        }
        s->has_unasked |= !t->is_asked && hubs < LAN_HUBS &&
                          waits_until(d, s->since_ms + ASK_MS);
    }
}

/* Returns whether this group needs our name to be published. */
static bool review_group(struct trackerless_dht *d, const struct group *g)
{
    struct dht_group *s = state_of(d, g);
    struct membername names[TUNNEL_GROUP_NAMES];
    size_t count;

    follow_tracker(d, g, s);
    s->has_calls = s->has_unasked = false;
    if (s->phase == PHASE_UNKNOWN || s->phase == PHASE_PRESENT) {
        return false;
    }
    count = membernames_list(d->lan->core, g, names);
    if (count > 0 && waits_until(d, s->since_ms)) {
        s->has_calls = s->has_unasked = true;
        return false;
    }
    call_members(d, g, s, names, count);
    return s->phase == PHASE_ABSENT && count > 0;
}

/* ---- All groups ---- */

static void drop_unlisted(struct trackerless_dht *d)
{
    struct dht_callee *t;
    const void *id;
    size_t cursor = 0, size;

    while ((t = map_next(d->callees, &cursor, &id, &size)) != NULL) {
        if (t->is_listed) {
            t->is_listed = false;
            t->hurry = NULL;
        } else {
            callee_free(map_remove(d->callees, id, size));
        }
    }
}

void trackerless_dht_review(struct trackerless_dht *d)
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

void trackerless_dht_call_early(struct trackerless_dht *d,
                                const struct group *g)
{
    struct dht_group *s = state_of(d, g);

    if (s->phase == PHASE_UNKNOWN) {
        enter(d, s, PHASE_AWAITED, 0);
        timer_start(d->lan->review, 0);
    }
}

void trackerless_dht_hurry(struct trackerless_dht *d, const char *key)
{
    struct dht_callee *t;
    size_t cursor = 0;

    while ((t = map_next(d->callees, &cursor, NULL, NULL)) != NULL) {
        if (key == NULL) {
            t->hurry = &d->own_hurries;
        } else if (strcmp(t->key, key) == 0) {
            t->hurry = &d->hub_hurries;
        }
    }
    timer_start(d->lan->review, 0);
}

/* Until a review has found the tracker offline, dialling has yet to begin. */
bool trackerless_dht_is_calling(const struct trackerless_dht *d,
                                const struct group *g)
{
    const struct dht_group *s = map_get_text(d->groups, group_id(g));

    return !route_is_open(d->lan->core, group_name(g)) &&
           (s == NULL || s->phase != PHASE_ABSENT || s->has_unasked) &&
           membernames_count(d->lan->core, g) > 0;
}

/* One of the names is that of the tracker's own computer, so a single name is
 * not worth waiting for. */
bool trackerless_dht_expects_members(const struct trackerless_dht *d,
                                     const struct group *g)
{
    const struct dht_group *s = map_get_text(d->groups, group_id(g));

    if (s == NULL || s->phase != PHASE_ABSENT) {
        return trackerless_dht_is_calling(d, g);
    }
    if (s->has_calls) {
        return now_of(d) - s->since_ms < TUNNEL_CALL_SEARCH_MS;
    }
    /* This also applies after startup: the tracker may have gone offline just
     * now, and members cannot be found until they have noticed that. */
    return now_of(d) - s->since_ms < NOTICE_MS &&
           session_absent_seconds(d->lan->core->session, group_pin(g)) * 1000 <
               TUNNEL_CALL_SEARCH_MS &&
           membernames_count(d->lan->core, g) > 1;
}

bool trackerless_dht_is_starting(const struct trackerless_dht *d,
                                 const struct group *g)
{
    const struct dht_group *s = map_get_text(d->groups, group_id(g));

    return s != NULL && !s->had_tracker && s->has_calls &&
           now_of(d) - d->begun_ms < HEAD_START_MS;
}

static void on_next(void *arg)
{
    const struct trackerless_dht *d = arg;

    timer_start(d->lan->review, 0);
}

struct trackerless_dht *
trackerless_dht_new(struct lan *l, trackerless_dht_stream_cb *take_stream)
{
    struct trackerless_dht *d = mem_calloc(1, sizeof *d);

    d->lan = l;
    d->take_stream = take_stream;
    d->groups = map_new();
    d->callees = map_new();
    d->next = timer_new(l->core->loop, on_next, d);
    d->begun_ms = now_of(d);
    ratelimit_init(&d->own_hurries, 1.0 / HURRY_EVERY_S, HURRIES, d->begun_ms);
    d->hub_hurries = d->own_hurries;
    return d;
}

void trackerless_dht_free(struct trackerless_dht *d)
{
    withdraw(d);
    map_free(d->callees, callee_free);
    map_free(d->groups, free);
    timer_free(d->next);
    free(d);
}
