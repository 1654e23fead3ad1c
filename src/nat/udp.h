/* SPDX-License-Identifier: MIT */
/* udp: a reference-counted UDP socket on the event loop. It sends and receives
 * many packets in one system call where the kernel supports that (GSO, GRO,
 * recvmmsg). */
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

/* The callbacks and receive buffers that one owner's sockets share. It must
 * outlive those sockets. */
struct udp_reader {
    struct loop *loop;
    /* on_packet is called for each datagram, and on_batch_end after each read
     * from a socket. Both may release any socket. */
    void (*on_packet)(void *arg, struct udp *u, const struct sockaddr *from,
                      const uint8_t *data, size_t size);
    void (*on_batch_end)(void *arg);
    void *arg;
    /* Only the pages that packets are written to take up memory. */
    uint8_t slots[UDP_READ_SLOTS][UDP_SLOT_SIZE];
};

/* Open a socket on the wildcard address and an ephemeral port, with one
 * reference. Returns 0 or a negative error code. */
int udp_open(struct udp_reader *r, int family, struct udp **out);
struct udp *udp_hold(struct udp *u); /* NULL is allowed */
void udp_release(struct udp *u);     /* NULL is allowed */

uint16_t udp_port(const struct udp *u);

/* Send one datagram. Returns 0, or a positive errno value. A `ttl` of 0 means
 * the default; other values work only for IPv4. */
int udp_send(struct udp *u, const struct sockaddr *to, int ttl,
             const uint8_t *data, size_t size);

/* Send `data` as packets of `segment` bytes; the last may be shorter. Errors
 * are not reported. */
void udp_send_batch(struct udp *u, const struct sockaddr *to,
                    const uint8_t *data, size_t size, size_t segment);

#endif /* P2P_NAT_UDP_H */
