/* SPDX-License-Identifier: MIT */
/* path_tree: lists one directory of a set of paths, such as those of a group's
 * served files. A directory is identified by its prefix, which is its path with
 * a last slash: "raw/2026/". The prefix of the top is "". */
#ifndef P2P_UTIL_PATH_TREE_H
#define P2P_UTIL_PATH_TREE_H

#include <stdbool.h>
#include <stddef.h>

/* Whether `path` begins with `prefix`, and is longer. */
bool path_tree_is_below(const char *path, const char *prefix);

/* For a path below a prefix of `from` bytes: returns the length of the prefix
 * of the subdirectory that it lies in, or 0 if it lies in none. */
size_t path_tree_cut(const char *path, size_t from);

/* Returns the length of the prefix of the directory above a path or prefix. */
size_t path_tree_parent(const char *path);

/* Returns the name to display for an entry of the directory whose prefix has
 * `from` bytes; free(). `path` is one of its members, and `end` the entry's. */
char *path_tree_label(const char *path, size_t from, size_t end);

/* An item or a subdirectory. */
struct path_tree_entry {
    const size_t *members; /* indexes of the paths at or below it */
    size_t count;
    size_t end; /* the length of a subdirectory's prefix; 0 for an item */
};

/* The entries of one directory, in the order of their first members. */
struct path_tree {
    struct path_tree_entry *entries;
    size_t count;
    size_t *members;
};

/* List the directory `prefix`. Paths that are not below it are ignored. */
void path_tree_make(struct path_tree *out, const char *const *paths,
                    size_t count, const char *prefix);
void path_tree_close(struct path_tree *f);

#endif /* P2P_UTIL_PATH_TREE_H */
