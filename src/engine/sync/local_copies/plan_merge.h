/* SPDX-License-Identifier: MIT */
/* plan_merge: what happens when a download is stored for a copy that already
 * has a stored one. A copy has one stored row, which then stands for both. No
 * I/O. */
#ifndef P2P_ENGINE_PLAN_MERGE_H
#define P2P_ENGINE_PLAN_MERGE_H

#include <stdbool.h>

#include "engine/sync/local_copies/request_source.h"

struct merge_facts {
    bool has_same_path;
    struct {
        bool names_path, has_only, is_interactive;
    } later;
    struct {
        const struct source_traits *traits;
        bool has_command, has_failed, awaits_space;
    } earlier;
};

/* What becomes of the earlier download's selection. */
enum merge_selection {
    MERGE_DROP_SELECTION,
    MERGE_REPLACE_SELECTION, /* the same, and the user is told */
    MERGE_ADD_SELECTION,
};

struct merge_plan {
    /* The later download gets these from the earlier one. */
    bool takes_path, takes_keep;
    enum merge_selection selection;
    bool tells_new_path;
    /* The earlier request ends. Otherwise it only loses the row. */
    bool supersedes;
};

struct merge_plan plan_merge(const struct merge_facts *f);

#endif /* P2P_ENGINE_PLAN_MERGE_H */
