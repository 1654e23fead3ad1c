/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "router/natpmp.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "crypto/random.h"
#include "crypto/sha256.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

enum {
    NATPMP_FIRST_MS = 250, /* doubled with each try (RFC 6886, 3.1) */
    NATPMP_FIND_TRIES = 2, /* many routers never answer, and UPnP waits */
    NATPMP_TRIES = 4,
};

static bool speaks_pcp;
static uint8_t secret[SHA256_SIZE];

/* `rv` is returned when nothing comes. */
static int hear(int fd, const struct pmp_request *r, int ms, int rv,
                struct pmp_answer *out)
{
    struct pollfd p = {.fd = fd, .events = POLLIN};
    int64_t end = clock_now_ms() + ms;
    uint8_t data[PMP_SIZE_MAX];

    for (; ms > 0 && poll(&p, 1, ms) > 0; ms = (int)(end - clock_now_ms())) {
        ssize_t size = recv(fd, data, sizeof data, MSG_DONTWAIT);

        if (size < 0) {
            break; /* nothing listens there */
        }
        rv = pmp_read(r, data, (size_t)size, out);
        if (rv != P2P_EPROTO) {
            break;
        }
    }
    return rv;
}

/* Where it cannot be stored, it lasts as long as this process. */
void natpmp_load_secret(const char *dir)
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

/* A router refuses another nonce while a mapping lives, also after a power cut
 * here; and each router gets a nonce of its own (RFC 6887, 11.2 and 11.3). */
static void fill_nonce(const struct lease *l, uint8_t out[PMP_NONCE])
{
    uint8_t hash[SHA256_SIZE] = {0};

    memcpy(hash, l->gateway.address, sizeof l->gateway.address);
    sha256_pair(secret, hash, hash);
    memcpy(out, hash, PMP_NONCE);
}

static int ask(struct lease *l, enum pmp_kind kind, uint32_t seconds)
{
    struct pmp_request r = {
        .kind = kind, .port = l->port, .wish = l->wish, .seconds = seconds};
    int tries = kind == PMP_ADDRESS ? NATPMP_FIND_TRIES : NATPMP_TRIES;
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    uint8_t data[PMP_SIZE_MAX];
    int rv = P2P_ETIMEDOUT;

    memcpy(r.inside, l->gateway.inside, sizeof r.inside);
    if (kind == PMP_PCP_MAP) {
        fill_nonce(l, r.nonce);
    }
    if (gateway_connect(&l->gateway, fd, PMP_PORT)) {
        for (int i = 0; i < tries && (rv == P2P_ETIMEDOUT || rv == P2P_EPROTO);
             i++) {
            send(fd, data, pmp_write(&r, data), 0);
            rv = hear(fd, &r, NATPMP_FIRST_MS << i, rv, &l->got);
        }
    }
    fd_close(fd);
    return rv;
}

static int find(struct lease *l)
{
    int rv = ask(l, PMP_ADDRESS, 0);

    if (rv != 0 && rv != P2P_ENOTSUP) {
        return rv;
    }
    speaks_pcp = rv == P2P_ENOTSUP;
    return 0;
}

static int map(struct lease *l, uint32_t seconds)
{
    int rv = ask(l, speaks_pcp ? PMP_PCP_MAP : PMP_MAP, seconds);

    return rv == P2P_ENOTSUP ? P2P_EPROTO : rv;
}

static int take(struct lease *l)
{
    return map(l, LEASE_SECONDS);
}

static int give_back(struct lease *l)
{
    return map(l, 0);
}

const struct lease_way natpmp_way = {find, take, give_back};
