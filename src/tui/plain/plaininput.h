/* SPDX-License-Identifier: MIT */
/* plaininput: standard input, cut into lines. */
#ifndef P2P_TUI_PLAININPUT_H
#define P2P_TUI_PLAININPUT_H

#include <stdbool.h>

#include "util/buf.h"
#include "util/textfile.h"

struct err;

struct plaininput {
    struct buf in; /* not yet cut into lines */
    struct textfile_decoder decoder;
    bool has_ended;
    bool skips_line; /* the rest of a line that was too long */
    bool holds_zero; /* the line goes on behind a zero byte */
};

/* Read once. Call it when the buffer holds no whole line. */
void plaininput_read(struct plaininput *p);

/* The next whole line of the input, or the rest of it at its end; free(). */
char *plaininput_take_line(struct plaininput *p);

/* P2P_EUSAGE if the line that was taken last must not be run. */
int plaininput_check_line(struct plaininput *p, struct err *e);

/* Of a line that was not understood: its first word, or NULL if that is a
 * secret; free(). */
char *plaininput_command_name(const char *line);

/* Before anything is set up, or with the group in use (or NULL); free(). */
char *plaininput_prompt(bool is_new, const char *group);

#endif /* P2P_TUI_PLAININPUT_H */
