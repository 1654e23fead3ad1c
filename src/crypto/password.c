/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/password.h"

#include <stdint.h>
#include <string.h>
#include <sys/mman.h>

#include <argon2.h>

#include "util/err.h"

/* The second choice of RFC 9106. */
enum { STRETCH_KIB = 65536, STRETCH_PASSES = 3 };

/* Huge pages save 16,000 page faults, and a tenth of the time. */
static int map_memory(uint8_t **out, size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

    *out = memory != MAP_FAILED ? memory : NULL;
    if (*out == NULL) {
        return ARGON2_MEMORY_ALLOCATION_ERROR;
    }
    (void)madvise(memory, size, MADV_HUGEPAGE);
    return ARGON2_OK;
}

static void unmap_memory(uint8_t *memory, size_t size)
{
    munmap(memory, size); /* the library has wiped it */
}

int password_stretch(const char *password, const uint8_t salt[PASSWORD_SALT],
                     void *out, size_t size)
{
    size_t length = strnlen(password, PASSWORD_MAX + 1);
    argon2_context context = {
        .out = out,
        .outlen = (uint32_t)size,
        .pwd = (uint8_t *)(uintptr_t)password, /* only read, without flags */
        .pwdlen = (uint32_t)length,
        .salt = (uint8_t *)(uintptr_t)salt,
        .saltlen = PASSWORD_SALT,
        .t_cost = STRETCH_PASSES,
        .m_cost = STRETCH_KIB,
        .lanes = 1,
        .threads = 1,
        .version = ARGON2_VERSION_13,
        .allocate_cbk = map_memory,
        .free_cbk = unmap_memory,
    };

    if (length > PASSWORD_MAX) {
        return P2P_EINVAL;
    }
    return argon2id_ctx(&context) == ARGON2_OK ? 0 : P2P_EINTERNAL;
}

bool password_fits(const char *password, const char *hash)
{
    return argon2id_verify(hash, password, strlen(password)) == ARGON2_OK;
}
