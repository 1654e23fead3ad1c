/* SPDX-License-Identifier: MIT */
/* traffic_draw: what came and went in a span of time, as graphs. */
#ifndef P2P_TUI_TRAFFIC_DRAW_H
#define P2P_TUI_TRAFFIC_DRAW_H

#include <stdbool.h>
#include <stdint.h>

struct canvas;
struct phrase;
struct ui;

/* The time that a graph shows: a span of the engine, or the end of one. */
enum traffic_window {
    WINDOW_MINUTE,
    WINDOW_5_MINUTES,
    WINDOW_15_MINUTES,
    WINDOW_HOUR,
    WINDOW_DAY,
    WINDOW_MONTH,
    WINDOW_COUNT
};

/* The shortest that has traffic, and misses none of the next longer one up to
 * an hour. Without any traffic it is the day. */
enum traffic_window traffic_draw_fit(const struct ui *ui);

/* Bytes in the window that ends now. */
uint64_t traffic_draw_total(const struct ui *ui, enum traffic_window window,
                            bool up);

/* Add both totals, with their arrows. */
void traffic_draw_totals(const struct ui *ui, enum traffic_window window,
                         struct phrase *out);

/* In all of `c`: what came above what went, and a time axis. With `people`,
 * each has a layer, and a line above has the total. */
void traffic_draw(const struct ui *ui, enum traffic_window window, bool people,
                  struct canvas *c);

#endif /* P2P_TUI_TRAFFIC_DRAW_H */
