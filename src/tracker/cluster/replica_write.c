/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica_internal.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "util/map.h"
#include "util/mem.h"

/* A command begins with the run of the member where it was submitted and a
 * serial number; that member knows it again when it is committed. It is
 * proposed for one term, whose leader takes each number once and in order. It
 * is proposed for a later term only when an entry of that one is committed
 * here: what has not come by then never will. So none is in the log twice.
 */
enum { GIVE_UP_MS = 30000 };

struct replica_command {
    TAILQ_ENTRY(replica_command) link;
    uint64_t serial;
    void *tag;
    int64_t since_ms;
    bool was_sent;
    struct replica_shipment *shipment; /* of a long one */
    size_t size;
    uint8_t data[];
};

static void line_up(struct replica *r, struct replica_command *c)
{
    c->serial = ++r->serial;
    packet_put_number(c->data, r->run);
    packet_put_number(c->data + 8, c->serial);
    if (TAILQ_EMPTY(&r->commands)) {
        r->sent_ms = r->now;
        r->resend_ms = REPLICA_RESEND_MS;
    }
    TAILQ_INSERT_TAIL(&r->commands, c, link);
}

void replica_submit(struct replica *r, const void *data, size_t size, void *tag)
{
    struct replica_command *c = mem_alloc(sizeof(*c) + REPLICA_LABEL + size);

    *c = (struct replica_command){
        .tag = tag, .since_ms = r->now, .size = REPLICA_LABEL + size};
    memcpy(c->data + REPLICA_LABEL, data, size);
    if (size > r->setup.cargo_bytes) {
        c->shipment = mem_calloc(1, sizeof(*c->shipment));
        TAILQ_INSERT_TAIL(&r->shipping, c, link);
    } else {
        line_up(r, c);
    }
}

void replica_on_hold(struct replica *r, const struct packet *p)
{
    struct replica_command *c;

    TAILQ_FOREACH(c, &r->shipping, link)
    {
        replica_note_hold(r, c->shipment, p);
    }
}

static void ship(struct replica *r)
{
    struct replica_command *c = TAILQ_FIRST(&r->shipping), *next;

    for (size_t bytes = 0; c != NULL && bytes < REPLICA_WINDOW; c = next) {
        next = TAILQ_NEXT(c, link);
        if (replica_ship(r, c->shipment, c->data + REPLICA_LABEL,
                         c->size - REPLICA_LABEL)) {
            TAILQ_REMOVE(&r->shipping, c, link);
            line_up(r, c);
        } else {
            bytes += c->size;
        }
    }
}

static void take_proposal(struct replica *r, const struct packet *p)
{
    uint64_t *last;

    if (!replica_is_established(r) || replica_is_yielding(r) ||
        p->propose.term != r->log.head.term || p->size <= REPLICA_LABEL ||
        raftlog_bytes(&r->log, r->applied, r->log.head.last) >
            REPLICA_BACKLOG) {
        return;
    }
    last = map_get(r->origins, p->data, 8);
    if (last == NULL) {
        last = mem_calloc(1, sizeof(*last));
        map_put(r->origins, p->data, 8, last);
    }
    if (packet_number(p->data + 8) > *last && p->propose.after <= *last &&
        consensus_submit(&r->core, RAFTLOG_COMMAND, p->data, p->size)) {
        *last = packet_number(p->data + 8);
    }
}

void replica_on_propose(struct replica *r, const struct packet *p)
{
    struct packet whole = *p;
    struct buf room;

    buf_init(&room, PACKET_MAX);
    if (replica_lengthen(r, &whole, &room)) {
        take_proposal(r, &whole);
    }
    buf_close(&room);
}

static void drop(struct replica_commands *list, struct replica_command *c)
{
    TAILQ_REMOVE(list, c, link);
    free(c->shipment);
    free(c);
}

