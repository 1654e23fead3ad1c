/* SPDX-License-Identifier: MIT */
/* doorway: listens for members, accepts TLS and reads the 68 bytes that name
 * the item, with limits on how many may stand there. One thread.
 */
#ifndef P2P_ENGINE_DOORWAY_H
#define P2P_ENGINE_DOORWAY_H

#include <stdint.h>

#include "crypto/tlsctx.h"
#include "wire/peermsg.h"

struct conn;
struct doorway;
struct err;
struct loop;
struct opening;

enum {
    DOORWAY_GUESTS = 64, /* TLS accepts under way; net/crowd says who of more
                            may stay */
};

/* Is this a member of the item's group? Nothing is read of who is not. */
typedef bool (*doorway_admits_cb)(void *arg, const char sni_hex[41],
                                  const struct cert *leaf);

struct doorway_setup {
    struct loop *loop;
    const char *host;    /* "" = all addresses */
    uint16_t port;       /* 0 = a free one */
    tlsctx_find_cb find; /* the group of an SNI */
    doorway_admits_cb admits;
    /* A member who wants a trunk, detached. Taken. NULL: there are none. */
    void (*on_trunk)(void *arg, struct conn *parcel, const char sni_hex[41]);
    /* A connection that said what it wants, detached. Taken. The item is the
     * one its SNI named. */
    void (*on_guest)(void *arg, struct conn *parcel,
                     const uint8_t handshake[PEERMSG_HANDSHAKE]);
    /* A connection began with this line instead of TLS; `fd` is taken. May be
     * NULL. */
    void (*on_opening)(void *arg, int fd, const struct opening *o);
    void *arg;
};
int doorway_new(const struct doorway_setup *setup, struct doorway **out,
                struct err *e);

/* As if it was accepted. */
void doorway_take(struct doorway *d, int fd, bool is_relayed);
uint16_t doorway_port(const struct doorway *d);
void doorway_free(struct doorway *d); /* NULL is allowed */

#endif /* P2P_ENGINE_DOORWAY_H */
