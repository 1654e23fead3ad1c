/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/core/state/task.h"
#include "engine/front/command/trackercmd.h"
#include "engine/local/index/index.h"
#include "engine/sync/lan/trackerless_poll.h"
#include "lib/corelab.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session_dht.h"
#include "engine/core/state/commit_wait.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/lan/lan.h"
#include "lib/sample.h"
#include "lib/signin.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/map.h"
#include "util/mem.h"

/* ---- The session ------------------------------------------------------- */

/* All that its users need to link; session.c is not there. */
struct session {
    struct corelab *lab;
};

void session_call(struct session *s, const char *method, json_t *params,
                  session_answer_cb cb, void *arg)
{
    struct corelab *l = s->lab;

    assert_true(l->call_count < CORELAB_CALLS);
    l->calls[l->call_count] = (struct corelab_call){method, params, cb, arg};
    l->call_count++;
    if (l->on_call != NULL) {
        l->on_call(l);
    }
}

void session_write(struct session *s, const char *pin, const char *method,
                   json_t *params, session_answer_cb cb, void *arg)
{
    session_call_to(s, pin, method, params, cb, arg);
}

size_t session_call_all(struct session *s, const char *pin, const char *method,
                        json_t *params, session_answer_cb cb, void *arg)
{
    session_call_to(s, pin, method, params, cb, arg);
    return 1;
}

void session_call_at(struct session *s, size_t n, const char *method,
                     json_t *params, session_answer_cb cb, void *arg)
{
    assert_true(n < session_count(s));
    session_call(s, method, params, cb, arg);
}

void session_forget(struct session *s, const void *arg)
{
    for (unsigned i = 0; i < s->lab->call_count; i++) {
        if (s->lab->calls[i].arg == arg) {
            s->lab->calls[i].cb = NULL;
        }
    }
}

bool session_is_connected(const struct session *s)
{
    (void)s;
    return true;
}

bool session_is_logged_in(const struct session *s)
{
    return s->lab->is_logged_in;
}

void session_renew(struct session *s)
{
    s->lab->is_logged_in = profile_user(s->lab->core.profile) != NULL;
}

void session_call_to(struct session *s, const char *pin, const char *method,
                     json_t *params, session_answer_cb cb, void *arg)
{
    snprintf(s->lab->pin, sizeof s->lab->pin, "%s", pin);
    session_call(s, method, params, cb, arg);
}

void session_call_as(struct session *s, const char *pin, const struct key *key,
                     const char *method, json_t *params, session_answer_cb cb,
                     void *arg)
{
    assert_non_null(key);
    session_call_to(s, pin, method, params, cb, arg);
}

/* There is no LAN. */
bool lan_is_on(const struct lan *l)
{
    return l != NULL;
}

uint16_t lan_outside_port(const struct lan *l)
{
    (void)l;
    return 0;
}

void trackerless_poll(struct lan *l, const struct group *g, group_ready_cb cb,
                      void *arg)
{
    (void)l;
    (void)g;
    cb(arg, P2P_ECANCELED, NULL, NULL);
}

bool trackerless_poll_agrees(const struct lan *l, const struct group *g,
                             const char *key)
{
    (void)l;
    (void)g;
    (void)key;
    return false;
}

bool lan_stands_in(const struct lan *l)
{
    return l != NULL;
}

bool lan_is_online(const struct lan *l, const struct group *g,
                   const char *user_id)
{
    (void)g, (void)user_id;
    return l != NULL;
}

uint64_t lan_next_holder(const struct lan *l, const char *hash, uint64_t after)
{
    (void)l, (void)hash, (void)after;
    return 0;
}

void lan_call(struct lan *l, uint64_t holder, const char *method,
              json_t *params, talk_answer_cb cb, void *arg)
{
    (void)l, (void)method, (void)params, (void)cb, (void)arg;
    assert_int_equal(holder, 0);
}

void session_set_isolated(struct session *s, bool is_isolated)
{
    (void)s;
    (void)is_isolated;
}

void session_retry(struct session *s)
{
    (void)s;
}

