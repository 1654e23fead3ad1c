/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tracker/cluster/replica_internal.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    EPOCH_MS = 1000000, /* so that a time of 0 is long ago */
    LEAP_MS = 2 * CONSENSUS_HEARTBEAT_MS,
    WRITE_AGAIN_MS = 500, /* no event tells that a disk has room */
    SLOWEST_MS = 2000,    /* of a write that elections wait for */
};

struct replica *replica_new(const struct replica_setup *setup,
                            struct raftlog *log, int64_t now_ms)
{
    struct replica *r = mem_calloc(1, sizeof(*r));

    r->setup = *setup;
    r->log = *log;
    r->log.unwritten = log->head.last + 1;
    log->rows = NULL;
    r->core = (struct consensus){
        .log = &r->log, .send = replica_relay, .arg = r, .now = &r->now};
    r->now = r->confirmed_ms = EPOCH_MS;
    r->host_ms = now_ms;
    r->current_ms = -1;
    r->run = r->round = setup->random >> 2;
    r->taken = r->applied = setup->applied;
    r->can_apply = true;
    r->origins = map_new();
    buf_init(&r->out, PACKET_MAX);
    STAILQ_INIT(&r->held);
    STAILQ_INIT(&r->reads);
    TAILQ_INIT(&r->commands);
    TAILQ_INIT(&r->shipping);
    TAILQ_INIT(&r->cargo);
    memcpy(r->peers->address, r->log.head.address, RAFTLOG_ADDRESS);
    for (size_t i = 0; setup->seeds[i] != NULL; i++) {
        replica_meet(r, setup->seeds[i])->is_seed = true;
    }
    replica_list_peers(r);
    return r;
}

void replica_free(struct replica *r)
{
    replica_end_reads(r);
    replica_lose_commands(r);
    replica_drop_cargo(r, true);
    replica_release_held(r, false);
    replica_close_core(r);
    raftlog_end_write(&r->log, &r->write, false);
    raftlog_close(&r->log);
    map_free(r->origins, free);
    buf_close(&r->out);
    free(r);
}

/* When we were held up ourselves, the others were not silent: what they said
 * is just not read yet. Nothing depends on time but patience. */
void replica_set_time(struct replica *r, int64_t now_ms)
{
    r->now += MAX(0, MIN(now_ms - r->host_ms, LEAP_MS));
    r->host_ms = now_ms;
}

void replica_set_host(struct replica *r, bool can_apply, uint64_t sessions)
{
    r->can_apply = can_apply;
    r->sessions = sessions;
}

void replica_resign(struct replica *r)
{
    r->is_resigning = true;
}

/* ---- Packets ------------------------------------------------------------ */

static void notice_leader(struct replica *r)
{
    static const uint8_t nothing[8];
    const struct replica_peer *leader = replica_leader(r);

    if (leader == NULL || r->seen_term == r->log.head.term) {
        return;
    }
    r->seen_term = r->log.head.term;
    r->elections++;
    log_info("cluster", "%s leads in term %" PRIu64,
             leader == r->peers ? "this tracker" : leader->address,
             r->seen_term);
    if (leader == r->peers) {
        r->led_round = r->round;
        map_free(r->origins, free);
        r->origins = map_new();
        REPLICA_EACH (p, r) {
            p->feed = (struct replica_feed){0};
        }
        if (raftlog_term(&r->log, r->log.head.last) != r->seen_term) {
            consensus_submit(&r->core, RAFTLOG_BARRIER, nothing,
                             sizeof(nothing));
        }
    }
}

static void pass_to_core(struct replica *r, const struct packet *p)
{
    struct packet whole = *p;
    struct buf room;

    buf_init(&room, PACKET_MAX);
    if (replica_lengthen(r, &whole, &room)) {
        consensus_receive(&r->core, &whole);
    }
    buf_close(&room);
}

/* An offer that crossed our answer to the last one would start another copy.
 * Unless their lane has stalled, those come before a later round's pong. */
static bool is_stale_offer(struct replica *r, const struct packet *p)
{
    return p->kind == PACKET_SNAPSHOT &&
           replica_meet(r, p->address)->pong.round <= r->installed_round;
}

static void on_raft(struct replica *r, const struct packet *p)
{
    struct raftlog_head *h = &r->log.head;

    if (h->cluster <= RAFTLOG_LOST && !replica_has_own_data(r)) {
        h->cluster = p->cluster; /* it counts on us */
        r->log.is_dirty = true;
        r->confirmed_ms = r->now;
    }
    if (p->cluster != h->cluster || is_stale_offer(r, p) ||
        (p->size > 0 &&
         raftlog_bytes(&r->log, r->applied, r->core.raft.commit_index) >
             REPLICA_BACKLOG)) {
        return;
    }
    pass_to_core(r, p);
    if (p->kind == PACKET_APPENDED) {
        replica_on_refusal(r, p);
    }
    if (r->core.needs_image && r->source == NULL) {
        r->source = replica_meet(r, p->address);
        r->fetch_ms = r->now;
        r->setup.ops->fetch(r->setup.arg, p->address);
    }
    replica_list_peers(r);
    notice_leader(r);
}

