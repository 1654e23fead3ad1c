/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/pair.h"

#include <string.h>

#include "crypto/agree.h"
#include "crypto/pubkey.h"
#include "util/mem.h"

bool pair_derive(const struct key *own, const char *other, struct pair *out)
{
    uint8_t common[AGREE_SIZE];

    if (!agree_secret(own, other, common)) {
        return false;
    }
    pubkey_expand(common, sizeof common, "p2p pair 1", out->secret,
                  sizeof out->secret);
    mem_wipe(common, sizeof common);
    return true;
}

void pair_prove(const struct pair *p, const char *purpose, const void *data,
                size_t size, uint8_t out[PAIR_PROOF])
{
    uint8_t mac[AGREE_SIZE];

    agree_mac(p->secret, purpose, data, size, mac);
    memcpy(out, mac, PAIR_PROOF);
}

bool pair_check(const struct pair *p, const char *purpose, const void *data,
                size_t size, const uint8_t proof[PAIR_PROOF])
{
    uint8_t expected[PAIR_PROOF];

    pair_prove(p, purpose, data, size, expected);
    return agree_is_equal(expected, proof, PAIR_PROOF);
}
