/* SPDX-License-Identifier: MIT */
/* notice: how a notice looks: its sign, and a line in a list of them. */
#ifndef P2P_TUI_NOTICE_H
#define P2P_TUI_NOTICE_H

#include <stdbool.h>

#include "msgq/event.h"
#include "tui/terminal/theme.h"

struct canvas;
struct model_notice;
struct ui;

enum theme_role notice_role(enum notice_level level);

/* The sign of a level, one column. */
void notice_draw_sign(struct canvas *c, int x, int y, enum notice_level level);

/* Is it about a tracker? */
bool notice_is_of_tracker(const struct model_notice *n);

/* For panes that list notices (tables.h), newest first. */
const void *notice_row(const struct ui *ui, size_t n);
void notice_draw_row(struct ui *ui, struct canvas *c, int y, int pane,
                     const void *row);

#endif /* P2P_TUI_NOTICE_H */
