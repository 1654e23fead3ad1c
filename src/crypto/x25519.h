/* SPDX-License-Identifier: MIT */
/* x25519: Diffie-Hellman key agreement (RFC 7748), for ephemeral keys. */
#ifndef P2P_CRYPTO_X25519_H
#define P2P_CRYPTO_X25519_H

#include <stdbool.h>
#include <stdint.h>

enum { X25519_SIZE = 32 };

/* Compute the public key. Any 32 random bytes are a valid private key. Aborts
 * if OpenSSL fails. */
void x25519_public(const uint8_t private_key[X25519_SIZE],
                   uint8_t out[X25519_SIZE]);

/* Compute the secret shared with the owner of the public key `other`. Returns
 * false if OpenSSL fails, or if `other` is a low-order point, which would make
 * the result independent of our key. */
bool x25519_shared(const uint8_t private_key[X25519_SIZE],
                   const uint8_t other[X25519_SIZE], uint8_t out[X25519_SIZE]);

#endif /* P2P_CRYPTO_X25519_H */