bool session_is_writable_at(const struct session *s, const char *pin)
{
    return session_is_in_at(s, pin);
}

bool session_is_stopped_at(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return false;
}

bool session_is_in_at(const struct session *s, const char *pin)
{
    return s->lab->is_logged_in &&
           (pin[0] == '\0' || strcmp(pin, CORELAB_PIN) == 0);
}

const char *session_address_at(const struct session *s, const char *pin)
{
    (void)pin;
    return session_tracker(s);
}

const char *session_host_at(const struct session *s, const char *pin)
{
    (void)s;
    return strcmp(pin, CORELAB_PIN) == 0 ? "localhost" : "elsewhere";
}

const char *session_pin_of(const struct session *s, const char *host)
{
    (void)s;
    return strcmp(host, "localhost") == 0 ? CORELAB_PIN : NULL;
}

void session_gather(struct session *s, session_answer_cb cb, void *arg)
{
    (void)s;
    cb(arg, 0, NULL, NULL);
}

void session_suggest(struct session *s, const struct contact *c)
{
    (void)s;
    (void)c;
}

const char *session_refusal_at(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return NULL;
}

int64_t session_time(const struct session *s, const char *pin)
{
    (void)pin;
    (void)s;
    return clock_wall();
}

int session_save_trackers(const struct session *s, struct err *e)
{
    (void)s;
    (void)e;
    return 0;
}

const char *session_tracker(const struct session *s)
{
    (void)s;
    return "localhost:1";
}

const char *session_absence(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return NULL;
}

const char *session_problem(const struct session *s)
{
    (void)s;
    return NULL;
}

int64_t session_absent_seconds(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return -1;
}

char *session_absence_summary(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return NULL;
}

const char *session_pin(const struct session *s)
{
    (void)s;
    return CORELAB_PIN;
}

size_t session_primary(const struct session *s)
{
    (void)s;
    return 0;
}

/* The played tracker has no name in the DHT. */
char *session_dht_line(const struct session *s, const char *pin,
                       const char *addresses, const char *name)
{
    (void)pin;
    (void)s;
    (void)addresses;
    (void)name;
    return NULL;
}

char *session_dht_pinned_address(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return NULL;
}

const char *session_dht_name_at(const struct session *s, const char *far_end)
{
    (void)s;
    (void)far_end;
    return NULL;
}

bool session_dht_is_allowed(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return false;
}

struct tunnel *session_dht_use_tunnel(struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return NULL;
}

bool session_dht_is_own(const struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return false;
}

bool session_dht_take_first_use(struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
    return false;
}

void session_dht_retire(struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
}

void session_dht_restart(struct session *s, const char *pin)
{
    (void)s;
    (void)pin;
}

void session_dht_hurry(struct session *s, bool is_forced)
{
    (void)s;
    (void)is_forced;
}

/* The real one would link the real session. */
bool trackercmd_is_primary_named(const struct core *c)
{
    (void)c;
    return false;
}

bool session_is_guess(const struct session *s, size_t n)
{
    (void)s;
    (void)n;
    return false;
}

size_t session_count(const struct session *s)
{
    return s->lab->addresses;
}

size_t session_find(const struct session *s, const struct contact *c)
{
    return c->port <= session_count(s) ? c->port - 1U : session_count(s);
}

size_t session_connected(const struct session *s)
{
    (void)s;
    return 1;
}

size_t session_answering(const struct session *s)
{
    return session_connected(s);
}

void session_probe(struct session *s)
{
    (void)s;
}

int session_trouble(const struct session *s, struct err *e)
{
    (void)s;
    (void)e;
    return 0;
}

const struct uplink *session_uplink(const struct session *s, size_t n)
{
    (void)s;
    (void)n;
    return NULL;
}

size_t session_logins(const struct session *s)
{
    return s->lab->is_logged_in;
}

/* ---- The core ---------------------------------------------------------- */

static struct corelab *lab_of(struct core *c)
{
    return (struct corelab *)(void *)c; /* its first member */
}

static void on_group_lost(struct core *c, const char *group)
{
    (void)group;
    lab_of(c)->groups_lost++;
}

