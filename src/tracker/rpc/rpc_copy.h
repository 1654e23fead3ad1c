/* SPDX-License-Identifier: MIT */
/* rpc_copy: the handlers of the copy.* methods (p2p-protocol(7)), which tell
 * members which computers have a complete copy of an item. */
#ifndef P2P_TRACKER_RPC_COPY_H
#define P2P_TRACKER_RPC_COPY_H

#include <jansson.h>
#include <stdint.h>

struct call;

enum {
    RPC_COPY_ITEMS = 500, /* most hashes in one copy.list request */
    /* Most holders listed for one item. Once an answer has this many in total,
     * it lists no further item. */
    RPC_COPY_HOLDERS = 2000,
};

/* Read the optional parameter "computer" into *id, which is 0 if it is absent.
 * Returns 0, or a negative code with c->error set. */
int rpc_copy_computer(struct call *c, uint64_t *id);

/* Each handler returns 0, or a negative code with c->error set.
 *
 *   copy.list     list the computers that have each of the given items
 *   copy.settle   the caller has announced everything: forget its other copies
 *   copy.ask      ask the online holders of an item to confirm their copies
 *   copy.confirm  forward a holder's confirmation to the member who asked
 */
int rpc_copy_list(struct call *c, json_t **result);
int rpc_copy_settle(struct call *c, json_t **result);
int rpc_copy_ask(struct call *c, json_t **result);
int rpc_copy_confirm(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_COPY_H */
