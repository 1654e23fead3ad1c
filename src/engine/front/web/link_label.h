/* SPDX-License-Identifier: MIT */
/* link_label: an item's label is its path in the pages, URLs and ZIP of a
 * group's link. That is its served path or its name, with the publisher added
 * where two would collide: "raw/zero (alice).txt". No I/O. */
#ifndef P2P_ENGINE_LINK_LABEL_H
#define P2P_ENGINE_LINK_LABEL_H

#include <stdbool.h>

struct catalog;
struct catalog_file;

/* The items of `catalog` that a link covers. */
struct link_items {
    const struct catalog *catalog;
    bool (*covers)(const void *arg, const struct catalog_file *f);
    const void *arg;
};

/* Returns the label of `f`; free(). */
char *link_label(const struct link_items *items, const struct catalog_file *f);

/* A fast test: false if the label of `f` cannot begin with `text`. */
bool link_label_may_begin_with(const struct catalog_file *f, const char *text);

/* Returns the item that `path` names, as a label or as a flat name; or NULL. */
const struct catalog_file *link_label_find(const struct link_items *items,
                                           const char *path);

/* The same for a name without a slash. It is faster if there is no such item.
 */
const struct catalog_file *link_label_find_flat(const struct link_items *items,
                                                const char *name);

#endif /* P2P_ENGINE_LINK_LABEL_H */
