/* SPDX-License-Identifier: MIT */
/* transfer_ask: the types that describe what a command asks of a transfer, and
 * what it waits for. */
#ifndef P2P_ENGINE_TRANSFER_ASK_H
#define P2P_ENGINE_TRANSFER_ASK_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct core;
struct index_row;
struct transfer;

/* The event that a command waits for. A repair passes through all goals but the
 * first. */
enum transfer_goal {
    /* The files are open or known to be missing, and a pause or resume has
     * taken effect. */
    GOAL_SETTLED,
    GOAL_CHECK,   /* the start of the next hash check */
    GOAL_VERDICT, /* the end of the running check */
    GOAL_REPAIR,  /* the start of a repair */
    GOAL_COMPLETE,
    GOALS,
};

/* How much a command wants checked. Each scope includes those before it. */
enum transfer_scope { SCOPE_NONE, SCOPE_CHANGED, SCOPE_ALL, SCOPE_REPAIR };

typedef void (*transfer_reply_fn)(struct transfer *t, uint64_t request);
typedef void (*transfer_repair_fn)(struct core *c, const uint8_t hash[32],
                                   uint64_t request);

/* A download's wait at `row` has ended with `code`. Returns true to take its
 * command back, which the transfer then does not answer. */
typedef bool transfer_end_cb(void *owner, const struct index_row *row, int code,
                             const char *why);

struct transfer_ask {
    /* For a download, which may have no command; otherwise both NULL. */
    transfer_end_cb *on_end;
    void *owner;
    /* The files that are wanted. NULL: the current selection, even if files in
     * it were changed locally. */
    struct bitfield *files;
    struct file_selection *filter_changes; /* or NULL */
};

#endif /* P2P_ENGINE_TRANSFER_ASK_H */
