/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/sha1.h"

#include <stdlib.h>

#include <openssl/evp.h>

void sha1_digest(const void *data, size_t size, uint8_t out[SHA1_SIZE])
{
    if (EVP_Digest(data, size, out, NULL, EVP_sha1(), NULL) != 1) {
        abort();
    }
}
