/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/massnotes.h"

#include "msgq/event.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { MASSNOTES_MAX = 100 }; /* the log has the rest */

void massnotes_add(struct rows *notes, const struct event *warning)
{
    massnotes_remove(notes, warning->group, warning->name);
    if (notes->count == MASSNOTES_MAX || warning->text == NULL) {
        return;
    }
    *(struct row_status *)rows_add(notes) = (struct row_status){
        .kind = STATUS_MASS_CHANGE,
        .group = mem_strdup(warning->group),
        .name = mem_strdup(warning->name),
        .since = warning->time,
        .message = mem_printf(
            _("%s. If nobody meant that, it may be ransomware. The author then "
              "cleans the computer, replaces the login with Account > A "
              "computer is gone, and goes back with File > Restore > Versions. "
              "Dismiss this note when the folder is right."),
            warning->text)};
}

void massnotes_remove(struct rows *notes, const char *group, const char *name)
{
    struct rows kept;

    rows_init(&kept, ROWS_STATUS);
    for (size_t i = 0; i < notes->count; i++) {
        const struct row_status *note = &notes->status[i];

        if (!text_equal(note->group, group) || !text_equal(note->name, name)) {
            rows_copy_row(ROWS_STATUS, rows_add(&kept), note);
        }
    }
    rows_close(notes);
    *notes = kept;
}

void massnotes_remove_listed(struct rows *notes, const struct rows *status)
{
    for (size_t i = 0; status->kind == ROWS_STATUS && i < status->count; i++) {
        const struct row_status *entry = &status->status[i];

        if (entry->kind == STATUS_MASS_CHANGE) {
            massnotes_remove(notes, entry->group, entry->name);
        }
    }
}
