/* SPDX-License-Identifier: MIT */
/* probe: the hole-punching packet, which also carries a path's key exchange.
 * p2p-protocol(7) describes its format. No I/O. */
#ifndef P2P_NAT_PROBE_H
#define P2P_NAT_PROBE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "crypto/x25519.h"
#include "nat/pathplan.h"

struct sockaddr;

enum {
    PROBE_FIRST_BYTE = 0x2a, /* starts no KRPC or QUIC packet */
    PROBE_ID_SIZE = 8,
    PROBE_COOKIE_SIZE = 8,
    PROBE_SIZE = 73,
    PROBE_SECRET_SIZE = 32,
    PROBE_LEVELS = 3, /* QUIC's Initial, Handshake and 1-RTT packets */
};

struct probe_fields {
    uint8_t key[X25519_SIZE];
    uint8_t cookie[PROBE_COOKIE_SIZE]; /* specific to the destination address */
    uint8_t echo[PROBE_COOKIE_SIZE];   /* a cookie from the peer, or zeros */
};

/* One side's keys for one attempt. Wipe them after use. */
struct probe_keys {
    enum path_role role;
    uint8_t secret[PATH_SECRET_SIZE];
    uint8_t nonce[PATH_NONCE_SIZE];
    uint8_t own_id[PROBE_ID_SIZE]; /* packets to us carry this id */
    uint8_t other_id[PROBE_ID_SIZE];
    uint8_t private_key[X25519_SIZE];
    uint8_t public_key[X25519_SIZE];
    uint8_t cookie_key[PROBE_SECRET_SIZE];
};

/* The QUIC secrets from the key exchange. Wipe them after use. */
struct traffic_secrets {
    uint8_t sending[PROBE_LEVELS][PROBE_SECRET_SIZE];
    uint8_t receiving[PROBE_LEVELS][PROBE_SECRET_SIZE];
};

/* Derive both ids from the plan, and generate a new key pair and cookie key. */
void probe_keys_init(struct probe_keys *k, const struct path_plan *plan);

/* Build a probe for the address `to`. `echo` is the peer's cookie, or NULL. */
void probe_write(const struct probe_keys *k, const struct sockaddr *to,
                 const uint8_t *echo, uint8_t out[PROBE_SIZE]);

/* Authenticate and parse a probe. Returns false unless the peer of this attempt
 * wrote it. */
bool probe_read(const struct probe_keys *k, const uint8_t *data, size_t size,
                struct probe_fields *out);

/* Whether `echo` is our cookie for the address `from`, which proves that the
 * sender receives our packets there. */
bool probe_is_echo(const struct probe_keys *k, const struct sockaddr *from,
                   const uint8_t echo[PROBE_COOKIE_SIZE]);

/* Derive the traffic secrets from the peer's public key. Returns false if
 * x25519_shared() rejects that key. */
bool probe_agree(const struct probe_keys *k,
                 const uint8_t other_key[X25519_SIZE],
                 struct traffic_secrets *out);

#endif /* P2P_NAT_PROBE_H */
