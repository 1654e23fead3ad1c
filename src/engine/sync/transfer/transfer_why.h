/* SPDX-License-Identifier: MIT */
/* transfer_why: the one cause that holds a transfer back, as a word and as the
 * sentence that is shown everywhere: numbers, and what happens next.
 */
#ifndef P2P_ENGINE_TRANSFER_WHY_H
#define P2P_ENGINE_TRANSFER_WHY_H

#include <stdbool.h>

#include "msgq/rows.h"

struct core;
struct index_row;
struct swarm_stats;
struct transfer;

/* Users see these in lower case, as the `cause` of a transfer. */
enum transfer_cause {
    CAUSE_NONE,
    CAUSE_NO_HOLDER,
    CAUSE_NO_TRACKER,
    CAUSE_UNREACHABLE,
    CAUSE_BANNED_SOURCE,
    CAUSE_TOO_MANY_ITEMS,
    CAUSE_RELAYED,
    CAUSE_CHOKED,
    CAUSE_SILENT,
    CAUSE_OWN_LIMIT,
    CAUSE_CLOCK,
    CAUSE_THEIR_LIMIT,
    CAUSE_OWN_PAUSE,
    CAUSE_THEIR_PAUSE,
    CAUSE_OWN_YIELD,
    CAUSE_THEIR_YIELD,
    CAUSE_PACKET_LOSS,
    CAUSE_PRIORITY,
    CAUSE_QUEUE,
    CAUSE_DISK_FULL,
    CAUSE_QUOTA,
    CAUSE_DISK_SLOW,
    CAUSE_AWAY,
    CAUSE_DAMAGED,
    CAUSE_DAMAGED_HISTORY,
    CAUSE_PAUSED,
    CAUSE_STATE, /* it is stopped, has failed or the like, with a reason */
};

/* The word for a cause other than CAUSE_NONE, of a transfer in `state`. */
const char *transfer_why_word(enum transfer_cause cause,
                              enum transfer_state state);

/* The causes that transfer_why() and transfer_why_idle() put into words. */
enum transfer_cause transfer_why_cause(const struct transfer *t);
enum transfer_cause transfer_why_idle_cause(struct core *c, const char *group,
                                            enum transfer_state state,
                                            const char *reason);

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
