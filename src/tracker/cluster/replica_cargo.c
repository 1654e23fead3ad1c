/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica_internal.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "util/mem.h"

/* A manifest in the stream of entries would hold up every change behind it. So
 * a long command goes from where it was submitted to all members, on a lane of
 * its own. When a majority holds it, it is proposed and fed by its hash.
 *
 * Who gets such a short packet puts the command back into it before anything
 * else sees it, or drops it as if it were lost; then the long one follows. So
 * logs hold whole commands, and no promise of Raft rests on this file.
 */
enum {
    HOLD_BYTES = 32 * 1024 * 1024,
    HOLD_MS = 60000,
};

struct replica_cargo {
    TAILQ_ENTRY(replica_cargo) link;
    uint64_t hash[PACKET_HASH];
    int64_t since_ms;
    uint8_t label[REPLICA_LABEL]; /* under which it was proposed, */
    int64_t named_ms;             /* and when */
    size_t size;
    uint8_t data[];
};

/* ---- Holding ------------------------------------------------------------ */

static void read_hash(const uint8_t *bytes, uint64_t out[PACKET_HASH])
{
    for (size_t i = 0; i < PACKET_HASH; i++) {
        out[i] = packet_number(bytes + 8 * i);
    }
}

static struct replica_cargo *find(const struct replica *r, const uint64_t *hash)
{
    struct replica_cargo *c = TAILQ_FIRST(&r->cargo);

    while (c != NULL && memcmp(c->hash, hash, sizeof(c->hash)) != 0) {
        c = TAILQ_NEXT(c, link);
    }
    return c;
}

void replica_drop_cargo(struct replica *r, bool is_all)
{
    struct replica_cargo *c = TAILQ_FIRST(&r->cargo);

    while (c != NULL && (is_all || r->cargo_bytes > HOLD_BYTES ||
                         r->now - c->since_ms > HOLD_MS)) {
        struct replica_cargo *next = TAILQ_NEXT(c, link);

        TAILQ_REMOVE(&r->cargo, c, link);
        r->cargo_bytes -= c->size;
        free(c);
        c = next;
    }
}

static void hold(struct replica *r, const uint8_t *data, size_t size,
                 uint64_t hash[PACKET_HASH])
{
    uint8_t digest[SHA256_SIZE];
    struct replica_cargo *c;

    sha256_digest(data, size, digest);
    read_hash(digest, hash);
    if (find(r, hash) != NULL) {
        return;
    }
    c = mem_alloc(sizeof(*c) + size);
    *c = (struct replica_cargo){.since_ms = r->now, .size = size};
    memcpy(c->hash, hash, sizeof(c->hash));
    memcpy(c->data, data, size);
    TAILQ_INSERT_TAIL(&r->cargo, c, link);
    r->cargo_bytes += size;
    replica_drop_cargo(r, false);
}

void replica_on_cargo(struct replica *r, const struct packet *p)
{
    struct packet answer = {.kind = PACKET_HOLD};

    answer.cargo = p->cargo;
    if (p->size > 0) {
        hold(r, p->data, p->size, answer.cargo.hash);
    }
    answer.cargo.is_held = find(r, answer.cargo.hash) != NULL;
    replica_send(r, p->address, &answer, PACKET_URGENT);
}

/* ---- Shipping ----------------------------------------------------------- */

/* The question went behind the copy, so a slow line gets no second one. */
void replica_note_hold(struct replica *r, struct replica_shipment *s,
                       const struct packet *p)
{
    const struct replica_peer *peer = replica_peer(r, p->address);

    if (peer != NULL && memcmp(s->hash, p->cargo.hash, sizeof(s->hash)) == 0) {
        ptrdiff_t i = peer - r->peers;

        s->is_held[i] |= p->cargo.is_held != 0;
        s->is_missed[i] |= p->cargo.copies == s->copies[i];
    }
}

