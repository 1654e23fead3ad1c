/* SPDX-License-Identifier: MIT */
/* oldversion: serves earlier versions of an item to other members, and requests
 * them from members. This is the folder's public interface;
 * docs/internals/versions.md describes the parts. */
#ifndef P2P_ENGINE_OLDVERSION_H
#define P2P_ENGINE_OLDVERSION_H

#include <stdbool.h>
#include <stdint.h>

struct conn;
struct core;
struct group;
struct membership;
struct oldversion;
struct oldversion_msg_query;

/* The type of relist_start() (share/relist.h). It is passed in because it
 * belongs to a higher layer. */
typedef void (*oldversion_relist_fn)(struct core *c, const struct group *g,
                                     const struct oldversion_msg_query *q,
                                     void (*then)(void *arg), void *arg);

struct oldversion *oldversion_new(struct core *c, oldversion_relist_fn relist);

/* Call oldversion_stop() before the dialer is freed, and oldversion_free()
 * after the workers have ended. Both accept NULL. */
void oldversion_stop(struct oldversion *p);
void oldversion_free(struct oldversion *p);

/* Accept queries in all of our groups. */
void oldversion_listen(struct oldversion *p);
/* Apply a group's changed member list to queries and to running seeds. */
void oldversion_set_membership(struct oldversion *p, struct membership *m);

/* Take over an incoming connection for `hash`, if it is for a query or an
 * earlier version. Otherwise returns false, and `parcel` stays the caller's. */
bool oldversion_incoming(struct oldversion *p, const uint8_t hash[32],
                         struct conn *parcel, const uint8_t handshake[68]);

/* The download `hash` has no seeder: look for its files in the earlier versions
 * that members have (oldversion_seek.h). */
void oldversion_seek(struct oldversion *p, const uint8_t hash[32]);

#endif /* P2P_ENGINE_OLDVERSION_H */
