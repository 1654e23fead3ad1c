/* SPDX-License-Identifier: MIT */
/* trackerless_copy: asks peers for complete copies (`wait`, `copies`) while the
 * tracker is offline. A hub forwards the query one hop:
 *
 *   waiter --copy.ask--> (hub --copy.ask-->) holder
 *   waiter <--copy.confirm-- (hub <--copy.confirm--) holder
 *
 * `l` may be NULL, and `hash` is in hex.
 */
#ifndef P2P_ENGINE_TRACKERLESS_COPY_H
#define P2P_ENGINE_TRACKERLESS_COPY_H

#include <jansson.h>

struct core;
struct group;
struct lan;
struct trackerless_conn;

/* The parameters are those of the tracker's copy.asked and copy.confirmed. A
 * question also has "talk", and goes back to trackerless_copy_confirm(). */
struct trackerless_copy_ops {
    void (*on_asked)(struct core *c, json_t *question);
    void (*on_confirmed)(struct core *c, json_t *answer);
};
void trackerless_copy_set_ops(struct lan *l,
                              const struct trackerless_copy_ops *ops);

/* `params`: as for the tracker's copy.ask; borrowed. */
void trackerless_copy_ask(const struct lan *l, const struct group *g,
                          json_t *params);
void trackerless_copy_confirm(const struct lan *l, json_t *question);

/* A new array, as in copy.list, of the computers that offer all of an item. */
json_t *trackerless_copy_list(const struct lan *l, const struct group *g,
                              const char *hash);

void trackerless_copy_hear(struct trackerless_conn *k, const char *method,
                           json_t *params);

#endif /* P2P_ENGINE_TRACKERLESS_COPY_H */
