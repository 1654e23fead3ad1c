/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/password.h"

#include <stdint.h>
#include <string.h>

#include <argon2.h>

#include "util/err.h"

/* The second choice of RFC 9106. */
enum { STRETCH_KIB = 65536, STRETCH_PASSES = 3 };

int password_stretch(const char *password, const uint8_t salt[PASSWORD_SALT],
                     void *out, size_t size)
{
    size_t length = strnlen(password, PASSWORD_MAX + 1);

    if (length > PASSWORD_MAX) {
        return P2P_EINVAL;
    }
    return argon2id_hash_raw(STRETCH_PASSES, STRETCH_KIB, 1, password, length,
                             salt, PASSWORD_SALT, out, size) == ARGON2_OK
               ? 0
               : P2P_EINTERNAL;
}

bool password_fits(const char *password, const char *hash)
{
    return argon2id_verify(hash, password, strlen(password)) == ARGON2_OK;
}
