/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica_internal.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tracker/cluster/outage.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/package.h"

/* Everybody pings everybody, in numbered rounds. When a majority has answered a
 * round with our term, no later leader had committed anything when it began. So
 * the leader's answer names an index that covers all that anybody was told
 * before. That takes one round trip at any member, no disk and no trust in
 * clocks; all reads that wait share it.
 */
enum {
    PING_MS = 200,
    PING_AGAIN_MS = 50,   /* while reads wait */
    READ_MS = 10000,      /* for the state to catch up */
    PEAK_STEP_MS = 50,    /* that one late answer adds to a good path's peak */
    PEAK_FADE_MS = 10000, /* in which a peak falls to about a third */
    PEAK_TIMES = 4, /* TCP doubles its wait with each loss: room for two more */
    SLACK_MAX_MS = 3000,
};

struct replica_wait {
    STAILQ_ENTRY(replica_wait) link;
    void *tag;
    uint64_t round; /* the first that began after it */
    uint64_t index; /* 0 until that is confirmed */
    int64_t since_ms;
};

/* ---- The path ----------------------------------------------------------- */

/* A stall can only double the peak, and the answers that queued behind it do
 * not count: one outage does not make a path bad. */
static void note_delay(const struct replica *r, struct replica_peer *peer)
{
    double gap = (double)(r->now - peer->heard_ms);
    double most = peer->peak_ms +
                  (gap >= PEAK_STEP_MS ? peer->peak_ms + PEAK_STEP_MS : 0);

    peer->peak_ms = MAX(peer->peak_ms * PEAK_FADE_MS / (PEAK_FADE_MS + gap),
                        MIN((double)peer->delay_ms, most));
}

static bool is_measured(const struct replica *r, const struct replica_peer *p)
{
    return p->is_voter && p->id != 0 && r->now - p->heard_ms < PEAK_FADE_MS;
}

static int64_t slack_for(double peak_ms)
{
    double ms = PEAK_TIMES * peak_ms - CONSENSUS_ELECTION_MS;

    return (int64_t)MIN(MAX(ms, 0), SLACK_MAX_MS);
}

/* Elections go by the peak within which a majority answers, we among them: one
 * member on a bad line does not slow the failover of the others. */
static void measure_paths(struct replica *r)
{
    double needed = -1, worst = 0;

    REPLICA_EACH (p, r) {
        unsigned voters = 0, within = 0;

        if (!is_measured(r, p)) {
            continue;
        }
        REPLICA_EACH (o, r) {
            voters += o->is_voter;
            within += is_measured(r, o) && o->peak_ms <= p->peak_ms;
        }
        if (within > voters / 2 && (needed < 0 || p->peak_ms < needed)) {
            needed = p->peak_ms;
        }
        worst = MAX(worst, p->peak_ms);
    }
    r->slack_ms = slack_for(needed);
    r->patience_ms = slack_for(worst);
}

/* ---- Pings -------------------------------------------------------------- */

static uint64_t digest_voters(struct replica *r)
{
    uint64_t sum = 0;

    REPLICA_EACH (p, r) {
        if (p->is_voter) {
            sum += p->member;
        } else if (p->is_seed && r->log.head.cluster == 0) {
            sum += raft_digest(p->address, 0);
        }
    }
    return sum;
}

static struct packet_pong describe_self(struct replica *r)
{
    const struct raftlog_head *h = &r->log.head;
    struct packet_pong pong = {.term = h->term,
                               .voters = digest_voters(r),
                               .parent = h->parent,
                               .applied = r->applied,
                               .sessions = r->sessions,
                               .version =
                                   package_parse_version(PACKAGE_VERSION)};

    pong.commit = replica_is_established(r) ? r->core.raft.commit_index : 0;
    if (replica_has_own_data(r)) {
        pong.flags = PACKET_HAS_DATA;
    } else if (h->standing == RAFTLOG_NEW) {
        pong.flags = PACKET_IS_NEW;
    }
    if (replica_is_ailing(r) || h->standing == RAFTLOG_OUT) {
        pong.flags |= PACKET_IS_AILING;
    }
    return pong;
}

void replica_on_ping(struct replica *r, const struct packet *p)
{
    const struct replica_peer *peer = replica_meet(r, p->address);
    const struct replica_peer *leader = replica_leader(r);
    struct packet answer = {.kind = PACKET_PONG, .to = p->from};

    answer.pong = describe_self(r);
    answer.pong.round = p->ping.round;
    answer.pong.sent = p->ping.sent;
    if (answer.pong.commit >= r->log.servers.index && answer.pong.commit != 0 &&
        peer->member != p->from) {
        answer.pong.flags |= PACKET_YOU_ARE_OUT;
    }
    if (peer->is_too_old) {
        answer.pong.flags |= PACKET_IS_AILING; /* it cannot count on us */
    }
    if (leader != NULL) {
        answer.data = (const uint8_t *)leader->address;
        answer.size = strlen(leader->address) + 1;
    }
    if (p->ping.unwanted != 0 && p->cluster == r->log.head.cluster) {
        r->doomed = p->ping.unwanted;
        r->doomed_ms = r->now;
    }
    replica_send(r, p->address, &answer, PACKET_URGENT);
}

