/* SPDX-License-Identifier: MIT */
/* addressbook: a cache of the last known addresses of a group's members, for
 * dialling them while the tracker is offline. Each member's entry is stored as
 * a note of the group (group_note()). An address is accepted only from the
 * tracker, or from the member it belongs to. */
#ifndef P2P_ENGINE_ADDRESSBOOK_H
#define P2P_ENGINE_ADDRESSBOOK_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/peers/member/endpoint.h"
#include "trust/card.h"

struct core;
struct group;

enum { ADDRESSBOOK_EACH = 4 /* addresses kept for each member */ };

struct addressbook_entry {
    struct endpoint at;     /* newest first; only the addresses are set */
    struct endpoint closed; /* addresses not known to accept connections */
    int64_t time;           /* when `at` last changed; seconds since 1970 */
    /* How many entries of the membership log the member is known to have. */
    uint32_t entries;
};

/* Read a member's entry into `out`. Returns false if it has no address. */
bool addressbook_get(const struct group *g, const char *user_id,
                     struct addressbook_entry *out);
/* Whether any current member of `g` has an entry. */
bool addressbook_has_any(const struct group *g);

/* Store the addresses of a peer that the tracker has reported. */
void addressbook_put_peer(struct group *g, const struct endpoint *p);

/* Store all peers of the tracker's group.peers response or push. */
void addressbook_put_peers(struct core *c, struct group *g, json_t *list);

/* Store an address that the member had at `time` (seconds since 1970). A time
 * before the entry's last change is ignored, since it may be a replay. */
void addressbook_put_address(struct group *g, const char *user_id,
                             const char *address, int64_t time);

/* Record that the member has our whole membership log. */
void addressbook_set_current(struct group *g, const char *user_id);

#endif /* P2P_ENGINE_ADDRESSBOOK_H */
