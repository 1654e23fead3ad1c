/* SPDX-License-Identifier: MIT */
/* aes: AES-128 with a key that is set up once for many packets. */
#ifndef P2P_CRYPTO_AES_H
#define P2P_CRYPTO_AES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct aes;

enum { AES_KEY = 16, AES_BLOCK = 16, AES_NONCE = 12, AES_TAG = 16 };

/* Each struct aes is set up for one operation: aes_seal(), aes_open() or
 * aes_encrypt_block(). */
enum aes_use { AES_SEAL, AES_OPEN, AES_ENCRYPT_BLOCK };

/* Never returns NULL: aborts if OpenSSL fails. */
struct aes *aes_new(enum aes_use use, const uint8_t key[AES_KEY]);
void aes_free(struct aes *a); /* NULL is allowed */

/* Encrypt (seal) or decrypt (open) with AES-GCM; `header` is the associated
 * data. The tag follows the ciphertext: aes_seal() writes `size` + AES_TAG
 * bytes, and the `size` of aes_open() includes the tag. `out` may equal `in`.
 * Never seal twice with the same key and nonce. Both return false on failure,
 * which for aes_open() includes a wrong tag. */
bool aes_seal(struct aes *a, const uint8_t nonce[AES_NONCE],
              const uint8_t *header, size_t header_size, const uint8_t *in,
              size_t size, uint8_t *out);
bool aes_open(struct aes *a, const uint8_t nonce[AES_NONCE],
              const uint8_t *header, size_t header_size, const uint8_t *in,
              size_t size, uint8_t *out);

/* Encrypt one block (ECB), for QUIC's header protection. Returns false if
 * OpenSSL fails. */
bool aes_encrypt_block(struct aes *a, const uint8_t in[AES_BLOCK],
                       uint8_t out[AES_BLOCK]);

#endif /* P2P_CRYPTO_AES_H */
