/* SPDX-License-Identifier: MIT */
/* discovery: sends and hears beacons (trust/beacon.h), and listens for a while
 * after each answer.
 *
 * Every call is answered alike and to everybody, so who repeats or forges one
 * learns nothing and directs nothing at a third machine. Only the answer to a
 * call of the last seconds leads to a connection.
 */
#ifndef P2P_ENGINE_DISCOVERY_H
#define P2P_ENGINE_DISCOVERY_H

#include <stdbool.h>
#include <stdint.h>

struct discovery;
struct keyring;
struct loop;

enum {
    DISCOVERY_FRESH_MS = 10000,  /* so long a call can be answered */
    DISCOVERY_LISTEN_MS = 30000, /* after our last answer */
    /* In a second; one address gets a fifth. With more people than a beacon has
     * room for, the first two count several times. */
    DISCOVERY_ANSWERS = 10, /* that we give */
    DISCOVERY_CHECKS = 100, /* of answers that we hear */
    DISCOVERY_GUESTS = 10,  /* connections that we accept */
    DISCOVERY_BURST_S = 8,  /* so many seconds can be saved up */
};

struct discovery_ops {
    /* The holder of this member key listens there. */
    void (*on_found)(void *arg, const char *key, const char *host,
                     uint16_t port);
    /* Somebody has connected; `fd` is taken. */
    void (*on_guest)(void *arg, int fd, const char *host);
};

/* NULL when a listener at `host` is in no LAN. All is borrowed. */
struct discovery *discovery_new(struct loop *l, const char *host,
                                const struct keyring *ring,
                                const struct discovery_ops *ops, void *arg);
void discovery_free(struct discovery *d); /* NULL is allowed. */

void discovery_call(struct discovery *d);

#endif /* P2P_ENGINE_DISCOVERY_H */
