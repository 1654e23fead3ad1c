/* SPDX-License-Identifier: MIT */
/* peer_internal: the state of a connection, which peer.c (its life),
 * peer_send.c and peer_receive.c share. */
#ifndef P2P_ENGINE_PEER_INTERNAL_H
#define P2P_ENGINE_PEER_INTERNAL_H

#include "engine/peers/peer/asked.h"
#include "engine/peers/peer/peer.h"
#include "net/conn.h"
#include "util/buf.h"
#include "util/ratelimit.h"
#include "util/state.h"

enum peer_state { PEER_OPENING, PEER_GREETING, PEER_ACTIVE, PEER_CLOSED };

struct peer {
    const struct peer_ops *ops;
    void *arg;
    struct loop *loop;
    struct disk_port *port;
    struct content *content;
    const struct manifest *m;
    struct hashes *hashes;
    struct runpool *pool;
    struct state state;
    unsigned entered; /* calls of ours on the stack */
    bool doomed;      /* free when they return */
    bool incoming, fast, extended;
    uint8_t own_id[PEER_ID], id[PEER_ID];
    uint16_t listen_port;
    struct conn *conn;
    char address[CONN_ADDRESS_MAX];
    uint8_t hello[PEERMSG_HANDSHAKE];
    size_t hello_size;
    int64_t since_ms, heard_ms, said_ms;
    struct peermsg_reader *reader;
    struct upload *upload;
    struct buf out;
    struct peermsg_extensions ext;
    struct bitfield *have;
    bool told_pieces;     /* its bitfield came, or it is too late for one */
    bool has_told_pieces; /* ours went out */
    bool owes_pieces;     /* ours wait for its extensions */
    bool has_suggested, chokes_us, wants_us, we_want;
    struct asked asked;
    struct picker_block landing;
    struct peermsg_hash_request hashes_asked[PEER_HASHES_ASKED];
    unsigned hashes_count;
    struct ratelimit lost_limit, told_limit, load_limit;
};

/* Pass the messages in `out` to the connection. */
void peer_flush(struct peer *p);

/* The reader's peermsg_place_cb. Returns NULL for a block that was not
 * requested. */
uint8_t *peer_place(void *arg, uint32_t index, uint32_t begin, uint32_t length);

/* Handle the complete messages in the reader. Returns 0, or the error with
 * which the connection is to be closed. */
int peer_take_messages(struct peer *p);

#endif /* P2P_ENGINE_PEER_INTERNAL_H */
