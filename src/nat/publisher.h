/* SPDX-License-Identifier: MIT */
/* publisher: keeps the address record of a DHT name in the DHT, and polls its
 * mailbox nodes for connection requests ("calls"). See record.h.
 *
 * It does no I/O and reads no clock. Its owner calls publisher_run() and then
 * dht_run() after any other function, after each packet, and at
 * publisher_due().
 *
 * Routine work is spread out, so that waiting for calls costs at most three
 * packets a second. Work is "urgent", and done at once, while callers could not
 * reach us: at the start, after a failure, after a suspend and after an address
 * change.
 *
 * The address record contains a random number, the "epoch". A call is accepted
 * only once, and only if it repeats one of the last two epochs, so a DHT node
 * cannot replay it.
 */
#ifndef P2P_NAT_PUBLISHER_H
#define P2P_NAT_PUBLISHER_H

#include "nat/record.h"

enum {
    /* How long we poll every second after an invitation is created. */
    PUBLISHER_EXPECT_MS = 1800000,
    PUBLISHER_CALLS_MAX = 512, /* calls per epoch; then a new epoch begins */
};

struct publisher;

/* The hooks must not call any publisher_*() function. */
struct publisher_hooks {
    void (*on_state)(void *arg, const struct tunnel_state *state);
    /* Answer a call, by starting a path with this plan. */
    void (*on_call)(void *arg, const struct path_plan *plan);
    /* Replace the UDP sockets, and call dht_forget_outside(). */
    void (*renew)(void *arg);
};

/* `is_slow` is as in struct tunnel_listener. `hooks` must outlive the
 * publisher. */
struct publisher *publisher_new(struct dht *d,
                                const uint8_t secret[TUNNEL_SECRET_SIZE],
                                bool is_slow,
                                const struct publisher_hooks *hooks, void *arg);
void publisher_free(struct publisher *p); /* NULL is allowed */

void publisher_run(struct publisher *p, const struct meet_now *now);
/* The time of the next publisher_run(), which may be in the past. */
int64_t publisher_due(const struct publisher *p);

/* Poll for calls every second, at least until `until_ms`. */
void publisher_expect_calls(struct publisher *p, int64_t until_ms);

/* Report that hole punching to a caller has failed although it needed no port
 * search. Our port may be blocked, so the publisher may ask for new sockets. */
void publisher_note_failed_answer(struct publisher *p);

/* If publishing has failed, retry at once and reset the backoff. */
void publisher_retry(struct publisher *p);

#endif /* P2P_NAT_PUBLISHER_H */
