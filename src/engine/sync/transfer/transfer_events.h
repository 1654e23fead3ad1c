/* SPDX-License-Identifier: MIT */
/* transfer_events: what a transfer tells and asks the owner of the copies
 * (local_copies.h). A transfer adds or removes no row. It changes no key or
 * role, and never pauses or resumes itself. */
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
    bool becomes_main; /* as in its record */
    uint64_t request;  /* the first command that waits for it, or 0 */
    /* Copies whose paths the opening has found empty. With `has_moved`, their
     * files are the ones at its own path. */
    const struct index_key *missing;
    size_t missing_count;
    bool has_moved;
};

/* The requests of other writers for a copy's files. */
struct transfer_locks {
    bool is_held, is_wanted;
    bool is_shared; /* a share is running at its path */
};

struct transfer_events {
    struct transfer_locks (*find_locks)(const struct core *c,
                                        const struct index_row *row);
    /* Whether a share holds up its download. `request` (0: none) is told so. */
    bool (*awaits_share)(struct core *c, const struct index_row *row,
                         uint64_t request);

    /* It has taken a step. The owner may only note that. */
    void (*on_changed)(struct core *c, const struct index_row *row);
    /* Its download is complete. */
    void (*on_completed)(struct core *c, struct index_row *row);
    /* A command has stopped waiting for it. */
    void (*on_unawaited)(struct core *c, struct index_row *row);
    /* It is paused, and a repair needs it to run. */
    void (*on_repair)(struct core *c, struct index_row *row);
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
