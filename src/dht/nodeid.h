/* SPDX-License-Identifier: MIT */
/* nodeid: the 160-bit ids of DHT nodes and lookup targets, and the distance
 * between them. */
#ifndef P2P_DHT_NODEID_H
#define P2P_DHT_NODEID_H

#include <stdbool.h>
#include <stdint.h>

enum { NODEID_SIZE = 20, NODEID_BITS = 160 };

struct nodeid {
    uint8_t bytes[NODEID_SIZE];
};

/* Make `id` valid ("secure") for the address `ip`, or check that it is. By BEP
 * 42, the first 21 bits follow from the address and the id's last byte. */
void nodeid_secure(struct nodeid *id, const uint8_t ip[4]);
bool nodeid_is_secure(const struct nodeid *id, const uint8_t ip[4]);

/* Whether `a` is nearer to `target` than `b` is, by BEP 5's XOR metric. */
bool nodeid_is_nearer(const struct nodeid *target, const struct nodeid *a,
                      const struct nodeid *b);

/* The number of leading bits that `a` and `b` have in common. */
int nodeid_common_bits(const struct nodeid *a, const struct nodeid *b);

#endif /* P2P_DHT_NODEID_H */
