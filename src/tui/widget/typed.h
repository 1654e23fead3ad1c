/* SPDX-License-Identifier: MIT */
/* typed: the lines typed before, oldest first. Lines with secrets must not
 * be added. */
#ifndef P2P_TUI_TYPED_H
#define P2P_TUI_TYPED_H

#include <stddef.h>

enum { TYPED_LINES = 500 /* kept; about one screenful a day for a month */ };

struct typed_history {
    char *lines[TYPED_LINES]; /* owned */
    size_t count;
    size_t at; /* the line shown now; count: the new line */
};

void typed_close(struct typed_history *h);

/* Add a line, unless it is empty or the same as the newest, and leave
 * history. */
void typed_add(struct typed_history *h, const char *line);

/* One line older or newer; NULL at the ends ("newer" of the newest line gives
 * ""). */
const char *typed_older(struct typed_history *h);
const char *typed_newer(struct typed_history *h);

/* One line a line of the file. A file that cannot be read is no history. */
void typed_load(struct typed_history *h, const char *path);
int typed_save(const struct typed_history *h, const char *path);

#endif /* P2P_TUI_TYPED_H */
