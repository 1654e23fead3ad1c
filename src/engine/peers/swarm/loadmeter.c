/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/loadmeter.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/peers/peer/upload_control_conn.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    LOADMETER_NAME = PEER_ID + PUBKEY_SIZE,
    LOADMETER_FULL = 80,       /* percent of a line in use */
    LOADMETER_START_MS = 4000, /* for a taker to learn its line and tell it */
    LOADMETER_START_QUEUE_MS = 400,
    LOADMETER_PEERS = 1024 /* above this, a peer that leaves is forgotten */
};

static struct {
    pthread_mutex_t lock;
    struct bandwidth_counts counts;
    struct upload_bandwidth capacity;
    struct map *peers; /* by name_of() */
} meter = {.lock = PTHREAD_MUTEX_INITIALIZER};

static void set_counts(struct loadmeter_share *share,
                       struct bandwidth_counts now)
{
    pthread_mutex_lock(&meter.lock);
    share->computer->queue += now.queue - share->counts.queue;
    meter.counts.queue += now.queue - share->counts.queue;
    meter.counts.in_flight += now.in_flight - share->counts.in_flight;
    meter.counts.prompt += now.prompt - share->counts.prompt;
    meter.counts.acked += now.acked - share->counts.acked;
    pthread_mutex_unlock(&meter.lock);
    share->counts = now;
}

/* Anybody can claim a peer id, so the member's key is part of the name. */
static const char *name_of(const struct member *m, char out[LOADMETER_NAME])
{
    memcpy(out, peer_id(m->peer), PEER_ID);
    memcpy(out + PEER_ID, m->key, PUBKEY_SIZE);
    return out;
}

/* Thousands of items may join from one place, so the kernel is asked once. */
static void locate(struct loadmeter_peer *p, const char *address)
{
    const char *port = strrchr(address, ':');
    char host[sizeof p->host];

    (void)snprintf(host, sizeof host, "%.*s",
                   port != NULL ? (int)(port - address) : 0, address);
    if (strcmp(host, p->host) != 0) {
        memcpy(p->host, host, sizeof host);
        p->is_remote = upload_control_shared_applies(address);
        p->least_rtt_us = 0;
    }
}

void loadmeter_join(struct member *m)
{
    char name[LOADMETER_NAME];
    struct loadmeter_peer *p;

    pthread_mutex_lock(&meter.lock);
    if (meter.peers == NULL) {
        meter.peers = map_new();
    }
    p = map_get(meter.peers, name_of(m, name), sizeof name);
    if (p == NULL) {
        p = mem_calloc(1, sizeof *p);
        (void)map_put(meter.peers, name, sizeof name, p);
    }
    p->connections++;
    locate(p, peer_address(m->peer));
    m->meter.is_remote = p->is_remote;
    pthread_mutex_unlock(&meter.lock);
    m->meter.computer = p;
}

void loadmeter_leave(struct member *m)
{
    char name[LOADMETER_NAME];

    set_counts(&m->meter,
               (struct bandwidth_counts){
                   .prompt = m->meter.counts.prompt,
                   .acked = MAX(m->up.total, m->meter.counts.acked)});
    if (pace_under_way(&m->pace) > 0) { /* we have waited in vain */
        origin_member_refused(&m->meter.computer->giving,
                              loop_now_ms(m->swarm->loop));
    }
    if (m->meter.is_remote) {
        upload_control_shared_leave(&m->meter.flow);
    }
    m->meter.computer->requested -= (int64_t)pace_under_way(&m->pace);
    pthread_mutex_lock(&meter.lock);
    m->meter.computer->backlog -= m->meter.backlog;
    if (--m->meter.computer->connections == 0 &&
        map_count(meter.peers) > LOADMETER_PEERS) {
        free(map_remove(meter.peers, name_of(m, name), sizeof name));
    }
    pthread_mutex_unlock(&meter.lock);
}

uint32_t loadmeter_delay_us(const struct member *m)
{
    uint32_t rtt = peer_rtt_us(m->peer);
    uint32_t least = m->meter.computer->least_rtt_us;

    if (rtt == 0) {
        return 0;
    }
    if (least == 0 || rtt < least) {
        m->meter.computer->least_rtt_us = least = rtt;
    }
    return rtt - least;
}

/* A peer whose line is full answers behind a block or two of its own. Takers
 * who pass pieces on first fill their queues, all at once, before they can say
 * so. */
static double return_ms(const struct member *m, int64_t now_ms)
{
    struct loadmeter_peer *p = m->meter.computer;
    const struct loadmeter_report *r = &p->heard;
    uint64_t line = r->line;

    if (p->first_sent_ms == 0) {
        p->first_sent_ms = now_ms;
    }
    if ((m->swarm->picker != NULL || m->swarm->member_count > 1) &&
        now_ms - p->first_sent_ms < LOADMETER_START_MS) {
        return LOADMETER_START_QUEUE_MS;
    }
    return r->use >= LOADMETER_FULL && line > 0
               ? bandwidth_queue_ms(2 * UPLOAD_CONTROL_BLOCK, (double)line)
               : 0;
}

static enum compression_level choose_level(void *arg)
{
    const struct member *m = arg;
    enum compression_level level;

    pthread_mutex_lock(&meter.lock);
    level = compression_choose(&m->meter.computer->compression,
                               loop_now_ms(m->swarm->loop));
    pthread_mutex_unlock(&meter.lock);
    return level;
}