static void ask_around(struct replica *r, struct replica_shipment *s,
                       const uint8_t *data, size_t size)
{
    s->asked_ms = r->now;
    for (int i = 0; i < REPLICA_PEERS; i++) {
        struct packet p = {.kind = PACKET_CARGO};

        if (r->peers[i].member == 0 || s->is_held[i]) {
            continue;
        }
        if (s->copies[i] == 0 || s->is_missed[i]) {
            s->is_missed[i] = false;
            s->copies[i]++;
            p.data = data;
            p.size = size;
        }
        memcpy(p.cargo.hash, s->hash, sizeof(s->hash));
        p.cargo.copies = s->copies[i];
        replica_send(r, r->peers[i].address, &p, PACKET_BULK);
    }
}

bool replica_ship(struct replica *r, struct replica_shipment *s,
                  const uint8_t *data, size_t size)
{
    const struct replica_peer *leader = replica_leader(r);
    unsigned voters = 0, holders = 0;

    if (s->asked_ms == 0) {
        hold(r, data, size, s->hash);
        s->is_held[0] = true;
    }
    if (r->now - s->asked_ms >= REPLICA_RESEND_MS) {
        ask_around(r, s, data, size);
    }
    REPLICA_EACH (p, r) {
        voters += p->is_voter;
        holders += p->is_voter && s->is_held[p - r->peers];
    }
    return leader != NULL && s->is_held[leader - r->peers] &&
           holders > voters / 2;
}

/* ---- By its hash -------------------------------------------------------- */

void replica_shorten(const uint8_t *label, const uint64_t *hash,
                     uint8_t out[REPLICA_SHORT])
{
    memcpy(out, label, REPLICA_LABEL);
    for (size_t i = 0; i < PACKET_HASH; i++) {
        packet_put_number(out + REPLICA_LABEL + 8 * i, hash[i]);
    }
}

/* Only for as long as the copies may still be on their way. */
bool replica_shorten_row(const struct replica *r, const struct raftlog_row *row,
                         uint8_t out[REPLICA_SHORT])
{
    const struct replica_cargo *c = TAILQ_FIRST(&r->cargo);

    if (row->type != RAFTLOG_COMMAND ||
        row->size <= REPLICA_LABEL + r->setup.cargo_bytes) {
        return false;
    }
    while (c != NULL && memcmp(c->label, row->data, REPLICA_LABEL) != 0) {
        c = TAILQ_NEXT(c, link);
    }
    if (c == NULL ||
        r->now - c->named_ms >
            REPLICA_RESEND_MS + (int64_t)(c->size / REPLICA_BYTES_A_MS)) {
        return false;
    }
    replica_shorten(c->label, c->hash, out);
    return true;
}

static bool add_command(struct replica *r, const uint8_t *data, size_t size,
                        struct buf *out)
{
    uint64_t hash[PACKET_HASH];
    struct replica_cargo *c;

    if (size != REPLICA_SHORT) {
        return false;
    }
    read_hash(data + REPLICA_LABEL, hash);
    c = find(r, hash);
    if (c == NULL) {
        return false;
    }
    memcpy(c->label, data, REPLICA_LABEL);
    c->named_ms = r->now;
    return buf_append(out, data, REPLICA_LABEL) == 0 &&
           buf_append(out, c->data, c->size) == 0;
}

static bool add_entry(struct replica *r, const struct packet *p,
                      struct buf *out)
{
    struct packet_entry n = {0};
    struct buf command;
    bool is_held;

    buf_init(&command,
             PACKET_MAX - REPLICA_SHORT); /* room for the entry's head */
    is_held = packet_next_entry(p, &n) && n.type == RAFTLOG_COMMAND &&
              add_command(r, n.data, n.size, &command);
    if (is_held) {
        n.data = buf_head(&command);
        n.size = buf_length(&command);
        packet_add_entry(out, &n);
    }
    buf_close(&command);
    return is_held;
}

bool replica_lengthen(struct replica *r, struct packet *p, struct buf *room)
{
    bool is_held;

    if (p->kind == PACKET_PROPOSE && p->propose.is_short) {
        is_held = add_command(r, p->data, p->size, room);
    } else if (p->kind == PACKET_APPEND && p->raft.is_short) {
        is_held = add_entry(r, p, room);
    } else {
        return true;
    }
    p->data = buf_head(room);
    p->size = buf_length(room);
    return is_held;
}
