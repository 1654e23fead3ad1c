/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/hkdf.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#include <openssl/evp.h>
#include <openssl/kdf.h>

void hkdf(const void *salt, size_t salt_size, const void *secret,
          size_t secret_size, const void *info, size_t info_size, uint8_t *out,
          size_t out_size)
{
    EVP_PKEY_CTX *c = EVP_PKEY_CTX_new_from_name(NULL, "HKDF", NULL);

    assert(out_size <= HKDF_OUT_MAX);
    if (c == NULL || EVP_PKEY_derive_init(c) != 1 ||
        EVP_PKEY_CTX_set_hkdf_md(c, EVP_sha256()) != 1 ||
        (salt_size > 0 &&
         EVP_PKEY_CTX_set1_hkdf_salt(c, salt, (int)salt_size) != 1) ||
        EVP_PKEY_CTX_set1_hkdf_key(c, secret, (int)secret_size) != 1 ||
        EVP_PKEY_CTX_add1_hkdf_info(c, info, (int)info_size) != 1 ||
        EVP_PKEY_derive(c, out, &out_size) != 1) {
        fprintf(stderr, "HKDF does not work\n");
        abort();
    }
    EVP_PKEY_CTX_free(c);
}
