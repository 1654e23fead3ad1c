/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/trash_days.h"

#include "msgq/rows.h"
#include "tui/setting/setting.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

enum { DAY_S = 86400 };

char *trash_days_question(const struct rows *trash, const char *value)
{
    struct settings parsed;
    size_t count = 0;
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