/* The delay-based pacer counts wire bytes; load reports count file bytes. */
static void on_run(void *arg, size_t bytes, size_t saved)
{
    struct member *m = arg;

    if (m->meter.is_remote && saved > 0) {
        upload_control_shared_refund(&m->meter.flow, saved);
    }
    pthread_mutex_lock(&meter.lock);
    compression_spend(&m->meter.computer->compression, bytes - saved);
    pthread_mutex_unlock(&meter.lock);
}

void loadmeter_enable_compression(struct member *m)
{
    static const struct upload_compression ops = {choose_level, on_run};

    upload_set_compression(peer_upload(m->peer),
                           peer_extensions(m->peer)->ids[PEERMSG_EXT_ZSTD],
                           &ops, m);
}

static void observe_link(struct member *m, uint64_t backlog)
{
    const int64_t now_ms = loop_now_ms(m->swarm->loop);
    struct loadmeter_peer *p = m->meter.computer;
    const struct stopwatch *held = &m->throttle.held;
    struct compression_facts f = {
        .least_rtt_ms = p->least_rtt_us / 1000.0,
        .is_limited = held->is_running || held->percent >= STOPWATCH_MOSTLY ||
                      m->load.is_throttled,
        .is_paced = now_ms - m->meter.flow.held_ms <= UPLOAD_CONTROL_SAMPLE_MS,
        .is_relayed = m->way.kind == WAY_RELAY};

    pthread_mutex_lock(&meter.lock);
    p->backlog += backlog - m->meter.backlog;
    f.backlog = p->backlog;
    f.total_rate = meter.capacity.up;
    f.is_paced = f.is_paced || meter.capacity.was_paced;
    compression_observe(&p->compression, &f, now_ms);
    pthread_mutex_unlock(&meter.lock);
    m->meter.backlog = backlog;
}

/* On a full line most of the queue waits in the kernel, or in the router. */
void loadmeter_count(struct member *m)
{
    const struct upload *u = peer_upload(m->peer);
    uint64_t begun = upload_begun(u);
    uint64_t in_flight = begun - MIN(begun, m->meter.counts.acked);
    uint64_t backlog = 0, on_wire;

    if (in_flight > 0) {
        backlog = peer_queued(m->peer) + peer_unacked(m->peer);
        in_flight = MIN(in_flight, MAX(upload_file_bytes(u, backlog),
                                       begun - upload_total(u)));
    }
    on_wire = MIN(in_flight, MAX(backlog, upload_pending_on_wire(u)));
    observe_link(m, backlog);
    set_counts(&m->meter, (struct bandwidth_counts){
                              .queue = upload_waiting_bytes(u) + in_flight,
                              .in_flight = in_flight,
                              .acked = begun - in_flight,
                              .prompt = m->meter.counts.prompt +
                                        MAX(begun - in_flight, m->meter.begun) -
                                        m->meter.begun});
    m->meter.begun = begun;
    if (m->meter.is_remote && m->meter.flow.sent > 0) {
        uint32_t delay = loadmeter_delay_us(m);
        uint32_t least = m->meter.computer->least_rtt_us;

        m->meter.flow.return_ms = return_ms(m, loop_now_ms(m->swarm->loop));
        upload_control_shared_observe(&m->meter.flow, least + delay, least,
                                      on_wire, loop_now_ms(m->swarm->loop));
    }
}

uint64_t loadmeter_read(struct upload_bandwidth *out, int64_t now_ms)
{
    uint64_t queue;

    pthread_mutex_lock(&meter.lock);
    meter.counts.other = upload_control_conn_total();
    bandwidth_sample(&meter.capacity, &meter.counts, now_ms);
    *out = meter.capacity;
    queue = meter.counts.queue;
    pthread_mutex_unlock(&meter.lock);
    return queue;
}

void loadmeter_expect(const struct bandwidth_download *d, int64_t now_ms)
{
    pthread_mutex_lock(&meter.lock);
    bandwidth_expect(&meter.capacity, d, now_ms);
    pthread_mutex_unlock(&meter.lock);
}

void loadmeter_spread(int64_t now_ms)
{
    pthread_mutex_lock(&meter.lock);
    meter.capacity.spread_ms = now_ms;
    pthread_mutex_unlock(&meter.lock);
}

unsigned loadmeter_allow(struct member *m, unsigned blocks, int64_t now_ms,
                         int64_t *due_ms)
{
    pthread_mutex_lock(&meter.lock);
    blocks = bandwidth_allow(&meter.capacity, &meter.counts,
                             m->meter.counts.in_flight > 0, blocks, now_ms);
    *due_ms = (int64_t)meter.capacity.paced_ms + 1;
    pthread_mutex_unlock(&meter.lock);
    if (blocks > 0 && m->meter.is_remote) {
        size_t bytes =
            upload_control_shared_allow(&m->meter.flow, now_ms, due_ms);

        blocks = (unsigned)MIN(blocks, bytes / UPLOAD_CONTROL_BLOCK);
    }
    return blocks;
}

void loadmeter_spend(struct member *m, uint64_t bytes, int64_t now_ms)
{
    if (m->meter.is_remote) {
        upload_control_shared_spend(&m->meter.flow, bytes);
    }
    m->meter.counts.in_flight += bytes;
    pthread_mutex_lock(&meter.lock);
    meter.counts.in_flight += bytes;
    bandwidth_spend(&meter.capacity, bytes, now_ms);
    pthread_mutex_unlock(&meter.lock);
}

bool loadmeter_yields(const struct member *m)
{
    return m->meter.is_remote && m->meter.counts.queue > 0 &&
           upload_control_shared_is_holding(loop_now_ms(m->swarm->loop));
}
