/* SPDX-License-Identifier: MIT */
/* trash_days: what a new value of download.trash-days would delete at once. */
#ifndef P2P_TUI_TRASH_DAYS_H
#define P2P_TUI_TRASH_DAYS_H

struct rows;

/* The question to ask first, or NULL if no file of `trash` (ROWS_TRASH) would
 * expire; free(). `value` is as typed, or NULL for the default. */
char *trash_days_question(const struct rows *trash, const char *value);

#endif /* P2P_TUI_TRASH_DAYS_H */
