/* SPDX-License-Identifier: MIT */
/* relay: joins two connections that came with the same ticket, and carries
 * their bytes, within one rate for all, in equal turns for those who asked. The
 * two speak TLS with each other, so it can delay and cut, but neither read nor
 * change. It never calls anybody.
 */
#ifndef P2P_NET_RELAY_H
#define P2P_NET_RELAY_H

#include <stdbool.h>
#include <stdint.h>

#include "net/opening.h"

struct gate;
struct loop;
struct relay;

enum {
    RELAY_OF_PAIR = 2,        /* links from one user to another */
    RELAY_WAITING = 64,       /* tickets, and connections that came before
                                 theirs; the oldest of who has most makes room */
    RELAY_SILENT_MS = 150000, /* ends a link; */
    RELAY_RESTING_MS = 10000, /* after this it gives way to a new one */
    RELAY_ID = 33,
};

struct relay_ticket {
    char ticket[OPENING_TOKEN];
    char proofs[2][OPENING_TOKEN]; /* that the two ends must show */
    char group[RELAY_ID], asker[RELAY_ID], giver[RELAY_ID];
};

struct relay_stats {
    uint64_t rate;
    uint64_t share; /* of it, that one more link would get */
    uint64_t bytes;
    unsigned links;
};

/* It is off. `on_links` (NULL allowed): their number has changed. */
struct relay *relay_new(struct loop *l, unsigned links_max,
                        void (*on_links)(void *arg), void *arg);
void relay_free(struct relay *r); /* NULL is allowed */

/* Bytes a second, of both directions together; 0 ends all links. */
void relay_set_rate(struct relay *r, uint64_t rate);
/* A pause ends all links too, and keeps the rate. Its `share` is then 0. */
void relay_set_paused(struct relay *r, bool is_paused);
struct relay_stats relay_stats(const struct relay *r);

/* Before the first link: `gate` paces what goes to each end. */
void relay_set_gate(struct relay *r, const struct gate *gate);

/* The ticket and its two connections may come in any order; `fd` is taken. */
void relay_expect(struct relay *r, const struct relay_ticket *t);
void relay_take(struct relay *r, int fd, const struct opening *o);

/* End all other links and tickets. */
typedef bool (*relay_keeps_cb)(void *arg, const struct relay_ticket *t);
void relay_keep_only(struct relay *r, relay_keeps_cb keeps, void *arg);

#endif /* P2P_NET_RELAY_H */
