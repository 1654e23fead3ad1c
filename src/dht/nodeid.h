/* SPDX-License-Identifier: MIT */
/* nodeid: the 160 bits that name a node or a target, and their distances. */
#ifndef P2P_DHT_NODEID_H
#define P2P_DHT_NODEID_H

#include <stdbool.h>
#include <stdint.h>

enum { NODEID_SIZE = 20, NODEID_BITS = 160 };

struct nodeid {
    uint8_t bytes[NODEID_SIZE];
};

/* BEP 42: 21 bits of an id follow from the address and the id's last byte. */
void nodeid_secure(struct nodeid *id, const uint8_t ip[4]);
bool nodeid_is_secure(const struct nodeid *id, const uint8_t ip[4]);

/* Is `a` nearer to the target than `b`, by BEP 5's XOR? */
bool nodeid_is_nearer(const struct nodeid *target, const struct nodeid *a,
                      const struct nodeid *b);

/* How many leading bits are the same. */
int nodeid_common_bits(const struct nodeid *a, const struct nodeid *b);

#endif /* P2P_DHT_NODEID_H */
