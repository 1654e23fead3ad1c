/* SPDX-License-Identifier: MIT */
/* transfer_why: the one cause that holds a transfer back, as a word and as the
 * sentence that is shown everywhere: numbers, and what happens next.
 */
#ifndef P2P_ENGINE_TRANSFER_WHY_H
#define P2P_ENGINE_TRANSFER_WHY_H

#include <stdbool.h>

#include "engine/sync/obstacle/obstacle.h"
#include "msgq/rows.h"

struct index_row;
struct swarm_stats;
struct transfer;

struct swarm_stats transfer_swarm_stats(const struct transfer *t);
enum obstacle transfer_why_obstacle(const struct transfer *t);

/* There is nobody to load from. */
bool transfer_why_is_alone(const struct swarm_stats *s);

/* Set `reason` of a description that has all else, if there is an obstacle. */
void transfer_why(const struct transfer *t, const struct swarm_stats *loaded,
                  struct copy_description *row);
void transfer_why_paused(const struct index_row *copy,
                         struct copy_description *row);

/* Append ROWS_PEERS rows of those who are not reachable, and why. */
void transfer_why_unreached(const struct transfer *t, struct rows *out);

void transfer_why_away(const char *why, struct copy_description *row);

/* Whether 'verify --repair' undoes a change to its files. */
bool transfer_why_can_repair(const struct transfer *t);

/* The sentence for files that have changed, with the way out; free(). */
char *transfer_why_mismatch(const struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_WHY_H */
