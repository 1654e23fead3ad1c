/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_goal.h"

#include <string.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/item_queue.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_state.h"
#include "engine/sync/local_copies/rule_target.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"

void request_goal_note(struct file_selection **goal, const struct transfer *t)
{
    /* A copy that is being opened has not loaded its selection yet. */
    if (*goal != NULL || t == NULL || transfer_is_opening(t)) {
        return;
    }
    *goal = transfer_choice_filter(t);
    selection_drop(goal, SELECT_STRAY, NULL); /* nobody asked for those */
    if (*goal == NULL) {
        selection_add(goal, SELECT_GET, SELECT_EVERYTHING);
    }
}

static void note_downloads(const struct local_copies *all,
                           const struct index_row *row)
{
    for (const struct queue_entry *entry =
             item_queue_first(&all->items, row->name);
         entry != NULL; entry = TAILQ_NEXT(entry, link)) {
        struct open_request *o = entry->request;

        if (o->list == REQUESTS_RUNNING && o->request != 0 &&
            index_key_equal(&o->attempt->row, &row->key)) {
            request_goal_note(&o->goal, row->transfer);
        }
    }
}

void request_goal_note_others(const struct open_request *o,
                              const struct index_row *row)
{
    struct rule_request *q = NULL;

    note_downloads(o->all, row);
    while ((q = rule_state_next(o->all, row, q)) != NULL) {
        if (q->download == o) {
            selection_clear(&q->goal);
        } else {
            request_goal_note_for_rule(q, row);
        }
    }
}

void request_goal_note_for_rule(struct rule_request *q,
                                const struct index_row *row)
{
    const struct source_traits *traits = q->terms->traits;
    const bool is_its_copy = !traits->stays_in_directory ||
                             rule_target_is_in_directory(q->terms, row);

    /* An earlier command may be changing an older version's selection. */
    if (traits->widens_selection && row->is_directory && is_its_copy &&
        memcmp(row->hash, q->hash, INDEX_HASH) == 0) {
        request_goal_note(&q->goal, row->transfer);
    }
}

uint32_t request_goal_count_missing(const struct transfer *t,
                                    const struct file_selection *goal,
                                    const struct file_selection *asked,
                                    const struct file_selection *selection)
{
    const struct manifest *m = transfer_manifest(t);
    struct bitfield *files = selection_files(goal, m);
    struct bitfield *others = selection_excluded(asked, m);
    struct bitfield *selected = selection_files(selection, m);
    uint32_t count;

    bitfield_subtract(files, others);
    bitfield_subtract(files, selected);
    count = bitfield_count(files);
    bitfield_free(selected);
    bitfield_free(others);
    bitfield_free(files);
    return count;
}

char *request_goal_error(const struct transfer *t,
                         const struct file_selection *goal,
                         const struct file_selection *asked)
{
    struct file_selection *own;
    uint32_t count;

    if (goal == NULL || t == NULL) {
        return NULL;
    }
    own = transfer_choice_filter(t);
    count = request_goal_count_missing(t, goal, asked, own);
    selection_clear(&own);
    if (count == 0) {
        return NULL;
    }
    return mem_printf(
        ngettext("another command has changed the selection of %s/%s, which "
                 "now leaves out %u file that you asked for",
                 "another command has changed the selection of %s/%s, which "
                 "now leaves out %u files that you asked for",
                 count),
        transfer_row(t)->directory, transfer_row(t)->file_name,
        (unsigned)count);
}
