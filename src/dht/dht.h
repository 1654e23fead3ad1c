/* SPDX-License-Identifier: MIT */
/* dht: a read-only client of BitTorrent's Mainline DHT (BEP 5, 42, 43, 44). It
 * gets and puts signed mutable items, and learns our public address. As in BEP
 * 43, "read-only" means that it answers no queries.
 *
 * It does no I/O and reads no clock. Its owner has two IPv4 UDP sockets and
 * passes their packets to dht_receive(). The owner calls dht_run() after any
 * other call, and at the time that dht_run() last returned. Times are monotonic
 * milliseconds.
 *
 * Each operation is a job, and many may run at once. A job copies its
 * arguments, starts in the next dht_run(), and ends in bounded time with one
 * call of its `done` callback. After that, or after dht_cancel(), the job's
 * pointer is invalid. Callbacks run only inside dht_receive() and dht_run().
 * They may start and cancel jobs, but must not call those two functions or
 * dht_free(). Their arguments are valid until they return.
 *
 * Nodes are not trusted: an item reaches a callback only with a valid
 * signature. Queries are rate-limited, so that no node blocks us.
 */
#ifndef P2P_DHT_DHT_H
#define P2P_DHT_DHT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "crypto/ed25519.h"
#include "dht/types.h"

struct dht;
struct dht_job;

/* Puts use their own socket, because libtorrent adds the sender of a put to its
 * routing table. */
enum dht_socket { DHT_SOCKET_QUERY, DHT_SOCKET_PUT };

/* The public address of the query socket, as agreed by nodes in at least three
 * /24 networks. */
struct dht_outside {
    bool known;
    bool random_ports; /* symmetric NAT: the port varies; address.port is 0 */
    struct dht_address address;
};

struct dht_hooks {
    /* Send a UDP packet, or drop it if that fails. Must not call any dht_*()
     * function. */
    void (*send)(void *user, enum dht_socket socket,
                 const struct dht_address *to, const uint8_t *packet,
                 size_t size);
    /* Called when dht_outside() becomes known or changes. May be NULL. */
    void (*outside)(void *user);
    /* The source of random bytes, or NULL for random_fill(). A simulation
     * supplies its own, to be repeatable. */
    void (*random)(void *user, void *out, size_t size);
    void *user;
};

struct dht *dht_new(const struct dht_hooks *hooks);
void dht_free(struct dht *d); /* cancels all jobs; NULL is allowed */

/* Process a received packet. Returns false if it is not a reply to one of our
 * pending queries. */
bool dht_receive(struct dht *d, enum dht_socket socket,
                 const struct dht_address *from, const uint8_t *packet,
                 size_t size, int64_t now);

/* Advance the jobs that are due. Returns the time of the next call, or
 * INT64_MAX if there are no jobs. */
int64_t dht_run(struct dht *d, int64_t now);

void dht_cancel(struct dht_job *job); /* no more callbacks; NULL is allowed */

/* Limit a routine lookup to one query a second. Each query extends the job's
 * time limits by a second. */
void dht_slow_down(struct dht_job *job);

/* ---- Nodes ---- */

/* Where a bootstrap node ("first node") comes from: the cache of an earlier
 * run, the built-in list, or the user's setting. Lookups ask built-in nodes
 * only if the other known nodes are silent or too few. Only DHT_NAMED nodes may
 * have an address that is not public. */
enum dht_origin { DHT_STORED, DHT_BUILT_IN, DHT_NAMED };

/* Add a bootstrap node. Running lookups use it too, so they may start before
 * the nodes' host names are resolved. */
void dht_add_first_node(struct dht *d, const struct dht_address *node,
                        enum dht_origin origin);

/* Copy up to `max` public nodes that have answered, most recent first, and
 * return their number. The owner saves them, to add them as DHT_STORED in the
 * next run. */
size_t dht_good_nodes(const struct dht *d, struct dht_address *out, size_t max);

struct dht_outside dht_outside(const struct dht *d);

/* Whether the last reply reported an address for us that differs from
 * dht_outside(). Call it from the `done` of dht_get() or dht_ping(). Once
 * dht_outside() is known, only nodes with valid BEP 42 ids can change it. */
bool dht_dissents(const struct dht *d);

