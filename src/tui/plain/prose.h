/* SPDX-License-Identifier: MIT */
/* prose: sentences for a person at a terminal, wrapped at words and styled. To
 * any other file they are written unwrapped and without styles.
 *
 * "Safe text" has passed text_safe(), and may also contain newlines and the
 * style bytes below.
 *
 * No line is broken inside a word, a path, a 'quoted' or styled name, or a
 * command. A command indented by four spaces is meant to be copied, so its line
 * is never wrapped. Two spaces inside a line begin a column, to which the
 * wrapped rest of the line is indented.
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

/* Call it once, before any output. With -c or --json, no file counts as a
 * terminal. */
void prose_setup(const struct options *o);

/* The usable width of the terminal at `fd`; 0 if `fd` is not a terminal. */
int prose_columns(int fd);

/* `style` if `fd` shows styles, else "". */
const char *prose_style(int fd, const char *style);

/* A copy of `safe` whose beginning, such as "warning:", has `style` if `fd`
 * shows styles. The beginning ends at the first ": ". The caller frees the
 * copy. */
char *prose_lead(int fd, const char *style, const char *safe);

/* Append `item` to the string `*list`, building "a, b and c". `*list` is NULL
 * at first; the caller frees it. */
void prose_add_to_list(char **list, const char *item, bool is_last);

bool prose_is_dumb(void); /* the terminal knows no control sequences */
enum glyph_tier prose_tier(void);

/* Like dprintf(), but wrapped and styled. The format may have newlines and the
 * markup *bold*, `command`, {good} and <warning>. The arguments are made safe,
 * and are never read as markup. */
void prose_print(int fd, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Format like prose_print(), but return safe text that is not wrapped yet. The
 * caller frees it. */
char *prose_format(const char *format, ...)
    __attribute__((format(printf, 1, 2)));

/* Wrap safe text and turn its styles into escape sequences, as far as `fd`
 * calls for either. The caller frees the result. */
char *prose_render(int fd, const char *safe);

/* Like prose_render(), for a given width (0: no wrapping). Without
 * `has_styles`, the styles are dropped. */
char *prose_wrap(const char *safe, int columns, bool has_styles);

#endif /* P2P_TUI_PROSE_H */
