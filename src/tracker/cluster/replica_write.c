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
enum {
    LABEL = 16,       /* bytes of the two numbers */
    RESEND_MS = 250,  /* doubles while nothing comes of it */
    BYTES_A_MS = 512, /* a long one gets more time */
    GIVE_UP_MS = 30000,
};

struct replica_command {
    TAILQ_ENTRY(replica_command) link;
    uint64_t serial;
    void *tag;
    int64_t since_ms;
    bool was_sent;
    size_t size;
    uint8_t data[];
};

void replica_submit(struct replica *r, const void *data, size_t size, void *tag)
{
    struct replica_command *c = mem_alloc(sizeof(*c) + LABEL + size);

    *c = (struct replica_command){.serial = ++r->serial,
                                  .tag = tag,
                                  .since_ms = r->now,
                                  .size = LABEL + size};
    packet_put_number(c->data, r->run);
    packet_put_number(c->data + 8, c->serial);
    memcpy(c->data + LABEL, data, size);
    if (TAILQ_EMPTY(&r->commands)) {
        r->sent_ms = r->now;
        r->resend_ms = RESEND_MS;
    }
    TAILQ_INSERT_TAIL(&r->commands, c, link);
}

void replica_on_propose(struct replica *r, const struct packet *p)
{
    uint64_t *last;

    if (!replica_is_established(r) || replica_is_yielding(r) ||
        p->propose.term != r->log.head.term || p->size <= LABEL ||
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

static void lose_first(struct replica *r)
{
    struct replica_command *c = TAILQ_FIRST(&r->commands);

    TAILQ_REMOVE(&r->commands, c, link);
    r->setup.ops->on_lost(r->setup.arg, c->tag, c->was_sent);
    free(c);
}

void replica_lose_commands(struct replica *r)
{
    while (!TAILQ_EMPTY(&r->commands)) {
        lose_first(r);
    }
}

static void send_unsent(struct replica *r, const struct replica_peer *leader)
{
    struct packet p = {.kind = PACKET_PROPOSE};
    struct replica_command *c = TAILQ_FIRST(&r->commands);

    p.propose.term = r->sent_term;
    for (size_t bytes = 0; c != NULL && bytes < REPLICA_WINDOW;
         c = TAILQ_NEXT(c, link)) {
        if (c->serial > r->sent_serial) {
            p.data = c->data;
            p.size = c->size;
            c->was_sent = true;
            r->sent_serial = c->serial;
            if (leader == r->peers) {
                replica_on_propose(r, &p);
            } else {
                replica_send(r, leader->address, &p, true);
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

    while ((c = TAILQ_FIRST(&r->commands)) != NULL &&
           (replica_is_cut_off(r) || r->now - c->since_ms > GIVE_UP_MS)) {
        lose_first(r);
    }
    if (c == NULL || leader == NULL || r->core.needs_image ||
        raftlog_term(&r->log, MIN(r->taken, r->core.raft.commit_index)) !=
            term) {
        return;
    }
    if (r->sent_term != term ||
        r->now - r->sent_ms >= r->resend_ms + (int64_t)(c->size / BYTES_A_MS)) {
        r->resend_ms = r->sent_term != term ? RESEND_MS : 2 * r->resend_ms;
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

    if (c == NULL || memcmp(c->data, row->data, LABEL) != 0) {
        return NULL;
    }
    tag = c->tag;
    r->sent_ms = r->now;
    r->resend_ms = RESEND_MS;
    TAILQ_REMOVE(&r->commands, c, link);
    free(c);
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
    if (row->type == RAFTLOG_COMMAND && row->size > LABEL) {
        out->data = row->data + LABEL;
        out->size = row->size - LABEL;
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
