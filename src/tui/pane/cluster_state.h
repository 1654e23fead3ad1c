/* SPDX-License-Identifier: MIT */
/* cluster_state: what the view of the trackers lists, what is chosen in it,
 * and what follows from all rows together.
 */
#ifndef P2P_TUI_CLUSTER_STATE_H
#define P2P_TUI_CLUSTER_STATE_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/rows.h"
#include "tui/ui/tables.h"

struct ui;

enum cluster_pane {
    CLUSTER_TRACKERS,
    CLUSTER_REQUESTS,
    CLUSTER_HOLD,
    CLUSTER_EVENTS,
    CLUSTER_PANES
};

/* A tracker that catches up: how much it had to, and since when. */
struct cluster_backlog {
    char *address;
    int64_t most;    /* entries it was behind at the worst; 0: it is not */
    int64_t most_ms; /* when that was */
};

struct cluster_view {
    struct tables t;
    char *copied; /* what "copy" gave last */
    struct cluster_backlog *backlogs;
    int backlog_count;
};

/* What all trackers together say. */
struct cluster_facts {
    unsigned total, up; /* of the list; connected */
    unsigned needed;    /* of replicated ones, for a change */
    bool replicated;    /* one log for all, or each stands alone */
    bool agree;         /* all are up and hold the same log */
    bool behind;        /* one has entries to catch up with */
    int64_t term, log;  /* the highest that is known; -1 */
    const struct row_tracker *leader; /* NULL: not known */
    const struct row_tracker *down;   /* the first that is away, or NULL */
};

void cluster_state_free(void *state);
struct cluster_view *cluster_state(const struct ui *ui);

/* The model has changed: rebuild the lists, keep what is chosen. */
void cluster_state_update(struct ui *ui);

/* The n-th of those that are listed, from 0; NULL after the last. */
const struct row_tracker *cluster_at(const struct ui *ui, int row);

/* The row of an address, NULL when there is none. */
const struct row_tracker *cluster_find(const struct ui *ui,
                                       const char *address);

struct cluster_facts cluster_facts(const struct ui *ui);

/* Whose figures stand for what is held: of replicated trackers one that knows,
 * else the chosen one. NULL: nobody's. */
const struct row_tracker *cluster_source(const struct ui *ui);

/* How far a tracker is that catches up, NULL when it does not. */
const struct cluster_backlog *cluster_backlog(const struct ui *ui,
                                              const struct row_tracker *t);

#endif /* P2P_TUI_CLUSTER_STATE_H */
