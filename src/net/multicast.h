/* SPDX-License-Identifier: MIT */
/* multicast: datagrams to and from all p2ptui's on the same cable or Wi-Fi.
 *
 * A link is one interface in one family. Nothing passes a router, and nothing
 * is sent to or taken for a single address.
 */
#ifndef P2P_NET_MULTICAST_H
#define P2P_NET_MULTICAST_H

#include <stddef.h>
#include <stdint.h>

struct loop;
struct multicast;

enum {
    MULTICAST_PORT = 26667,
    MULTICAST_LINKS = 32,
    MULTICAST_SIZE = 1200,       /* bytes; longer datagrams are cut */
    MULTICAST_PER_SECOND = 4000, /* that are read; the kernel drops the rest */
};

/* Our own come, too. It must not free the multicast. */
typedef void (*multicast_cb)(void *arg, size_t link, const char *from,
                             const uint8_t *data, size_t size);

/* On the links that a listener at `host` ("" = all) answers at now: never the
 * loopback or a tunnel. There may be none. */
struct multicast *multicast_new(struct loop *l, const char *host,
                                multicast_cb cb, void *arg);
void multicast_free(struct multicast *m); /* NULL is allowed. */

size_t multicast_links(const struct multicast *m);

/* The address that others see us with there. */
const char *multicast_host(const struct multicast *m, size_t link);

/* What cannot be sent is lost, as datagrams are. */
void multicast_send(struct multicast *m, size_t link, const void *data,
                    size_t size);

#endif /* P2P_NET_MULTICAST_H */
