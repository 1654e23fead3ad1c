/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_abandoned.h"

#include "engine/core/state/task.h"
#include "engine/local/index/index.h"
#include "engine/sync/pending/pending_attempt.h"
#include "engine/sync/pending/pending_older.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/intl.h"

/* Returns an unfinished main copy that this download may override, or NULL. */
static struct index_row *find_unfinished(const struct pending_item *o)
{
    struct index_row *row =
        o->is_interactive && o->attempt->is_listed
            ? index_main(o->all->core->index, &o->attempt->listing,
                         INDEX_DOWNLOAD)
            : NULL;

    return row != NULL && row->order == NULL &&
                   row->state == INDEX_INCOMPLETE &&
                   !o->all->follower->has_rule(o->all->follower_arg, row)
               ? row
               : NULL;
}

/* A command from front end 0 that is not the TUI is a subcommand that had to
 * start the engine. The download was not running before, so it counts as
 * interrupted. */
bool pending_is_abandoned(const struct pending_item *o,
                          const struct index_row *row)
{
    return row != NULL && row == find_unfinished(o) && row->transfer != NULL &&
           transfer_choice_is_abandoned(
               row->transfer, o->request != 0 &&
                                  o->request >> COMMAND_FRONT_SHIFT == 0 &&
                                  !core_is_of_screen(o->all->core, o->request));
}

void pending_replace_selection(const struct pending_item *o,
                               const struct index_row *row,
                               const struct bitfield *files)
{
    if (o->only != NULL && pending_is_abandoned(o, row) &&
        transfer_choice_narrow(row->transfer, files)) {
        const char *text =
            _("This selection replaces that of the unfinished download");

        task_set_text(o->all->core, o->request, text);
        core_notice(o->all->core, NOTICE_INFO, row->group, row->name, "%s: %s",
                    row->name, text);
    }
}

bool pending_replace_destination(struct pending_item *o)
{
    struct index_row *row = find_unfinished(o);

    if (row == NULL || (o->is_usual && o->only == NULL)) {
        return true;
    }
    if (transfer_must_wait(o->all->core, row) ||
        (transfer_of(o->all->core, row) != NULL &&
         transfer_is_opening(row->transfer))) {
        return false;
    }
    if (!o->is_usual && !pending_is_at_target(o, row) &&
        o->attempt->err.code == 0 && pending_is_abandoned(o, row)) {
        o->attempt->claim = ITEM_CLAIM_ALWAYS;
        transfer_choice_give_way(row->transfer);
    }
    return true;
}
