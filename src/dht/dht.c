/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "dht/dht.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "dht/dht_internal.h"
#include "util/buf.h"
#include "util/mem.h"
#include "util/log.h"

enum {
    STORED_MAX = 32, /* of the first nodes; the rest is kept for the others */
    SOFT_FIRST_MS = 500,
    SOFT_MIN_MS = 200,
    SOFT_MAX_MS = 2000,
    SLOW_QUERY_MS = 1000,
};

void dht_random(const struct dht *d, void *out, size_t size)
{
    void (*fill)(void *, void *, size_t) = d->hooks.random;

    if (fill != NULL) {
        fill(d->hooks.user, out, size);
    } else {
        random_fill(out, size);
    }
}

struct dht *dht_new(const struct dht_hooks *hooks)
{
    struct dht *d = mem_calloc(1, sizeof *d);

    d->hooks = *hooks;
    dht_random(d, &d->id, sizeof d->id);
    return d;
}

struct dht_job *dht_job_new(struct dht *d, const struct dht_job_type *type)
{
    struct dht_job *job = mem_calloc(1, type->size);

    *job = (struct dht_job){.type = type, .dht = d, .next = d->jobs};
    job->due = INT64_MIN;
    d->jobs = job;
    return job;
}

void dht_drop_queries(const struct dht_job *job)
{
    for (size_t i = 0; i < DHT_WINDOW_QUERIES; i++) {
        if (job->dht->ring[i].job == job) {
            job->dht->ring[i].job = NULL;
        }
    }
}

void dht_cancel(struct dht_job *job)
{
    if (job != NULL) {
        job->ended = true;
        dht_drop_queries(job);
    }
}

void dht_slow_down(struct dht_job *job)
{
    job->is_slow = true;
}

static void free_job(struct dht_job **link)
{
    struct dht_job *job = *link;

    *link = job->next;
    mem_wipe(job, job->type->size); /* it may hold a key */
    free(job);
}

void dht_free(struct dht *d)
{
    while (d != NULL && d->jobs != NULL) {
        free_job(&d->jobs);
    }
    free(d);
}

int64_t dht_run(struct dht *d, int64_t now)
{
    int64_t due = INT64_MAX;

    for (struct dht_job *job = d->jobs; job != NULL; job = job->next) {
        if (!job->started) {
            job->started = true;
            job->started_at = now;
        }
        if (!job->ended && job->due <= now) {
            job->due = job->type->step(job, now);
        }
    }
    for (struct dht_job **link = &d->jobs; *link != NULL;) {
        if ((*link)->ended) {
            free_job(link);
        } else {
            due = (*link)->due < due ? (*link)->due : due;
            link = &(*link)->next;
        }
    }
    return due < now ? now : due;
}

/* ---- Nodes ---- */

static int find_first(const struct dht *d, const struct dht_address *node)
{
    for (size_t i = 0; i < d->first_count; i++) {
        if (dht_address_is_equal(&d->first[i].address, node)) {
            return (int)i;
        }
    }
    return -1;
}

static bool has_origin(const struct dht *d, const struct dht_address *node,
                       enum dht_origin origin)
{
    int at = find_first(d, node);

    return at >= 0 && d->first[at].origin == origin;
}

bool dht_may_ask(const struct dht *d, const struct dht_address *node)
{
    return dht_address_is_public(node) || has_origin(d, node, DHT_NAMED);
}

void dht_add_first_node(struct dht *d, const struct dht_address *node,
                        enum dht_origin origin)
{
    size_t room = origin == DHT_STORED ? STORED_MAX : DHT_FIRST_MAX;
    int at = find_first(d, node);

    if (origin != DHT_NAMED && (at >= 0 || !dht_address_is_public(node))) {
        return;
    }
    if (at < 0 && d->first_count >= room) {
        if (origin == DHT_STORED) {
            return;
        }
        at = DHT_FIRST_MAX - 1; /* a name has had many addresses by now */
    } else if (at < 0) {
        at = (int)d->first_count++;
    }
    d->first[at].address = *node;
    d->first[at].origin = origin;
    for (struct dht_job *job = d->jobs; job != NULL; job = job->next) {
        job->due = INT64_MIN;
    }
}

static void note_good(struct dht *d, const struct krpc_node *node)
{
    size_t replaced = 0;

    if (!dht_address_is_public(&node->address) ||
        has_origin(d, &node->address, DHT_BUILT_IN)) {
        return;
    }
    while (replaced < d->good_count && replaced < DHT_GOOD_MAX - 1 &&
           !dht_same_network(&d->good[replaced].address, &node->address)) {
        replaced++;
    }
    d->good_count += replaced == d->good_count;
    memmove(&d->good[1], &d->good[0], replaced * sizeof d->good[0]);
    d->good[0] = *node;
}

size_t dht_good_nodes(const struct dht *d, struct dht_address *out, size_t max)
{
    size_t count = d->good_count < max ? d->good_count : max;

    for (size_t i = 0; i < count; i++) {
        out[i] = d->good[i].address;
    }
    return count;
}

struct dht_outside dht_outside(const struct dht *d)
{
    return d->votes.agreed;
}

bool dht_dissents(const struct dht *d)
{
    const struct dht_outside *agreed = &d->votes.agreed;
    const struct dht_address *seen = &d->last_seen;

    return agreed->known && seen->port != 0 &&
           (memcmp(seen->ip, agreed->address.ip, sizeof seen->ip) != 0 ||
            (!agreed->random_ports && seen->port != agreed->address.port));
}

bool dht_reply_has_ip(const struct dht *d)
{
    return d->last_seen.port != 0;
}

void dht_forget_outside(struct dht *d)
{
    d->votes = (struct dht_votes){0};
}

