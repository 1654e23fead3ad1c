/* SPDX-License-Identifier: MIT */
/* fakeargon2: libargon2 for tests that are not about passwords; see run-test.
 * A hash takes about as long as the real one, but leaves the processor free. */
#include <stdlib.h>
#include <time.h>

#include <argon2.h>
#include <openssl/evp.h>

int argon2id_hash_raw(const uint32_t t_cost, const uint32_t m_cost,
                      const uint32_t parallelism, const void *pwd,
                      const size_t pwdlen, const void *salt,
                      const size_t saltlen, void *hash, const size_t hashlen)
{
    const struct timespec duration = {.tv_nsec = 200000000};

    (void)m_cost;
    (void)parallelism;
    (void)nanosleep(&duration, NULL);
    return PKCS5_PBKDF2_HMAC(pwd, (int)pwdlen, salt, (int)saltlen, (int)t_cost,
                             EVP_sha256(), (int)hashlen, hash) == 1
               ? ARGON2_OK
               : ARGON2_MEMORY_ALLOCATION_ERROR;
}

/* Only stored samples have such hashes, and they need the real library. */
int argon2id_verify(const char *encoded, const void *pwd, const size_t pwdlen)
{
    (void)encoded;
    (void)pwd;
    (void)pwdlen;
    abort();
}
