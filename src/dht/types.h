/* SPDX-License-Identifier: MIT */
/* types: what the DHT client's packets, jobs and owner have in common. */
#ifndef P2P_DHT_TYPES_H
#define P2P_DHT_TYPES_H

#include <stddef.h>
#include <stdint.h>

#include "dht/address.h"

enum {
    DHT_PACKET_MAX = 2048, /* longer packets are ignored */
    DHT_VALUE_MAX = 996,   /* bencoded, BEP 44's 1000 bytes */
    DHT_REPLICAS = 16,     /* nodes that should hold an item */
    DHT_NEAREST_MAX = 24,  /* those, and spares */
    DHT_NO_SEQ = -1,
};

/* A mutable item without salt, whose value is a string of bytes. */
struct dht_item {
    int64_t seq; /* 0 or more */
    size_t size;
    uint8_t value[DHT_VALUE_MAX];
};

struct dht_result {
    size_t answered; /* nodes; 0: the DHT does not answer here */
    /* The nearest nodes that know BEP 44, nearest first, one for each /24. */
    size_t count;
    struct dht_address nearest[DHT_NEAREST_MAX];
};

#endif /* P2P_DHT_TYPES_H */
