/* SPDX-License-Identifier: MIT */
/* x25519: a shared value of two short-lived keys (RFC 7748). */
#ifndef P2P_CRYPTO_X25519_H
#define P2P_CRYPTO_X25519_H

#include <stdbool.h>
#include <stdint.h>

enum { X25519_SIZE = 32 };

/* Any random bytes are a private key. */
void x25519_public(const uint8_t private_key[X25519_SIZE],
                   uint8_t out[X25519_SIZE]);

/* False when `other` is a point of low order, which fixes the result. */
bool x25519_shared(const uint8_t private_key[X25519_SIZE],
                   const uint8_t other[X25519_SIZE], uint8_t out[X25519_SIZE]);

#endif /* P2P_CRYPTO_X25519_H */
