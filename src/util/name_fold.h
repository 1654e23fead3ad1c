/* SPDX-License-Identifier: MIT */
/* name_fold: shows a group's flat list of items as a tree.
 *
 * A served file "raw/2026/a.h5" is listed as "raw--2026--a.h5". Names are
 * folded at "--" where several items share the text before it. A directory is
 * identified by that text with its separator, its prefix: "raw--2026--". The
 * prefix of the top is "".
 *
 * The tree is for display. A name may contain "--" by itself, so only an item's
 * manifest tells its real path. Every `char *` result is for free().
 */
#ifndef P2P_UTIL_NAME_FOLD_H
#define P2P_UTIL_NAME_FOLD_H

#include <stdbool.h>
#include <stddef.h>

#define NAME_FOLD_SEPARATOR "--"

enum { NAME_FOLD_LEAST = 2 /* items that must share a prefix to be folded */ };

/* Returns `path` with the separator in place of each slash. */
char *name_fold_flat(const char *path);

/* Returns a name or a prefix with a slash wherever it can be folded. Escapes
 * stay as they are. */
char *name_fold_unfold(const char *name);

/* Whether `name` begins with `prefix`, and is longer. */
bool name_fold_is_below(const char *name, const char *prefix);

/* For a name below a prefix of `from` bytes: returns the length of the prefix
 * of the subdirectory that it belongs to, or 0 if it can be in none. */
size_t name_fold_cut(const char *name, size_t from);

/* Returns the length of the prefix of the directory above `prefix`. */
size_t name_fold_parent(const char *prefix);

/* Returns a directory's path for display, such as "raw/2026". */
char *name_fold_path(const char *prefix);

/* Returns the name to display for an entry of the directory whose prefix has
 * `from` bytes. `name` is one of its members, and `end` is the entry's. */
char *name_fold_label(const char *name, size_t from, size_t end);

/* An item or a subdirectory. */
struct name_fold_entry {
    const size_t *members; /* indexes of the names at or below it */
    size_t count;
    size_t end; /* the length of a subdirectory's prefix; 0 for an item */
};

/* The entries of one directory, in the order of their first members. */
struct name_fold {
    struct name_fold_entry *entries;
    size_t count;
    size_t *members;
};

/* List the directory `prefix`. Names that are not below it are ignored. */
void name_fold_make(struct name_fold *out, const char *const *names,
                    size_t count, const char *prefix);
void name_fold_close(struct name_fold *f);

#endif /* P2P_UTIL_NAME_FOLD_H */
