/* SPDX-License-Identifier: MIT */
/* The messages that a peer sends after its handshake: each is checked, and then
 * passed to the swarm or the upload. */
#include "config.h"

#include "engine/peers/peer/peer_internal.h"

#include <string.h>
#include <sys/param.h>

#include "engine/local/store/content.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "wire/manifest.h"
#include "wire/peermsg_sums.h"
#include "wire/peermsg_zstd.h"

uint8_t *peer_place(void *arg, uint32_t index, uint32_t begin, uint32_t length)
{
    struct peer *p = arg;
    size_t i = asked_find(&p->asked, index, begin, length);

    if (i == p->asked.end) {
        return NULL;
    }
    p->landing = p->asked.items[i].block;
    return p->ops->on_place(p->arg, p, &p->landing);
}

static int take_have(struct peer *p, const struct peermsg *m)
{
    if (m->index >= p->m->piece_count) {
        return P2P_EPROTO;
    }
    p->told_pieces = true;
    if (bitfield_set(p->have, m->index)) {
        p->ops->on_have(p->arg, p, m->index);
    }
    return 0;
}

/* BEP 3 and 6: one of these, before anything else is said about pieces. */
static int take_pieces(struct peer *p, const struct peermsg *m)
{
    if (p->told_pieces || (m->id != PEERMSG_BITFIELD && !p->fast) ||
        peermsg_read_pieces(m, p->have) < 0) {
        return P2P_EPROTO;
    }
    p->told_pieces = true;
    p->ops->on_pieces(p->arg, p);
    return 0;
}

static int take_reject(struct peer *p, const struct peermsg *m)
{
    size_t i = asked_find(&p->asked, m->index, m->begin, m->length);
    struct asked_block a;

    if (!p->fast || i == p->asked.end) {
        return P2P_EPROTO;
    }
    a = asked_take(&p->asked, i);
    p->ops->on_reject(p->arg, p, &a.block, a.canceled);
    return 0;
}

static int take_block(struct peer *p, const struct peermsg *m, size_t saved)
{
    size_t i = asked_find(&p->asked, m->index, m->begin, m->length);
    struct picker_block b = p->landing;

    if (i != p->asked.end) { /* it may have been rejected half way */
        (void)asked_take(&p->asked, i);
    }
    p->ops->on_block(p->arg, p, &b, saved);
    return 0;
}

static int take_compressed(struct peer *p, const struct peermsg *m)
{
    struct peermsg piece;
    uint8_t *block;

    if (peermsg_zstd_read(m->data, m->size, &piece) < 0) {
        return P2P_EPROTO;
    }
    block = peer_place(p, piece.index, piece.begin, piece.length);
    if (block == NULL || peermsg_zstd_expand(&piece, block) < 0) {
        return P2P_EPROTO;
    }
    return take_block(p, &piece, piece.length - MIN(piece.length, m->size));
}

/* BEP 3: without the fast extension a choke drops all requests. */
static int take_choke(struct peer *p, bool choked)
{
    if (p->chokes_us == choked) {
        return 0; /* libtorrent says it again */
    }
    p->chokes_us = choked;
    while (choked && !p->fast && peer_requests(p) > 0 &&
           p->state.now == PEER_ACTIVE) {
        struct asked_block a = asked_take(&p->asked, p->asked.first);

        p->ops->on_reject(p->arg, p, &a.block, a.canceled);
    }
    if (p->state.now == PEER_ACTIVE) {
        p->ops->on_choke(p->arg, p);
    }
    return 0;
}

static int take_hashes(struct peer *p, const struct peermsg *m)
{
    struct peermsg_hash_request r;
    unsigned i = 0;

    while (i < p->hashes_count &&
           memcmp(&p->hashes_asked[i], &m->hash, sizeof m->hash) != 0) {
        i++;
    }
    if (i == p->hashes_count) {
        /* A late rejection harms nobody; hashes nobody asked for might. */
        return m->id == PEERMSG_HASH_REJECT ? 0 : P2P_EPROTO;
    }
    r = p->hashes_asked[i];
    p->hashes_count--;
    memmove(p->hashes_asked + i, p->hashes_asked + i + 1,
            (p->hashes_count - i) * sizeof r);
    p->ops->on_hashes(p->arg, p, &r, m->id == PEERMSG_HASHES ? m->data : NULL,
                      (uint32_t)(m->size / 32));
    return 0;
}

static int take_peers(struct peer *p, const struct peermsg *m)
{
    struct peermsg_peers list;

    if (!ratelimit_take(&p->told_limit, 1, loop_now_ms(p->loop)) ||
        peermsg_read_peers(m->data, m->size, &list) < 0) {
        return P2P_EPROTO;
    }
    p->ops->on_told(p->arg, p, &list);
    return 0;
}

static int take_load(struct peer *p, const struct peermsg *m)
{
    struct peermsg_load l;

    if (!ratelimit_take(&p->load_limit, 1, loop_now_ms(p->loop)) ||
        peermsg_read_load(m->data, m->size, &l) < 0) {
        return P2P_EPROTO;
    }
    p->ops->on_load(p->arg, p, &l);
    return 0;
}

