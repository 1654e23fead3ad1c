/* SPDX-License-Identifier: MIT */
/* follow_obstacle: says why a followed item is not up to date. Reads only
 * memory, and changes nothing. */
#ifndef P2P_ENGINE_FOLLOW_OBSTACLE_H
#define P2P_ENGINE_FOLLOW_OBSTACLE_H

#include <stdbool.h>

#include "engine/sync/obstacle/obstacle.h"

struct core;
struct follow_item;
struct index_row;

/* `row` is the main copy or pending download of the item's newest version, or
 * NULL. OBSTACLE_NONE means that the item is not behind. */
enum obstacle follow_obstacle_find(const struct follow_item *i,
                                   const struct index_row *row);

/* The entry of `status` that reports the obstacle. */
enum rule_entry follow_obstacle_entry(enum obstacle obstacle);

/* The download whose obstacle holds for `row`. That is `row` itself, unless it
 * is only queued behind a secondary copy. */
const struct index_row *follow_obstacle_source(struct core *c,
                                               const struct index_row *row);

/* Whether the user wants the item to stay behind, so that it never becomes a
 * problem. */
bool follow_obstacle_is_intended(const struct follow_item *i,
                                 const struct index_row *row,
                                 enum obstacle obstacle);

/* Whether its downloads keep failing. */
bool follow_obstacle_is_failing(const struct follow_item *i);

/* The item's main copy, of any version, or NULL. */
const struct index_row *follow_obstacle_copy(const struct follow_item *i);

#endif /* P2P_ENGINE_FOLLOW_OBSTACLE_H */
