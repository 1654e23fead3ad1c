/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_selection.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/pending/pending_attempt.h"
#include "engine/sync/pending/word_check.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

static struct file_selection *merge_into(const struct index_row *row,
                                         const struct file_selection *changes,
                                         const struct manifest *m)
{
    const struct transfer *t = row != NULL ? row->transfer : NULL;
    struct file_selection *own = t != NULL ? transfer_choice_filter(t) : NULL;
    struct file_selection *filter = selection_update(
        own, changes, t != NULL && m != NULL ? transfer_manifest(t) : m, m);

    selection_clear(&own);
    return filter;
}

struct file_selection *pending_selection_changes(const struct pending_item *o,
                                                 const struct manifest *m,
                                                 const struct index_row *row)
{
    struct file_selection *changes =
        o->inherited_filter != NULL
            ? selection_merge(o->inherited_filter, o->filter)
            : selection_copy(o->filter);
    struct file_selection *filter;

    selection_respell(&changes, m);
    filter = merge_into(row, changes, m);
    selection_admit(&changes, m, filter, o->only);
    selection_clear(&filter);
    return changes;
}

struct file_selection *pending_selection_filter(const struct pending_item *o,
                                                const struct manifest *m,
                                                const struct index_row *row)
{
    struct file_selection *changes = pending_selection_changes(o, m, row);
    struct file_selection *filter = merge_into(row, changes, m);

    selection_clear(&changes);
    return filter;
}

void pending_selection_inherit(struct pending_item *o,
                               const struct index_row *row)
{
    selection_clear(&o->inherited_filter);
    o->inherited_filter = merge_into(row, NULL, NULL);
}

void pending_selection_warn(struct pending_item *o, const struct manifest *m)
{
    if (!o->is_followed && !o->is_checked) {
        char *exclude = selection_words(o->filter, SELECT_EXCLUDE);

        o->is_checked = m != NULL;
        word_check_get(o->all->core, o->request, o->group, o->only, exclude, m);
        free(exclude);
    }
}

bool pending_selection_check(struct pending_item *o, const struct manifest *m)
{
    struct file_selection *typed = o->is_followed || m->is_directory
                                       ? NULL
                                       : selection_merge(NULL, o->filter);
    const bool matches = selection_sum_excluded(typed, m).files > 0;

    pending_selection_warn(o, m);
    selection_clear(&typed);
    return !matches || err_set(&o->attempt->err, P2P_ENOENT,
                               _("%s is a single file, and matches --exclude"),
                               m->name) == 0;
}
