/* SPDX-License-Identifier: MIT */
/* caller: one outgoing connection attempt by DHT rendezvous: it asks the
 * computer with a DHT name to punch a hole towards us.
 *
 * It looks up the address record, has its owner begin a path, and keeps a call
 * in the record's mailboxes until that path is answered. Meanwhile it watches
 * for a later record, since the other may be waking or moving just now.
 *
 * It does no I/O and reads no clock. Its owner calls caller_run() and then
 * dht_run() after any other call, after each packet, and at caller_due(). The
 * owner frees it when the path opens, or when caller_run() gives a failure.
 */
#ifndef P2P_NAT_CALLER_H
#define P2P_NAT_CALLER_H

#include "nat/record.h"

struct caller;

/* They run inside caller_run(), and must not call the caller. */
struct caller_hooks {
    void (*on_step)(void *arg, enum tunnel_step step);
    /* Begin this path, in place of the attempt's earlier one. */
    void (*punch)(void *arg, const struct path_plan *plan);
    bool (*is_answered)(void *arg); /* a probe has come on that path */
};

/* `newer_than` is as in tunnel_call(). `hooks` must stay. */
struct caller *caller_new(struct dht *d,
                          const uint8_t secret[TUNNEL_SECRET_SIZE],
                          int64_t newer_than, const struct caller_hooks *hooks,
                          void *arg);
void caller_free(struct caller *c); /* NULL is allowed */

/* TUNNEL_OK while the attempt goes on. */
enum tunnel_failure caller_run(struct caller *c, const struct meet_now *now);
int64_t caller_due(const struct caller *c); /* it may be in the past */

/* The path has ended without opening. */
void caller_path_ended(struct caller *c, enum path_end why);

enum tunnel_cause caller_cause(const struct caller *c); /* after a failure */
int64_t caller_last_seen(const struct caller *c); /* the record's time, or 0 */

#endif /* P2P_NAT_CALLER_H */
