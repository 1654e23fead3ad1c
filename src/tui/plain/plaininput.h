/* SPDX-License-Identifier: MIT */
/* plaininput: buffers standard input and splits it into lines, for --plain and
 * for the guide's questions. */
#ifndef P2P_TUI_PLAININPUT_H
#define P2P_TUI_PLAININPUT_H

#include <stdbool.h>

#include "util/buf.h"

struct err;

struct plaininput {
    struct buf in;   /* not yet cut into lines */
    int lines;       /* taken so far */
    bool follows_cr; /* an LF that comes next ends no further line */
    bool has_ended;
    bool skips_line; /* discarding a line that was too long */
    bool holds_zero; /* the last line taken contained a zero byte */
};

/* Do one read() of standard input, which may block. Call it when the buffer
 * holds no whole line. */
void plaininput_read(struct plaininput *p);

/* Remove and return the next line, without its newline; at the end of input,
 * also an unterminated one. Returns NULL if there is none. The caller frees the
 * line, which may hold a password. */
char *plaininput_take_line(struct plaininput *p);

/* Returns P2P_EUSAGE if `line`, the one taken last, must not be run, because it
 * was too long or is not text; else 0. */
int plaininput_check_line(struct plaininput *p, const char *line,
                          struct err *e);

/* The first word of a line that could not be parsed, made safe to print; NULL
 * if the word is an invitation, which is secret. The caller frees it. */
char *plaininput_command_name(const char *line);

/* The prompt: how to begin if `is_new` (nothing is set up yet), else one that
 * shows `group`, the group in use or NULL. The caller frees it. */
char *plaininput_prompt(bool is_new, const char *group);

#endif /* P2P_TUI_PLAININPUT_H */
