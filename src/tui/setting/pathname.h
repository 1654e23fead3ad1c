/* SPDX-License-Identifier: MIT */
/* pathname: what people type as a path, and its completion. */
#ifndef P2P_TUI_PATHNAME_H
#define P2P_TUI_PATHNAME_H

#include <stdbool.h>
#include <stddef.h>

/* `text` as spelling_path() reads it, made absolute; free(). */
char *pathname_absolute(const char *text);

/* The same for a word of the shell: no quotes, no "~", no variables. */
char *pathname_literal(const char *path);

/* What others see of a path: its last part. NULL gives NULL. */
const char *pathname_base(const char *path);

enum { PATHNAME_LIST = 64 /* proposals kept; a screen shows fewer */ };

struct pathname_list {
    char *names[PATHNAME_LIST]; /* sorted, "/" behind directories */
    size_t count;               /* of these */
    size_t matches;             /* of all entries that fit */
    char *common; /* the longest text that all of them begin with, from the
                     start of what was typed; NULL when nothing matches */
};

/* What may follow `text`, the beginning of a path. */
void pathname_complete(const char *text, struct pathname_list *out);
void pathname_list_close(struct pathname_list *l);

/* Keep what `common` and `name` begin with alike. */
void pathname_keep_common(char *common, const char *name);

/* `word` as it is typed on the command line: in quotes when it needs them;
 * free(). */
char *pathname_quote(const char *word);

#endif /* P2P_TUI_PATHNAME_H */
