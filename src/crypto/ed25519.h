/* SPDX-License-Identifier: MIT */
/* ed25519: Ed25519 signatures (RFC 8032), which mutable DHT items carry. */
#ifndef P2P_CRYPTO_ED25519_H
#define P2P_CRYPTO_ED25519_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    ED25519_SEED_SIZE = 32,
    ED25519_PUBLIC_SIZE = 32,
    ED25519_SIGNATURE_SIZE = 64,
};

/* A key pair. The seed is the private key, so wipe the struct after use. */
struct ed25519_key {
    uint8_t seed[ED25519_SEED_SIZE];
    uint8_t public_key[ED25519_PUBLIC_SIZE];
};

/* Any 32 bytes are a valid seed. Both functions abort if OpenSSL fails. */
void ed25519_from_seed(const uint8_t seed[ED25519_SEED_SIZE],
                       struct ed25519_key *out);
void ed25519_sign(const struct ed25519_key *key, const void *data, size_t size,
                  uint8_t signature[ED25519_SIGNATURE_SIZE]);

bool ed25519_verify(const uint8_t public_key[ED25519_PUBLIC_SIZE],
                    const void *data, size_t size,
                    const uint8_t signature[ED25519_SIGNATURE_SIZE]);

#endif /* P2P_CRYPTO_ED25519_H */