/* Whether the last reply reported our address (its "ip" field) at all. */
bool dht_reply_has_ip(const struct dht *d);

/* Make dht_outside() unknown again. Call it after new sockets, a suspend or a
 * change of network. */
void dht_forget_outside(struct dht *d);

/* ---- Jobs that walk through the DHT ---- */

typedef void dht_result_fn(void *user, const struct dht_result *result);
typedef void dht_found_fn(void *user, const struct dht_item *item);

/* Learn our public address: send find_node queries until dht_outside() is known
 * or no node is left to ask. The result has only `answered`. Lookups may run at
 * the same time, and many of their replies report the address too. If no node
 * answers, either kind of job ends within 8 s, unless it was slowed down. */
struct dht_job *dht_locate(struct dht *d, dht_result_fn *done, void *user);

/* Find the item with the public key `key`, and the nodes that should store it.
 * `found`, which may be NULL, is called as soon as the first item arrives, and
 * again for each item with a higher seq. */
struct dht_job *dht_lookup(struct dht *d,
                           const uint8_t key[ED25519_PUBLIC_SIZE],
                           dht_found_fn *found, dht_result_fn *done,
                           void *user);

/* Let a running dht_lookup() ask no node twice to find further holders. `job`
 * may be NULL. */
void dht_lookup_narrow(struct dht_job *job);

/* Get the result so far of a running dht_lookup(). If `job` is NULL, `out` is
 * unchanged. */
void dht_lookup_peek(const struct dht_job *job, struct dht_result *out);

/* ---- Jobs at one node, which must be public or DHT_NAMED ---- */

enum dht_status {
    DHT_OK,
    DHT_SILENT,  /* no reply; replace the node if that happens repeatedly */
    DHT_REFUSED, /* it lacks BEP 44, lies, or does not keep the item */
    /* The node's item is at least as new as ours, or other writers kept writing
     * first. */
    DHT_CONFLICT,
};

/* `item` is the item that the node stores, or NULL if the node did not send
 * it. */
typedef void dht_status_fn(void *user, const struct dht_address *node,
                           enum dht_status status, const struct dht_item *item);

enum dht_ping_target {
    DHT_PING_LATEST,    /* the last of the dht_good_nodes() to answer */
    DHT_PING_BOOTSTRAP, /* a random bootstrap node or stored node */
};

/* Send one find_node query. All nodes support that method, and most report our
 * address in the reply. The job ends with DHT_OK or DHT_SILENT. Returns NULL if
 * there is no bootstrap or stored node. */
struct dht_job *dht_ping(struct dht *d, enum dht_ping_target target,
                         dht_status_fn *done, void *user);

/* Poll one node for an item, without retrying a lost packet. `known_seq` is the
 * seq of the last item from this node, or DHT_NO_SEQ. `done` gets an item only
 * if the node's seq differs. If the node has lost that item, `done` gets an
 * empty one with DHT_NO_SEQ, or one with a lower seq. */
struct dht_job *dht_get(struct dht *d, const struct dht_address *node,
                        const uint8_t key[ED25519_PUBLIC_SIZE],
                        int64_t known_seq, dht_status_fn *done, void *user);

/* Store `item` at one node: fetch a write token, put the item, and read it
 * back. DHT_OK means that the node stores it. */
struct dht_job *dht_put(struct dht *d, const struct dht_address *node,
                        const struct ed25519_key *key,
                        const struct dht_item *item, dht_status_fn *done,
                        void *user);

/* Compute the item that replaces `stored`, which is NULL if the node has none.
 * Return false if no change is needed. Otherwise fill in the size and value of
 * `next`, whose seq is already one above the stored one, and return true. Must
 * not call any dht_*() function. */
typedef bool dht_merge_fn(void *user, const struct dht_item *stored,
                          struct dht_item *next);

/* Read, modify and write an item at one node: get it, call `merge`, put the
 * result with compare-and-swap, and repeat until `merge` returns false
 * (DHT_OK). A later writer may still overwrite the change. */
struct dht_job *dht_update(struct dht *d, const struct dht_address *node,
                           const struct ed25519_key *key, dht_merge_fn *merge,
                           dht_status_fn *done, void *user);

#endif /* P2P_DHT_DHT_H */
