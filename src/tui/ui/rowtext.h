/* SPDX-License-Identifier: MIT */
/* rowtext: the fields of rows (msgq/rows.c) in words, by their units; and the
 * lines that dialogs make of groups, peers and fields.
 */
#ifndef P2P_TUI_ROWTEXT_H
#define P2P_TUI_ROWTEXT_H

#include <stdbool.h>
#include <stddef.h>

#include "tui/terminal/theme.h"
#include "tui/ui/wording.h"

struct model;
struct rowfield;

enum { ROWTEXT_VALUE = 20 /* column where the value of a field begins */ };

/* For a narrow column: "8.4M", "yesterday" (seen from `now`). The result is
 * `out`, a constant, or the row's own text, which is not safe yet. */
const char *rowtext_brief(const struct rowfield *f, const void *row,
                          int64_t now, char out[WORDING_MAX]);

/* For a text table: "8.4 MiB/s", "2026-11-18 13:20". Safe; free(). */
char *rowtext_full(const struct rowfield *f, const void *row);

/* The same for a named value. */
char *rowtext_value(const struct row_field *f);

/* The label of a named value, or its key if it has none. */
const char *rowtext_label(const struct row_field *f);

/* The titles of the columns, or NULL where they say themselves; free(). */
char *rowtext_header(const struct rows *r);

/* Row `i` as one line; free(). */
char *rowtext_line(const struct rows *r, size_t i);

/* Why a file does not simply expire from the trash, translated. */
const char *rowtext_retention(const struct row_trash *file);

/* What I am in a group, translated. */
const char *rowtext_role(int role);

/* The same of a group, or how many ask to join, which is more urgent. */
enum theme_role rowtext_relation(const struct model *m,
                                 const struct row_group *g, bool chosen,
                                 char *out, size_t size);

/* The end of a path says the most: it is cut in front. For free(). */
char *rowtext_path(const char *path, int width);

/* Lines (or NULL) as a list with commas; free(). */
char *rowtext_patterns(const char *lines);

#endif /* P2P_TUI_ROWTEXT_H */