static void give_up(struct replica *r, struct replica_commands *list,
                    bool is_all)
{
    struct replica_command *c = TAILQ_FIRST(list), *next;

    for (; c != NULL && (is_all || r->now - c->since_ms > GIVE_UP_MS);
         c = next) {
        r->setup.ops->on_lost(r->setup.arg, c->tag, c->was_sent);
        next = TAILQ_NEXT(c, link);
        drop(list, c);
    }
}

void replica_lose_commands(struct replica *r)
{
    give_up(r, &r->shipping, true);
    give_up(r, &r->commands, true);
}

static void send_unsent(struct replica *r, const struct replica_peer *leader)
{
    struct packet p = {.kind = PACKET_PROPOSE};
    struct replica_command *c = TAILQ_FIRST(&r->commands);
    uint8_t shortened[REPLICA_SHORT];

    p.propose.term = r->sent_term;
    for (size_t bytes = 0; c != NULL && bytes < REPLICA_WINDOW;
         c = TAILQ_NEXT(c, link)) {
        if (c->serial > r->sent_serial) {
            p.data = c->data;
            p.size = c->size;
            p.propose.is_short = c->shipment != NULL && !c->was_sent;
            if (p.propose.is_short) {
                replica_shorten(c->data, c->shipment->hash, shortened);
                p.data = shortened;
                p.size = sizeof(shortened);
            }
            c->was_sent = true;
            r->sent_serial = c->serial;
            if (leader == r->peers) {
                replica_on_propose(r, &p);
            } else {
                replica_send(r, leader->address, &p, PACKET_LOG);
            }
        }
        p.propose.after = c->serial;
        bytes += c->size;
    }
}

void replica_propose(struct replica *r)
{
    const struct replica_peer *leader = replica_leader(r);
    uint64_t term = r->log.head.term;
    const struct replica_command *c;

    give_up(r, &r->shipping, replica_is_cut_off(r));
    give_up(r, &r->commands, replica_is_cut_off(r));
    ship(r);
    c = TAILQ_FIRST(&r->commands);
    if (c == NULL || leader == NULL || r->core.needs_image ||
        raftlog_term(&r->log, MIN(r->taken, r->core.raft.commit_index)) !=
            term) {
        return;
    }
    if (r->sent_term != term ||
        r->now - r->sent_ms >=
            r->resend_ms + (int64_t)(c->size / REPLICA_BYTES_A_MS)) {
        r->resend_ms =
            r->sent_term != term ? REPLICA_RESEND_MS : 2 * r->resend_ms;
        r->sent_term = term;
        r->sent_serial = 0;
        r->sent_ms = r->now;
    }
    if (r->sent_serial < r->serial) {
        send_unsent(r, leader);
    }
}

/* Ours come in their order; one that is not the first was given up. */
static void *claim(struct replica *r, const struct raftlog_row *row)
{
    struct replica_command *c = TAILQ_FIRST(&r->commands);
    void *tag;

    if (c == NULL || memcmp(c->data, row->data, REPLICA_LABEL) != 0) {
        return NULL;
    }
    tag = c->tag;
    r->sent_ms = r->now;
    r->resend_ms = REPLICA_RESEND_MS;
    drop(&r->commands, c);
    return tag;
}

bool replica_next(struct replica *r, struct replica_entry *out)
{
    uint64_t end =
        r->is_promoting ? r->log.head.last : r->core.raft.commit_index;
    const struct raftlog_row *row;

    if (r->core.needs_image || r->taken >= end) {
        return false;
    }
    row = raftlog_row(&r->log, ++r->taken);
    *out = (struct replica_entry){.index = row->index};
    if (row->type == RAFTLOG_COMMAND && row->size > REPLICA_LABEL) {
        out->data = row->data + REPLICA_LABEL;
        out->size = row->size - REPLICA_LABEL;
        out->tag = claim(r, row);
    }
    return true;
}

void replica_shown(struct replica *r, uint64_t index)
{
    r->shown = index;
}

void replica_applied(struct replica *r, uint64_t index)
{
    r->applied = index;
}
