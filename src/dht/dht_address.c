/* SPDX-License-Identifier: MIT */
/* Our own address, by the votes of the nodes that answer. */
#include "config.h"

#include <string.h>

#include "dht/dht_internal.h"
#include "util/ipscope.h"

/* The votes for the address of `seen`; with its port, unless that is 0. */
static size_t count_votes(const struct dht_votes *v, struct dht_address seen)
{
    size_t count = 0;

    for (size_t i = 0; i < v->count; i++) {
        const struct dht_address *other = &v->latest[i].seen;

        count += memcmp(other->ip, seen.ip, sizeof seen.ip) == 0 &&
                 (seen.port == 0 || other->port == seen.port);
    }
    return count;
}

/* Changing a result takes more votes, lest a few liars make it waver. */
static bool is_majority(const struct dht_votes *v, size_t count, size_t of)
{
    return count >= DHT_QUORUM &&
           (v->agreed.known ? 3 * count > 2 * of : 2 * count > of);
}

/* What the votes say if they agree on the address in `seen`. */
static struct dht_outside tally(const struct dht_votes *v,
                                struct dht_address seen)
{
    struct dht_outside result = {.known = true, .address = seen};
    size_t voters, most = 0;

    seen.port = 0;
    voters = count_votes(v, seen);
    if (!is_majority(v, voters, v->count)) {
        return v->agreed;
    }
    for (size_t i = 0; i < v->count; i++) {
        size_t count;

        seen.port = v->latest[i].seen.port;
        count = count_votes(v, seen);
        if (count > most) {
            most = count;
            result.address.port = seen.port;
        }
    }
    if (DHT_QUORUM * most <= voters) {
        result.random_ports = true;
        result.address.port = 0;
    } else if (!is_majority(v, most, voters)) {
        return v->agreed;
    }
    return result;
}

bool dht_vote(struct dht_votes *v, const struct dht_address *voter,
              const struct dht_address *seen)
{
    struct dht_outside before = v->agreed;
    size_t replaced = 0;

    if (seen->port == 0 || ipscope_v4(seen->ip) == IPSCOPE_NONE) {
        return false;
    }
    while (replaced < v->count && replaced < DHT_VOTES - 1 &&
           !dht_same_network(&v->latest[replaced].voter, voter)) {
        replaced++;
    }
    v->count += replaced == v->count;
    memmove(&v->latest[1], &v->latest[0], replaced * sizeof v->latest[0]);
    v->latest[0].voter = *voter;
    v->latest[0].seen = *seen;
    v->agreed = tally(v, *seen);
    return !dht_address_is_equal(&before.address, &v->agreed.address);
}
