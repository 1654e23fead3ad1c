/* SPDX-License-Identifier: MIT */
/* trash_days: tells the user which files a change of the trash's settings would
 * delete. `trash` is a list of ROWS_TRASH from before the change. */
#ifndef P2P_TUI_TRASH_DAYS_H
#define P2P_TUI_TRASH_DAYS_H

#include <stddef.h>

#include "tui/setting/setting.h"

struct rows;

/* The question to ask before download.trash-days changes, or NULL if no file
 * would expire at once; free(). `value` is as typed, or NULL for the default.
 */
char *trash_days_question(const struct rows *trash, const char *value);

/* The warning if this value of download.trash-days or download.trash-yields
 * deletes archived files, at once or later; free(). Otherwise NULL. */
char *trash_days_warning(const struct rows *trash, enum setting_id id,
                         const char *value);

/* The number of archived files: those that the trash retains because of
 * --keep. */
size_t trash_days_count_archived(const struct rows *trash);

#endif /* P2P_TUI_TRASH_DAYS_H */
