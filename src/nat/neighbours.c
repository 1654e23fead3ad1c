/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/neighbours.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"

enum { RECENT_S = 12 /* a node's window, and some error of the clocks */ };

void neighbours_make_nonce(int64_t wall, uint8_t out[PATH_NONCE_SIZE])
{
    out[0] = (uint8_t)(wall >> 8);
    out[1] = (uint8_t)wall;
    random_fill(out + 2, PATH_NONCE_SIZE - 2);
}

static int age_of(const struct record_call *call, int64_t wall)
{
    return abs((int16_t)(wall - (call->nonce[0] << 8 | call->nonce[1])));
}

static bool is_neighbour(const struct record_call *a,
                         const struct record_call *b)
{
    return memcmp(a->addresses.ip4, b->addresses.ip4,
                  sizeof a->addresses.ip4) == 0 &&
           memcmp(a->nonce, b->nonce, PATH_NONCE_SIZE) != 0;
}

unsigned neighbours_count(const struct call_record *calls,
                          const struct record_call *own, int64_t wall)
{
    unsigned count = 0;

    for (size_t i = 0; i < calls->count; i++) {
        count += is_neighbour(&calls->calls[i], own) &&
                 age_of(&calls->calls[i], wall) <= RECENT_S;
    }
    return count;
}
