/* SPDX-License-Identifier: MIT */
/* limitline: the speed limits for all, changed with the arrows in the two
 * lowest lines, so that the graph above shows what each step does.
 */
#ifndef P2P_TUI_LIMITLINE_H
#define P2P_TUI_LIMITLINE_H

struct canvas;
struct ui;

void limitline_open(struct ui *ui);

/* While ui->limits.is_open. */
void limitline_key(struct ui *ui, int key);
void limitline_draw(const struct ui *ui, struct canvas *c, int y);

#endif /* P2P_TUI_LIMITLINE_H */
