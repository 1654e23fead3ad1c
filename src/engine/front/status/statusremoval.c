/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statusremoval.h"

#include <stdlib.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/front/status/statuscause.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/share/removedfiles.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/status.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum { DAY_S = 86400 };

struct removal_walk {
    struct core *core;
    const struct rows *previous;
    struct rows *list;
};

/* Whether an entry about a mass change of the item covers a removal. The note
 * of an update is covered by any such entry that is less than a day old. */
static bool is_covered(const struct removal_walk *w, const char *group,
                       const char *name, bool is_update)
{
    for (size_t i = 0; i < w->list->count; i++) {
        const struct row_status *e = &w->list->status[i];

        if ((e->kind == STATUS_MASS_CHANGE || e->kind == STATUS_FILES_LOST) &&
            (is_update || !text_equal(e->cause, STATUSCAUSE_SOME)) &&
            text_equal(e->group, group) && text_equal(e->name, name)) {
            const struct row_status *before = status_find(w->previous, e->id);

            return before == NULL ||
                   (!before->is_dismissed &&
                    (!is_update || clock_wall() < before->since + DAY_S));
        }
    }
    return false;
}

/* No command undoes later work, so the last resort is a copy of the version. */
static void add_note(const struct removal_walk *w, const struct removal_note *n,
                     const struct index_row *row)
{
    const bool can_revert = row->serial == n->item.serial &&
                            (!n->has_later_work || n->only[0] != '\0');
    char *operand = transfer_row_operand(
        w->core, filelist_loaded(w->core->files, row->group), row);
    char *hash = mem_strndup(n->way_back, LISTING_HASH_SHORT);
    char *line =
        status_command(can_revert ? "revert" : "get", row->group, operand,
                       can_revert ? "" : "--version", hash, NULL);
    char *key = mem_printf("%s/%s/%llu", row->by, row->name,
                           (unsigned long long)n->serial);
    char *name = spelling_shown(row->name), date[UNITS_TEXT];
    struct status_entry e = {.kind = STATUS_FILES_REMOVED,
                             .key = key,
                             .group = row->group,
                             .name = row->name};

    if (original_has_no_copy(w->core, row)) {
        e.message = mem_printf(
            _("Files were removed from %s (%u). No other computer has them."),
            name, (unsigned)n->missing);
    } else {
        e.message = mem_printf(
            can_revert
                ? _("Files were removed from %s (%u). Members who had them "
                    "usually keep them until %s. If you did not mean that, "
                    "bring them back.")
                : _("Files were removed from %s (%u). Members who had them "
                    "usually keep them until %s. If you did not mean that, "
                    "get the earlier version, and copy them back."),
            name, (unsigned)n->missing, units_date((int64_t)n->until, date));
        e.command = mem_printf("%s%s", line,
                               can_revert && n->has_later_work ? n->only : "");
    }
    status_add(w->list, e);
    free(name);
    free(key);
    free(line);
    free(hash);
    free(operand);
}

static void visit(void *walk, const struct removal_note *n)
{
    const struct removal_walk *w = walk;
    const struct index_row *row =
        index_main(w->core->index, &n->item, INDEX_ORIGINAL);
    /* A member's additions are emptied whenever they are taken in. */
    char *additions =
        row != NULL ? additions_folder(row->name, row->publisher) : NULL;
    const bool is_repaired_elsewhere = row != NULL &&
                                       row->serial > n->item.serial &&
                                       row->files >= n->files_before;

    if (n->until <= (uint64_t)clock_wall() || additions != NULL ||
        is_repaired_elsewhere) {
        removedfiles_forget(profile_db(w->core->profile), &n->item);
    } else if (row != NULL && !row->is_withdrawn &&
               !is_covered(w, row->group, row->name, false)) {
        add_note(w, n, row);
    }
    free(additions);
}

/* The new note replaces the item's `old` one (or NULL), so that it gets a new
 * date and is not dismissed. */
static void complete_update_note(struct row_status *note,
                                 struct row_status *old)
{
    char *name = spelling_shown(note->name);

    if (old != NULL) {
        note->count += old->is_dismissed ? 0 : old->count;
        old->has_ended = true;
    }
    note->message = mem_printf(
        ngettext("Updates removed %u file from %s. %s%s",
                 "Updates removed %u files from %s. %s%s", note->count),
        (unsigned)note->count, name,
        trash_keeps_nothing()
            ? _("The trash is turned off.")
            : _("'trash' lists what 'restore' can get back, and until when."),
        _(" With --keep, files stay when their author deletes them."));
    free(name);
}

void statusremoval_add(struct core *c, struct rows *previous, struct rows *list)
{
    struct removal_walk w = {c, previous, list};

    for (size_t i = 0; i < list->count; i++) {
        struct row_status *e = &list->status[i];

        if (e->kind == STATUS_FILES_REMOVED &&
            text_equal(e->cause, UPDATENEWS_REMOVED)) {
            struct row_status *old = status_find(previous, e->id);

            /* The entry of a new loss does not cover an earlier removal. */
            e->has_ended =
                (old == NULL || old->has_ended || old->is_dismissed) &&
                is_covered(&w, e->group, e->name, true);
            complete_update_note(e, old);
        }
    }
    removedfiles_each(profile_db(c->profile), visit, &w);
}
