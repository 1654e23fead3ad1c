/* SPDX-License-Identifier: MIT */
/* publisher: keeps a name's address record in the DHT, and watches for calls.
 *
 * It does no I/O and reads no clock. Its owner calls publisher_run() and then
 * dht_run() after any other call, after each packet, and at publisher_due().
 *
 * Routine work is spread out, so that waiting costs at most three packets a
 * second. Work is urgent, and done at once, while callers could not reach us:
 * at the start, after a failure, after sleep and with a new address.
 *
 * A call counts only if it repeats one of this publisher's last two epochs,
 * which are random, and only once. So a node cannot replay it.
 */
#ifndef P2P_NAT_PUBLISHER_H
#define P2P_NAT_PUBLISHER_H

#include "nat/record.h"

enum {
    PUBLISHER_EXPECT_MS = 1800000, /* of quick polls, after an invitation */
    PUBLISHER_CALLS_MAX = 512,     /* of one epoch; then it takes a new one */
};

struct publisher;

/* They must not call the publisher. */
struct publisher_hooks {
    void (*on_state)(void *arg, const struct tunnel_state *state);
    void (*on_call)(void *arg, const struct path_plan *plan); /* answer it */
    /* Take new sockets, and call dht_forget_outside(). */
    void (*renew)(void *arg);
};

/* `is_slow` is as in struct tunnel_listener. `hooks` must stay. */
struct publisher *publisher_new(struct dht *d,
                                const uint8_t secret[TUNNEL_SECRET_SIZE],
                                bool is_slow,
                                const struct publisher_hooks *hooks, void *arg);
void publisher_free(struct publisher *p); /* NULL is allowed */

void publisher_run(struct publisher *p, const struct meet_now *now);
int64_t publisher_due(const struct publisher *p); /* it may be in the past */

/* Poll each second until `until_ms`, at least. */
void publisher_expect_calls(struct publisher *p, int64_t until_ms);

/* Our probes have not reached a caller, although no search was needed. */
void publisher_note_failed_answer(struct publisher *p);

/* After a failure, try again at once. */
void publisher_retry(struct publisher *p);

#endif /* P2P_NAT_PUBLISHER_H */
