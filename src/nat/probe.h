/* SPDX-License-Identifier: MIT */
/* probe: the hole-punching packet, which also exchanges a path's keys.
 * p2p-protocol(7) has its format. No I/O. */
#ifndef P2P_NAT_PROBE_H
#define P2P_NAT_PROBE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "crypto/x25519.h"
#include "nat/pathplan.h"

struct sockaddr;

enum {
    PROBE_FIRST_BYTE = 0x2a, /* of neither KRPC nor QUIC */
    PROBE_ID_SIZE = 8,
    PROBE_COOKIE_SIZE = 8,
    PROBE_SIZE = 73,
    PROBE_SECRET_SIZE = 32,
    PROBE_LEVELS = 3, /* QUIC's Initial, Handshake and 1-RTT packets */
};

struct probe_fields {
    uint8_t key[X25519_SIZE];
    uint8_t cookie[PROBE_COOKIE_SIZE]; /* only its destination learns it */
    uint8_t echo[PROBE_COOKIE_SIZE];   /* a cookie that came, or zeros */
};

/* One side of one attempt. Wipe it. */
struct probe_keys {
    enum path_role role;
    uint8_t secret[PATH_SECRET_SIZE];
    uint8_t nonce[PATH_NONCE_SIZE];
    uint8_t own_id[PROBE_ID_SIZE]; /* packets to us carry it */
    uint8_t other_id[PROBE_ID_SIZE];
    uint8_t private_key[X25519_SIZE];
    uint8_t public_key[X25519_SIZE];
    uint8_t cookie_key[PROBE_SECRET_SIZE];
};

/* What the probes agreed on. Wipe it. */
struct traffic_secrets {
    uint8_t sending[PROBE_LEVELS][PROBE_SECRET_SIZE];
    uint8_t receiving[PROBE_LEVELS][PROBE_SECRET_SIZE];
};

/* The own keys are fresh at each call. */
void probe_keys_init(struct probe_keys *k, const struct path_plan *plan);

/* `echo` may be NULL. */
void probe_write(const struct probe_keys *k, const struct sockaddr *to,
                 const uint8_t *echo, uint8_t out[PROBE_SIZE]);

/* True for a probe that the other side of this attempt wrote. */
bool probe_read(const struct probe_keys *k, const uint8_t *data, size_t size,
                struct probe_fields *out);

/* True if `echo` proves that its sender receives our packets at `from`. */
bool probe_is_echo(const struct probe_keys *k, const struct sockaddr *from,
                   const uint8_t echo[PROBE_COOKIE_SIZE]);

/* False when the other's key is unfit. */
bool probe_agree(const struct probe_keys *k,
                 const uint8_t other_key[X25519_SIZE],
                 struct traffic_secrets *out);

#endif /* P2P_NAT_PROBE_H */
