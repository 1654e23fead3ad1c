/* SPDX-License-Identifier: MIT */
/* transfer_ask: what a command wants of an item that has a transfer. */
#ifndef P2P_ENGINE_TRANSFER_ASK_H
#define P2P_ENGINE_TRANSFER_ASK_H

#include <stdint.h>

struct bitfield;
struct pending_item;
struct transfer;

/* What a command waits for. A repair passes through all but the first. */
enum transfer_goal {
    GOAL_SETTLED, /* the files are open or away, and the wish has its effect */
    GOAL_CHECK,   /* the start of the next check */
    GOAL_VERDICT, /* the end of the running one */
    GOAL_REPAIR,  /* the start of a repair */
    GOAL_COMPLETE,
    GOALS,
};

/* What it wants checked; each includes those before it. */
enum transfer_scope { SCOPE_NONE, SCOPE_CHANGED, SCOPE_ALL, SCOPE_REPAIR };

typedef void (*transfer_reply_fn)(struct transfer *t, uint64_t request);

struct transfer_ask {
    struct pending_item
        *order;             /* waits beside the command, or alone; or NULL */
    struct bitfield *files; /* NULL: whatever is chosen, and changed or not */
    struct file_selection *filter_changes; /* or NULL */
};

#endif /* P2P_ENGINE_TRANSFER_ASK_H */
