/* SPDX-License-Identifier: MIT */
/* traffic_draw: what came and went in a span of time, as graphs. */
#ifndef P2P_TUI_TRAFFIC_DRAW_H
#define P2P_TUI_TRAFFIC_DRAW_H

#include "msgq/rows.h"

struct canvas;
struct phrase;
struct ui;

/* Bytes in the span that ends now. */
uint64_t traffic_draw_total(const struct ui *ui, enum traffic_span span,
                            bool up);

/* Add both totals, with their arrows. */
void traffic_draw_totals(const struct ui *ui, enum traffic_span span,
                         struct phrase *out);

/* In all of `c`: what came above what went, and a time axis. With `people`,
 * each has a layer, and a line above has the total. */
void traffic_draw(const struct ui *ui, enum traffic_span span, bool people,
                  struct canvas *c);

#endif /* P2P_TUI_TRAFFIC_DRAW_H */
