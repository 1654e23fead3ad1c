/* SPDX-License-Identifier: MIT */
/* trash_days: tells the user which files a change of download.trash-days
 * would delete. `trash` is a list of ROWS_TRASH from before the change. */
#ifndef P2P_TUI_TRASH_DAYS_H
#define P2P_TUI_TRASH_DAYS_H

struct rows;

/* The question to ask before download.trash-days changes, or NULL if no file
 * would expire at once; free(). `value` is as typed, or NULL for the default.
 */
char *trash_days_question(const struct rows *trash, const char *value);

#endif /* P2P_TUI_TRASH_DAYS_H */
