/* SPDX-License-Identifier: MIT */
/* dirtree: the directories of a list's served paths (path_tree.h), with the
 * totals of each. A change to one item costs as much as its depth, so that a
 * list of 200,000 can follow a download. No I/O.
 *
 * Each directory is a node, and has a row for the list. Items are identified by
 * their slot.
 */
#ifndef P2P_TUI_DIRTREE_H
#define P2P_TUI_DIRTREE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "msgq/rows.h"

struct dirtree;

/* What one item adds to the totals. */
struct dirtree_item {
    uint64_t size, have, rate_down, rate_up;
    uint32_t files, files_here;
    enum transfer_state state;
    bool is_new, is_available;
};

struct dirtree_totals {
    uint64_t size, have, rate_down, rate_up;
    uint32_t items, files, files_here, files_new, available;
    uint32_t states[TRANSFER_OLDER + 1]; /* items in each */
};

/* A directory in the form of a folder's rows. */
struct dirtree_row {
    size_t number;                 /* from 1; unique among the present rows */
    struct row_file file;          /* its name is "raw/2026" */
    struct row_transfer *transfer; /* NULL unless data is moving */
};

struct dirtree_node {
    struct dirtree_node *parent; /* NULL at the top */
    struct dirtree_row *row;     /* NULL until it is settled */
    struct dirtree_totals totals;
    int64_t time;    /* of the newest item that it has had */
    char *publisher; /* NULL if it has had several */
    bool is_changed;
    size_t length; /* of `prefix` */
    char *prefix;  /* "raw/2026/" */
    char group[];
};

/* Where an item is listed, and who published it when. Borrowed. */
struct dirtree_name {
    const char *group, *path, *publisher;
    int64_t time;
};

struct dirtree_listener {
    /* The row of that number has changed, or is gone if `node` is NULL. */
    void (*on_row)(void *arg, size_t number, const struct dirtree_node *node);
    /* The item has been put, and lies in `within`. */
    void (*on_item)(void *arg, size_t slot, const struct dirtree_node *within);
    void *arg;
};

struct dirtree *dirtree_new(void);
void dirtree_free(struct dirtree *t); /* NULL is allowed */

/* Replace or remove the item in `slot`. Nodes and rows are out of date until
 * the next dirtree_settle(). */
void dirtree_put(struct dirtree *t, size_t slot,
                 const struct dirtree_name *name,
                 const struct dirtree_item *item);
void dirtree_remove(struct dirtree *t, size_t slot);

/* Make the next dirtree_settle() report every row. */
void dirtree_touch_rows(struct dirtree *t);

/* Update the rows, report the changes, and free the nodes without items. */
void dirtree_settle(struct dirtree *t, const struct dirtree_listener *l);

/* Returns the node of a prefix, or NULL. */
const struct dirtree_node *dirtree_node(struct dirtree *t, const char *group,
                                        const char *prefix);

/* Returns the directory that lists `path`, or NULL for the top. */
const struct dirtree_node *dirtree_find(struct dirtree *t, const char *group,
                                        const char *path);

/* Whether `node` is `above`, or lies below it. False if either is NULL. */
bool dirtree_is_within(const struct dirtree_node *node,
                       const struct dirtree_node *above);

#endif /* P2P_TUI_DIRTREE_H */
