/* SPDX-License-Identifier: MIT */
/* krpc: writes the queries and parses the replies of the DHT's protocol (BEP 5
 * and BEP 44), and signs and verifies the mutable items in them. */
#ifndef P2P_DHT_KRPC_H
#define P2P_DHT_KRPC_H

#include "crypto/ed25519.h"
#include "dht/nodeid.h"
#include "dht/types.h"

struct buf;

enum {
    KRPC_TRANSACTION_SIZE = 4, /* some nodes drop other lengths */
    KRPC_TOKEN_MAX = 64,
    KRPC_NODES_MAX = 16, /* nodes read from one reply; most have 8 */
    /* Error codes of BEP 44. */
    KRPC_CAS_MISMATCH = 301,
    KRPC_OLD_SEQ = 302,
};

enum krpc_method { KRPC_FIND_NODE, KRPC_GET, KRPC_PUT };

struct krpc_node {
    struct nodeid id;
    struct dht_address address;
};

/* A write token: a node returns it for a get, and requires it in a put. */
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
    /* The seq that the node is thought to store, or DHT_NO_SEQ. A put sends it
     * as "cas" (compare-and-swap). */
    int64_t seq;
    const struct krpc_token *token; /* this and `record`: only for a put */
    const struct krpc_signed *record;
};

struct krpc_reply {
    uint8_t transaction[KRPC_TRANSACTION_SIZE];
    struct dht_address seen; /* our address (BEP 42); port 0 if absent */
    bool is_error;
    int64_t error;
    struct nodeid id; /* this and the following fields are unset in an error */
    struct krpc_token token;
    size_t node_count;
    struct krpc_node nodes[KRPC_NODES_MAX];
    int64_t seq;     /* DHT_NO_SEQ if absent; may come without a record */
    bool has_record; /* the record's signature is not verified yet */
    struct krpc_signed record;
};

/* Append the encoded query to `out`, which must have room for DHT_PACKET_MAX
 * bytes. `own` is our node id. */
void krpc_write(struct buf *out, const struct krpc_query *query,
                const struct nodeid *own,
                const uint8_t transaction[KRPC_TRANSACTION_SIZE]);

/* Parse a response or an error message. Returns false for a query, and for a
 * packet that is malformed or exceeds a limit. */
bool krpc_read(const uint8_t *packet, size_t size, struct krpc_reply *out);

/* The target under which the item with this public key is stored. */
struct nodeid krpc_target(const uint8_t key[ED25519_PUBLIC_SIZE]);

/* Fill in the key and the signature for record->item. */
void krpc_sign(struct krpc_signed *record, const struct ed25519_key *key);
/* Whether the record has the public key `key` and a valid signature. */
bool krpc_verify(const struct krpc_signed *record,
                 const uint8_t key[ED25519_PUBLIC_SIZE]);

#endif /* P2P_DHT_KRPC_H */