void replica_receive(struct replica *r, const struct packet *p)
{
    if (strcmp(p->address, r->log.head.address) == 0 ||
        !replica_may_exchange(r, p->address, p->kind)) {
        return;
    }
    if (p->kind == PACKET_PING) {
        replica_on_ping(r, p);
    } else if (p->kind == PACKET_PONG && replica_on_pong(r, p)) {
        replica_check_standing(r, p);
    } else if (p->kind == PACKET_PROPOSE && p->cluster == r->log.head.cluster) {
        replica_on_propose(r, p);
    } else if (p->kind == PACKET_CARGO && p->cluster == r->log.head.cluster) {
        replica_on_cargo(r, p);
    } else if (p->kind == PACKET_HOLD) {
        replica_on_hold(r, p);
    } else if (p->kind <= PACKET_TAKE_OVER && p->to == r->log.head.id &&
               replica_is_active(r)) {
        on_raft(r, p);
    }
}

/* ---- The disk ----------------------------------------------------------- */

static void begin_write(struct replica *r)
{
    struct raftlog_write *w = &r->write;
    bool can_install = r->has_image && r->taken == r->applied;

    if (r->is_writing || !(r->log.is_dirty || can_install) ||
        (r->has_failed && r->now - r->write_ms < WRITE_AGAIN_MS)) {
        return;
    }
    raftlog_begin_write(&r->log, w);
    if (can_install && w->count == 0) {
        w->has_image = true;
        w->head.snapshot = r->core.image;
        w->head.last = r->core.image.index;
        w->head.first = w->head.last + 1;
    }
    r->is_writing = true;
    r->write_ms = r->now;
    r->setup.ops->write(r->setup.arg, w);
}

static void end_install(struct replica *r)
{
    r->source = NULL;
    r->has_image = false;
    r->taken = r->applied;
    r->installed_round = r->round;
    consensus_installed(&r->core);
    replica_list_peers(r);
    replica_lose_commands(r); /* they may be in it */
}

void replica_written(struct replica *r, bool is_written)
{
    const struct raftlog_head *h = &r->write.head;

    r->is_writing = false;
    r->has_failed = !is_written;
    raftlog_end_write(&r->log, &r->write, is_written);
    if (!is_written) {
        if (r->write.has_image) {
            replica_close_core(r);
        }
        return;
    }
    r->safe_id = h->id;
    r->safe_term = h->term;
    r->safe_vote = h->vote;
    replica_release_held(r, true);
    if (r->write.has_image) {
        end_install(r);
    } else if (r->is_open) {
        r->sync_ms = MIN(r->now - r->write_ms, SLOWEST_MS);
        consensus_written(&r->core, MIN(h->last, r->log.unwritten - 1));
    }
}

void replica_fetched(struct replica *r, bool is_here)
{
    r->has_image = is_here;
    if (!is_here) {
        replica_close_core(r);
    }
}

/* In steps of an eighth of what is kept. */
static void compact(struct replica *r)
{
    const struct raft *raft = &r->core.raft;
    uint64_t index =
        MIN(r->applied, MIN(raft->commit_index, raft->last_stored));
    uint64_t before = r->log.head.snapshot.index, first = r->log.head.first;

    if (r->core.needs_image || index <= before ||
        (index - before <= r->setup.keep_rows / 8 &&
         raftlog_bytes(&r->log, before, index) <= r->setup.keep_bytes / 8)) {
        return;
    }
    while (index - first >= r->setup.keep_rows ||
           raftlog_bytes(&r->log, first, index) > r->setup.keep_bytes) {
        first++;
    }
    consensus_compact(&r->core, index, first);
}

/* ---- Turns -------------------------------------------------------------- */

static void run_core(struct replica *r)
{
    /* Who waits for an image has no vote, so it must not wait in vain. */
    if (r->source != NULL && !r->has_image &&
        (!replica_is_up(r, r->source) ||
         (r->source->pong.flags & PACKET_IS_AILING)) &&
        r->now - r->fetch_ms > REPLICA_SILENT_MS) {
        replica_close_core(r);
    }
    if (!r->is_open && !r->is_writing && !r->log.is_dirty && !r->is_promoting &&
        r->log.head.standing != RAFTLOG_OUT) {
        consensus_open(&r->core, (unsigned)(r->round ^ r->round >> 32));
        r->is_open = true;
    }
    if (replica_is_active(r)) {
        /* An election takes two writes, and must not time out before them. */
        consensus_set_timeout(
            &r->core,
            (unsigned)(CONSENSUS_ELECTION_MS + 2 * r->sync_ms + r->slack_ms));
        consensus_tick(&r->core);
        notice_leader(r);
        compact(r);
    }
}

int64_t replica_turn(struct replica *r)
{
    int64_t wait = CONSENSUS_HEARTBEAT_MS;

    run_core(r);
    replica_confirm(r);
    replica_govern(r);
    replica_propose(r);
    replica_feed(r);
    replica_drop_cargo(r, false);
    begin_write(r);
    if (replica_is_active(r)) {
        wait = MIN(wait, (int64_t)raft_timeout(&r->core.raft) - r->now);
    }
    return MAX(wait, 1);
}
