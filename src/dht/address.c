/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "dht/address.h"

#include <string.h>

#include "util/ipscope.h"

enum { FIRST_PUBLIC_PORT = 1024 };

bool dht_address_is_equal(const struct dht_address *a,
                          const struct dht_address *b)
{
    return a->port == b->port && memcmp(a->ip, b->ip, sizeof a->ip) == 0;
}

bool dht_address_is_public(const struct dht_address *a)
{
    return ipscope_v4(a->ip) == IPSCOPE_FAR && a->port >= FIRST_PUBLIC_PORT;
}

bool dht_same_network(const struct dht_address *a, const struct dht_address *b)
{
    return a->ip[2] == b->ip[2] && a->ip[1] == b->ip[1] && a->ip[0] == b->ip[0];
}
