/* SPDX-License-Identifier: MIT */
/* fakeargon2: libargon2 for tests that are not about passwords; see run-test.
 * A hash takes about as long as the real one, but leaves the processor free. */
#include <dlfcn.h>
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

int argon2id_ctx(argon2_context *c)
{
    return argon2id_hash_raw(c->t_cost, c->m_cost, c->lanes, c->pwd, c->pwdlen,
                             c->salt, c->saltlen, c->out, c->outlen);
}

/* Only the sample of 81ff322 has such hashes. The name without a version leads
 * to the real library. */
int argon2id_verify(const char *encoded, const void *pwd, const size_t pwdlen)
{
    void *real = dlopen("libargon2.so", RTLD_NOW);
    int (*verify)(const char *, const void *, size_t) =
        real != NULL ? dlsym(real, "argon2id_verify") : NULL;

    if (verify == NULL) {
        abort();
    }
    return verify(encoded, pwd, pwdlen);
}
