/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica_internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tracker/cluster/raftmsg.h"
#include "util/mem.h"

enum {
    FORGET_MS = 5000, /* who is no member and has stopped asking */
    STUCK_MS = 5000,  /* of one write */
};

struct replica_held {
    STAILQ_ENTRY(replica_held) link;
    char address[RAFTLOG_ADDRESS];
    enum packet_lane lane;
    size_t size;
    uint8_t bytes[];
};

/* ---- The others --------------------------------------------------------- */

struct replica_peer *replica_peer(struct replica *r, const char *address)
{
    REPLICA_EACH (p, r) {
        if (strcmp(p->address, address) == 0) {
            return p;
        }
    }
    return NULL;
}

static bool is_needed(const struct replica *r, const struct replica_peer *p)
{
    return p == r->peers || p == r->source || p->member != 0 ||
           (p->is_seed && r->log.head.standing == RAFTLOG_NEW);
}

/* There are more places than can be needed; the stalest other one is taken. */
struct replica_peer *replica_meet(struct replica *r, const char *address)
{
    struct replica_peer *found = replica_peer(r, address);

    if (found == NULL) {
        found = r->peers;
        REPLICA_EACH (p, r) {
            if (!is_needed(r, p) &&
                (found == r->peers || p->named_ms < found->named_ms)) {
                found = p;
            }
        }
        memset(found, 0, sizeof(*found));
        snprintf(found->address, sizeof(found->address), "%s", address);
    }
    found->named_ms = r->now;
    return found;
}

static void read_members(struct replica *r)
{
    struct raft_configuration list;

    r->listed = r->log.servers;
    raftmsg_read_servers(r->listed.data, r->listed.size, &list);
    REPLICA_EACH (p, r) {
        p->member = 0;
        p->is_voter = false;
        p->feed = (struct replica_feed){0};
    }
    for (unsigned i = 0; i < list.n && i < REPLICA_MEMBERS; i++) {
        struct replica_peer *p = replica_meet(r, list.servers[i].address);

        p->member = list.servers[i].id;
        p->is_voter = list.servers[i].role == RAFT_VOTER;
    }
    raft_configuration_close(&list);
}

void replica_list_peers(struct replica *r)
{
    const struct raftlog_servers *s = &r->log.servers;

    if (s->size != r->listed.size ||
        memcmp(s->data, r->listed.data, s->size) != 0) {
        read_members(r);
    }
    REPLICA_EACH (p, r) {
        if (p->address[0] != '\0' && !is_needed(r, p) &&
            r->now - p->named_ms > FORGET_MS) {
            memset(p, 0, sizeof(*p));
        }
    }
}

struct replica_peer *replica_leader(struct replica *r)
{
    const char *address = NULL;
    raft_id id = 0;

    if (replica_is_leading(r)) {
        return r->peers;
    }
    if (replica_is_active(r)) {
        raft_leader(&r->core.raft, &id, &address);
    }
    return id != 0 && address != NULL ? replica_peer(r, address) : NULL;
}

bool replica_is_up(const struct replica *r, const struct replica_peer *p)
{
    return p->id != 0 &&
           r->now - p->heard_ms < REPLICA_SILENT_MS + r->patience_ms;
}

/* It is the member that the log names, and does its work. */
bool replica_is_fit(const struct replica *r, const struct replica_peer *p)
{
    return replica_is_up(r, p) && p->id == p->member &&
           p->cluster == r->log.head.cluster &&
           !(p->pong.flags & PACKET_IS_AILING);
}

/* ---- Ourselves ---------------------------------------------------------- */

/* To the others that is as if the process were stopped. */
bool replica_is_ailing(const struct replica *r)
{
    return r->has_failed || !r->can_apply ||
           (r->is_writing && !r->write.has_image &&
            r->now - r->write_ms > STUCK_MS);
}

bool replica_is_active(const struct replica *r)
{
    return r->is_open && !replica_is_ailing(r);
}

bool replica_is_leading(const struct replica *r)
{
    return replica_is_active(r) && r->core.raft.state == RAFT_LEADER;
}

/* Only then does a leader know all that is committed. */
bool replica_is_established(const struct replica *r)
{
    return replica_is_leading(r) &&
           raftlog_term(&r->log, r->core.raft.commit_index) == r->log.head.term;
}

bool replica_is_yielding(const struct replica *r)
{
    return r->is_resigning || r->doomed == r->log.head.id;
}

bool replica_is_cut_off(const struct replica *r)
{
    return r->now - r->confirmed_ms > REPLICA_PATIENCE_MS + r->patience_ms;
}

bool replica_is_empty(const struct replica *r)
{
    return r->log.head.snapshot.index == 0 ||
           r->log.head.standing == RAFTLOG_OUT;
}

/* Such a tracker may found a cluster. To join one would wipe it. */
bool replica_has_own_data(const struct replica *r)
{
    return r->setup.has_data && r->log.head.cluster == 0;
}

void replica_close_core(struct replica *r)
{
    if (r->source != NULL) {
        r->setup.ops->fetch(r->setup.arg, NULL);
    }
    if (r->is_open) {
        consensus_close(&r->core);
    }
    r->source = NULL;
    r->has_image = false;
    r->is_open = false;
}

/* ---- Sending ------------------------------------------------------------ */

static bool is_vote_safe(const struct replica *r)
{
    return r->safe_term == r->log.head.term && r->safe_vote == r->log.head.vote;
}

bool replica_may_exchange(struct replica *r, const char *address,
                          enum packet_kind kind)
{
    const struct replica_peer *p = replica_peer(r, address);

    return kind == PACKET_PING || kind == PACKET_PONG || p == NULL ||
           !p->is_too_old;
}

void replica_send(struct replica *r, const char *address, struct packet *p,
                  enum packet_lane lane)
{
    struct replica_held *h;

    if (r->safe_id == 0) {
        return; /* nobody shall count on a name that a crash could take */
    }
    if (!replica_may_exchange(r, address, p->kind)) {
        return;
    }
    p->cluster = r->log.head.cluster;
    p->from = r->log.head.id;
    p->address = r->log.head.address;
    buf_clear(&r->out);
    packet_encode(p, &r->out);
    if (p->kind > PACKET_TAKE_OVER || is_vote_safe(r)) {
        r->setup.ops->send(r->setup.arg, address, buf_head(&r->out),
                           buf_length(&r->out), lane);
        return;
    }
    h = mem_alloc(sizeof(*h) + buf_length(&r->out));
    snprintf(h->address, sizeof(h->address), "%s", address);
    h->lane = lane;
    h->size = buf_length(&r->out);
    memcpy(h->bytes, buf_head(&r->out), h->size);
    STAILQ_INSERT_TAIL(&r->held, h, link);
}

void replica_release_held(struct replica *r, bool may_send)
{
    struct replica_held *h;

    while ((!may_send || is_vote_safe(r)) &&
           (h = STAILQ_FIRST(&r->held)) != NULL) {
        STAILQ_REMOVE_HEAD(&r->held, link);
        if (may_send) {
            r->setup.ops->send(r->setup.arg, h->address, h->bytes, h->size,
                               h->lane);
        }
        free(h);
    }
}
