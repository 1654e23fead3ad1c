/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_merge.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/request_queue.h"
#include "msgq/event.h"
#include "trust/listing.h"
#include "util/intl.h"
#include "util/mem.h"

struct merge_plan request_merge_plan(const struct open_request *o,
                                     const struct open_request *earlier)
{
    return plan_merge(&(struct merge_facts){
        .has_same_path = request_queue_has_same_path(o, earlier),
        .later = {.names_path = o->target != TARGET_ANYWHERE,
                  .has_only = o->only != NULL,
                  .is_interactive = o->options.is_interactive},
        .earlier = {.traits = earlier->traits,
                    .has_command = earlier->request != 0,
                    .has_failed = earlier->wait.cause == OBSTACLE_FAILED,
                    .awaits_space = obstacle_has(earlier->wait.cause,
                                                 OBSTACLE_NEEDS_SPACE)}});
}

void request_merge_take_path(struct open_request *o,
                             const struct open_request *earlier)
{
    request_queue_set_destination(o, earlier->destination->directory,
                                  earlier->file_name);
    o->target = earlier->target;
    if (earlier->anew_directory == NULL) {
        mem_set_string(&o->anew_directory, NULL);
    }
}

static void keep_only(struct file_selection **filter,
                      const struct open_request *o)
{
    if (o->traits->keeps_selection) { /* a guest's request has no --only of the
                                         user's */
        selection_add(filter, SELECT_MERGED, o->only);
    }
}

/* The selections add up, as they do for a running download. */
static void add_selection(struct open_request *o,
                          const struct open_request *earlier)
{
    char *only = o->only != NULL && earlier->only != NULL
                     ? mem_printf("%s\n%s", earlier->only, o->only)
                     : NULL;
    struct file_selection *filter = selection_copy(earlier->filter);

    /* A request without --only may still lack these files: a rule has patterns
     * of its own, and an update keeps those of the copy. */
    if (only == NULL) {
        keep_only(&filter, earlier);
        keep_only(&filter, o);
    }
    /* A `get` without --only asks for more than the replaced copy had. */
    if (o->inherited_filter == NULL &&
        (o->only != NULL || !o->traits->has_typed_selection)) {
        o->inherited_filter = selection_copy(earlier->inherited_filter);
    }
    free(o->only);
    o->only = only;
    selection_append(&filter, o->filter);
    selection_clear(&o->filter);
    o->filter = filter;
    if (!o->traits->keeps_selection && earlier->traits->keeps_selection) {
        o->traits = request_source_traits(SOURCE_GET);
    }
}

static void tell_new_path(const struct open_request *o,
                          const struct open_request *earlier)
{
    const char *name = listing_name_in(o->name);

    core_notice(o->all->core, NOTICE_WARNING, o->group, name,
                _("%s will be downloaded to %s/%s instead of %s/%s"), name,
                o->destination->directory, request_queue_file_name(o),
                earlier->destination->directory,
                request_queue_file_name(earlier));
}

void request_merge_apply(struct open_request *o,
                         const struct open_request *earlier,
                         const struct merge_plan *plan)
{
    if (plan->takes_path) {
        request_merge_take_path(o, earlier);
    }
    if (plan->takes_keep && o->options.keep == KEEP_UNSET) {
        o->options.keep = earlier->options.keep;
    }
    if (plan->selection == MERGE_REPLACE_SELECTION) {
        task_set_text(
            o->all->core, o->request,
            _("This selection replaces that of the unfinished download"));
    } else if (plan->selection == MERGE_ADD_SELECTION) {
        add_selection(o, earlier);
        o->options.is_sequential |= earlier->options.is_sequential;
        o->rank = earlier->rank;
    }
    if (plan->tells_new_path) {
        tell_new_path(o, earlier);
    }
}
