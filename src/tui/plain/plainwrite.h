/* SPDX-License-Identifier: MIT */
/* plainwrite: standard output and error, and the progress line between them. */
#ifndef P2P_TUI_PLAINWRITE_H
#define P2P_TUI_PLAINWRITE_H

#include <stdbool.h>

#include "tui/plain/plainlive.h"

struct buf;
struct event;

struct plainwrite {
    int *status; /* becomes 1 when standard output fails */
    bool is_lost;
    bool error_is_tty;
    bool shows_steps; /* of progress, also without a terminal */
    int live_lines;   /* of progress that stand on the terminal */
    struct plainlive live;
    char *held, *held_at; /* a warning of another tracker, and its address */
    char *pin_error;      /* the last such error that was said; or NULL */
    int shown_percent;
};

/* Does a person read `fd` in a shell? Then its text is prose (prose.h). */
bool plainwrite_is_prose(const struct plainwrite *w, int fd);

void plainwrite_buf(struct plainwrite *w, int fd, struct buf *b); /* closes */
void plainwrite_text(struct plainwrite *w, int fd, char *text);   /* takes */
void plainwrite_progress(struct plainwrite *w, const struct event *e);
void plainwrite_clear(struct plainwrite *w); /* the progress line */

/* With `may_hold` the warning of another tracker waits for the answer, which
 * may be an error that says the same. plainwrite_release() ends that wait. */
void plainwrite_notice(struct plainwrite *w, const struct event *e,
                       bool may_hold);
void plainwrite_release(struct plainwrite *w);

/* The text of a failed reply, on standard error. */
void plainwrite_error(struct plainwrite *w, int code, const char *text);

void plainwrite_close(struct plainwrite *w);

/* A notice that the user must see, although nothing is wrong. */
void plainwrite_disclosure(struct plainwrite *w, const struct event *e);

/* What a command does now; on a terminal it stands until the next output. */
void plainwrite_step(struct plainwrite *w, const char *text);

#endif /* P2P_TUI_PLAINWRITE_H */
