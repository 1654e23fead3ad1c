/* SPDX-License-Identifier: MIT */
/* rowset: maps and change stamps for a table of files or transfers. Pure.
 *
 * A row keeps its slot until it is removed. A free slot is a zeroed row, and is
 * used again.
 */
#ifndef P2P_TUI_ROWSET_H
#define P2P_TUI_ROWSET_H

#include <stddef.h>

#include "msgq/rows.h"
#include "tui/ui/rowlist.h"

struct rowset;

enum rowset_map {
    ROWSET_KEY, /* rows_key() */
    ROWSET_NAME,
    ROWSET_PATH, /* transfers only */
    ROWSET_MAPS
};

struct rowset *rowset_new(void);
void rowset_free(struct rowset *s);

/* Another table, borrowed; NULL: none. All its rows count as changed. */
void rowset_reset(struct rowset *s, struct rows *rows);

/* The next row with this text (NULL: none), in this group (NULL: any); `after`
 * is NULL at first. */
const void *rowset_find(struct rowset *s, enum rowset_map by, const char *text,
                        const char *group, const void *after);

/* Moves the n-th row of `from`, which has a key, into the table, in place of
 * the row with that key. Other rows may get new addresses. */
void rowset_put(struct rowset *s, struct rows *from, size_t n);
void rowset_remove(struct rowset *s, const char *key);

/* Count the rows with this text as changed. */
void rowset_touch(struct rowset *s, enum rowset_map by, const char *text);

size_t rowset_count(const struct rowset *s); /* without the free slots */
size_t rowset_slot(const struct rowset *s, const void *row);

/* Valid until the next change. */
struct rowlist_source rowset_source(const struct rowset *s);

#endif /* P2P_TUI_ROWSET_H */
