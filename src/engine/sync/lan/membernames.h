/* SPDX-License-Identifier: MIT */
/* membernames: the secret DHT names under which the computers of a group find
 * each other while the tracker is offline.
 *
 * A computer has one name for all its groups. The name is derived from the
 * member's private key and the computer's id, so nobody can guess it, and a new
 * password changes it. The tracker distributes the names, and a note of the
 * group caches them. They need no signature, because each connection (talk.h)
 * authenticates the peer.
 */
#ifndef P2P_ENGINE_MEMBERNAMES_H
#define P2P_ENGINE_MEMBERNAMES_H

#include "tunnel/name.h"

struct card;
struct core;
struct group;

enum { MEMBERNAMES_COMPUTER_SIZE = 17 };

struct membername {
    const struct card *who; /* borrowed, until the group changes */
    char computer[MEMBERNAMES_COMPUTER_SIZE];
    char name[TUNNEL_NAME_SIZE];
};

/* Derive this computer's name. The profile must have a member key. */
void membernames_own(const struct core *c, char out[TUNNEL_NAME_SIZE]);

/* Send our name to the tracker, and cache the group's names from its response.
 * Does nothing unless `g` may use the DHT. */
void membernames_exchange(struct core *c, const struct group *g);

/* List the computers of current members, except this one, in an order that is
 * the same for all members. Returns their number; 0 if `g` may not use the
 * DHT. */
size_t membernames_list(const struct core *c, const struct group *g,
                        struct membername out[TUNNEL_GROUP_NAMES]);
size_t membernames_count(const struct core *c, const struct group *g);

#endif /* P2P_ENGINE_MEMBERNAMES_H */
