/* SPDX-License-Identifier: MIT */
/* frame_context: decides whether a click area of the last frame still means
 * what it showed.
 *
 * Keys and events arrive between two frames, and a click area holds numbers
 * that belong to one view or dialog. So the screen records its context with
 * each frame, and compares it with the current one before it handles a click.
 * Rows that move within a list are found by their ids instead (hit.h).
 */
#ifndef P2P_TUI_FRAME_CONTEXT_H
#define P2P_TUI_FRAME_CONTEXT_H

#include <stdbool.h>

#include "tui/ui/view.h"

struct hit;
struct page_line;
struct page_table;

/* The overlays that can cover the view. Dialogs are tracked separately. */
enum {
    OVERLAY_HELP = 1 << 0,
    OVERLAY_MENU = 1 << 1,
    OVERLAY_PROMPT = 1 << 2,
    OVERLAY_LIMITS = 1 << 3,
};

/* The pointers are only compared. */
struct frame_context {
    enum view_id view;
    unsigned overlays;
    unsigned long dialog; /* the serial of the top one, or 0 */
    const struct page_table *page;
    unsigned long keys; /* pressed so far */

    /* These decide what a key does. */
    unsigned contexts; /* ACTION_IN_... */
    bool is_typing;    /* a filter */
    const char *pending;
    int dialog_focus;
    const struct page_line *page_focus;
};

/* Return the current context. `overlays` names those that the screen owns. */
struct frame_context frame_context_of(const struct ui *ui, unsigned overlays);

/* Whether both have the same view, with the same things on top of it. */
bool frame_context_is_same_view(const struct frame_context *a,
                                const struct frame_context *b);

/* Whether `hit`, which was drawn in `shown`, has the same meaning `now`. */
bool frame_context_keeps(const struct frame_context *shown,
                         const struct frame_context *now,
                         const struct hit *hit);

#endif /* P2P_TUI_FRAME_CONTEXT_H */
