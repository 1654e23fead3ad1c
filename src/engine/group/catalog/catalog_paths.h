/* SPDX-License-Identifier: MIT */
/* catalog_paths: the items whose names may stand for a served path. Several
 * paths lead to one name, so each result is a candidate, which only its
 * manifest can confirm. Items with unchecked signatures are included. No I/O.
 */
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

/* Returns the candidates for the file `path`, in any case and normalization. A
 * path without a slash has one only if another path has taken its name. */
struct catalog_candidates catalog_paths_files(const struct catalog *k,
                                              const char *path);
bool catalog_paths_has_file(const struct catalog *k, const char *path);

/* Whether the item `name` may lie below the directory `prefix`
 * (util/name_fold.h), also if its name was escaped, numbered or shortened. */
bool catalog_paths_may_be_below(const char *name, const char *prefix);

/* Returns the next such item, from `*cursor` = 0 on; NULL after the last. */
const struct catalog_file *catalog_paths_next_below(const struct catalog *k,
                                                    const char *prefix,
                                                    size_t *cursor);

/* Whether typed `words` end with the separator, as a prefix does. */
bool catalog_paths_is_prefix(const char *words);

/* Returns the prefix of the directory that `words` may mean, as a path or as a
 * prefix; free(). NULL if no item can lie there. */
char *catalog_paths_directory(const struct catalog *k, const char *words);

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
