/* SPDX-License-Identifier: MIT */
/* addressbook: where the members of a group could last be called. One note of
 * the group for each. Only the tracker and the member himself are sources.
 */
#ifndef P2P_ENGINE_ADDRESSBOOK_H
#define P2P_ENGINE_ADDRESSBOOK_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/peers/member/endpoint.h"
#include "trust/card.h"

struct core;
struct group;

enum { ADDRESSBOOK_EACH = 4 /* addresses of a member, the newest first */ };

struct addressbook_entry {
    struct endpoint at;        /* only its addresses */
    struct endpoint closed;    /* where no call is known to arrive */
    int64_t time;              /* of their last change; seconds since 1970 */
    uint32_t entries;          /* of the history that he is known to have */
    char item[CARD_HASH_SIZE]; /* that both hold, or "" */
};

/* False when no address of this user is known. */
bool addressbook_get(const struct group *g, const char *user_id,
                     struct addressbook_entry *out);
bool addressbook_has_any(const struct group *g);

/* A peer that the tracker names. */
void addressbook_put_peer(struct group *g, const struct endpoint *p);

/* The answer to group.peers, or the push of that name. */
void addressbook_put_peers(struct core *c, struct group *g, json_t *list);

/* He was there at `time`. Ignored if the book is newer: it may be a replay. */
void addressbook_put_address(struct group *g, const char *user_id,
                             const char *address, int64_t time);

/* He holds this one, too. `key` is his id, or that of endpoint.h. */
void addressbook_put_item(struct core *c, struct group *g, const char *key,
                          const uint8_t item[32]);

/* He has our whole history. */
void addressbook_set_current(struct group *g, const char *user_id);

#endif /* P2P_ENGINE_ADDRESSBOOK_H */
