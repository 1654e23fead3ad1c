/* SPDX-License-Identifier: MIT */
/* orders: downloads that were asked for and are no transfers yet. One that
 * cannot begin is kept in profile.db and shown as a row of the index, and
 * begins when its cause is gone. docs/internals/download.md has the overview.
 */
#ifndef P2P_ENGINE_ORDERS_H
#define P2P_ENGINE_ORDERS_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/order/order_wish.h"

struct catalog_file;
struct command;
struct core;
struct err;
struct listing;
struct manifest;

/* c->orders: make it, read it after the items, and release it after the
 * workers. */
void orders_open(struct core *c);
void orders_load(struct core *c);
void orders_close(struct core *c);

/* The engine ends: commands are answered, their orders are kept. Before the
 * transfers are shut down. */
void orders_stop(struct core *c);

/* Begins at once. `request` is answered when the file is there, when it is
 * refused, or when the order has to wait for a tracker or a disk. */
void orders_place(struct core *c, const struct order_wish *w, uint64_t request);

/* The same without a tracker: `l` counts in the group, and `m`, which is taken,
 * is what it names. */
void orders_place_known(struct core *c, const struct order_wish *w,
                        const struct listing *l, const char *publisher,
                        struct manifest *m, uint64_t request);

/* Store an order that waits for its turn; its end is told in a notice.
 * P2P_ETOOBIG when the index is full. */
int orders_enqueue(struct core *c, const struct order_wish *w,
                   const struct catalog_file *f, struct err *e);

void orders_set_follower(struct core *c, const struct orders_follower *f,
                         void *arg);
void *orders_follower_arg(const struct core *c);

/* One that has a transfer goes on. */
void orders_cancel_followed(struct core *c, const uint8_t hash[32]);

/* A tracker, a group or a disk may be back. */
void orders_retry(struct core *c);

/* These end orders, or hold them, with a notice. */
void orders_unpublished(struct core *c, const uint8_t hash[32]);
void orders_group_lost(struct core *c, const char *group);
void orders_user_changed(struct core *c);

/* The option --keep or --no-keep of `get` or `follow`. orders_refuse_keep()
 * prepares the profile for it; true means that it has replied with an error. */
enum keep_choice orders_keep_choice(const struct command *command);
bool orders_refuse_keep(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_ORDERS_H */
