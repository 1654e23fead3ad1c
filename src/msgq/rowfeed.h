/* SPDX-License-Identifier: MIT */
/* rowfeed: the sender's side of a table that travels in parts to one screen:
 * which rows it has, and which may have changed since. Pure.
 *
 * Few parts are unacknowledged at a time. For a screen that reads nothing,
 * changes gather here, one entry for each row.
 */
#ifndef P2P_MSGQ_ROWFEED_H
#define P2P_MSGQ_ROWFEED_H

#include <stdbool.h>

#include "msgq/rows.h"

struct event;
struct rowfeed;

enum {
    ROWFEED_PART = 2000, /* rows that are looked at for one part */
    ROWFEED_WINDOW = 2,  /* parts without a COMMAND_ACK */
};

struct rowfeed_source {
    /* Call rowfeed_touch() with every key. */
    void (*list)(void *arg, struct rowfeed *feed);
    /* Append the row with this rows_key(), if there is one. */
    void (*add)(void *arg, const char *key, struct rows *rows);
    void *arg;
};

struct rowfeed *rowfeed_new(enum rows_kind kind);
void rowfeed_free(struct rowfeed *f); /* NULL is allowed. */

/* The row may be new, changed or gone. NULL: every row may; nothing is sent
 * before the first such call. */
void rowfeed_touch(struct rowfeed *f, const char *key);

/* The next EVENT_ROWS, or NULL: nothing has changed, or the window is full. */
struct event *rowfeed_next(struct rowfeed *f,
                           const struct rowfeed_source *source);

/* The screen has taken a part. True: changes were waiting for that. */
bool rowfeed_ack(struct rowfeed *f);

#endif /* P2P_MSGQ_ROWFEED_H */
