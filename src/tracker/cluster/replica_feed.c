/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica_internal.h"

#include <sys/param.h>

/* The library counts entries, not bytes, and its heartbeats would queue behind
 * them: a long manifest on a slow line would cost the leadership. So it only
 * finds the point up to which a follower's log is equal. From there entries
 * flow on a lane of their own, within a window of bytes. Heartbeats name that
 * point, so they fit whatever they overtake.
 */
enum {
    PART_BYTES = 256 * 1024, /* a packet ends with the entry that passes it */
    PROBE_MS = 100, /* without news; then we ask whether something was lost */
};

void replica_relay(void *arg, const char *address, struct packet *p)
{
    struct replica *r = arg;
    struct replica_peer *peer = replica_peer(r, address);

    if (p->kind == PACKET_APPEND && peer != NULL) {
        r->append_version = p->raft.version;
        if (raftlog_term(&r->log, consensus_match(&r->core, p->to)) != 0) {
            peer->feed.needs_beat =
                r->now - peer->feed.beat_ms >= CONSENSUS_HEARTBEAT_MS / 2;
            return;
        }
    }
    replica_send(r, address, p, PACKET_URGENT);
}

void replica_on_refusal(struct replica *r, const struct packet *p)
{
    struct replica_peer *peer = replica_peer(r, p->address);

    if (peer != NULL && p->raft.rejected > peer->feed.match &&
        r->now - peer->feed.rewound_ms >= PROBE_MS) {
        peer->feed.sent = 0;
        peer->feed.rewound_ms = r->now;
    }
}

static struct packet append_after(const struct replica *r,
                                  const struct replica_peer *peer,
                                  uint64_t index)
{
    struct packet p = {.kind = PACKET_APPEND, .to = peer->member};

    p.raft.version = r->append_version;
    p.raft.term = r->log.head.term;
    p.raft.index = index;
    p.raft.index_term = raftlog_term(&r->log, index);
    p.raft.commit = r->core.raft.commit_index;
    return p;
}

static bool has_more(const struct replica *r, const struct replica_feed *f)
{
    return f->sent < r->log.head.last &&
           raftlog_bytes(&r->log, f->match, f->sent) < REPLICA_WINDOW;
}

/* Add the next entry; false when the packet has to end. */
static bool add_next(const struct replica *r, struct replica_feed *f,
                     struct packet *p, struct buf *data)
{
    const struct raftlog_row *row = raftlog_row(&r->log, f->sent + 1);
    struct packet_entry n = {.term = row->term,
                             .type = row->type,
                             .data = row->data,
                             .size = row->size};
    uint8_t shortened[REPLICA_SHORT];

    if (replica_shorten_row(r, row, shortened)) {
        if (buf_length(data) > 0) {
            return false;
        }
        p->raft.is_short = true;
        n.data = shortened;
        n.size = sizeof(shortened);
    }
    packet_add_entry(data, &n);
    f->sent++;
    return !p->raft.is_short && buf_length(data) < PART_BYTES;
}

/* Without entries it is the question whether all have arrived. */
static void send_part(struct replica *r, struct replica_peer *peer)
{
    struct replica_feed *f = &peer->feed;
    struct packet p = append_after(r, peer, f->sent);
    struct buf data;

    buf_init(&data, PACKET_MAX);
    while (has_more(r, f) && add_next(r, f, &p, &data)) {
    }
    p.data = buf_head(&data);
    p.size = buf_length(&data);
    replica_send(r, peer->address, &p, PACKET_LOG);
    buf_close(&data);
    f->commit = MIN(p.raft.commit, f->sent);
    f->moved_ms = r->now;
}

static void feed_one(struct replica *r, struct replica_peer *peer)
{
    struct replica_feed *f = &peer->feed;
    uint64_t commit;

    f->match = consensus_match(&r->core, peer->member);
    if (raftlog_term(&r->log, f->match) == 0) {
        return;
    }
    f->sent = MAX(f->sent, f->match);
    while (has_more(r, f) ||
           (f->sent > f->match && r->now - f->moved_ms >= PROBE_MS)) {
        send_part(r, peer);
    }
    commit = MIN(r->core.raft.commit_index, f->match);
    if (f->needs_beat || commit > f->commit) { /* its clients wait for that */
        struct packet p = append_after(r, peer, f->match);

        replica_send(r, peer->address, &p, PACKET_URGENT);
        f->commit = commit;
        f->beat_ms = r->now;
        f->needs_beat = false;
    }
}

void replica_feed(struct replica *r)
{
    if (replica_is_leading(r)) {
        REPLICA_EACH (p, r) {
            if (p != r->peers && p->member != 0) {
                feed_one(r, p);
            }
        }
    }
}
