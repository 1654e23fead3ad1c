/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion_poll.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/peers/trunk/dialer.h"
#include "engine/peers/trunk/trunk.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/transfer/announce.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/buf.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"

struct oldversion_call {
    struct oldversion_poll *poll;
    struct endpoint to;
    char user[CARD_NAME_SIZE];
    struct dialer_wish *wish;
    struct conn *conn;
    struct timer *deadline;
    bool is_heard;
    struct buf answer;
};

struct oldversion_poll {
    struct oldversion_poll_setup setup;
    char group[ENTRY_HASH_SIZE];
    uint8_t service[MANIFEST_HASH];
    struct oldversion_call *calls[OLDVERSION_POLL_PEERS];
    size_t count, running;
    unsigned lookups; /* pending requests to the tracker */
    struct timer *timer;
};

static void check_done(struct oldversion_poll *p)
{
    if (p->running + p->lookups == 0) {
        timer_start(p->timer, 0);
    }
}

static void hang_up(struct oldversion_call *k)
{
    if (k->wish != NULL) {
        dialer_cancel(k->wish);
    }
    conn_free(k->conn);
    k->wish = NULL;
    k->conn = NULL;
    timer_stop(k->deadline);
    buf_close(&k->answer);
    buf_init(&k->answer, 1);
}

static void end_call(struct oldversion_call *k,
                     enum oldversion_poll_outcome outcome)
{
    struct oldversion_poll *p = k->poll;
    struct oldversion_poll_answer a = {&k->to, k->user, outcome, NULL, 0};

    if (outcome == OLDVERSION_POLL_ANSWERED) {
        a.data = buf_head(&k->answer) + OLDVERSION_MSG_HEADER;
        a.size = buf_length(&k->answer) - OLDVERSION_MSG_HEADER;
    }
    p->setup.on_answer(p->setup.arg, &a);
    hang_up(k);
    p->running--;
    check_done(p);
}

static void on_deadline(void *call)
{
    end_call(call, OLDVERSION_POLL_UNREACHED);
}

static void on_readable(void *call)
{
    struct oldversion_call *k = call;
    uint8_t bytes[CONN_RECORD];
    ssize_t got;

    if (!k->is_heard && conn_read(k->conn, bytes, 1) > 0) {
        k->is_heard = true;
        timer_start(k->deadline, OLDVERSION_POLL_ANSWER_MS);
    }
    while (k->is_heard && (got = conn_read(k->conn, bytes, sizeof bytes)) > 0) {
        const size_t length = buf_length(&k->answer) + (size_t)got;

        if (buf_append(&k->answer, bytes, (size_t)got) < 0) {
            end_call(k, OLDVERSION_POLL_UNREACHED);
            return;
        }
        if (length >= OLDVERSION_MSG_HEADER &&
            length - OLDVERSION_MSG_HEADER >=
                oldversion_msg_frame_size(buf_head(&k->answer), length)) {
            end_call(k, OLDVERSION_POLL_ANSWERED);
            return;
        }
        if (length % OLDVERSION_MSG_CHUNK == 0) {
            conn_write(k->conn, "", 1);
            timer_start(k->deadline, OLDVERSION_POLL_ANSWER_MS);
        }
    }
}

static void dial(struct oldversion_call *k);

static void on_close(void *call, int code, const char *why)
{
    struct oldversion_call *k = call;

    (void)why;
    if (code == TRUNK_SWITCHED) {
        hang_up(k);
        dial(k);
    } else {
        end_call(k, OLDVERSION_POLL_UNREACHED);
    }
}

static void on_conn(void *call, struct conn *conn)
{
    static const struct conn_ops ops = {.on_readable = on_readable,
                                        .on_close = on_close};
    struct oldversion_call *k = call;
    struct peermsg_handshake h = {0};
    uint8_t greeting[PEERMSG_HANDSHAKE];
    struct buf query;

    k->wish = NULL;
    k->conn = conn;
    conn_set_ops(conn, &ops, k);
    memcpy(h.info_hash, k->poll->service, sizeof h.info_hash);
    memcpy(h.peer_id, k->poll->setup.core->peer_id, sizeof h.peer_id);
    peermsg_write_handshake(&h, greeting);
    conn_write(conn, greeting, sizeof greeting);
    buf_init(&query, OLDVERSION_MSG_QUERY_MAX);
    oldversion_msg_put_json(&query,
                            oldversion_msg_write_query(&k->poll->setup.query));
    conn_write(conn, buf_head(&query), buf_length(&query));
    buf_close(&query);
}

static void on_failed(void *call, bool was_answered)
{
    struct oldversion_call *k = call;

    (void)was_answered;
    k->wish = NULL;
    end_call(k, OLDVERSION_POLL_UNREACHED);
}

static void on_stranger(void *call)
{
    (void)call;
}

static void dial(struct oldversion_call *k)
{
    static const struct dialer_wish_ops ops = {on_conn, on_failed, on_stranger};
    const struct oldversion_poll *p = k->poll;
    const struct group *g = group_find_id(p->setup.core, p->group);

    k->is_heard = false;
    buf_init(&k->answer, p->setup.query.kind == OLDVERSION_MSG_MANIFEST
                             ? OLDVERSION_MSG_HEADER + 1 + MANIFEST_INFO_MAX +
                                   MANIFEST_LAYERS_MAX
                             : OLDVERSION_MSG_JSON_MAX);
    timer_start(k->deadline, OLDVERSION_POLL_REACH_MS);
    if (g != NULL) {
        k->wish = dialer_want(p->setup.core->dialer, group_membership(g),
                              p->service, &k->to, &ops, k);
    }
}

