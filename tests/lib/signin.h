/* SPDX-License-Identifier: MIT */
/* signin: a profile that is logged in, without the cost of a password. */
#ifndef P2P_TESTS_SIGNIN_H
#define P2P_TESTS_SIGNIN_H

#include <string.h>

#include "crypto/sha256.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "util/hex.h"
#include "util/text.h"

/* Add the tracker with `pin` to an account that has the keys of
 * person_new(name). */
static inline struct deposit *signin_deposit(struct identity *i,
                                             const char *name, uint32_t number,
                                             const uint8_t pin[32])
{
    uint8_t seed[ACCOUNT_SEED];
    char hex[IDENTITY_PIN_SIZE];
    struct deposit *d;

    sha256_digest(name, strlen(name), seed);
    hex_encode(pin, SHA256_SIZE, hex);
    d = identity_place(i, hex);
    memcpy(d->card.name, name, strlen(name) + 1);
    deposit_sign(d, seed, number);
    deposit_settle(d, d);
    identity_derive_keys(i, seed, number);
    return d;
}

/* Log in there; as the same person: there as well. */
static inline int signin(struct profile *p, const char *name,
                         const uint8_t pin[32])
{
    struct identity *i = text_equal(profile_user(p), name)
                             ? identity_copy(profile_identity(p))
                             : identity_new();
    int rv;

    signin_deposit(i, name, 1, pin);
    rv = profile_set_identity(p, i, NULL);
    if (rv < 0) {
        identity_free(i);
    }
    return rv;
}

#endif /* P2P_TESTS_SIGNIN_H */
