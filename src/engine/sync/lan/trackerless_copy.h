/* SPDX-License-Identifier: MIT */
/* trackerless_copy: asks peers for complete copies of an item while the tracker
 * is offline, for the commands `wait` and `copies`. A hub forwards the query
 * one hop:
 *
 *   waiter --copy.ask--> (hub --copy.ask-->) seeder
 *   waiter <--copy.confirm-- (hub <--copy.confirm--) seeder
 *
 * `l` may be NULL, except in trackerless_copy_set_ops(). `hash` is in hex.
 */
#ifndef P2P_ENGINE_TRACKERLESS_COPY_H
#define P2P_ENGINE_TRACKERLESS_COPY_H

#include <jansson.h>

struct core;
struct group;
struct lan;
struct trackerless_conn;

/* The callbacks borrow the same parameters as the tracker's copy.asked and
 * copy.confirmed have. A question also has "talk", which identifies its
 * connection; pass it to trackerless_copy_confirm() to answer. */
struct trackerless_copy_ops {
    void (*on_asked)(struct core *c, json_t *question);
    void (*on_confirmed)(struct core *c, json_t *answer);
};
void trackerless_copy_set_ops(struct lan *l,
                              const struct trackerless_copy_ops *ops);

/* Send copy.ask to the connected members of `g` who have or forward the item.
 * `params` is borrowed, and is the same as for the tracker's copy.ask. */
void trackerless_copy_ask(const struct lan *l, const struct group *g,
                          json_t *params);
/* Answer a `question` (borrowed) with copy.confirm, if its connection is still
 * open. */
void trackerless_copy_confirm(const struct lan *l, json_t *question);

/* Returns a new array of the computers that offer the complete item, in the
 * format of the tracker's copy.list. */
json_t *trackerless_copy_list(const struct lan *l, const struct group *g,
                              const char *hash);

/* Handle a "copy.*" notification from `k`. */
void trackerless_copy_hear(struct trackerless_conn *k, const char *method,
                           json_t *params);

#endif /* P2P_ENGINE_TRACKERLESS_COPY_H */
