/* SPDX-License-Identifier: MIT */
/* relist: an author asks for the past of an item that the list lacks. The
 * holder restores the listing of his own version, under its serial. A tracker
 * that has lost the item takes that, and refuses it after a withdrawal. */
#ifndef P2P_ENGINE_RELIST_H
#define P2P_ENGINE_RELIST_H

struct core;
struct group;
struct oldversion_msg_query;

/* `q` is borrowed until `then`, which may run inside. */
void relist_start(struct core *c, const struct group *g,
                  const struct oldversion_msg_query *q, void (*then)(void *arg),
                  void *arg);

#endif /* P2P_ENGINE_RELIST_H */
