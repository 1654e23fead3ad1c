/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/hash_requests.h"

#include <string.h>

#include "engine/peers/peer/hashes.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A hash request for the leaves of a piece that is under way. */
struct leaf_ask {
    uint32_t piece, part;
    struct member *member;
    struct peermsg_hash_request request;
    int64_t until_ms;
};

bool hash_requests_has_room(const struct swarm *s)
{
    return s->leaf_count <
           hash_window_size(&s->leaf_window, s->m->piece_length);
}

/* Is an answer on its way that is worth waiting for? Another peer that begins
 * to bring blocks is asked too when the first one is slow. */
static bool is_asked_for_leaves(const struct swarm *s, const struct member *m,
                                uint32_t piece)
{
    int64_t fresh = loop_now_ms(s->loop) + LEAF_WAIT_MS - LEAF_FRESH_MS;

    for (size_t i = 0; i < s->leaf_count; i++) {
        const struct leaf_ask *a = &s->leaf_asks[i];

        if (a->piece == piece && (a->member == m || a->until_ms > fresh)) {
            return true;
        }
    }
    return false;
}

static void drop_leaf_ask(struct swarm *s, size_t i)
{
    s->leaf_count--;
    s->leaf_asks[i] = s->leaf_asks[s->leaf_count];
}

bool hash_requests_send(struct swarm *s, struct member *m, uint32_t piece)
{
    uint32_t parts = hashes_request_count(s->m, piece);

    if (m->refuses_hashes || is_asked_for_leaves(s, m, piece)) {
        return true;
    }
    for (uint32_t i = 0; i < parts; i++) {
        struct leaf_ask *a;

        if (s->leaf_count == s->leaf_room) {
            s->leaf_room = s->leaf_room == 0 ? 32 : s->leaf_room * 2;
            s->leaf_asks =
                mem_resize(s->leaf_asks, s->leaf_room, sizeof *s->leaf_asks);
        }
        a = &s->leaf_asks[s->leaf_count];
        a->piece = piece;
        a->part = i;
        a->member = m;
        a->until_ms = loop_now_ms(s->loop) + LEAF_WAIT_MS;
        hashes_request(s->m, piece, i, &a->request);
        if (peer_ask_hashes(m->peer, &a->request) < 0) {
            return false; /* too many under way; the piece does without */
        }
        s->leaf_count++;
    }
    return true;
}

uint32_t hash_requests_take(struct swarm *s, struct member *m,
                            const struct peermsg_hash_request *r,
                            const uint8_t *data, uint32_t count)
{
    size_t i = 0;
    struct leaf_ask a;

    while (i < s->leaf_count &&
           (s->leaf_asks[i].member != m ||
            memcmp(&s->leaf_asks[i].request, r, sizeof *r) != 0)) {
        i++;
    }
    if (i == s->leaf_count) {
        return BITFIELD_NONE; /* too late */
    }
    a = s->leaf_asks[i];
    hash_window_answered(&s->leaf_window, s->m->piece_length,
                         loop_now_ms(s->loop) - (a.until_ms - LEAF_WAIT_MS));
    drop_leaf_ask(s, i);
    if (data == NULL) {
        m->refuses_hashes = true; /* libtorrent's leechers may */
        return BITFIELD_NONE;
    }
    if (!hashes_are_proved(s->m, a.piece, r, data, count)) {
        s->above->blame(s, m->party, a.piece);
        return BITFIELD_NONE;
    }
    return intake_add_leaves(s->intake, a.piece, a.part, data, r->length)
               ? a.piece
               : BITFIELD_NONE;
}

void hash_requests_expire(struct swarm *s, int64_t now_ms)
{
    size_t i = 0;

    while (i < s->leaf_count) {
        if (s->leaf_asks[i].until_ms > now_ms) {
            i++;
            continue;
        }
        s->leaf_asks[i].member->refuses_hashes = true;
        drop_leaf_ask(s, i);
    }
}

void hash_requests_forget(struct swarm *s, const struct member *m)
{
    size_t i = 0;

    while (i < s->leaf_count) {
        if (s->leaf_asks[i].member == m) {
            drop_leaf_ask(s, i);
        } else {
            i++;
        }
    }
}
