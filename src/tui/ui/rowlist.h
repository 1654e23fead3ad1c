/* SPDX-License-Identifier: MIT */
/* rowlist: a sorted and filtered view of a long table, with the user's marks
 * and the totals. An update re-evaluates only the rows that have changed,
 * unless the order or the filter is new. No I/O. */
#ifndef P2P_TUI_ROWLIST_H
#define P2P_TUI_ROWLIST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The table: an array in which each row keeps its index (its slot). */
struct rowlist_source {
    const void *rows;
    /* The number of slots, and the size of one row in bytes. */
    size_t count, size;
    const uint64_t *stamps; /* per slot: `clock` at its last change */
    uint64_t clock;         /* change counter; 0 before the first */
};

struct rowlist_sum {
    uint64_t files, bytes;
    uint32_t folders;     /* rows that are folders, */
    uint32_t directories; /* and those of them that stand for other rows */
};

/* What the list remembers about the row in one slot. */
struct rowlist_slot {
    struct rowlist_sum weight;
    bool is_shown; /* the row is in the list, unless the filter hides it */
    /* Whether the row passes the filter, and whether the user has marked it. */
    bool matches, is_marked;
    bool is_outside; /* it belongs to another level of a tree */
    bool is_folded;  /* a listed row stands for it; its mark still counts */
    bool is_fresh;   /* the last update found the row changed */
};

struct rowlist_rules {
    /* Evaluate a changed row: fill in all of the zeroed `slot` but
     * `is_fresh`. */
    void (*judge)(const void *arg, const void *row, struct rowlist_slot *slot);
    /* Set `matches`, `is_outside` and `is_folded`, which are false. */
    void (*sift)(const void *arg, const void *row, struct rowlist_slot *slot);
    /* Must be a total order. */
    int (*compare)(const void *arg, const void *a, const void *b);
    const void *arg;
    /* Set these if the order or the filter has changed since the last
     * update. */
    bool has_new_order, has_new_filter;
};

/* All zero at first. */
struct rowlist {
    struct rowlist_source source; /* as of the last update */
    /* The capacity of each array below. */
    size_t room;
    struct rowlist_slot *slots;
    uint32_t *order; /* the slots with `is_shown`, sorted */
    size_t order_count;
    size_t level_count; /* those of them that are not outside */
    const void **rows;  /* the shown rows that pass the filter, unless folded */
    size_t count;
    const void **marked; /* the marked rows that pass the filter */
    size_t marked_count;
    /* The totals of the level, `rows` and `marked`. */
    struct rowlist_sum shown_sum, sum, marked_sum;
};

void rowlist_close(struct rowlist *l);

/* The first slot from `slot` on that has changed after the clock value `since`,
 * or s->count if there is none. */
size_t rowlist_changed(const struct rowlist_source *s, uint64_t since,
                       size_t slot);

/* Bring `l` up to date with `source`. `*row` is the cursor, an index into
 * `l->rows`. It is moved to stay on the same row, unless that row has changed
 * or is no longer listed. */
void rowlist_update(struct rowlist *l, const struct rowlist_source *source,
                    const struct rowlist_rules *rules, int *row);

/* The slot of `row`, an element of `l->rows`. After changing `is_marked` there,
 * call rowlist_collect(). */
struct rowlist_slot *rowlist_slot(const struct rowlist *l, const void *row);
/* Rebuild `rows`, `marked` and the totals from the slots. */
void rowlist_collect(struct rowlist *l);
void rowlist_unmark(struct rowlist *l);

#endif /* P2P_TUI_ROWLIST_H */
