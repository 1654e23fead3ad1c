/* SPDX-License-Identifier: MIT */
/* pmp: the datagrams with which a router is asked to pass on a TCP port:
 * NAT-PMP (RFC 6886) and its successor PCP (RFC 6887), for IPv4.
 */
#ifndef P2P_WIRE_PMP_H
#define P2P_WIRE_PMP_H

#include <stddef.h>
#include <stdint.h>

enum {
    PMP_PORT = 5351,
    PMP_NEWS_PORT = 5350, /* where a router says that something has changed */
    PMP_SIZE_MAX = 60,    /* bytes of a datagram, without options */
    PMP_NONCE = 12,
};

enum pmp_kind {
    PMP_ADDRESS, /* NAT-PMP: which is your outside address? */
    PMP_MAP,     /* NAT-PMP: pass on this port */
    PMP_PCP_MAP, /* PCP: both at once */
};

struct pmp_request {
    enum pmp_kind kind;
    uint8_t inside[4];
    uint16_t port;
    uint16_t wish;            /* for the outside port */
    uint32_t seconds;         /* 0 takes the mapping back */
    uint8_t nonce[PMP_NONCE]; /* the same for all about one mapping */
};

struct pmp_answer {
    uint8_t outside[4];
    uint16_t port;
    uint32_t seconds;
};

/* Returns the size. */
size_t pmp_write(const struct pmp_request *r, uint8_t out[PMP_SIZE_MAX]);

/* Set those fields of `out` that the answer to `r` has. P2P_EACCES: the router
 * says no. P2P_ECONNECT: it has no outside address that it can use.
 * P2P_ENOTSUP: it speaks another version. P2P_EPROTO: this is no answer to `r`.
 */
int pmp_read(const struct pmp_request *r, const uint8_t *data, size_t size,
             struct pmp_answer *out);

#endif /* P2P_WIRE_PMP_H */
