/* SPDX-License-Identifier: MIT */
/* krpc: the packets of BEP 5 and BEP 44 that a read-only client sends and
 * reads, and the signatures of their items. */
#ifndef P2P_DHT_KRPC_H
#define P2P_DHT_KRPC_H

#include "crypto/ed25519.h"
#include "dht/nodeid.h"
#include "dht/types.h"

struct buf;

enum {
    KRPC_TRANSACTION_SIZE = 4, /* some nodes drop other lengths */
    KRPC_TOKEN_MAX = 64,
    KRPC_NODES_MAX = 16, /* of one reply; most have 8 */
    KRPC_CAS_MISMATCH = 301,
    KRPC_OLD_SEQ = 302,
};

enum krpc_method { KRPC_FIND_NODE, KRPC_GET, KRPC_PUT };

struct krpc_node {
    struct nodeid id;
    struct dht_address address;
};

struct krpc_token {
    size_t size; /* 0: none */
    uint8_t bytes[KRPC_TOKEN_MAX];
};

struct krpc_signed {
    uint8_t key[ED25519_PUBLIC_SIZE];
    uint8_t signature[ED25519_SIGNATURE_SIZE];
    struct dht_item item;
};

struct krpc_query {
    enum krpc_method method;
    struct nodeid target;
    int64_t seq; /* what the node is thought to hold (a put's cas), or
                    DHT_NO_SEQ */
    const struct krpc_token *token; /* of a put */
    const struct krpc_signed *record;
};

struct krpc_reply {
    uint8_t transaction[KRPC_TRANSACTION_SIZE];
    struct dht_address seen; /* our address (BEP 42); port 0: not told */
    bool is_error;
    int64_t error;
    struct nodeid id; /* this and the rest: not in an error */
    struct krpc_token token;
    size_t node_count;
    struct krpc_node nodes[KRPC_NODES_MAX];
    int64_t seq;     /* it may come without a record; or DHT_NO_SEQ */
    bool has_record; /* not verified yet */
    struct krpc_signed record;
};

/* `out` must have room for DHT_PACKET_MAX bytes. */
void krpc_write(struct buf *out, const struct krpc_query *query,
                const struct nodeid *own,
                const uint8_t transaction[KRPC_TRANSACTION_SIZE]);

/* False for a query, and for what is malformed or past a limit. */
bool krpc_read(const uint8_t *packet, size_t size, struct krpc_reply *out);

struct nodeid krpc_target(const uint8_t key[ED25519_PUBLIC_SIZE]);

/* Fill in the key and the signature for record->item. */
void krpc_sign(struct krpc_signed *record, const struct ed25519_key *key);
bool krpc_verify(const struct krpc_signed *record,
                 const uint8_t key[ED25519_PUBLIC_SIZE]);

#endif /* P2P_DHT_KRPC_H */
