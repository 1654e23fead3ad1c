/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_selection.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/store/choice.h"
#include "engine/sync/pending/pending_attempt.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

static char *merge_into(const struct index_row *row, const char *changes)
{
    char *own = row != NULL && row->transfer != NULL
                    ? transfer_choice_filter(row->transfer)
                    : NULL;
    char *filter = choice_filter_merge(own, changes);

    free(own);
    return filter;
}

char *pending_selection_changes(const struct pending_item *o,
                                const struct manifest *m,
                                const struct index_row *row)
{
    char *changes = o->inherited_filter != NULL
                        ? choice_filter_merge(o->inherited_filter, o->filter)
                        : mem_strdup(o->filter);
    char *filter = merge_into(row, changes);

    choice_filter_admit(&changes, m, filter, o->only);
    free(filter);
    return changes;
}

char *pending_selection_filter(const struct pending_item *o,
                               const struct manifest *m,
                               const struct index_row *row)
{
    char *changes = pending_selection_changes(o, m, row);
    char *filter = merge_into(row, changes);

    free(changes);
    return filter;
}

void pending_selection_inherit(struct pending_item *o,
                               const struct index_row *row)
{
    free(o->inherited_filter);
    o->inherited_filter = merge_into(row, NULL);
}

bool pending_selection_check(const struct pending_item *o,
                             const struct manifest *m)
{
    char *typed = o->is_followed ? NULL : choice_filter_merge(NULL, o->filter);
    const bool matches = choice_sum_excluded(m, typed).files > 0;

    if (typed != NULL && !matches && o->request != 0) {
        core_warn(o->all->core, o->request, "nothing_excluded", o->group,
                  _("No file of %s matches --exclude now. Patterns are "
                    "case-sensitive, and a word without * or ? is a path from "
                    "the item's top."),
                  m->name);
    }
    free(typed);
    return m->is_directory || !matches ||
           err_set(&o->attempt->err, P2P_ENOENT,
                   _("%s is a single file, and matches --exclude"),
                   m->name) == 0;
}
