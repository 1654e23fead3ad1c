/* SPDX-License-Identifier: MIT */
/* plainwrite: writes the command-line front end's text to standard output and
 * standard error, and manages the progress lines, which must be erased before
 * other output. */
#ifndef P2P_TUI_PLAINWRITE_H
#define P2P_TUI_PLAINWRITE_H

#include <stdbool.h>

#include "tui/plain/plainlive.h"

struct buf;
struct event;

struct plainwrite {
    int *status; /* the exit status; set to 1 when standard output fails */
    /* A write to standard output has failed. */
    bool is_lost;
    bool error_is_tty;
    bool shows_steps; /* --plain: report progress even without a terminal */
    int live_lines;   /* progress lines now on the terminal */
    struct plainlive live;
    /* A deferred warning that the tracker at an address is not the known one,
     * and that address; see plainwrite_notice(). */
    char *held, *held_at;
    char *pin_error; /* text of the last P2P_EPIN error; or NULL */
    int shown_percent;
};

/* Whether `fd` is a terminal, and there is no --plain, -c or --json. Text for
 * it is then wrapped and styled (prose.h). */
bool plainwrite_is_prose(const struct plainwrite *w, int fd);

/* Write the contents of `b` to `fd`, and close `b`. */
void plainwrite_buf(struct plainwrite *w, int fd, struct buf *b);
/* Erase the progress lines, write `text` to `fd`, and free `text`. */
void plainwrite_text(struct plainwrite *w, int fd, char *text);
/* Show an EVENT_PROGRESS on standard error. */
void plainwrite_progress(struct plainwrite *w, const struct event *e);
void plainwrite_clear(struct plainwrite *w); /* erases the progress lines */

/* Print a notice on standard error. With `may_hold`, a warning that the tracker
 * is not the known one is deferred, since the command may fail with an error
 * that says the same. */
void plainwrite_notice(struct plainwrite *w, const struct event *e,
                       bool may_hold);
/* Print the deferred warning, unless a P2P_EPIN error has named its address. */
void plainwrite_release(struct plainwrite *w);

/* Print the text of a failed reply on standard error; if `text` is NULL, the
 * standard text for `code`. */
void plainwrite_error(struct plainwrite *w, int code, const char *text);

void plainwrite_close(struct plainwrite *w);

/* Print a notice that the user must see although nothing is wrong, such as that
 * the DHT is used. */
void plainwrite_disclosure(struct plainwrite *w, const struct event *e);

/* Show what the running command is doing, until the next output erases it. Does
 * nothing unless standard error is a terminal that gets prose. */
void plainwrite_step(struct plainwrite *w, const char *text);

#endif /* P2P_TUI_PLAINWRITE_H */
