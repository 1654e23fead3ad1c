/* SPDX-License-Identifier: MIT */
/* rowfeed: sends a table to one front end incrementally. A feed tracks which
 * rows the front end has and which may have changed since, and builds the
 * EVENT_ROWS parts that bring it up to date. No I/O.
 *
 * At most ROWFEED_WINDOW parts are unacknowledged at a time. If the front end
 * stops reading, changes accumulate here, but only as one entry for each row.
 */
#ifndef P2P_MSGQ_ROWFEED_H
#define P2P_MSGQ_ROWFEED_H

#include <stdbool.h>

#include "msgq/rows.h"

struct event;
struct rowfeed;

enum {
    ROWFEED_PART = 2000, /* most rows examined for one part */
    ROWFEED_WINDOW = 2,  /* most parts that await a COMMAND_ACK */
};

/* Callbacks through which a feed reads the current table. */
struct rowfeed_source {
    /* Call rowfeed_touch() with the key of every row. */
    void (*list)(void *arg, struct rowfeed *feed);
    /* Append the row with this rows_key(), if there is one. */
    void (*add)(void *arg, const char *key, struct rows *rows);
    void *arg;
};

struct rowfeed *rowfeed_new(enum rows_kind kind);
void rowfeed_free(struct rowfeed *f); /* NULL is allowed. */

/* Note that the row `key` may have been added, changed or removed. A NULL key
 * means all rows; nothing is sent before the first call with NULL. */
void rowfeed_touch(struct rowfeed *f, const char *key);

/* Build the next EVENT_ROWS, which the caller owns. Returns NULL if nothing has
 * changed or the window is full. */
struct event *rowfeed_next(struct rowfeed *f,
                           const struct rowfeed_source *source);

/* The front end has acknowledged a part. Returns true if changes were waiting
 * for room in the window, so that rowfeed_next() should be called again. */
bool rowfeed_ack(struct rowfeed *f);

#endif /* P2P_MSGQ_ROWFEED_H */
