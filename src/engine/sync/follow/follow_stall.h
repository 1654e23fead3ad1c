/* SPDX-License-Identifier: MIT */
/* follow_stall: says why a followed item is not up to date. Reads only memory,
 * and changes nothing. */
#ifndef P2P_ENGINE_FOLLOW_STALL_H
#define P2P_ENGINE_FOLLOW_STALL_H

#include <stdbool.h>

#include "engine/sync/follow/follow_entry.h"

struct core;
struct follow_item;
struct index_row;

/* `row` is the main copy or pending download of the item's newest version, or
 * NULL. */
enum follow_stall follow_stall_find(const struct follow_item *i,
                                    const struct index_row *row);

/* The download whose cause holds for `row`. That is `row` itself, unless it is
 * only queued behind a secondary copy. */
const struct index_row *follow_stall_source(struct core *c,
                                            const struct index_row *row);

/* Whether the user wants the item to stay behind, so that it never becomes a
 * problem. */
bool follow_stall_is_intended(const struct follow_item *i,
                              const struct index_row *row,
                              enum follow_stall stall);

/* Whether its downloads keep failing. */
bool follow_stall_is_failing(const struct follow_item *i);

/* The item's main copy, of any version, or NULL. */
const struct index_row *follow_stall_copy(const struct follow_item *i);

#endif /* P2P_ENGINE_FOLLOW_STALL_H */