static void add_call(struct oldversion_poll *p, const struct endpoint *to)
{
    const struct group *g = group_find_id(p->setup.core, p->group);
    char *id = mem_strndup(to->key, strcspn(to->key, "/"));
    const struct roster_member *m =
        g != NULL ? roster_find(group_roster(g), id) : NULL;
    struct oldversion_call *k;

    free(id);
    for (size_t i = 0; i < p->count; i++) {
        if (strcmp(p->calls[i]->to.key, to->key) == 0) {
            return;
        }
    }
    if (m == NULL || p->count == OLDVERSION_POLL_PEERS) {
        return;
    }
    k = p->calls[p->count++] = mem_calloc(1, sizeof *k);
    k->poll = p;
    k->to = *to;
    memcpy(k->user, m->card.name, sizeof k->user);
    k->deadline = timer_new(p->setup.core->loop, on_deadline, k);
    p->running++;
    dial(k);
}

static void on_peers(void *poll, int code, const char *text, json_t *result)
{
    struct oldversion_poll *p = poll;
    json_t *peers = code == 0 ? json_object_get(result, "peers") : NULL;
    struct endpoint to;

    (void)text;
    for (size_t i = 0; i < json_array_size(peers); i++) {
        if (announce_read_peer(p->setup.core->announce,
                               json_array_get(peers, i), &to)) {
            add_call(p, &to);
        }
    }
    p->lookups--;
    check_done(p);
}

static void end_lookups(struct oldversion_poll *p)
{
    if (p->lookups > 0) {
        session_forget(p->setup.core->session, p);
    }
    p->lookups = 0;
}

static void on_timer(void *poll)
{
    struct oldversion_poll *p = poll;

    end_lookups(p);
    if (p->running == 0) {
        p->setup.on_done(p->setup.arg);
    }
}

/* Query all members that are online. The tracker's group.peers names only 32,
 * so the peers who have the newest version are looked up as well. */
static void find_members(struct oldversion_poll *p, const struct group *g,
                         const struct listing *newest)
{
    const struct core *c = p->setup.core;
    const struct oldversion_msg_query listed =
        oldversion_msg_query_of(OLDVERSION_MSG_LIST, newest);
    struct endpoint *near = mem_calloc(OLDVERSION_POLL_PEERS, sizeof *near);
    size_t count = lan_members(c->lan, g, near, OLDVERSION_POLL_PEERS);

    count += lan_locate(c->lan, listed.version, near + count,
                        OLDVERSION_POLL_PEERS - count);
    for (size_t i = 0; i < count; i++) {
        add_call(p, &near[i]);
    }
    free(near);
    if (route_is_open(c, group_name(g))) {
        p->lookups = 2;
        timer_start(p->timer, OLDVERSION_POLL_REACH_MS);
        route_call(c, group_name(g), "group.peers",
                   json_pack("{s:s}", "group", group_name(g)), on_peers, p);
        route_call(c, group_name(g), "swarm.locate",
                   json_pack("{s:s,s:i}", "hash", newest->hash, "piece", 0),
                   on_peers, p);
    }
}

struct oldversion_poll *
oldversion_poll_start(const struct oldversion_poll_setup *setup)
{
    const struct group *g = group_find_id(setup->core, setup->newest->group);
    struct oldversion_poll *p = mem_calloc(1, sizeof *p);

    p->setup = *setup;
    p->timer = timer_new(setup->core->loop, on_timer, p);
    memcpy(p->group, setup->newest->group, sizeof p->group);
    oldversion_msg_service(p->group, p->service);
    if (setup->only != NULL) {
        add_call(p, setup->only);
    } else if (g != NULL) {
        find_members(p, g, setup->newest);
    }
    check_done(p);
    return p;
}

static void ignore_answer(void *arg, const struct oldversion_poll_answer *a)
{
    (void)arg;
    (void)a;
}

struct oldversion_poll *
oldversion_poll_relist(struct core *c, const char *group, const char *name,
                       void (*on_done)(void *arg), void *arg)
{
    const struct group *g = group_find(c, group);
    const struct roster_member *me = g != NULL ? group_me(g) : NULL;
    struct listing l = {0};

    if (me == NULL || me->role < ROSTER_MEMBER || c->is_stopping ||
        !route_is_open(c, group) ||
        memccpy(l.name, name, '\0', sizeof l.name) == NULL) {
        return NULL;
    }
    memcpy(l.group, group_roster(g)->group, sizeof l.group);
    memcpy(l.by, me->card.id, sizeof l.by);
    memset(l.hash, '0', sizeof l.hash - 1);
    return oldversion_poll_start(&(struct oldversion_poll_setup){
        .core = c,
        .newest = &l,
        .query = oldversion_msg_query_of(OLDVERSION_MSG_LIST, &l),
        .on_answer = ignore_answer,
        .on_done = on_done,
        .arg = arg});
}

void oldversion_poll_free(struct oldversion_poll *p)
{
    if (p == NULL) {
        return;
    }
    end_lookups(p);
    for (size_t i = 0; i < p->count; i++) {
        hang_up(p->calls[i]);
        timer_free(p->calls[i]->deadline);
        free(p->calls[i]);
    }
    timer_free(p->timer);
    free(p);
}
