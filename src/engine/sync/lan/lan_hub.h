/* SPDX-License-Identifier: MIT */
/* lan_hub: what one talk gets of the others: who holds which file, manifests,
 * addresses, and introductions. Nothing goes further than one such step, so
 * there are no loops, and all that is passed on ends with its talk.
 */
#ifndef P2P_ENGINE_LAN_HUB_H
#define P2P_ENGINE_LAN_HUB_H

#include "engine/sync/lan/lan_parts.h"

struct reach_hubs;

enum {
    LAN_SIGN_S = 12 * 3600,   /* an address is signed anew, */
    LAN_SIGNED_S = 2 * 86400, /* and believed for so long */
    LAN_RETRY_MIN_MS = 2000, /* between calls to trackers that a member found */
};

const struct neighbour_ops *lan_hub_ops(void);
const struct reach_hubs *lan_hub_for_reach(void); /* its `arg` is the lan */

/* NULL when that talk has ended, or `l` is NULL. */
struct lan_line *lan_hub_find(const struct lan *l, uint64_t ticket);

/* With a member of `g` who has told what he holds. */
bool lan_hub_has_talk(void *lan, const struct group *g);

/* False ends the talk. */
bool lan_hub_hear(struct lan_line *k, const char *method, json_t *params);

/* False when the request is not for a hub. */
bool lan_hub_answer(struct lan_line *k, const char *method, json_t *params);

/* Tell him where we can be called, if we know and that is due. */
void lan_hub_tell_address(struct lan_line *k);

#endif /* P2P_ENGINE_LAN_HUB_H */
