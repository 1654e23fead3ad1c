/* SPDX-License-Identifier: MIT */
/* oldversion_seed: seeds an earlier version from local copies and the trash,
 * while a peer uses it. The swarm is never announced, and oldversion_access.h
 * authorizes each connection. */
#ifndef P2P_ENGINE_OLDVERSION_SEED_H
#define P2P_ENGINE_OLDVERSION_SEED_H

#include <stdbool.h>
#include <stdint.h>

struct conn;
struct content;
struct group;
struct manifest;
struct membership;
struct oldversion;
struct oldversion_msg_query;

enum {
    OLDVERSION_SEED_MAX = 64,
    OLDVERSION_SEED_IDLE_S = 150, /* longer than a poll waits for the others */
};

/* Seed `content` as the version that `q` asks for, keeping a reference to it.
 * Its scratch directory is deleted when the swarm ends, or at once if no swarm
 * is started, as when `g` is NULL. Returns whether the version is served, by a
 * new swarm or an existing one. */
bool oldversion_seed_start(struct oldversion *p, const struct group *g,
                           const struct oldversion_msg_query *q,
                           struct content *content);

/* The manifest of a version that is being seeded (borrowed), or NULL. */
const struct manifest *oldversion_seed_manifest(const struct oldversion *p,
                                                const uint8_t hash[32]);

/* Take over a connection for a seeded version, and close it if the peer has no
 * access. Returns false if there is no such seed; `parcel` then stays the
 * caller's. */
bool oldversion_seed_incoming(struct oldversion *p, const uint8_t hash[32],
                              struct conn *parcel, const uint8_t handshake[68]);
void oldversion_seed_set_membership(struct oldversion *p, struct membership *m);
void oldversion_seed_stop_all(struct oldversion *p);

#endif /* P2P_ENGINE_OLDVERSION_SEED_H */