static void on_user_change(struct core *c)
{
    lab_of(c)->user_changes++;
}

static void on_membership(struct core *c, struct membership *m)
{
    (void)m;
    lab_of(c)->memberships++;
}

static void on_timer(void *arg)
{
    (void)arg;
}

void corelab_init(struct corelab *l)
{
    struct core *c = &l->core;
    uint8_t pin[32];

    memset(l, 0, sizeof *l);
    l->directory = sample_directory();
    l->is_logged_in = true;
    l->addresses = 1;
    c->loop = loop_new();
    c->link = link_new();
    tasks_open(c);
    c->session = mem_calloc(1, sizeof *c->session);
    c->session->lab = l;
    assert_int_equal(profile_open(l->directory, &c->profile, NULL), 0);
    commit_wait_open(c);
    hex_decode(CORELAB_PIN, pin, sizeof pin);
    assert_int_equal(signin(c->profile, "anna", pin), 0);
    c->state_dir = l->directory;
    c->groups = map_new();
    c->index = index_new();
    c->files_timer = timer_new(c->loop, on_timer, NULL);
    c->tick = timer_new(c->loop, on_timer, NULL);
    c->on_group_lost = on_group_lost;
    c->on_user_change = on_user_change;
    c->on_membership = on_membership;
    STAILQ_INIT(&c->outbox);
}

static void drop_call(struct corelab *l)
{
    json_decref(l->calls[0].params);
    l->call_count--;
    memmove(l->calls, l->calls + 1, l->call_count * sizeof l->calls[0]);
}

void corelab_close(struct corelab *l)
{
    struct core *c = &l->core;

    while (l->call_count > 0) {
        drop_call(l);
    }
    for (unsigned i = 0; i < CORELAB_REQUESTS; i++) {
        rows_close(&l->replies[i].rows);
    }
    map_free(c->groups, NULL);
    index_free(c->index);
    timer_free(c->files_timer);
    timer_free(c->tick);
    commit_wait_close(c);
    profile_close(c->profile);
    free(c->session);
    tasks_close(c);
    link_free(c->link);
    loop_free(c->loop);
    sample_remove(l->directory);
}

/* ---- Answers ----------------------------------------------------------- */

const struct corelab_call *corelab_call(struct corelab *l, const char *method)
{
    assert_true(l->call_count > 0);
    assert_string_equal(l->calls[0].method, method);
    return &l->calls[0];
}

void corelab_answer(struct corelab *l, const char *method, int code,
                    json_t *result)
{
    struct corelab_call call = *corelab_call(l, method);

    json_incref(call.params);
    drop_call(l);
    if (call.cb != NULL) {
        call.cb(call.arg, code, code == 0 ? NULL : "the tracker refuses",
                result);
    }
    json_decref(call.params);
    json_decref(result);
}

static void read_events(struct corelab *l)
{
    struct event *e;

    while ((e = link_receive(l->core.link)) != NULL) {
        if (e->kind == EVENT_REPLY) {
            assert_true(e->request < CORELAB_REQUESTS);
            l->replies[e->request].count++;
            l->replies[e->request].code = e->code;
            rows_close(&l->replies[e->request].rows);
            l->replies[e->request].rows = e->rows;
            rows_init(&e->rows, ROWS_NONE);
        }
        l->notices += e->kind == EVENT_NOTICE;
        event_free(e);
    }
}

void corelab_assert_reply(struct corelab *l, uint64_t request, int code)
{
    read_events(l);
    assert_int_equal(l->replies[request].count, 1);
    assert_int_equal(l->replies[request].code, code);
}

void corelab_assert_waits(struct corelab *l, uint64_t request)
{
    read_events(l);
    assert_int_equal(l->replies[request].count, 0);
}

static void stop_loop(void *loop)
{
    loop_stop(loop);
}

void corelab_run(struct corelab *l)
{
    enum { TURNS = 4 };
    struct timer *t = timer_new(l->core.loop, stop_loop, l->core.loop);

    for (int i = 0; i < TURNS; i++) {
        timer_start(t, 1);
        loop_run(l->core.loop, "test");
    }
    timer_free(t);
}
