/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/cluster.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "crypto/random.h"
#include "net/loop.h"
#include "tracker/cluster/charter.h"
#include "tracker/cluster/cluster_internal.h"
#include "tracker/cluster/courier.h"
#include "tracker/cluster/mesh.h"
#include "tracker/state/mutation.h"
#include "tracker/state/registry.h"
#include "tracker/store/store.h"
#include "tracker/store/writer.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    KEEP_BYTES = 32 * 1024 * 1024, /* of the log, in memory and on disk */
    CARGO_BYTES = 64 * 1024, /* more than the ordered writes of a batch have */
    LEAVE_MS = 2000,
    ORDER_MS = 20000,
    LOOK_MS = 1000,
};

static const char unconfirmed[] =
    "no majority has confirmed the change; it may still be made";

/* The replica, for something that a turn has to follow. */
static struct replica *touch(struct cluster *c)
{
    replica_set_time(c->replica, loop_now_ms(c->setup.loop));
    wake_send(c->wake);
    return c->replica;
}

/* ---- Between the parts -------------------------------------------------- */

static void send_bytes(void *arg, const char *address, const uint8_t *bytes,
                       size_t size, enum packet_lane lane)
{
    const struct cluster *c = arg;

    mesh_send(c->mesh, address, bytes, size, lane);
}

static void fetch(void *arg, const char *address)
{
    const struct cluster *c = arg;

    courier_fetch(c->courier, address);
}

static void on_lost(void *arg, void *tag, bool was_sent)
{
    (void)arg;
    cluster_end_wait(tag, was_sent ? P2P_ETIMEDOUT : P2P_ENOMAJORITY, "",
                     was_sent ? unconfirmed : err_text(P2P_ENOMAJORITY));
}

static void on_read(void *arg, void *tag, enum replica_reading how)
{
    struct cluster_wait *w = tag;

    (void)arg;
    w->on_read(w->arg, how);
    free(w);
}

static const struct replica_ops replica_callbacks = {send_bytes, cluster_write,
                                                     fetch, on_lost, on_read};

static void send_image_packet(void *arg, const char *address, struct packet *p)
{
    const struct cluster *c = arg;

    /* Never urgent: each copy of a request would be answered with a chunk. */
    replica_send(c->replica, address, p,
                 p->size > 0 ? PACKET_BULK : PACKET_LOG);
}

static void on_fetched(void *arg, bool is_here)
{
    replica_fetched(touch(arg), is_here);
}

static void on_damaged(void *arg, const char *text)
{
    struct cluster *c = arg;

    err_set(&c->stuck, P2P_EVERIFY,
            "%s; it is replaced as soon as the others are a majority", text);
    c->is_damaged = true;
    wake_send(c->wake);
}

static const struct courier_ops courier_callbacks = {send_image_packet,
                                                     on_fetched, on_damaged};

static void on_packet(void *arg, const struct packet *p)
{
    struct cluster *c = arg;

    if (p->kind == PACKET_FETCH || p->kind == PACKET_CHUNK) {
        courier_receive(c->courier, p);
    } else {
        replica_receive(touch(c), p);
    }
}

/* ---- Turns -------------------------------------------------------------- */

void cluster_status(struct cluster *c, struct cluster_status *out)
{
    replica_status(c->replica, &out->replica);
    if (c->stuck.code < 0 || c->disk.code < 0) {
        out->replica.problem = c->stuck.code < 0 ? c->stuck.text : c->disk.text;
    }
    out->address = c->address;
    out->age_ms = replica_age_ms(c->replica);
    out->counts = c->counts;
}

static void end_order(struct cluster *c, int code)
{
    ledger_done_cb done = c->order.done;

    c->order.done = NULL;
    replica_remove(c->replica, NULL, NULL);
    if (done != NULL) {
        done(c->order.arg, code, "", unconfirmed);
    }
}

static void say_problem(struct cluster *c, const char *problem)
{
    const char *text = problem != NULL ? problem : "ready: a majority agrees";

    if (strcmp(text, c->said.text) != 0) {
        err_set(&c->said, 0, "%s", text);
        (problem != NULL ? log_warn : log_info)("cluster", "%s", text);
    }
}

/* Until then a damaged database may be the best that there is. */
static bool is_dispensable(const struct replica_status *s)
{
    size_t others = 0;

    for (const struct replica_member *m = s->members; m < s->members + s->count;
         m++) {
        others += !m->is_self && (strcmp(m->role, "leader") == 0 ||
                                  strcmp(m->role, "follower") == 0);
    }
    return others > s->count / 2;
}

static void look_around(struct cluster *c, int64_t now)
{
    struct cluster_status status;
    const struct replica_status *s = &status.replica;

    cluster_status(c, &status);
    say_problem(c, s->problem);
    c->look_ms = now + LOOK_MS;
    if (c->is_damaged && is_dispensable(s)) {
        c->setup.ops->on_damaged(c->setup.arg);
    }
    if (!replica_is_removing(c->replica) &&
        (s->problem == NULL || strcmp(s->role, "removed") == 0)) {
        end_order(c, 0);
    } else if (now - c->order.since_us / 1000 > ORDER_MS) {
        end_order(c, P2P_ETIMEDOUT);
    }
    if (c->leave_ms != 0 &&
        (now >= c->leave_ms || s->problem != NULL ||
         (s->is_idle && (!s->is_leader || s->count == 1)))) {
        loop_stop(c->setup.loop);
    }
}

