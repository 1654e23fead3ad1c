/* SPDX-License-Identifier: MIT */
/* transfer_why: the one cause that holds a transfer back, as a word and as the
 * sentence that is shown everywhere: numbers, and what happens next.
 */
#ifndef P2P_ENGINE_TRANSFER_WHY_H
#define P2P_ENGINE_TRANSFER_WHY_H

#include <stdbool.h>

struct core;
struct index_row;
struct row_transfer;
struct rows;
struct swarm_stats;
struct transfer;

/* There is nobody to load from. */
bool transfer_why_is_alone(const struct swarm_stats *s);

/* Set `cause` and `reason` of a row that has all else, if there is a cause. */
void transfer_why(const struct transfer *t, const struct swarm_stats *loaded,
                  struct row_transfer *row);

/* The same for an idle item, whose state came with `reason` or NULL. */
void transfer_why_idle(struct core *c, const struct index_row *copy,
                       const char *reason, struct row_transfer *row);

/* Append ROWS_PEERS rows of those who are not reachable, and why. */
void transfer_why_unreached(const struct transfer *t, struct rows *out);

void transfer_why_away(const char *why, struct row_transfer *row);

/* Whether 'verify --repair' undoes a change to its files. */
bool transfer_why_can_repair(const struct transfer *t);

/* The sentence for files that have changed, with the way out; free(). */
char *transfer_why_mismatch(const struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_WHY_H */
