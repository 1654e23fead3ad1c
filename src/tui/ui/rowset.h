/* SPDX-License-Identifier: MIT */
/* rowset: lookup indexes and change stamps for a table of files or transfers.
 * The stamps let rowlist.h find the rows that have changed. No I/O.
 *
 * A row keeps its slot (its index in the table) until it is removed. A free
 * slot is a zeroed row, and is reused.
 */
#ifndef P2P_TUI_ROWSET_H
#define P2P_TUI_ROWSET_H

#include <stddef.h>

#include "msgq/rows.h"
#include "tui/ui/rowlist.h"

struct rowset;

/* The field by which rows are looked up. */
enum rowset_map {
    ROWSET_KEY, /* rows_key() */
    ROWSET_NAME,
    ROWSET_PATH, /* transfers only */
    ROWSET_MAPS
};

struct rowset *rowset_new(void);
void rowset_free(struct rowset *s);

/* Switch to the table `rows`, which is borrowed and may be NULL. All its rows
 * count as changed. */
void rowset_reset(struct rowset *s, struct rows *rows);

/* Iterate over the rows whose field `by` equals `text`, in `group` or, if that
 * is NULL, in any group. `after` is NULL at first, and then the previous
 * result. Returns NULL after the last row, or if `text` is NULL. */
const void *rowset_find(struct rowset *s, enum rowset_map by, const char *text,
                        const char *group, const void *after);

/* Move row `n` of `from`, which must have a key, into the table, replacing any
 * row with that key. The row in `from` is zeroed. The table may be reallocated,
 * which invalidates pointers to its rows. */
void rowset_put(struct rowset *s, struct rows *from, size_t n);
void rowset_remove(struct rowset *s, const char *key);

/* Mark the rows whose field `by` equals `text` as changed. */
void rowset_touch(struct rowset *s, enum rowset_map by, const char *text);

size_t rowset_count(const struct rowset *s); /* without the free slots */
size_t rowset_slot(const struct rowset *s, const void *row);

/* The table as input for rowlist_update(). Valid until the next change. */
struct rowlist_source rowset_source(const struct rowset *s);

#endif /* P2P_TUI_ROWSET_H */