/* ---- Queries and replies ---- */

/* The query that was sent `back` queries before the last, if it is in the
 * window. */
static struct dht_transaction *recent(struct dht *d, size_t back, int64_t now)
{
    struct dht_transaction *t;

    if (back >= d->sent || back >= DHT_WINDOW_QUERIES) {
        return NULL;
    }
    t = &d->ring[(d->sent - 1 - back) % DHT_WINDOW_QUERIES];
    return now - t->sent_at <= DHT_WINDOW_MS ? t : NULL;
}

static bool has_turn(struct dht *d, const struct dht_address *node, int64_t now)
{
    const struct dht_transaction *t;
    size_t all = 0, same = 0;

    for (; (t = recent(d, all, now)) != NULL; all++) {
        same += memcmp(t->node.ip, node->ip, sizeof node->ip) == 0;
    }
    return all < DHT_WINDOW_QUERIES && same < DHT_WINDOW_NODE_QUERIES;
}

bool dht_ask(struct dht_job *job, enum dht_socket socket,
             const struct dht_address *node, const struct krpc_query *query,
             int64_t now)
{
    struct dht *d = job->dht;
    struct dht_transaction *t;
    struct buf packet;

    if (!has_turn(d, node, now) || (job->is_slow && now < job->next_query)) {
        return false;
    }
    if (job->is_slow) {
        job->next_query = now + SLOW_QUERY_MS;
        job->started_at += SLOW_QUERY_MS; /* its time limits count from here */
    }
    t = &d->ring[d->sent++ % DHT_WINDOW_QUERIES];
    *t = (struct dht_transaction){.node = *node,
                                  .socket = socket,
                                  .method = query->method,
                                  .sent_at = now,
                                  .job = job};
    dht_random(d, t->id, sizeof t->id);
    buf_init(&packet, DHT_PACKET_MAX);
    krpc_write(&packet, query, &d->id, t->id);
    d->hooks.send(d->hooks.user, socket, node, buf_head(&packet),
                  buf_length(&packet));
    buf_close(&packet);
    return true;
}

/* As TCP does (RFC 6298), but over all nodes. */
static void note_round_trip(struct dht *d, int64_t ms)
{
    if (d->round_trip == 0) {
        d->round_trip = ms + 1;
        d->deviation = ms / 2;
    } else {
        d->deviation += (llabs(ms - d->round_trip) - d->deviation) / 4;
        d->round_trip += (ms - d->round_trip) / 8;
    }
}

int64_t dht_soft_timeout(const struct dht *d)
{
    int64_t ms = d->round_trip * 3 / 2 + 2 * d->deviation;

    if (d->round_trip == 0) {
        return SOFT_FIRST_MS;
    }
    if (ms < SOFT_MIN_MS) {
        return SOFT_MIN_MS;
    }
    return ms < SOFT_MAX_MS ? ms : SOFT_MAX_MS;
}

static void note_outside(struct dht *d, const struct dht_address *voter,
                         const struct dht_address *seen)
{
    if (!d->votes.agreed.known || dht_dissents(d)) {
        log_trace("meet",
                  "DHT node " DHT_ADDRESS_FORMAT
                  " replies, and sees us at " DHT_ADDRESS_FORMAT,
                  DHT_ADDRESS_ARGS(voter), DHT_ADDRESS_ARGS(seen));
    }
    if (!dht_vote(&d->votes, voter, seen)) {
        return;
    }
    log_trace("meet", "our public address is " DHT_ADDRESS_FORMAT "; %s",
              DHT_ADDRESS_ARGS(&d->votes.agreed.address),
              d->votes.agreed.random_ports
                  ? "symmetric NAT: each node sees another port"
                  : "all nodes see the same port");
    if (!nodeid_is_secure(&d->id, d->votes.agreed.address.ip)) {
        dht_random(d, &d->id, sizeof d->id);
        nodeid_secure(&d->id, d->votes.agreed.address.ip);
    }
    if (d->hooks.outside != NULL) {
        d->hooks.outside(d->hooks.user);
    }
}

bool dht_receive(struct dht *d, enum dht_socket socket,
                 const struct dht_address *from, const uint8_t *packet,
                 size_t size, int64_t now)
{
    struct krpc_reply reply;
    struct dht_transaction *t;

    if (!krpc_read(packet, size, &reply)) {
        log_trace("meet",
                  "%zu bytes from " DHT_ADDRESS_FORMAT " are no DHT reply",
                  size, DHT_ADDRESS_ARGS(from));
        return false;
    }
    for (size_t back = 0; (t = recent(d, back, now)) != NULL; back++) {
        if (!t->answered && t->socket == socket &&
            dht_address_is_equal(&t->node, from) &&
            memcmp(t->id, reply.transaction, sizeof t->id) == 0) {
            break;
        }
    }
    if (t == NULL) {
        return false;
    }
    t->answered = true;
    note_round_trip(d, now - t->sent_at);
    if (!reply.is_error) {
        note_good(d, &(struct krpc_node){reply.id, *from});
    } else {
        log_trace("meet",
                  "DHT node " DHT_ADDRESS_FORMAT " replies with error %lld",
                  DHT_ADDRESS_ARGS(from), (long long)reply.error);
    }
    d->last_seen = reply.seen;
    /* Liars who name each other can fill a walk, but not with valid ids. */
    if (socket == DHT_SOCKET_QUERY &&
        (!d->votes.agreed.known ||
         (!reply.is_error && nodeid_is_secure(&reply.id, from->ip)))) {
        note_outside(d, from, &reply.seen);
    }
    if (t->job != NULL) {
        t->job->due = now;
        t->job->type->take(t->job, t, &reply, now);
    }
    return true;
}
