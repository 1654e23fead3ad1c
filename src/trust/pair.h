/* SPDX-License-Identifier: MIT */
/* pair: the secret that two member keys have in common, without a message.
 *
 * No tracker and no third member has it, it tells of no group, and a new
 * password ends it. Both have the same: where it matters which of the two made
 * a proof, the data has to say so.
 */
#ifndef P2P_TRUST_PAIR_H
#define P2P_TRUST_PAIR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct key;

enum {
    PAIR_SECRET = 32, /* bytes */
    PAIR_PROOF = 16,
};

struct pair {
    uint8_t secret[PAIR_SECRET];
};

/* With the holder of the public key `other`, who may be oneself. False when
 * that is no key. It costs as much as checking a signature. Wipe it. */
bool pair_derive(const struct key *own, const char *other, struct pair *out);

/* A proof for one `purpose`, such as "p2p relay 1", is of no use for others. */
void pair_prove(const struct pair *p, const char *purpose, const void *data,
                size_t size, uint8_t out[PAIR_PROOF]);
bool pair_check(const struct pair *p, const char *purpose, const void *data,
                size_t size, const uint8_t proof[PAIR_PROOF]);

#endif /* P2P_TRUST_PAIR_H */