static void on_turn(void *arg)
{
    struct cluster *c = arg;
    int64_t now = loop_now_ms(c->setup.loop), store_ms, turn_ms;

    replica_set_time(c->replica, now);
    replica_set_host(c->replica,
                     c->stuck.code == 0 &&
                         ledger_problem(c->setup.ledger) == NULL,
                     c->setup.ops->count_sessions(c->setup.arg));
    store_ms = cluster_apply(c);
    turn_ms = replica_turn(c->replica);
    timer_start(c->timer, MIN(store_ms, turn_ms));
    if (now >= c->look_ms || c->order.done != NULL || c->leave_ms != 0) {
        look_around(c, now);
    }
}

/* ---- What the tracker asks for ------------------------------------------ */

bool cluster_adopt(struct cluster *c, struct conn *conn, const char *key)
{
    return mesh_adopt(c->mesh, conn, key);
}

void cluster_submit(struct cluster *c, struct mutation *m, ledger_done_cb done,
                    void *arg)
{
    struct cluster_wait *w = mem_alloc(sizeof(*w));
    struct mutation *again = NULL;
    struct buf b;
    int rv;

    *w = (struct cluster_wait){
        .done = done, .arg = arg, .since_us = clock_now_us()};
    buf_init(&b, 3 * MUTATION_BLOB_MAX);
    rv = mutation_encode(m, &b);
    /* An entry that cannot be read would stop every member. */
    if (rv == 0 &&
        mutation_decode(buf_head(&b), buf_length(&b), &again, NULL) < 0) {
        rv = P2P_EINVAL;
    }
    if (rv == 0) {
        replica_submit(touch(c), buf_head(&b), buf_length(&b), w);
    } else {
        cluster_end_wait(w, rv, "", err_text(rv));
    }
    mutation_free(again);
    mutation_free(m);
    buf_close(&b);
}

void cluster_read(struct cluster *c, cluster_read_cb cb, void *arg)
{
    struct cluster_wait *w = mem_alloc(sizeof(*w));

    *w = (struct cluster_wait){.on_read = cb, .arg = arg};
    replica_read(touch(c), w);
}

void cluster_remove(struct cluster *c, const char *address, ledger_done_cb done,
                    void *arg)
{
    struct err e = {P2P_EBUSY, "another change of the members is under way"};

    if (c->order.done != NULL ||
        (address != NULL ? replica_remove(touch(c), address, &e)
                         : replica_promote(touch(c), &e)) < 0) {
        done(arg, e.code, "", e.text);
        return;
    }
    c->order = (struct cluster_wait){
        .done = done, .arg = arg, .since_us = clock_now_us()};
}

/* ---- Life --------------------------------------------------------------- */

static struct replica *new_replica(struct cluster *c, struct raftlog *log)
{
    const struct cluster_setup *s = &c->setup;
    struct replica_setup setup = {
        .ops = &replica_callbacks,
        .arg = c,
        .applied = store_applied(s->store),
        .may_found = s->charter->may_found && s->charter->count > 1,
        .keep_rows = s->keep_rows,
        .keep_bytes = KEEP_BYTES,
        .cargo_bytes = CARGO_BYTES,
    };

    random_fill(&setup.random, sizeof(setup.random));
    for (int kind = 0; kind < RECORD_KINDS; kind++) {
        setup.has_data |= registry_count(s->registry, kind) > 0;
    }
    for (size_t i = 0; i < s->charter->count; i++) {
        setup.seeds[i] = s->charter->addresses[i];
    }
    return replica_new(&setup, log, loop_now_ms(s->loop));
}

const char *cluster_why_unsupported(void)
{
    return NULL;
}

int cluster_open(const struct cluster_setup *setup, struct cluster **out,
                 struct err *e)
{
    struct raftlog log;
    struct cluster *c;
    int rv = cluster_load(setup, &log, e);

    if (rv < 0) {
        return rv == P2P_ENOENT ? 0 : rv;
    }
    c = mem_calloc(1, sizeof(*c));
    c->setup = *setup;
    memcpy(c->address, log.head.address, sizeof(c->address));
    c->replica = new_replica(c, &log);
    c->mesh = mesh_new(setup->loop, setup->keys, on_packet, c);
    c->courier = courier_new(setup->loop, setup->dir, &courier_callbacks, c);
    c->wake = wake_new(setup->loop, on_turn, c);
    c->timer = timer_new(setup->loop, on_turn, c);
    c->look_ms = loop_now_ms(setup->loop) + LOOK_MS;
    timer_start(c->timer, 0);
    *out = c;
    return 0;
}

void cluster_leave(struct cluster *c)
{
    if (c->leave_ms == 0) {
        c->leave_ms = loop_now_ms(c->setup.loop) + LEAVE_MS;
        replica_resign(touch(c));
    }
}

void cluster_stop(struct cluster *c)
{
    if (c == NULL) {
        return;
    }
    writer_wait(c->setup.writer);
    end_order(c, P2P_ETIMEDOUT);
    if (c->settle.wait != NULL) {
        on_lost(c, c->settle.wait, true);
        mutation_free(c->settle.mutation);
    }
    replica_free(c->replica);
    c->replica = NULL;
    courier_free(c->courier);
    mesh_free(c->mesh);
    timer_free(c->timer);
    wake_free(c->wake);
}

void cluster_free(struct cluster *c)
{
    free(c);
}
