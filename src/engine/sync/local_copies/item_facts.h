/* SPDX-License-Identifier: MIT */
/* item_facts: copies what the planner needs (plan_facts.h) out of the engine.
 * It starts no work, and only notes which paths a worker must examine. */
#ifndef P2P_ENGINE_ITEM_FACTS_H
#define P2P_ENGINE_ITEM_FACTS_H

#include "engine/sync/local_copies/plan_facts.h"

struct open_request;

/* `o` need not have an attempt. Free the result with item_facts_close(). */
void item_facts_gather(const struct open_request *o, struct item_facts *out);
void item_facts_close(struct item_facts *f);

/* Why the destination cannot take the download, by its last check: its disk is
 * unmounted, full or over quota. Otherwise OBSTACLE_NONE. */
enum obstacle item_facts_disk_obstacle(const struct open_request *o);

/* Queued downloads share the checks of their destination. Returns the time
 * since which one is recent enough for the attempt of `o`. */
int64_t item_facts_checked_since_ms(const struct open_request *o);

#endif /* P2P_ENGINE_ITEM_FACTS_H */
