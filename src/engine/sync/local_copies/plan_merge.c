/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/plan_merge.h"

/* On a terminal, --only is the way out of a download that does not fit. */
static bool replaces_selection(const struct merge_facts *f)
{
    const bool is_abandoned = !f->earlier.has_command &&
                              f->earlier.awaits_space &&
                              f->earlier.traits->has_typed_selection;

    return is_abandoned && f->later.is_interactive && f->later.has_only;
}

static enum merge_selection merge_selections(const struct merge_facts *f)
{
    if (replaces_selection(f)) {
        return MERGE_REPLACE_SELECTION;
    }
    return f->earlier.has_failed ? MERGE_DROP_SELECTION : MERGE_ADD_SELECTION;
}

struct merge_plan plan_merge(const struct merge_facts *f)
{
    const struct source_traits *earlier = f->earlier.traits;
    struct merge_plan plan = {.supersedes = !f->earlier.has_command};

    plan.takes_path = !f->later.names_path && !f->earlier.has_failed &&
                      earlier->survives_restart;
    /* Options that were given for one destination do not apply to another. */
    if (!f->later.names_path || f->has_same_path) {
        plan.takes_keep = true;
        plan.selection = merge_selections(f);
    }
    if (!f->has_same_path && !plan.takes_path) {
        plan.tells_new_path = plan.supersedes && !f->earlier.has_failed &&
                              earlier->reports_itself;
    }
    return plan;
}