static int take_history(struct peer *p, const struct peermsg *m)
{
    struct peermsg_history h;
    int rv = peermsg_read_history(m->data, m->size, &h);

    return rv < 0 ? rv : p->ops->on_history(p->arg, p, &h);
}

static int take_sums(struct peer *p, const struct peermsg *m)
{
    const uint8_t id = p->ext.ids[PEERMSG_EXT_SUMS];
    struct peermsg_sums s;

    if (id == 0 || peermsg_read_sums(m->data, m->size, &s) < 0) {
        return P2P_EPROTO;
    }
    if (s.kind == PEERMSG_SUMS_REQUEST) {
        return upload_sums_request(p->upload, id, &s.range,
                                   loop_now_ms(p->loop));
    }
    p->ops->on_sums(p->arg, p, &s);
    return 0;
}

static int take_donthave(struct peer *p, const struct peermsg *m)
{
    uint32_t piece;

    if (m->size != 4) {
        return P2P_EPROTO;
    }
    piece = (uint32_t)m->data[0] << 24 | (uint32_t)m->data[1] << 16 |
            (uint32_t)m->data[2] << 8 | m->data[3];
    if (piece >= p->m->piece_count) {
        return P2P_EPROTO;
    }
    if (!bitfield_test(p->have, piece)) {
        return 0;
    }
    /* Each is work for the picker, so it cannot go back and forth for ever. */
    if (!ratelimit_take(&p->lost_limit, 1, loop_now_ms(p->loop))) {
        return P2P_EPROTO;
    }
    bitfield_clear(p->have, piece);
    p->ops->on_lost(p->arg, p, piece);
    return 0;
}

static int take_extensions(struct peer *p, const struct peermsg *m)
{
    int rv = peermsg_read_extension_handshake(m->data, m->size, &p->ext);

    if (rv == 0 && p->owes_pieces) {
        peer_send_pieces(p, content_offered(p->content));
    }
    if (rv == 0) {
        p->ops->on_extended(p->arg, p);
    }
    return rv;
}

/* Who has a row is declared in our handshake. */
static int (*const extensions[PEERMSG_EXTENSIONS])(struct peer *p,
                                                   const struct peermsg *m) = {
    [PEERMSG_EXT_HANDSHAKE] = take_extensions,
    [PEERMSG_EXT_LOAD] = take_load,
    [PEERMSG_EXT_PEERS] = take_peers,
    [PEERMSG_EXT_DONTHAVE] = take_donthave,
    [PEERMSG_EXT_HISTORY] = take_history,
    [PEERMSG_EXT_LACKS] = take_pieces,
    [PEERMSG_EXT_ZSTD] = take_compressed,
    [PEERMSG_EXT_SUMS] = take_sums,
};

static int take_extended(struct peer *p, const struct peermsg *m)
{
    if (!p->extended || m->extended_id >= PEERMSG_EXTENSIONS) {
        return P2P_EPROTO;
    }
    return extensions[m->extended_id](p, m);
}

static int take_interest(struct peer *p, bool interested)
{
    if (p->wants_us != interested) {
        p->wants_us = interested;
        p->ops->on_interest(p->arg, p);
    }
    return 0;
}

static int take_message(struct peer *p, const struct peermsg *m)
{
    switch (m->id) {
    case PEERMSG_CHOKE:
    case PEERMSG_UNCHOKE:
        return take_choke(p, m->id == PEERMSG_CHOKE);
    case PEERMSG_INTERESTED:
    case PEERMSG_NOT_INTERESTED:
        return take_interest(p, m->id == PEERMSG_INTERESTED);
    case PEERMSG_HAVE:
        return take_have(p, m);
    case PEERMSG_BITFIELD:
    case PEERMSG_HAVE_ALL:
    case PEERMSG_HAVE_NONE:
        return take_pieces(p, m);
    case PEERMSG_REQUEST:
        return upload_request(p->upload, m->index, m->begin, m->length,
                              loop_now_ms(p->loop));
    case PEERMSG_CANCEL:
        upload_cancel(p->upload, m->index, m->begin, m->length);
        return 0;
    case PEERMSG_PIECE:
        return take_block(p, m, 0);
    case PEERMSG_REJECT:
        return take_reject(p, m);
    case PEERMSG_HASH_REQUEST:
        return upload_hash_request(p->upload, &m->hash, loop_now_ms(p->loop));
    case PEERMSG_HASHES:
    case PEERMSG_HASH_REJECT:
        return take_hashes(p, m);
    case PEERMSG_EXTENDED:
        return take_extended(p, m);
    case PEERMSG_SUGGEST:
        p->has_suggested = true;
        if (m->index < p->m->piece_count) {
            p->ops->on_suggest(p->arg, p, m->index);
        }
        return 0;
    case PEERMSG_PORT:
    case PEERMSG_ALLOWED_FAST:
    case PEERMSG_KEEPALIVE:
        return 0;
    }
    return P2P_EPROTO;
}

int peer_take_messages(struct peer *p)
{
    struct peermsg m;
    int rv = 1;

    while (rv > 0 && p->state.now == PEER_ACTIVE) {
        rv = peermsg_reader_next(p->reader, &m);
        if (rv > 0) {
            int result = take_message(p, &m);

            rv = result < 0 ? result : 1;
        }
    }
    return rv < 0 ? rv : 0;
}
