/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "router/lease.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "util/fd.h"
#include "util/mem.h"

static uint8_t secret[SHA256_SIZE];

/* Where it cannot be stored, it lasts as long as this process. */
void lease_load_secret(const char *dir)
{
    char *path = mem_printf("%s/pcp-secret", dir);
    uint8_t *data = NULL;
    size_t size = 0;

    if (fd_read_file(path, SHA256_SIZE, &data, &size) == 0 &&
        size == SHA256_SIZE) {
        memcpy(secret, data, size);
    } else {
        random_fill(secret, SHA256_SIZE);
        (void)fd_replace_file(path, secret, SHA256_SIZE, 0600);
    }
    free(data);
    free(path);
}

void lease_identity(const struct lease *l, uint8_t out[SHA256_SIZE])
{
    memset(out, 0, SHA256_SIZE);
    memcpy(out, l->gateway.address, sizeof l->gateway.address);
    sha256_pair(secret, out, out);
}
