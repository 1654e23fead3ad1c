/* SPDX-License-Identifier: MIT */
/* The messages that we send to a peer, and our requests under way there. */
#include "config.h"

#include "engine/peers/peer/peer_internal.h"

#include <assert.h>
#include <string.h>

#include "engine/peers/peer/runpool.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "wire/peermsg_sums.h"

void peer_flush(struct peer *p)
{
    conn_write(p->conn, buf_head(&p->out), buf_length(&p->out));
    buf_clear(&p->out);
    p->said_ms = loop_now_ms(p->loop);
}

/* ---- Requests under way ------------------------------------------------ */

size_t peer_requests(const struct peer *p)
{
    return asked_count(&p->asked);
}

void peer_request(struct peer *p, const struct picker_block *blocks,
                  size_t count)
{
    if (p->state.now != PEER_ACTIVE) {
        return;
    }
    assert(peer_requests(p) + count <= PEER_REQUESTS);
    for (size_t i = 0; i < count; i++) {
        asked_add(&p->asked, &blocks[i]);
        peermsg_put_block(&p->out, PEERMSG_REQUEST, blocks[i].piece,
                          blocks[i].offset, blocks[i].length);
    }
    peer_flush(p);
}

/* BEP 6: exactly one answer still comes, so it stays under way. */
static void cancel(struct peer *p, struct asked_block *a)
{
    if (!a->canceled) {
        a->canceled = true;
        p->asked.expected -= a->block.length;
        peermsg_put_block(&p->out, PEERMSG_CANCEL, a->block.piece,
                          a->block.offset, a->block.length);
    }
}

void peer_cancel(struct peer *p, const struct picker_block *b)
{
    size_t i = asked_find(&p->asked, b->piece, b->offset, b->length);

    if (p->state.now == PEER_ACTIVE && i != p->asked.end) {
        cancel(p, &p->asked.items[i]);
        peer_flush(p);
    }
}

size_t peer_withdraw(struct peer *p, size_t bytes, peer_may_cb may,
                     const void *arg)
{
    size_t done = 0;

    if (p->state.now != PEER_ACTIVE || !p->fast) {
        return 0; /* there would be no answer */
    }
    for (size_t i = p->asked.end; i > p->asked.first && done < bytes; i--) {
        struct asked_block *a = &p->asked.items[i - 1];

        if (!a->canceled && may(arg, &a->block)) {
            cancel(p, a);
            done += a->block.length;
        }
    }
    if (done > 0) {
        peer_flush(p);
    }
    return done;
}

size_t peer_expected(const struct peer *p)
{
    return p->asked.expected;
}

uint32_t peer_first_requested(const struct peer *p)
{
    return p->asked.items[p->asked.first].block.piece;
}

int peer_ask_hashes(struct peer *p, const struct peermsg_hash_request *r)
{
    if (p->state.now != PEER_ACTIVE || p->hashes_count == PEER_HASHES_ASKED) {
        return P2P_EFULL;
    }
    p->hashes_asked[p->hashes_count] = *r;
    p->hashes_count++;
    peermsg_put_hash(&p->out, PEERMSG_HASH_REQUEST, r);
    peer_flush(p);
    return 0;
}

/* ---- Saying ------------------------------------------------------------ */

/* A long bitfield waits for the peer's extensions. All our releases, whose ids
 * begin alike (BEP 20), take a late one; other clients need not (BEP 3). */
void peer_send_pieces(struct peer *p, const struct bitfield *verified)
{
    p->owes_pieces = !p->owes_pieces && p->extended &&
                     memcmp(p->id, p->own_id, strlen("-P2")) == 0 &&
                     peermsg_has_long_bitfield(verified);
    if (!p->owes_pieces) {
        p->has_told_pieces = true;
        peermsg_put_pieces(&p->out, verified, p->fast,
                           p->ext.ids[PEERMSG_EXT_LACKS]);
        peer_flush(p);
    }
}

void peer_send_have(struct peer *p, uint32_t piece)
{
    if (p->state.now == PEER_ACTIVE && p->has_told_pieces) {
        peermsg_put_have(&p->out, piece);
        /* Who has it too hears of it with the next message, or tick; but a
         * seed that makes suggestions waits for this to suggest more. */
        if (!bitfield_test(p->have, piece) ||
            (bitfield_is_full(p->have) && !p->chokes_us &&
             (p->has_suggested || peer_requests(p) < RUN_BLOCKS))) {
            peer_flush(p);
        }
    }
}

void peer_queue_have(struct peer *p, uint32_t piece)
{
    if (p->state.now == PEER_ACTIVE && p->has_told_pieces) {
        peermsg_put_have(&p->out, piece);
        if (buf_length(&p->out) >= PEERMSG_BLOCK) {
            peer_flush(p);
        }
    }
}

void peer_send_suggest(struct peer *p, uint32_t piece)
{
    if (p->state.now == PEER_ACTIVE && p->fast) {
        peermsg_put_suggest(&p->out, piece);
        peer_flush(p);
    }
}

void peer_send_donthave(struct peer *p, uint32_t piece)
{
    uint8_t body[4] = {(uint8_t)(piece >> 24), (uint8_t)(piece >> 16),
                       (uint8_t)(piece >> 8), (uint8_t)piece};

    if (p->state.now == PEER_ACTIVE && p->ext.ids[PEERMSG_EXT_DONTHAVE] != 0) {
        peermsg_put_extended(&p->out, p->ext.ids[PEERMSG_EXT_DONTHAVE], body,
                             sizeof body);
        peer_flush(p);
    }
}

void peer_send_peers(struct peer *p, const struct peermsg_peers *list)
{
    if (p->state.now == PEER_ACTIVE && p->ext.ids[PEERMSG_EXT_PEERS] != 0) {
        (void)peermsg_put_peers(&p->out, p->ext.ids[PEERMSG_EXT_PEERS], list);
        peer_flush(p);
    }
}

void peer_send_load(struct peer *p, const struct peermsg_load *l)
{
    if (p->state.now == PEER_ACTIVE && p->ext.ids[PEERMSG_EXT_LOAD] != 0) {
        (void)peermsg_put_load(&p->out, p->ext.ids[PEERMSG_EXT_LOAD], l);
        peer_flush(p);
    }
}

void peer_send_history(struct peer *p, const struct peermsg_history *h)
{
    if (p->state.now == PEER_ACTIVE && p->ext.ids[PEERMSG_EXT_HISTORY] != 0) {
        (void)peermsg_put_history(&p->out, p->ext.ids[PEERMSG_EXT_HISTORY], h);
        peer_flush(p);
    }
}

void peer_ask_sums(struct peer *p, const struct peermsg_sums_range *r)
{
    const struct peermsg_sums s = {.kind = PEERMSG_SUMS_REQUEST, .range = *r};

    if (p->state.now == PEER_ACTIVE && p->ext.ids[PEERMSG_EXT_SUMS] != 0) {
        (void)peermsg_put_sums(&p->out, p->ext.ids[PEERMSG_EXT_SUMS], &s);
        peer_flush(p);
    }
}

void peer_set_interested(struct peer *p, bool interested)
{
    if (p->state.now == PEER_ACTIVE && interested != p->we_want) {
        p->we_want = interested;
        peermsg_put_simple(&p->out, interested ? PEERMSG_INTERESTED
                                               : PEERMSG_NOT_INTERESTED);
        peer_flush(p);
    }
}

void peer_set_choked(struct peer *p, bool choked)
{
    if (p->state.now == PEER_ACTIVE) {
        upload_set_choked(p->upload, choked);
    }
}
