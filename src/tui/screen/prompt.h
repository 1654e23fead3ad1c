/* SPDX-License-Identifier: MIT */
/* prompt: the ":" command line with completion and history. */
#ifndef P2P_TUI_PROMPT_H
#define P2P_TUI_PROMPT_H

#include <stdbool.h>

#include "tui/widget/edit.h"
#include "tui/widget/typed.h"

struct canvas;
struct hit;
struct ui;

struct prompt {
    bool open;
    struct edit edit;
    struct typed_history history;
};

void prompt_close(struct prompt *p);

/* Start typing, with this text in place. */
void prompt_open(struct prompt *p, const char *text);
void prompt_key(struct prompt *p, struct ui *ui, int key);

/* Put the proposal that was clicked into the line, if it still is one. */
void prompt_choose(struct prompt *p, struct ui *ui, const struct hit *hit);

/* The line in row `y` and the proposals above it. */
void prompt_draw(struct prompt *p, struct ui *ui, struct canvas *c, int y);

#endif /* P2P_TUI_PROMPT_H */
