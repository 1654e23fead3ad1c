/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/ed25519.h"

#include <stdlib.h>
#include <string.h>

#include <openssl/err.h>
#include <openssl/evp.h>

static EVP_PKEY *open_seed(const uint8_t seed[ED25519_SEED_SIZE])
{
    EVP_PKEY *pkey = EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, NULL, seed,
                                                  ED25519_SEED_SIZE);

    if (pkey == NULL) {
        abort();
    }
    return pkey;
}

void ed25519_from_seed(const uint8_t seed[ED25519_SEED_SIZE],
                       struct ed25519_key *out)
{
    EVP_PKEY *pkey = open_seed(seed);
    size_t size = ED25519_PUBLIC_SIZE;

    if (EVP_PKEY_get_raw_public_key(pkey, out->public_key, &size) != 1) {
        abort();
    }
    memmove(out->seed, seed, ED25519_SEED_SIZE);
    EVP_PKEY_free(pkey);
}

void ed25519_sign(const struct ed25519_key *key, const void *data, size_t size,
                  uint8_t signature[ED25519_SIGNATURE_SIZE])
{
    EVP_PKEY *pkey = open_seed(key->seed);
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    size_t length = ED25519_SIGNATURE_SIZE;

    if (context == NULL ||
        EVP_DigestSignInit(context, NULL, NULL, NULL, pkey) != 1 ||
        EVP_DigestSign(context, signature, &length, data, size) != 1) {
        abort();
    }
    EVP_MD_CTX_free(context);
    EVP_PKEY_free(pkey);
}

bool ed25519_verify(const uint8_t public_key[ED25519_PUBLIC_SIZE],
                    const void *data, size_t size,
                    const uint8_t signature[ED25519_SIGNATURE_SIZE])
{
    EVP_PKEY *pkey = EVP_PKEY_new_raw_public_key(
        EVP_PKEY_ED25519, NULL, public_key, ED25519_PUBLIC_SIZE);
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    bool valid = pkey != NULL && context != NULL &&
                 EVP_DigestVerifyInit(context, NULL, NULL, NULL, pkey) == 1 &&
                 EVP_DigestVerify(context, signature, ED25519_SIGNATURE_SIZE,
                                  data, size) == 1;

    EVP_MD_CTX_free(context);
    EVP_PKEY_free(pkey);
    ERR_clear_error();
    return valid;
}
