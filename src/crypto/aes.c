/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/aes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <openssl/evp.h>

#include "util/mem.h"

struct aes {
    EVP_CIPHER_CTX *context;
};

struct aes *aes_new(enum aes_use use, const uint8_t key[AES_KEY])
{
    struct aes *a = mem_alloc(sizeof *a);
    const EVP_CIPHER *cipher =
        use == AES_ENCRYPT_BLOCK ? EVP_aes_128_ecb() : EVP_aes_128_gcm();

    a->context = EVP_CIPHER_CTX_new();
    if (a->context == NULL || EVP_CipherInit_ex2(a->context, cipher, key, NULL,
                                                 use != AES_OPEN, NULL) != 1) {
        fprintf(stderr, "AES-128 does not work\n");
        abort();
    }
    return a;
}

void aes_free(struct aes *a)
{
    if (a != NULL) {
        EVP_CIPHER_CTX_free(a->context);
        free(a);
    }
}

static bool run_gcm(EVP_CIPHER_CTX *c, const uint8_t *nonce,
                    const uint8_t *header, size_t header_size,
                    const uint8_t *in, size_t size, uint8_t *out)
{
    int n;

    return EVP_CipherInit_ex2(c, NULL, NULL, nonce, -1, NULL) == 1 &&
           EVP_CipherUpdate(c, NULL, &n, header, (int)header_size) == 1 &&
           EVP_CipherUpdate(c, out, &n, in, (int)size) == 1;
}

bool aes_seal(struct aes *a, const uint8_t nonce[AES_NONCE],
              const uint8_t *header, size_t header_size, const uint8_t *in,
              size_t size, uint8_t *out)
{
    EVP_CIPHER_CTX *c = a->context;
    uint8_t *tag = out + size;
    int n;

    return run_gcm(c, nonce, header, header_size, in, size, out) &&
           EVP_CipherFinal_ex(c, tag, &n) == 1 &&
           EVP_CIPHER_CTX_ctrl(c, EVP_CTRL_AEAD_GET_TAG, AES_TAG, tag) == 1;
}

bool aes_open(struct aes *a, const uint8_t nonce[AES_NONCE],
              const uint8_t *header, size_t header_size, const uint8_t *in,
              size_t size, uint8_t *out)
{
    EVP_CIPHER_CTX *c = a->context;
    uint8_t tag[AES_TAG];
    int n;

    if (size < AES_TAG) {
        return false;
    }
    size -= AES_TAG;
    memcpy(tag, in + size, AES_TAG);
    return run_gcm(c, nonce, header, header_size, in, size, out) &&
           EVP_CIPHER_CTX_ctrl(c, EVP_CTRL_AEAD_SET_TAG, AES_TAG, tag) == 1 &&
           EVP_CipherFinal_ex(c, out + size, &n) == 1;
}

bool aes_encrypt_block(struct aes *a, const uint8_t in[AES_BLOCK],
                       uint8_t out[AES_BLOCK])
{
    int n;

    return EVP_CipherUpdate(a->context, out, &n, in, AES_BLOCK) == 1;
}
