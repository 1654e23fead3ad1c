/* SPDX-License-Identifier: MIT */
/* lobby: the trunks of those who called us. */
#ifndef P2P_ENGINE_LOBBY_H
#define P2P_ENGINE_LOBBY_H

#include <stdint.h>

#include "engine/peers/trunk/trunk.h"

struct lobby;
struct membership;

/* Trunks of one member in one group; for one more the most silent one goes. */
enum { LOBBY_OF_USER = 16 };

/* Somebody opened a channel (taken), and may have items of this group. */
typedef void (*lobby_channel_cb)(void *arg, struct membership *m,
                                 struct conn *channel,
                                 const uint8_t greeting[TRUNK_GREETING]);

struct lobby *lobby_new(struct loop *loop, const uint8_t own_id[TRUNK_ID],
                        lobby_channel_cb cb, void *arg);
void lobby_free(struct lobby *l); /* NULL is allowed */

/* A detached connection that agreed to be a trunk; taken. */
void lobby_take(struct lobby *l, struct conn *parcel, struct membership *m);

/* The group has changed: trunks of keys that are gone are cut. */
void lobby_set_membership(struct lobby *l, struct membership *m);

/* This computer has other addresses: trunks to one that is gone end. */
void lobby_moved(struct lobby *l);

#endif /* P2P_ENGINE_LOBBY_H */
