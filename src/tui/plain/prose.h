/* SPDX-License-Identifier: MIT */
/* prose: sentences for a person at a terminal, wrapped at words and styled.
 * On any other file they are written unwrapped and without styles.
 *
 * No line is broken inside a word, a path, a 'quoted' or styled name, or a
 * command. A command after four blanks is to be copied: its line stays whole.
 * Two blanks inside a line begin a column, below which the line continues.
 */
#ifndef P2P_TUI_PROSE_H
#define P2P_TUI_PROSE_H

#include <stdbool.h>

#include "tui/terminal/glyph.h"

struct options;

/* Styles in safe text; each lasts until PROSE_END. */
#define PROSE_BOLD "\001"
#define PROSE_COMMAND "\002"
#define PROSE_GOOD "\003"
#define PROSE_WARNING "\004"
#define PROSE_ERROR "\005"
#define PROSE_FAINT "\006"
#define PROSE_END "\007"

/* Once, before the first sentence. With -c and --json no file is a terminal. */
void prose_setup(const struct options *o);

/* The usable width of the terminal at `fd`; 0 if it is none. */
int prose_columns(int fd);

/* `style` if `fd` shows styles, else "". */
const char *prose_style(int fd, const char *style);

/* `safe` with that style up to its first ": "; free(). */
char *prose_lead(int fd, const char *style, const char *safe);

/* Make "a, b and c" in `list`, which is NULL at first; free(). */
void prose_add_to_list(char **list, const char *item, bool is_last);

bool prose_is_dumb(void); /* the terminal knows no control sequences */
enum glyph_tier prose_tier(void);

/* As dprintf(). The format may have newlines and the marks *bold*, `command`,
 * {good} and <warning>. The arguments are made safe, and are never marks. */
void prose_print(int fd, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The same as safe text with styles, not wrapped yet; free(). */
char *prose_format(const char *format, ...)
    __attribute__((format(printf, 1, 2)));

/* Such text as it is to be written to `fd`; free(). */
char *prose_render(int fd, const char *safe);

/* The same for a width (0: any), with or without control sequences. */
char *prose_wrap(const char *safe, int columns, bool has_styles);

#endif /* P2P_TUI_PROSE_H */
