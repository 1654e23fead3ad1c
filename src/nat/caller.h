/* SPDX-License-Identifier: MIT */
/* caller: one outgoing connection attempt by DHT rendezvous. It asks the
 * computer that publishes a DHT name to punch a hole towards us.
 *
 * The caller looks up the peer's address record (record.h) and has its owner
 * start a path (path.h). It keeps a connection request ("call") in the peer's
 * mailbox nodes until a probe arrives on that path. Meanwhile it polls for a
 * newer address record, since the peer may be waking up or changing address.
 *
 * Callers behind one public address share a budget at each node (neighbours.h).
 * In such a crowd a caller uses one mailbox, and waits in proportion to the
 * number of its neighbours.
 *
 * It does no I/O and reads no clock. Its owner calls caller_run() and then
 * dht_run() after any other function, after each packet, and at caller_due().
 * The owner frees it when the path opens, or when caller_run() returns a
 * failure.
 */
#ifndef P2P_NAT_CALLER_H
#define P2P_NAT_CALLER_H

#include "nat/record.h"

struct caller;

/* The hooks run inside caller_run(), and must not call any caller_*()
 * function. */
struct caller_hooks {
    void (*on_step)(void *arg, enum tunnel_step step);
    /* Start a path with this plan, replacing the attempt's earlier path. */
    void (*punch)(void *arg, const struct path_plan *plan);
    /* Whether a probe from the peer has arrived on that path. */
    bool (*is_answered)(void *arg);
};

/* What a computer's earlier attempts tell the next one. It starts as zeros. */
struct caller_history {
    /* The crowd that an attempt has seen. Reset it when a path opens. */
    unsigned neighbours;
    uint8_t ip4[4];          /* our public address in the last call */
    int64_t redial_until_ms; /* set by caller_note_loss(), as is the next */
    bool was_closed;
};

/* Report that an open path has stalled, or that the peer has closed it. Our
 * neighbours have then lost theirs too, so the next attempt looks for them
 * first. A close reaches all at once, so it also delays that attempt a little.
 */
void caller_note_loss(struct caller_history *h, bool was_closed,
                      int64_t now_ms);

/* `newer_than` is as in tunnel_call(). `history` and `hooks` must outlive the
 * object. */
struct caller *caller_new(struct dht *d,
                          const uint8_t secret[TUNNEL_SECRET_SIZE],
                          int64_t newer_than, struct caller_history *history,
                          const struct caller_hooks *hooks, void *arg);
void caller_free(struct caller *c); /* NULL is allowed */

/* Advance the attempt. Returns TUNNEL_OK while it continues, else the reason
 * why it has failed. */
enum tunnel_failure caller_run(struct caller *c, const struct meet_now *now);
int64_t caller_due(const struct caller *c); /* next run; may be in the past */

/* Report that the attempt's path has ended without opening. */
void caller_path_ended(struct caller *c, enum path_end why);

enum tunnel_cause caller_cause(const struct caller *c); /* after a failure */
/* The time of the address record that the attempt uses, in seconds since 1970,
 * or 0 if it uses none. */
int64_t caller_last_seen(const struct caller *c);

#endif /* P2P_NAT_CALLER_H */
