/* SPDX-License-Identifier: MIT */
/* rowlist: the order, filter, marks and totals of a long list, kept up to date
 * by reading only the rows that have changed. Pure.
 */
#ifndef P2P_TUI_ROWLIST_H
#define P2P_TUI_ROWLIST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* An array of rows that keep their slots. */
struct rowlist_source {
    const void *rows;
    size_t count, size;
    const uint64_t *stamps; /* for each: the clock at its last change */
    uint64_t clock;         /* above 0 after the first change */
};

struct rowlist_sum {
    uint64_t files, bytes;
    uint32_t folders; /* rows that are one */
};

struct rowlist_slot {
    struct rowlist_sum weight;
    bool is_shown; /* apart from the filter */
    bool matches, is_marked;
    bool is_fresh; /* it changed before the last update */
};

struct rowlist_rules {
    /* Fill in all but `is_fresh`; the slot is zeroed. */
    void (*judge)(const void *arg, const void *row, struct rowlist_slot *slot);
    bool (*matches)(const void *arg, const void *row);
    int (*compare)(const void *arg, const void *a, const void *b); /* total */
    const void *arg;
    bool has_new_order, has_new_filter;
};

/* Zeroed at first. */
struct rowlist {
    struct rowlist_source source; /* at the last update */
    size_t room;
    struct rowlist_slot *slots;
    uint32_t *order; /* the slots that are shown */
    size_t order_count;
    const void **rows; /* those of them that match, */
    size_t count;
    const void **marked; /* and those of these that are marked */
    size_t marked_count;
    struct rowlist_sum shown_sum, sum, marked_sum;
};

void rowlist_close(struct rowlist *l);

/* The next slot from `slot` on that has changed since that clock; the count of
 * slots after the last. */
size_t rowlist_changed(const struct rowlist_source *s, uint64_t since,
                       size_t slot);

/* `*row`, an index into `rows`, follows its slot while that is listed. */
void rowlist_update(struct rowlist *l, const struct rowlist_source *source,
                    const struct rowlist_rules *rules, int *row);

/* Of one of `rows`. After a change of marks, call rowlist_collect(). */
struct rowlist_slot *rowlist_slot(const struct rowlist *l, const void *row);
void rowlist_collect(struct rowlist *l);
void rowlist_unmark(struct rowlist *l);

#endif /* P2P_TUI_ROWLIST_H */
