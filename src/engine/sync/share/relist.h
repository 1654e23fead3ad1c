/* SPDX-License-Identifier: MIT */
/* relist: restores an item that the tracker has lost, when its author asks for
 * earlier versions of it. A member who has a copy publishes that copy's listing
 * again, with the same serial. The tracker accepts it, unless the item was
 * withdrawn. */
#ifndef P2P_ENGINE_RELIST_H
#define P2P_ENGINE_RELIST_H

struct core;
struct group;
struct oldversion_msg_query;

/* Restore the lost items that `q` names, and then call `then`, perhaps inside
 * this call. `q` is borrowed until then. */
void relist_start(struct core *c, const struct group *g,
                  const struct oldversion_msg_query *q, void (*then)(void *arg),
                  void *arg);

#endif /* P2P_ENGINE_RELIST_H */
