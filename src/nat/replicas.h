/* SPDX-License-Identifier: MIT */
/* replicas: the DHT nodes that store a publisher's two records (record.h) under
 * one day's keys.
 *
 * "Holders" store the address record, and "mailboxes" the call record. This
 * module looks up both sets, writes to the holders, polls the mailboxes, and
 * replaces failed nodes with spares. publisher.c decides when to do each.
 */
#ifndef P2P_NAT_REPLICAS_H
#define P2P_NAT_REPLICAS_H

#include "nat/record.h"

struct replicas;

/* The hooks are called from the DHT's callbacks. replicas_adopt_early() may
 * also call on_lookup. */
struct replicas_hooks {
    /* The nodes from both lookups have been adopted. `answered` is the larger
     * number of nodes that answered. */
    void (*on_lookup)(void *arg, size_t answered);
    /* One put has ended, successfully or not. */
    void (*on_put)(void *arg);
    /* A poll has ended. `calls` is NULL if the mailbox did not answer.
     * `dissents` means that it reports another address for us than
     * dht_outside(). */
    void (*on_poll)(void *arg, const struct call_record *calls, bool dissents);
    void (*on_overwritten)(void *arg); /* see replicas_check() */
};

struct replicas *replicas_new(struct dht *d,
                              const uint8_t secret[TUNNEL_SECRET_SIZE],
                              int64_t day, const struct replicas_hooks *hooks,
                              void *arg);
void replicas_free(struct replicas *r); /* NULL is allowed */

/* Look up the nodes again; the known ones are used meanwhile. Unless
 * `is_urgent`, this takes minutes and sends about one packet a second. */
void replicas_look_up(struct replicas *r, bool is_urgent);

/* If there are no holders yet, adopt the nodes that the running lookups have
 * found so far. */
void replicas_adopt_early(struct replicas *r);

/* Prepare a new address record and begin a round of puts, which
 * replicas_put_next() sends. Does nothing until nodes are known. */
void replicas_publish(struct replicas *r, const struct meet_now *now,
                      uint32_t epoch);

/* Start the round's next put. False when none is needed now. */
bool replicas_put_next(struct replicas *r);

/* Poll the next mailbox. */
void replicas_poll(struct replicas *r);

/* If `node` is a mailbox, mark it as failed. A spare replaces it in the next
 * round of puts. */
void replicas_drop_mailbox(struct replicas *r, const struct dht_address *node);

/* Read our address record back from one holder. on_overwritten is called if
 * somebody else has written a newer one. */
void replicas_check(struct replicas *r);

struct replicas_facts {
    bool is_looking, is_putting;
    bool has_mailboxes;
    bool lacks_mailboxes; /* most mailboxes have failed, and there are spares */
    /* A new lookup is needed: under half of the wanted holders have stored the
     * record, or most mailboxes have failed and no spare is left. */
    bool lacks_nodes;
    /* Successful puts in the last round, or in the current one if that is
     * more. */
    unsigned stored;
};

struct replicas_facts replicas_facts(const struct replicas *r);

#endif /* P2P_NAT_REPLICAS_H */
