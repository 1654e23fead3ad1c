/* SPDX-License-Identifier: MIT */
/* replicas: the nodes that hold a publisher's two records under one day's keys.
 *
 * Holders keep the address record, and mailboxes the call record. This finds
 * both kinds, puts at the first and polls the second, and takes spares for
 * nodes that fail. When to do so is decided in publisher.c.
 */
#ifndef P2P_NAT_REPLICAS_H
#define P2P_NAT_REPLICAS_H

#include "nat/record.h"

struct replicas;

/* They are called from the DHT's callbacks. */
struct replicas_hooks {
    void (*on_lookup)(void *arg, size_t answered); /* both walks have ended */
    void (*on_put)(void *arg);
    /* `calls` is NULL when the mailbox was silent. It `dissents` when it sees
     * us at another address. */
    void (*on_poll)(void *arg, const struct call_record *calls, bool dissents);
    void (*on_overwritten)(void *arg); /* see replicas_check() */
};

struct replicas *replicas_new(struct dht *d,
                              const uint8_t secret[TUNNEL_SECRET_SIZE],
                              int64_t day, const struct replicas_hooks *hooks,
                              void *arg);
void replicas_free(struct replicas *r); /* NULL is allowed */

/* Find the nodes anew; the known ones serve meanwhile. Without `is_urgent` it
 * takes minutes, and sends about a packet a second. */
void replicas_look_up(struct replicas *r, bool is_urgent);

/* If there are no nodes yet, begin with those that the look-up has so far. */
void replicas_adopt_early(struct replicas *r);

/* Begin a round of puts with a new record, if nodes are known. */
void replicas_publish(struct replicas *r, const struct meet_now *now,
                      uint32_t epoch);

/* Start the round's next put. False when none is needed now. */
bool replicas_put_next(struct replicas *r);

/* Poll the next mailbox. */
void replicas_poll(struct replicas *r);

/* If this node is a mailbox, a spare takes its place. */
void replicas_drop_mailbox(struct replicas *r, const struct dht_address *node);

/* Read our address record back, to see whether somebody has overwritten it. */
void replicas_check(struct replicas *r);

struct replicas_facts {
    bool is_looking, is_putting;
    bool has_mailboxes;
    bool lacks_mailboxes; /* most have failed, and there are spares */
    bool lacks_nodes;     /* too many have failed, and no spare is left */
    unsigned stored;      /* by the last round, or by this one if more */
};

struct replicas_facts replicas_facts(const struct replicas *r);

#endif /* P2P_NAT_REPLICAS_H */
