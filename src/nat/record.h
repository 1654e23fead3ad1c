/* SPDX-License-Identifier: MIT */
/* record: the two mutable DHT items (BEP 44) used for rendezvous. No I/O.
 *
 * The address record says where the named computer is, and which nodes it
 * polls. Callers add themselves to the call record at those nodes. Both are
 * encrypted, have a fixed size, and move to other keys each day;
 * p2p-protocol(7) has the bytes.
 *
 * Whoever knows the secret can write either. So reading one leaves out every
 * address that is not public.
 */
#ifndef P2P_NAT_RECORD_H
#define P2P_NAT_RECORD_H

#include "crypto/seal.h"
#include "dht/dht.h"
#include "nat/pathplan.h"
#include "tunnel/name.h"
#include "tunnel/status.h"

enum {
    RECORD_DAY_S = 86400,
    RECORD_MAILBOXES = 6, /* the nodes that hold the call record */
    RECORD_CALLS_MAX = 24,
};

/* What a publisher or a caller knows of the present. */
struct meet_now {
    int64_t ms;                /* monotonic */
    int64_t wall;              /* seconds since 1970 */
    bool knows_own;            /* the DHT has agreed on our address */
    struct path_addresses own; /* if so */
    enum tunnel_cause silence; /* the cause, should the DHT fail now */
};

/* Wipe it after use. */
struct record_keys {
    int64_t day; /* since 1970 */
    uint8_t box[SEAL_KEY];
    struct ed25519_key address, calls;
};

struct address_record {
    int64_t time;   /* the item's seq */
    uint32_t epoch; /* a call must repeat it */
    struct path_addresses addresses;
    size_t mailbox_count;
    struct dht_address mailboxes[RECORD_MAILBOXES];
};

struct record_call {
    uint32_t epoch;
    uint8_t nonce[PATH_NONCE_SIZE];
    struct path_addresses addresses;
};

struct call_record {
    size_t count;
    struct record_call calls[RECORD_CALLS_MAX]; /* oldest first */
};

void record_keys(const uint8_t secret[TUNNEL_SECRET_SIZE], int64_t day,
                 struct record_keys *out);

/* The plan of the path between `own` and `other`, for the call with `nonce`. */
void record_plan(const uint8_t secret[TUNNEL_SECRET_SIZE], enum path_role role,
                 const uint8_t nonce[PATH_NONCE_SIZE],
                 const struct path_addresses *own,
                 const struct path_addresses *other, struct path_plan *out);

bool record_same_addresses(const struct path_addresses *a,
                           const struct path_addresses *b);

/* The addresses alone, as a record holds them. What is not public is read as
 * none. */
void record_write_place(const struct path_addresses *a,
                        uint8_t out[TUNNEL_PLACE_SIZE]);
void record_read_place(const uint8_t place[TUNNEL_PLACE_SIZE],
                       struct path_addresses *out);

void record_write_address(const struct record_keys *keys,
                          const struct address_record *r, struct dht_item *out);

/* False when it is no record of these keys. */
bool record_read_address(const struct record_keys *keys,
                         const struct dht_item *item,
                         struct address_record *out);

/* Leaves out->seq as it is. */
void record_write_calls(const struct record_keys *keys,
                        const struct call_record *r, struct dht_item *out);

/* No calls when `item` is NULL, or no record of these keys. */
void record_read_calls(const struct record_keys *keys,
                       const struct dht_item *item, struct call_record *out);

/* Append `call` in place of earlier ones from the same socket, and of the
 * oldest if the record is full. False when it is there already. */
bool record_add_call(struct call_record *r, const struct record_call *call);

#endif /* P2P_NAT_RECORD_H */
