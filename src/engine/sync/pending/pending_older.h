/* SPDX-License-Identifier: MIT */
/* pending_older: finds the older version that a download updates. No I/O. */
#ifndef P2P_ENGINE_PENDING_OLDER_H
#define P2P_ENGINE_PENDING_OLDER_H

#include <stdbool.h>

struct group;
struct index_row;
struct pending_item;
struct transfer;

bool pending_is_at_target(const struct pending_item *o,
                          const struct index_row *row);

/* The row of another version of its item where `o` wants that: the
 * newest there, and a download rather than an original, except in a turn. NULL
 * when there is none, or `o` is pinned to an older one. */
struct index_row *pending_older(const struct pending_item *o);

/* May the version and manifest of its attempt change `older`? 0, or a code with
 * the attempt's error. */
int pending_older_check(struct pending_item *o, const struct transfer *older,
                        const struct group *g);

/* Is `row` an original that `o` updates, rather than any download? */
bool pending_is_turn(const struct pending_item *o, const struct index_row *row);

#endif /* P2P_ENGINE_PENDING_OLDER_H */
