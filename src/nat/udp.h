/* SPDX-License-Identifier: MIT */
/* udp: a counted UDP socket on the loop. It sends and receives many packets in
 * one system call where the kernel can (GSO, GRO, recvmmsg).
 */
#ifndef P2P_NAT_UDP_H
#define P2P_NAT_UDP_H

#include <stddef.h>
#include <stdint.h>

struct loop;
struct sockaddr;
struct udp;

enum {
    UDP_BATCH_PACKETS = 64,  /* the kernel's limits for one send */
    UDP_BATCH_BYTES = 65000, /* likewise */
    UDP_READ_SLOTS = 16,
    UDP_SLOT_SIZE = 65536,
};

/* What the sockets of one owner share. It must outlive them. */
struct udp_reader {
    struct loop *loop;
    /* Both may release any socket. */
    void (*on_packet)(void *arg, struct udp *u, const struct sockaddr *from,
                      const uint8_t *data, size_t size);
    void (*on_batch_end)(void *arg);
    void *arg;
    /* Only the pages that packets reach take memory. */
    uint8_t slots[UDP_READ_SLOTS][UDP_SLOT_SIZE];
};

/* Bound to any address, with one reference. 0 or a code. */
int udp_open(struct udp_reader *r, int family, struct udp **out);
struct udp *udp_hold(struct udp *u); /* NULL is allowed */
void udp_release(struct udp *u);     /* NULL is allowed */

uint16_t udp_port(const struct udp *u);

/* 0, or errno if the packet did not leave. A `ttl` of 0 is the usual one;
 * others are for IPv4 only. */
int udp_send(struct udp *u, const struct sockaddr *to, int ttl,
             const uint8_t *data, size_t size);

/* Send `data` cut into packets of `segment` bytes; the last may be shorter. */
void udp_send_batch(struct udp *u, const struct sockaddr *to,
                    const uint8_t *data, size_t size, size_t segment);

#endif /* P2P_NAT_UDP_H */
