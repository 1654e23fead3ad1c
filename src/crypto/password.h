/* SPDX-License-Identifier: MIT */
/* password: secrets from passwords, by Argon2id. Slow on purpose; call it
 * in a worker. */
#ifndef P2P_CRYPTO_PASSWORD_H
#define P2P_CRYPTO_PASSWORD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    PASSWORD_SALT = 16,  /* bytes of a salt */
    PASSWORD_MIN = 8,    /* bytes */
    PASSWORD_MAX = 1024, /* bytes; bounds the work of hashing */
};

/* Secret bytes from a password, the same on every computer: 64 MiB, 3 passes, 1
 * lane. The cost is part of the format. 0, P2P_EINVAL or P2P_EINTERNAL. */
int password_stretch(const char *password, const uint8_t salt[PASSWORD_SALT],
                     void *out, size_t size);

/* Is `hash`, Argon2id in the PHC string form, that of `password`? */
bool password_fits(const char *password, const char *hash);

#endif /* P2P_CRYPTO_PASSWORD_H */
