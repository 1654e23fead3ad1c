/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/x25519.h"

#include <stdio.h>
#include <stdlib.h>

#include <openssl/err.h>
#include <openssl/evp.h>

void x25519_public(const uint8_t private_key[X25519_SIZE],
                   uint8_t out[X25519_SIZE])
{
    EVP_PKEY *own = EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, NULL,
                                                 private_key, X25519_SIZE);
    size_t size = X25519_SIZE;

    if (own == NULL || EVP_PKEY_get_raw_public_key(own, out, &size) != 1) {
        fprintf(stderr, "X25519 does not work\n");
        abort();
    }
    EVP_PKEY_free(own);
}

bool x25519_shared(const uint8_t private_key[X25519_SIZE],
                   const uint8_t other[X25519_SIZE], uint8_t out[X25519_SIZE])
{
    EVP_PKEY *own = EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, NULL,
                                                 private_key, X25519_SIZE);
    EVP_PKEY *peer =
        EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, NULL, other, X25519_SIZE);
    EVP_PKEY_CTX *c = own != NULL ? EVP_PKEY_CTX_new(own, NULL) : NULL;
    size_t size = X25519_SIZE;
    bool ok = c != NULL && peer != NULL && EVP_PKEY_derive_init(c) == 1 &&
              EVP_PKEY_derive_set_peer(c, peer) == 1 &&
              EVP_PKEY_derive(c, out, &size) == 1;

    ERR_clear_error();
    EVP_PKEY_CTX_free(c);
    EVP_PKEY_free(peer);
    EVP_PKEY_free(own);
    return ok;
}
