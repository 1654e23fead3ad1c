/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/trash_days.h"

#include "msgq/rows.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

enum { DAY_S = 86400 };

char *trash_days_question(const struct rows *trash, const char *value)
{
    struct settings parsed;
    size_t count = 0, archived = 0;
    int64_t days;
    bool is_valid;

    settings_init(&parsed);
    is_valid = value == NULL ||
               settings_put(&parsed, SETTING_TRASH_DAYS, ORIGIN_SESSION, value,
                            &(struct err){0}) == 0;
    days = settings_number(&parsed, SETTING_TRASH_DAYS);
    settings_close(&parsed);
    for (size_t i = 0; is_valid && i < trash->count; i++) {
        const struct row_trash *file = rows_at(trash, i);
        const bool is_old =
            days == 0 || file->time + days * DAY_S <= clock_wall();

        count += is_old && file->retention == TRASH_EXPIRES;
        /* Only an explicit value overrides --keep. */
        archived +=
            is_old && file->retention == TRASH_ARCHIVED && value != NULL;
    }
    if (archived > 0) {
        return mem_printf(
            ngettext("This permanently deletes %zu archived file from the "
                     "trash, in spite of --keep, and %zu more. Continue?",
                     "This permanently deletes %zu archived files from the "
                     "trash, in spite of --keep, and %zu more. Continue?",
                     archived),
            archived, count);
    }
    if (count == 0) {
        return NULL;
    }
    return mem_printf(
        ngettext("This permanently deletes %zu file from the trash. Continue?",
                 "This permanently deletes %zu files from the trash. Continue?",
                 count),
        count);
}

size_t trash_days_count_archived(const struct rows *trash)
{
    size_t count = 0;

    for (size_t i = 0; i < trash->count; i++) {
        count += trash->trash[i].retention == TRASH_ARCHIVED;
    }
    return count;
}

char *trash_days_warning(const struct rows *trash, enum setting_id id,
                         const char *value)
{
    const size_t archived = trash_days_count_archived(trash);

    if (archived == 0 || value == NULL ||
        setting_check(id, value, &(struct err){0}) < 0 ||
        (id == SETTING_TRASH_YIELDS && spelling_switch(value) == 0)) {
        return NULL;
    }
    return mem_printf(_("This setting overrides --keep until you 'unset' it. "
                        "Archived files that the trash may now delete: %zu."),
                      archived);
}
