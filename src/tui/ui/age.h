/* SPDX-License-Identifier: MIT */
/* age: schedules a redraw for the moment when a displayed age, in minutes or
 * hours, changes its text. */
#ifndef P2P_TUI_AGE_H
#define P2P_TUI_AGE_H

#include <stdint.h>

struct canvas;
struct ui;

/* Redraws are rounded up to a multiple of this many seconds, so that many ages
 * share one. */
enum { AGE_STEP_S = 10 };

/* Note that `c` shows the age of the wall-clock time `since`. Ages of a day or
 * more are ignored. */
void age_note(const struct ui *ui, const struct canvas *c, int64_t since);

#endif /* P2P_TUI_AGE_H */
