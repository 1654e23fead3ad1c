/* SPDX-License-Identifier: MIT */
/* transfer_events: what a transfer tells the owner of the copies
 * (local_copies.h). A transfer knows only its own copy. It adds or removes no
 * row, and changes neither its key nor its role. */
#ifndef P2P_ENGINE_TRANSFER_EVENTS_H
#define P2P_ENGINE_TRANSFER_EVENTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"

struct core;
struct index_key;
struct index_row;

struct transfer_opening {
    struct index_row *row;
    enum filejob_origin origin;
    enum item_claim claim; /* of its record */
    uint64_t request;      /* the first command that waits for it, or 0 */
    /* Copies whose paths the opening has found empty. With `has_moved`, their
     * files are the ones at its own path. */
    const struct index_key *missing;
    size_t missing_count;
    bool has_moved;
};

struct transfer_events {
    /* Its files are open, and it has not begun to run. It may be removed. */
    void (*on_opened)(struct core *c, const struct transfer_opening *opening);
    /* Its opening or its removal has failed, and the copy stays. */
    void (*on_failed)(struct core *c, struct index_row *row);
    /* Its record has another version or author than its row. */
    void (*on_key)(struct core *c, struct index_row *row,
                   const struct index_key *key);
    /* Its download has stalled, and the version is no longer shared. */
    void (*on_outdated)(struct core *c, struct index_row *row);
    /* It is freed, and its record is gone. `was_update`: the version before it
     * may still lie at the path. */
    void (*on_removed)(struct core *c, struct index_row *row, bool was_update);
};

#endif /* P2P_ENGINE_TRANSFER_EVENTS_H */
