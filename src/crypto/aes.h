/* SPDX-License-Identifier: MIT */
/* aes: AES-128 with a key that is set up once for many packets. */
#ifndef P2P_CRYPTO_AES_H
#define P2P_CRYPTO_AES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct aes;

enum { AES_KEY = 16, AES_BLOCK = 16, AES_NONCE = 12, AES_TAG = 16 };

/* The one function below that an object serves. */
enum aes_use { AES_SEAL, AES_OPEN, AES_ENCRYPT_BLOCK };

struct aes *aes_new(enum aes_use use, const uint8_t key[AES_KEY]);
void aes_free(struct aes *a); /* NULL is allowed */

/* GCM. The tag follows the ciphertext, and counts in `size` when opening. `out`
 * may be `in`. A nonce must never be used twice with one key. */
bool aes_seal(struct aes *a, const uint8_t nonce[AES_NONCE],
              const uint8_t *header, size_t header_size, const uint8_t *in,
              size_t size, uint8_t *out);
bool aes_open(struct aes *a, const uint8_t nonce[AES_NONCE],
              const uint8_t *header, size_t header_size, const uint8_t *in,
              size_t size, uint8_t *out);

bool aes_encrypt_block(struct aes *a, const uint8_t in[AES_BLOCK],
                       uint8_t out[AES_BLOCK]);

#endif /* P2P_CRYPTO_AES_H */
