/* SPDX-License-Identifier: MIT */
/* catalog_paths: finds served files and directories in a catalog. No I/O.
 *
 * A tracker of 0.10 lists no paths, so items are also found by the flat names
 * that a path leads to. Each is then only a candidate, which its manifest must
 * confirm. Items with unchecked signatures are included. */
#ifndef P2P_ENGINE_CATALOG_PATHS_H
#define P2P_ENGINE_CATALOG_PATHS_H

#include <stdbool.h>
#include <stddef.h>

struct catalog;
struct catalog_file;

struct catalog_candidates {
    const struct catalog_file **files; /* free() the array */
    size_t count;
};

/* Returns the name under which `serve` lists `path`, or with `is_second` the
 * one that it takes if another path has the first; free(). */
char *catalog_paths_name(const char *path, bool is_second);

/* Whether an item of this name can have a served path. */
bool catalog_paths_may_be_served(const char *name);

/* Returns the candidates for the file `path`, in any case and normalization. A
 * path without a slash has one only if another path has taken its name. */
struct catalog_candidates catalog_paths_files(const struct catalog *k,
                                              const char *path);
bool catalog_paths_has_file(const struct catalog *k, const char *path);

/* Returns the flat prefix of the directory `path`, such as "raw--2026--", which
 * the names of its files begin with; free(). */
char *catalog_paths_prefix(const char *path);

/* Whether the item `name` may lie below the directory with that prefix, also if
 * its name was escaped, numbered or shortened. */
bool catalog_paths_may_be_below(const char *name, const char *prefix);

/* Returns the next such item that is listed without a path, from `*cursor` = 0
 * on; NULL after the last. */
const struct catalog_file *catalog_paths_next_below(const struct catalog *k,
                                                    const char *prefix,
                                                    size_t *cursor);

/* Whether typed `words` end with the separator, as a prefix does. */
bool catalog_paths_is_prefix(const char *words);

/* Returns the listed path of the directory that `words` name, as a path or as a
 * prefix; free(). NULL if no item is listed in it. */
char *catalog_paths_directory(const struct catalog *k, const char *words);

/* Returns the prefix that `words` lead to, if catalog_paths_next_below() finds
 * an item for it; else NULL. free() it. */
char *catalog_paths_find_prefix(const struct catalog *k, const char *words);

/* Returns the directory of the listed `path` that `words` name in any Unicode
 * normalization or encoding; free(). NULL if there is none. */
char *catalog_paths_directory_in(const char *path, const char *words);

/* Whether `words` may be a served file or directory. */
bool catalog_paths_has(const struct catalog *k, const char *words);

/* Whether `words` may be a directory, and were typed with a last slash.
 * `as_typed` ends as the user typed them; it may be NULL. */
bool catalog_paths_is_typed_directory(const struct catalog *k,
                                      const char *words, const char *as_typed);

/* Whether `words` may be a directory that counts before any item they match:
 * "Raw" before an item "raw", and "raw/" before a single file "raw". */
bool catalog_paths_prefers_directory(const struct catalog *k, const char *words,
                                     const char *as_typed);

#endif /* P2P_ENGINE_CATALOG_PATHS_H */
