/* SPDX-License-Identifier: MIT */
/* portmap: has the router of this home pass on a TCP port, as long as it lives.
 *
 * The asking is done by a process of its own (router/router.h): this program
 * once more, under the name PORTMAP_PROGRAM. It sends a struct portmap_state
 * after each try, tries again when it gets the wanted port as a uint16_t, and
 * gives the port back when its input ends, so also after kill -9.
 */
#ifndef P2P_NET_PORTMAP_H
#define P2P_NET_PORTMAP_H

#include <stdint.h>

struct loop;
struct portmap;

#define PORTMAP_PROGRAM "p2p-router"

enum portmap_result {
    PORTMAP_ASKING,
    PORTMAP_OFF, /* not wanted, or the port is not in the router's network */
    PORTMAP_NEEDLESS, /* this computer has a public address */
    /* Of the following, a later one says more than those before it. */
    PORTMAP_SILENT,
    PORTMAP_NONSENSE,
    PORTMAP_REFUSED,
    PORTMAP_HIDDEN, /* it stands behind another router, often the provider's */
    PORTMAP_OPEN,
    PORTMAP_RESULTS
};

struct portmap_state {
    uint16_t result;    /* enum portmap_result */
    uint16_t port;      /* outside; 0 unless it is open */
    uint8_t outside[4]; /* the router's public address, or zeros */
};

/* For a listener at the address `host`. `cb` runs after a try, never inside
 * this call. NULL on the loopback, where nobody could be let in. A file
 * in `state_dir` lets the next run renew a PCP mapping. */
struct portmap *portmap_new(struct loop *l, const char *host, uint16_t port,
                            const char *state_dir, void (*cb)(void *arg),
                            void *arg);

/* Ask for this outside port at each renewal, because others were told of it.
 * While the router gives it to somebody else, the state has a substitute. With
 * 0, the default, any port is kept. NULL is allowed. */
void portmap_want(struct portmap *m, uint16_t outside);

/* Waits a moment for the router to take the port back. NULL is allowed. */
void portmap_free(struct portmap *m);

/* PORTMAP_OFF for NULL. */
const struct portmap_state *portmap_state(const struct portmap *m);

const char *portmap_word(enum portmap_result result); /* "open", ... */

#endif /* P2P_NET_PORTMAP_H */
