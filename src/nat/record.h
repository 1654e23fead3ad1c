/* SPDX-License-Identifier: MIT */
/* record: the two mutable DHT items (BEP 44) used for rendezvous. No I/O.
 *
 * The address record holds the addresses of the computer that publishes a DHT
 * name, and the nodes that it polls (its "mailboxes"). A caller adds its
 * connection request ("call") to the call record at those nodes. Both records
 * are encrypted, have a fixed size, and move to new DHT keys each day.
 * p2p-protocol(7) describes their format.
 *
 * Anyone who knows the name's secret can write either record, so the readers
 * drop every address that is not public.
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
    RECORD_MAILBOXES = 6,  /* nodes that store the call record */
    RECORD_CALLS_MAX = 24, /* pending connection requests; others retry */
};

/* The current time and network state, as input for a publisher or a caller. */
struct meet_now {
    int64_t ms;                /* monotonic */
    int64_t wall;              /* seconds since 1970 */
    bool knows_own;            /* DHT nodes have agreed on our address */
    struct path_addresses own; /* valid if knows_own */
    enum tunnel_cause silence; /* the likely cause if the DHT fails now */
};

/* One day's keys: `box` encrypts both records, and each record has its own
 * signing key. Wipe them after use. */
struct record_keys {
    int64_t day; /* since 1970 */
    uint8_t box[SEAL_KEY];
    struct ed25519_key address, calls;
};

struct address_record {
    int64_t time;   /* seconds since 1970; also the item's seq */
    uint32_t epoch; /* a call must repeat it; see publisher.h */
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

/* Fill in the plan for a path from `own` to `other`, for the call with
 * `nonce`. */
void record_plan(const uint8_t secret[TUNNEL_SECRET_SIZE], enum path_role role,
                 const uint8_t nonce[PATH_NONCE_SIZE],
                 const struct path_addresses *own,
                 const struct path_addresses *other, struct path_plan *out);

bool record_same_addresses(const struct path_addresses *a,
                           const struct path_addresses *b);

/* Encode or decode just the addresses (a "place"), in the records' format. An
 * address that is not public is decoded as zeros. */
void record_write_place(const struct path_addresses *a,
                        uint8_t out[TUNNEL_PLACE_SIZE]);
void record_read_place(const uint8_t place[TUNNEL_PLACE_SIZE],
                       struct path_addresses *out);

/* Encrypt `r` into an item whose seq is r->time. */
void record_write_address(const struct record_keys *keys,
                          const struct address_record *r, struct dht_item *out);

/* Decrypt an address record. Returns false if `item` is NULL, or not a valid
 * record for these keys. */
bool record_read_address(const struct record_keys *keys,
                         const struct dht_item *item,
                         struct address_record *out);

/* Encrypt `r` into an item. out->seq is left unchanged. */
void record_write_calls(const struct record_keys *keys,
                        const struct call_record *r, struct dht_item *out);

/* Decrypt a call record. The result is empty if `item` is NULL, or not a valid
 * record for these keys. */
void record_read_calls(const struct record_keys *keys,
                       const struct dht_item *item, struct call_record *out);

/* Append `call`, removing earlier calls with the same nonce or from the same
 * socket, and the oldest call if the record is full. Returns false, with `r`
 * unchanged, if it has the call already. */
bool record_add_call(struct call_record *r, const struct record_call *call);

#endif /* P2P_NAT_RECORD_H */
