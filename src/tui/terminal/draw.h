/* SPDX-License-Identifier: MIT */
/* draw: lines, frames, cut names, bars and sparklines on a canvas. */
#ifndef P2P_TUI_DRAW_H
#define P2P_TUI_DRAW_H

#include <stdbool.h>
#include <stdint.h>

#include "tui/terminal/cell.h"

/* printf at a place; returns the columns used. */
int draw_format(struct canvas *c, int x, int y, int room, enum theme_role role,
                const char *format, ...) __attribute__((format(printf, 6, 7)));

/* Text that ends before column `end`; at most `room` columns. */
void draw_right(struct canvas *c, int end, int y, int room,
                enum theme_role role, const char *text);

/* A name of other people's making: cut in the middle, so that the extension
 * survives. A stand-in is shown as its true name. Returns the columns used. */
int draw_name(struct canvas *c, int x, int y, int room, enum theme_role role,
              const char *name);

/* The same for what is typed or on this disk, and so is no stand-in. */
int draw_literal(struct canvas *c, int x, int y, int room, enum theme_role role,
                 const char *name);

/* Text cut at its end with a sign that something is missing. */
int draw_cut(struct canvas *c, int x, int y, int room, enum theme_role role,
             const char *text);

/* A fingerprint of hex digits: `head` bytes, a sign that something is left
 * out, and `tail` bytes. Returns the columns used, 0 when it is too short. */
int draw_fingerprint(struct canvas *c, int x, int y, int head, int tail,
                     const char *hex);

void draw_horizontal(struct canvas *c, int x, int y, int width);
void draw_vertical(struct canvas *c, int x, int y, int height);

/* The outline of the rectangle. */
void draw_frame(struct canvas *c, int x, int y, int width, int height);

/* A title in the line of a frame, and `right` at its end, which gives way
 * first. */
struct draw_title {
    const char *title;
    const char *right; /* NULL allowed */
};

void draw_title(struct canvas *c, int x, int y, int width,
                const struct draw_title *t);

/* Part of a whole in percent: 100 only when complete, 0 only when nothing. */
int draw_percent(uint64_t part, uint64_t whole);

/* A bar of `width` columns: empty only for nothing, full only for all. */
void draw_bar_in(struct canvas *c, int x, int y, int width, int percent,
                 enum theme_role role);
void draw_bar(struct canvas *c, int x, int y, int width, uint64_t part,
              uint64_t whole);

/* The newest `width` of `count` samples, newest right, scaled to the most. */
void draw_spark(struct canvas *c, int x, int y, int width,
                const uint64_t *samples, int count);

/* The same as columns of `height` rows, eight steps each; all samples are
 * gathered into `width` columns. Returns what a full column stands for. */
uint64_t draw_graph(struct canvas *c, int x, int y, int width, int height,
                    const uint32_t *samples, int count);

/* Text broken at blanks into lines of `width` columns. Draws from line `skip`
 * on at most `height` lines (0: only count) and returns all lines it has. */
int draw_wrapped(struct canvas *c, int x, int y, int width, int skip,
                 int height, enum theme_role role, const char *text);
int draw_wrapped_lines(int width, const char *text);

/* "a Accept  x Reject": keys and what they do, as much as fits; a click on
 * one presses its key. */
void draw_keys(struct canvas *c, int x, int y, const char *hint);

/* Row `y` is the chosen one of its list; column 0 gets the sign. */
void draw_chosen(struct canvas *c, int y, bool focused);

/* As draw_cut(), but it rather ends at a semicolon than within a word. */
int draw_clauses(struct canvas *c, int x, int y, int room, enum theme_role role,
                 const char *text);

/* Cut `text` before its last "; ". Returns false if it has none. */
bool draw_drop_clause(char *text);

#endif /* P2P_TUI_DRAW_H */