static void judge_version(struct replica_peer *peer)
{
    const bool was_too_old = peer->is_too_old;

    if (peer->pong.version == 0) {
        peer->pong.version = package_parse_version("0.1"); /* it sent none */
    }
    peer->is_too_old = package_is_too_old(peer->pong.version);
    if (!peer->is_too_old) {
        return;
    }
    peer->pong.flags |= PACKET_IS_AILING;
    if (!was_too_old) {
        char *text = outage_too_old(peer->address, peer->pong.version);

        log_warn("cluster", "%s", text);
        free(text);
    }
}

/* False when it is no news, or comes from a release that is too old. */
bool replica_on_pong(struct replica *r, const struct packet *p)
{
    struct replica_peer *peer = replica_peer(r, p->address);

    if (peer == NULL || p->pong.round <= r->run || p->pong.round > r->round ||
        p->pong.round <= peer->pong.round) {
        return false;
    }
    peer->id = p->from;
    peer->cluster = p->cluster;
    peer->pong = p->pong;
    judge_version(peer);
    peer->delay_ms = (int64_t)((uint64_t)r->now - p->pong.sent);
    note_delay(r, peer);
    peer->heard_ms = r->now;
    if (p->size > 0) {
        replica_meet(r, (const char *)p->data);
    }
    return !peer->is_too_old;
}

static void begin_round(struct replica *r)
{
    struct packet ping = {.kind = PACKET_PING};

    if (r->now / PING_MS != r->round_ms / PING_MS) {
        measure_paths(r);
    }
    r->round_ms = r->now;
    ping.ping.round = ++r->round;
    ping.ping.sent = (uint64_t)r->now;
    ping.ping.unwanted = r->unwanted;
    REPLICA_EACH (p, r) {
        if (p != r->peers && p->address[0] != '\0' &&
            r->log.head.standing != RAFTLOG_OUT) {
            replica_send(r, p->address, &ping, PACKET_URGENT);
        }
    }
}

static bool is_round_due(const struct replica *r)
{
    if (r->wanted_round > r->round && r->confirmed_round == r->round) {
        return true;
    }
    return r->now - r->round_ms >=
           (STAILQ_EMPTY(&r->reads) ? PING_MS : PING_AGAIN_MS);
}

/* ---- Reads -------------------------------------------------------------- */

static bool has_majority(struct replica *r, uint64_t round)
{
    unsigned voters = 0, agree = 0;

    REPLICA_EACH (p, r) {
        voters += p->is_voter;
        agree += p->is_voter && replica_is_fit(r, p) &&
                 p->pong.round >= round && p->pong.term == r->log.head.term;
    }
    return agree > voters / 2;
}

static void take_confirmation(struct replica *r, uint64_t round, uint64_t index)
{
    struct replica_wait *w;

    r->confirmed_round = round;
    r->confirmed_ms = r->now;
    if (r->goal == 0) {
        r->goal = index;
        r->goal_ms = r->host_ms;
    }
    STAILQ_FOREACH(w, &r->reads, link)
    {
        if (w->index == 0 && w->round <= round) {
            w->index = index;
        }
    }
}

static void count_answers(struct replica *r)
{
    const struct replica_peer *leader = replica_leader(r);
    struct replica_peer *me = r->peers;

    me->id = r->log.head.id;
    me->cluster = r->log.head.cluster;
    me->pong = describe_self(r);
    me->pong.round = r->round;
    me->heard_ms = r->now;
    if (leader == NULL || leader->pong.commit == 0 ||
        leader->cluster != me->cluster || leader->pong.term != me->pong.term ||
        leader->pong.voters != me->pong.voters) {
        return;
    }
    REPLICA_EACH (p, r) {
        uint64_t round = p->pong.round;

        if (round > r->confirmed_round && round <= leader->pong.round &&
            has_majority(r, round)) {
            take_confirmation(r, round, leader->pong.commit);
        }
    }
}

static void end_first(struct replica *r, enum replica_reading how)
{
    struct replica_wait *w = STAILQ_FIRST(&r->reads);

    STAILQ_REMOVE_HEAD(&r->reads, link);
    r->setup.ops->on_read(r->setup.arg, w->tag,
                          replica_is_empty(r) ? REPLICA_EMPTY : how);
    free(w);
}

void replica_confirm(struct replica *r)
{
    uint64_t shown = MAX(r->shown, r->applied);
    const struct replica_wait *w;

    count_answers(r);
    if (is_round_due(r)) {
        begin_round(r);
        count_answers(r); /* ours may be enough */
    }
    if (r->goal != 0 && shown >= r->goal) {
        r->current_ms = r->goal_ms;
        r->goal = 0;
    }
    while ((w = STAILQ_FIRST(&r->reads)) != NULL) {
        if (w->index != 0 && shown >= w->index) {
            end_first(r, REPLICA_CURRENT);
        } else if (replica_is_cut_off(r) || r->now - w->since_ms > READ_MS) {
            end_first(r, REPLICA_STALE);
        } else {
            break;
        }
    }
}

void replica_read(struct replica *r, void *tag)
{
    struct replica_wait *w = mem_alloc(sizeof(*w));

    r->wanted_round = r->round + 1;
    *w = (struct replica_wait){
        .tag = tag, .round = r->wanted_round, .since_ms = r->now};
    STAILQ_INSERT_TAIL(&r->reads, w, link);
}

void replica_end_reads(struct replica *r)
{
    while (!STAILQ_EMPTY(&r->reads)) {
        end_first(r, REPLICA_EMPTY);
    }
}

int64_t replica_age_ms(const struct replica *r)
{
    return r->current_ms < 0 ? -1 : r->host_ms - r->current_ms;
}
