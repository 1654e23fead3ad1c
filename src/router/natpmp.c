/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "router/natpmp.h"

#include <poll.h>
#include <string.h>
#include <sys/socket.h>

#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"

enum {
    NATPMP_FIRST_MS = 250,    /* doubled with each try (RFC 6886, 3.1) */
    NATPMP_FIND_TRIES = 2,    /* many routers never answer, and UPnP waits */
    NATPMP_PATIENT_TRIES = 5, /* almost 8 s, for a router that is busy */
    NATPMP_TRIES = 4,
};

static bool speaks_pcp;

/* `rv` is returned when nothing comes, and P2P_ECLOSED if nothing listens. */
static int hear(int fd, const struct pmp_request *r, int ms, int rv,
                struct pmp_answer *out)
{
    struct pollfd p = {.fd = fd, .events = POLLIN};
    int64_t end = clock_now_ms() + ms;
    uint8_t data[PMP_SIZE_MAX];

    for (; ms > 0 && poll(&p, 1, ms) > 0; ms = (int)(end - clock_now_ms())) {
        ssize_t size = recv(fd, data, sizeof data, MSG_DONTWAIT);

        if (size < 0) {
            return P2P_ECLOSED;
        }
        rv = pmp_read(r, data, (size_t)size, out);
        if (rv != P2P_EPROTO) {
            break;
        }
    }
    return rv;
}

/* A router refuses another nonce while a mapping lives, also after a power cut
 * here; and each router gets a nonce of its own (RFC 6887, 11.2 and 11.3). */
static void fill_nonce(const struct lease *l, uint8_t out[PMP_NONCE])
{
    uint8_t hash[SHA256_SIZE];

    lease_identity(l, hash);
    memcpy(out, hash, PMP_NONCE);
}

static int count_tries(const struct lease *l, enum pmp_kind kind)
{
    if (kind != PMP_ADDRESS) {
        return NATPMP_TRIES;
    }
    return l->is_patient ? NATPMP_PATIENT_TRIES : NATPMP_FIND_TRIES;
}

static int ask(struct lease *l, enum pmp_kind kind, uint32_t seconds)
{
    struct pmp_request r = {
        .kind = kind, .port = l->port, .wish = l->wish, .seconds = seconds};
    const int tries = count_tries(l, kind);
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    uint8_t data[PMP_SIZE_MAX];
    int rv = P2P_ETIMEDOUT;

    memcpy(r.inside, l->gateway.inside, sizeof r.inside);
    if (kind == PMP_PCP_MAP) {
        fill_nonce(l, r.nonce);
    }
    if (gateway_bind(&l->gateway, fd) &&
        gateway_connect(&l->gateway, fd, PMP_PORT)) {
        for (int i = 0; i < tries && (rv == P2P_ETIMEDOUT || rv == P2P_EPROTO);
             i++) {
            send(fd, data, pmp_write(&r, data), 0);
            rv = hear(fd, &r, NATPMP_FIRST_MS << i, rv, &l->got);
        }
    }
    fd_close(fd);
    return rv == P2P_ECLOSED ? P2P_ETIMEDOUT : rv;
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

static int give_back(struct lease *l)
{
    return map(l, 0);
}

/* A router answers with the mapping that our inside port has, whatever the wish
 * (RFC 6886, 3.3). So that mapping is deleted first. */
static int replace(struct lease *l, uint16_t outside)
{
    struct lease other = *l;
    int rv;

    other.wish = outside;
    (void)give_back(&other);
    rv = map(&other, LEASE_SECONDS);
    l->got = other.got;
    return rv;
}

static int take(struct lease *l)
{
    int rv;

    if (l->held_port == 0 || l->held_port == l->wish) {
        return map(l, LEASE_SECONDS);
    }
    rv = replace(l, l->wish);
    if (rv == 0 && (l->got.port == l->wish || l->got.port == l->held_port)) {
        return 0;
    }
    return rv == P2P_ETIMEDOUT ? rv : replace(l, l->held_port);
}

const struct lease_way natpmp_way = {find, take, give_back};
