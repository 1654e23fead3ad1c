/* SPDX-License-Identifier: MIT */
/* types: the limits and structs that the DHT client, its packet code and its
 * users share. */
#ifndef P2P_DHT_TYPES_H
#define P2P_DHT_TYPES_H

#include <stddef.h>
#include <stdint.h>

#include "dht/address.h"

enum {
    DHT_PACKET_MAX = 2048, /* longer packets are ignored */
    DHT_VALUE_MAX = 996,   /* with its bencoded length, BEP 44's 1000 bytes */
    DHT_REPLICAS = 16,     /* nodes that should store an item */
    DHT_NEAREST_MAX = 24,  /* the replicas, plus spare nodes */
    DHT_NO_SEQ = -1,
};

/* A mutable item (BEP 44) without a salt, whose value is a byte string. */
struct dht_item {
    int64_t seq; /* sequence number, 0 or more */
    size_t size;
    uint8_t value[DHT_VALUE_MAX];
};

/* The result of a lookup. */
struct dht_result {
    size_t answered; /* nodes that answered; 0 if the DHT is unreachable */
    /* The nearest nodes that support BEP 44, at most one for each /24. They are
     * nearest first, except that nodes with invalid BEP 42 ids beyond their
     * share come last. */
    size_t count;
    struct dht_address nearest[DHT_NEAREST_MAX];
};

#endif /* P2P_DHT_TYPES_H */
