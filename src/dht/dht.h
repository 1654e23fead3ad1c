/* SPDX-License-Identifier: MIT */
/* dht: a read-only client of BitTorrent's Mainline DHT (BEP 5, 42, 43, 44).
 *
 * It does no I/O and reads no clock. Its owner has two IPv4 UDP sockets, gives
 * it what arrives there, and calls dht_run() after any other call and when the
 * time has come that dht_run() returned. Times are monotonic milliseconds.
 *
 * Work is done by jobs, of which many may run at once. A job starts in the next
 * dht_run(), and ends in bounded time by one call of its `done`; after that,
 * and after dht_cancel(), its pointer is invalid. Arguments are copied.
 * Callbacks come only from dht_receive() and dht_run(). They may start and
 * cancel jobs, but not call those two or dht_free(). What they are shown is
 * valid until they return.
 *
 * Nodes are not trusted. Every item that is shown has a valid signature, and
 * no node is sent more than it tolerates: queries wait for their turn.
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

/* libtorrent lists whoever puts as a node, so puts have their own socket. */
enum dht_socket { DHT_SOCKET_QUERY, DHT_SOCKET_PUT };

/* How nodes of three /24 networks see the socket of the queries. */
struct dht_outside {
    bool known;
    bool random_ports; /* each node sees another port; address.port is 0 */
    struct dht_address address;
};

struct dht_hooks {
    /* Must not call the client. A packet that cannot be sent is dropped. */
    void (*send)(void *user, enum dht_socket socket,
                 const struct dht_address *to, const uint8_t *packet,
                 size_t size);
    /* dht_outside() is now known, or has changed. May be NULL. */
    void (*outside)(void *user);
    /* NULL: random_fill(). A simulation gives its own, to be repeatable. */
    void (*random)(void *user, void *out, size_t size);
    void *user;
};

struct dht *dht_new(const struct dht_hooks *hooks);
void dht_free(struct dht *d); /* cancels all jobs; NULL is allowed */

/* False when the packet is no answer to a query of ours. */
bool dht_receive(struct dht *d, enum dht_socket socket,
                 const struct dht_address *from, const uint8_t *packet,
                 size_t size, int64_t now);

/* Send what is due. Returns when to call again; INT64_MAX without jobs. */
int64_t dht_run(struct dht *d, int64_t now);

void dht_cancel(struct dht_job *job); /* no more callbacks; NULL is allowed */

/* For routine look-ups: one query a second, and as much more time. */
void dht_slow_down(struct dht_job *job);

/* ---- Nodes ---- */

/* Look-ups start at nodes that have answered, then at stored ones, and turn to
 * the others when those are silent or too few. Only nodes that the user named
 * may have an address that is not public. */
enum dht_origin { DHT_STORED, DHT_BUILT_IN, DHT_NAMED };

/* Running look-ups use it too, so names may be resolved meanwhile. */
void dht_add_first_node(struct dht *d, const struct dht_address *node,
                        enum dht_origin origin);

/* Public nodes that answered lately, to be DHT_STORED in the next run. */
size_t dht_good_nodes(const struct dht *d, struct dht_address *out, size_t max);

struct dht_outside dht_outside(const struct dht *d);

/* For the `done` of a poll: does that node see us at another address than
 * dht_outside()? Only nodes with valid ids can change that once it is known. */
bool dht_dissents(const struct dht *d);

/* Likewise: did that reply have an "ip" field at all? */
bool dht_reply_has_ip(const struct dht *d);

/* After new sockets, sleep or a new network: dht_outside() is unknown again. */
void dht_forget_outside(struct dht *d);

/* ---- Jobs that walk through the DHT ---- */

typedef void dht_result_fn(void *user, const struct dht_result *result);
typedef void dht_found_fn(void *user, const struct dht_item *item);

/* Ask nodes by find_node until dht_outside() is known, or none is left to ask.
 * Only `answered` is set. Look-ups may run beside it; many of their answers
 * tell the address too. Without any answer both end within 8 s. */
struct dht_job *dht_locate(struct dht *d, dht_result_fn *done, void *user);

/* Find the item of `key`, and the nodes that should hold it. `found` (may be
 * NULL) is called at once for the first item, and for each higher seq. */
struct dht_job *dht_lookup(struct dht *d,
                           const uint8_t key[ED25519_PUBLIC_SIZE],
                           dht_found_fn *found, dht_result_fn *done,
                           void *user);

/* What a running dht_lookup() has found so far. NULL leaves `out` alone. */
void dht_lookup_peek(const struct dht_job *job, struct dht_result *out);

/* ---- Jobs at one node, which must be public or DHT_NAMED ---- */

enum dht_status {
    DHT_OK,
    DHT_SILENT,   /* no answer: take a spare after a few of these */
    DHT_REFUSED,  /* it knows no BEP 44, lies, or does not keep the item */
    DHT_CONFLICT, /* it holds a later item, or others kept writing first */
};

/* `item` is what the node holds, if it has shown that; else NULL. */
typedef void dht_status_fn(void *user, const struct dht_address *node,
                           enum dht_status status, const struct dht_item *item);

enum dht_ping_target {
    DHT_PING_LATEST,    /* the node that answered last */
    DHT_PING_BOOTSTRAP, /* a random bootstrap node or stored node */
};

/* One find_node query, which all nodes answer, and most with "ip". It ends with
 * DHT_OK or DHT_SILENT. NULL if no node is known. */
struct dht_job *dht_ping(struct dht *d, enum dht_ping_target target,
                         dht_status_fn *done, void *user);

/* Poll, without repeating a lost packet. An item comes only if its seq is not
 * `known_seq`, which is that of this node's last item, or DHT_NO_SEQ. If the
 * node has lost it, an empty item with DHT_NO_SEQ comes, or a lower seq. */
struct dht_job *dht_get(struct dht *d, const struct dht_address *node,
                        const uint8_t key[ED25519_PUBLIC_SIZE],
                        int64_t known_seq, dht_status_fn *done, void *user);

/* Fetch a token, put, and read back: DHT_OK means that the node holds it. */
struct dht_job *dht_put(struct dht *d, const struct dht_address *node,
                        const struct ed25519_key *key,
                        const struct dht_item *item, dht_status_fn *done,
                        void *user);

/* False when `stored` (NULL: nothing) has all that is wanted. Else fill in the
 * size and value of `next`, whose seq is already one above the stored one.
 * Must not call the client. */
typedef bool dht_merge_fn(void *user, const struct dht_item *stored,
                          struct dht_item *next);

/* Get, merge, put with cas and read back, until `merge` is content (DHT_OK).
 * A later writer may still drop what was merged. */
struct dht_job *dht_update(struct dht *d, const struct dht_address *node,
                           const struct ed25519_key *key, dht_merge_fn *merge,
                           dht_status_fn *done, void *user);

#endif /* P2P_DHT_DHT_H */
