/* SPDX-License-Identifier: MIT */
/* reversal: connection reversal (RFC 5128): who has an item and cannot be
 * reached is asked, through the tracker, to call us; and whom we are to call in
 * the same way.
 */
#ifndef P2P_ENGINE_REVERSAL_H
#define P2P_ENGINE_REVERSAL_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct core;
struct endpoint;
struct reversal;

enum {
    REVERSAL_ASKS_PER_MINUTE = 600, /* what a tracker takes; others wait */
    REVERSAL_ASKS = 10000,          /* that wait; more are asked again later */
    REVERSAL_SILENT_MS = 600000,
    /* Calls that others may have us make, whatever the item. None takes longer
     * than 10 s, so there are 200 at once at most. */
    REVERSAL_CALLS_PER_SECOND = 10,
    REVERSAL_CALLS_BURST = 100,
    REVERSAL_SHARE_PER_SECOND = 1, /* of them, that each user can count on */
    REVERSAL_SHARE_BURST = 10,
    REVERSAL_CALLERS = 1000, /* users that are remembered */
};

struct reversal *reversal_new(struct core *c);
void reversal_free(struct reversal *r); /* NULL is allowed */

/* The computer of this key (endpoint.h) has the item: it is to call. */
void reversal_ask(struct reversal *r, const char *group, const uint8_t hash[32],
                  const char *whom);

/* It was asked a short while ago, for whatever item: calling it takes time and
 * is in vain. */
bool reversal_is_silent(const struct reversal *r, const char *key);

/* The push swarm.meet: who wants which item. False when it says neither, or too
 * much is asked of us. */
bool reversal_read(struct reversal *r, json_t *params, uint8_t hash[32],
                   struct endpoint *out);

#endif /* P2P_ENGINE_REVERSAL_H */
