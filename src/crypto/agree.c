/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/agree.h"

#include <string.h>

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>

#include "crypto/cert.h"
#include "crypto/cert_internal.h"
#include "crypto/pubkey.h"
#include "crypto/sha256.h"
#include "util/mem.h"

enum { BLOCK = 64, INNER = 0x36, OUTER = 0x5c }; /* RFC 2104 */

bool agree_secret(const struct key *own, const char *pubkey,
                  uint8_t out[AGREE_SIZE])
{
    struct key *other = pubkey_read(pubkey); /* it lies on the curve */
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_from_pkey(NULL, key_handle(own), NULL);
    size_t size = AGREE_SIZE;
    bool ok = other != NULL && ctx != NULL && EVP_PKEY_derive_init(ctx) == 1 &&
              EVP_PKEY_derive_set_peer_ex(ctx, key_handle(other), 0) == 1 &&
              EVP_PKEY_derive(ctx, out, &size) == 1 && size == AGREE_SIZE;

    ERR_clear_error();
    EVP_PKEY_CTX_free(ctx);
    key_free(other);
    return ok;
}

static void add_secret(struct sha256 *s, const uint8_t secret[AGREE_SIZE],
                       uint8_t pad)
{
    uint8_t block[BLOCK];

    for (size_t i = 0; i < BLOCK; i++) {
        block[i] = i < AGREE_SIZE ? secret[i] ^ pad : pad;
    }
    sha256_add(s, block, sizeof block);
    mem_wipe(block, sizeof block);
}

/* OpenSSL's own looks up its algorithms at each call, and a stranger's beacon
 * costs one call for each person that we know. */
void agree_mac(const uint8_t secret[AGREE_SIZE], const char *label,
               const void *data, size_t size, uint8_t out[AGREE_SIZE])
{
    struct sha256 *s = sha256_new();

    add_secret(s, secret, INNER);
    sha256_add(s, label, strlen(label) + 1);
    sha256_add(s, data, size);
    sha256_finish(s, out);
    add_secret(s, secret, OUTER);
    sha256_add(s, out, AGREE_SIZE);
    sha256_finish(s, out);
    sha256_free(s);
}

bool agree_is_equal(const void *a, const void *b, size_t size)
{
    return CRYPTO_memcmp(a, b, size) == 0;
}
