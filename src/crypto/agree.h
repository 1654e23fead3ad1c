/* SPDX-License-Identifier: MIT */
/* agree: a secret of two keys (ECDH), and proofs that one has it (HMAC). */
#ifndef P2P_CRYPTO_AGREE_H
#define P2P_CRYPTO_AGREE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct key;

enum { AGREE_SIZE = 32 /* bytes of a secret, and of a proof */ };

/* The x of the common point; false when `pubkey` is no key. Wipe it. */
bool agree_secret(const struct key *own, const char *pubkey,
                  uint8_t out[AGREE_SIZE]);

/* HMAC-SHA-256 of `label` with its NUL, followed by the data. */
void agree_mac(const uint8_t secret[AGREE_SIZE], const char *label,
               const void *data, size_t size, uint8_t out[AGREE_SIZE]);

/* Compare in a time that does not tell where they differ. */
bool agree_is_equal(const void *a, const void *b, size_t size);

#endif /* P2P_CRYPTO_AGREE_H */
