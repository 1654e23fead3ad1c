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

/* relist_start() of share/relist.h, which lies in a higher layer. */
typedef void (*oldversion_relist_fn)(struct core *c, const struct group *g,
                                     const struct oldversion_msg_query *q,
                                     void (*then)(void *arg), void *arg);

struct oldversion *oldversion_new(struct core *c, oldversion_relist_fn relist);

/* NULL is allowed. Call oldversion_stop() before the dialer is freed, and
 * oldversion_free() after the workers have ended. */
void oldversion_stop(struct oldversion *p);
void oldversion_free(struct oldversion *p);

/* Accept queries in all of our groups. */
void oldversion_listen(struct oldversion *p);
void oldversion_set_membership(struct oldversion *p, struct membership *m);

/* Take an incoming connection for `hash`. False, and `parcel` is not taken, if
 * it is for an ordinary transfer. */
bool oldversion_incoming(struct oldversion *p, const uint8_t hash[32],
                         struct conn *parcel, const uint8_t handshake[68]);

/* This download lacks holders: ask the members who have older versions. */
void oldversion_seek(struct oldversion *p, const uint8_t hash[32]);

#endif /* P2P_ENGINE_OLDVERSION_H */
