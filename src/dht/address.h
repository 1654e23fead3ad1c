/* SPDX-License-Identifier: MIT */
/* address: the IPv4 address and UDP port of a DHT node. */
#ifndef P2P_DHT_ADDRESS_H
#define P2P_DHT_ADDRESS_H

#include <stdbool.h>
#include <stdint.h>

struct dht_address {
    uint8_t ip[4];
    uint16_t port; /* in host order */
};

/* For printf(): the format, and the arguments for a pointer to an address. */
#define DHT_ADDRESS_FORMAT "%u.%u.%u.%u:%u"
#define DHT_ADDRESS_ARGS(a) \
    (a)->ip[0], (a)->ip[1], (a)->ip[2], (a)->ip[3], (a)->port

bool dht_address_is_equal(const struct dht_address *a,
                          const struct dht_address *b);

/* Whether the IP address is neither private nor reserved, and the port is at
 * least 1024. */
bool dht_address_is_public(const struct dht_address *a);

/* Whether both addresses are in the same /24 network. */
bool dht_same_network(const struct dht_address *a, const struct dht_address *b);

#endif /* P2P_DHT_ADDRESS_H */
