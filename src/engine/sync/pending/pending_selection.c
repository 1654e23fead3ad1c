/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_selection.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/store/selection.h"
#include "engine/sync/pending/pending_attempt.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

static struct file_selection *merge_into(const struct index_row *row,
                                         const struct file_selection *changes)
{
    struct file_selection *own = row != NULL && row->transfer != NULL
                                     ? transfer_choice_filter(row->transfer)
                                     : NULL;
    struct file_selection *filter = selection_merge(own, changes);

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
    struct file_selection *filter = merge_into(row, changes);

    selection_admit(&changes, m, filter, o->only);
    selection_clear(&filter);
    return changes;
}

struct file_selection *pending_selection_filter(const struct pending_item *o,
                                                const struct manifest *m,
                                                const struct index_row *row)
{
    struct file_selection *changes = pending_selection_changes(o, m, row);
    struct file_selection *filter = merge_into(row, changes);

    selection_clear(&changes);
    return filter;
}

void pending_selection_inherit(struct pending_item *o,
                               const struct index_row *row)
{
    selection_clear(&o->inherited_filter);
    o->inherited_filter = merge_into(row, NULL);
}

bool pending_selection_check(const struct pending_item *o,
                             const struct manifest *m)
{
    struct file_selection *typed =
        o->is_followed ? NULL : selection_merge(NULL, o->filter);
    const bool matches = selection_sum_excluded(typed, m).files > 0;

    if (typed != NULL && !matches && o->request != 0) {
        core_warn(o->all->core, o->request, "nothing_excluded", o->group,
                  _("No file of %s matches --exclude now. Patterns are "
                    "case-sensitive, and a word without * or ? is a path from "
                    "the item's top."),
                  m->name);
    }
    selection_clear(&typed);
    return m->is_directory || !matches ||
           err_set(&o->attempt->err, P2P_ENOENT,
                   _("%s is a single file, and matches --exclude"),
                   m->name) == 0;
}
