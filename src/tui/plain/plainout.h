/* SPDX-License-Identifier: MIT */
/* plainout: answers as text tables or as JSON, for --plain, -c and --json.
 *
 * Every foreign string passes text_safe() on its way out. The fields of the
 * JSON objects are documented in p2ptui-json(5) and never change their meaning.
 */
#ifndef P2P_TUI_PLAINOUT_H
#define P2P_TUI_PLAINOUT_H

#include <stdbool.h>

#include "tui/setting/setting.h"

struct buf;
struct command;
struct event;
struct rows;

/* Append a table with a header line and no frames (nothing for ROWS_NONE). */
void plainout_table(struct buf *out, const struct rows *rows);

/* Only the lines below that table, such as what was left out. */
void plainout_notes(struct buf *out, const struct rows *rows);

/* Since the last answer. */
struct plainout_warnings {
    char *words;    /* fixed ones, one a line; or NULL */
    char *left_out; /* the list that came with one (leftout.h); or NULL */
};
void plainout_take_warning(struct plainout_warnings *w, const struct event *e);
void plainout_clear_warnings(struct plainout_warnings *w);

/* The lines of a notice that is a warning; free(). */
char *plainout_warning(const struct event *e);

/* Append one line: {"command":...,"ok":true,"result":...} or "error".
 * `command` is NULL when it failed before there was one. `warnings` may be
 * NULL. */
void plainout_json(struct buf *out, const char *command,
                   const struct event *reply,
                   const struct plainout_warnings *warnings);

/* The exit status for a result code, as p2ptui(1) lists them. */
int plainout_status(int code);

/* "62 %, 416 of 670 MiB, 8.4 MiB/s, 30 s left, 6 peers" for an
 * EVENT_PROGRESS. */
void plainout_progress(struct buf *out, const struct event *e);

/* An invitation as a QR code, on a terminal black on white; free(). */
char *plainout_code(const char *line, bool is_terminal);

/* Errors say what to do; most do already, behind a semicolon or in whole
 * sentences. */
void plainout_add_hint(struct event *e);

/* As fields of the answer; all of them for SETTING_COUNT. */
void plainout_add_settings(struct event *e, const struct settings *s,
                           enum setting_id only);

/* To the words of struct plainout_warnings, which are NULL at first. */
void plainout_add_warning(char **warnings, const char *word);

/* What people read below the answer to `c`, or ""; free(). `names_place`: also
 * where a download lies, for a person who gets no notice of that. */
char *plainout_remark(const struct command *c, const struct rows *r,
                      bool names_place);

/* Warnings that a new invitation or link does not work everywhere or always;
 * free(). Their words are added to `warnings`. `runs_on`: the engine stays. */
char *plainout_reach(const struct rows *r, bool runs_on, char **warnings);

/* The warning that a share ends with this process; free(). */
char *plainout_unserved(void);

#endif /* P2P_TUI_PLAINOUT_H */
