/* SPDX-License-Identifier: MIT */
/* membernames: the names in the DHT of a group's computers.
 *
 * A computer has one name for all its groups. It comes from the member key and
 * the computer's id, so nobody can guess it, and a new password changes it. The
 * tracker passes the names on, and a note of the group keeps them. They need no
 * signature, since a talk proves who has answered.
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

void membernames_own(const struct core *c, char out[TUNNEL_NAME_SIZE]);

/* Give the tracker ours, and store its list, if `g` may use the DHT. */
void membernames_exchange(struct core *c, const struct group *g);

/* The other computers of present members, in an order that is the same for all.
 * Returns how many; 0 if `g` may not use the DHT. */
size_t membernames_list(const struct core *c, const struct group *g,
                        struct membername out[TUNNEL_GROUP_NAMES]);
size_t membernames_count(const struct core *c, const struct group *g);

#endif /* P2P_ENGINE_MEMBERNAMES_H */
