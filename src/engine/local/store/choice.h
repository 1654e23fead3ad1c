/* SPDX-License-Identifier: MIT */
/* choice: some of the files of a folder, a bit for each in the order of the
 * manifest; NULL stands for all. No piece belongs to two files. No I/O.
 */
#ifndef P2P_ENGINE_CHOICE_H
#define P2P_ENGINE_CHOICE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct err;
struct manifest;
struct manifest_file;

/* The files that `paths` name, one a line; a folder names all below it, and
 * NULL everything. A line that names nothing and has a wildcard is a pattern,
 * which must match a file. The errors of choice_resolve(). */
int choice_parse(const struct manifest *m, const char *paths,
                 struct bitfield **out, struct err *e);

/* Patterns are those of wire/ignore.h, one a line, without its ! and #. */
bool choice_has_wildcard(const char *text);          /* NULL has none */
struct ignore *choice_compile(const char *patterns); /* ignore_free() */

/* The files that match, or lie in a directory that does; bitfield_free(). */
struct bitfield *choice_match(const struct manifest *m, const char *patterns);

/* Add to `*patterns` (NULL: none yet) those lines of `paths` that choose files
 * in later versions of `m`. If `m` is NULL, all lines do. */
void choice_add_patterns(char **patterns, const struct manifest *m,
                         const char *paths);

/* The path in the manifest that `length` typed bytes mean (util/spelling.h),
 * without a last slash; free(). P2P_ENOENT: none; P2P_EINVAL: several. */
int choice_resolve(const struct manifest *m, const char *typed, size_t length,
                   char **out, struct err *e);

/* The files at or below `length` bytes of `path`, which follow each other: how
 * many there are, and the first. */
size_t choice_find(const struct manifest *m, const char *path, size_t length,
                   size_t *first);

/* Bytes `from` to `to` of a file's path, whole components, for people; free().
 * A true name that is not harmless text keeps its stand-in, which can be typed.
 */
char *choice_shown(const struct manifest_file *f, size_t from, size_t to);

/* The patterns of a choice that only a filter keeps from being all. */
#define CHOICE_EVERYTHING "\n*\n"

bool choice_has(const struct bitfield *chosen, size_t file);
struct bitfield *choice_copy(const struct bitfield *chosen);
void choice_add(struct bitfield *to, const struct bitfield *more);
void choice_remove(struct bitfield *from, const struct bitfield *less);

/* Set or clear the pieces of one file; are all of them set? */
void choice_put_pieces(const struct manifest_file *f, struct bitfield *pieces,
                       bool is_set);
bool choice_is_whole(const struct manifest_file *f,
                     const struct bitfield *pieces);

/* Set the pieces of the chosen files, and clear all others. */
void choice_put_chosen(const struct manifest *m, const struct bitfield *chosen,
                       struct bitfield *pieces);

struct choice_sum {
    uint32_t files, files_here;
    uint32_t pieces, pieces_here;
    uint64_t bytes, bytes_here;
};

/* Add a file, of which `have` (NULL: nothing) is here. An empty one is here
 * when the download `is_complete`. */
void choice_sum_file(struct choice_sum *sum, const struct manifest *m,
                     size_t file, const struct bitfield *have,
                     bool is_complete);

/* The sum of the chosen files, kept up to date by what has changed: a walk over
 * all files for each new piece would be quadratic. It serves one manifest and
 * one choice. */
struct choice_tally;
struct choice_tally *choice_tally_new(void);
void choice_tally_free(struct choice_tally *t); /* NULL is allowed. */

/* `t` may be NULL, then all is counted; the rest as for choice_sum_file(). */
struct choice_sum choice_tally(struct choice_tally *t, const struct manifest *m,
                               const struct bitfield *chosen,
                               const struct bitfield *have, bool is_complete);

/* A filter takes files out of a choice, in every version. It is a list of
 * lines, each a kind and then a pattern, or a path from the item's top. NULL is
 * none. Changes have the same form; a kind alone removes the lines of that
 * kind. */
enum choice_filter_kind {
    FILTER_EXCLUDE = '-',
    FILTER_ONLY = '+',      /* if there are any, all else is excluded */
    FILTER_EXCEPTION = '=', /* a file that neither of them excludes */
};

/* Add to `*changes` (NULL: none yet) the lines of `typed` (or NULL). */
void choice_filter_add(char **changes, enum choice_filter_kind kind,
                       const char *typed);

/* Add to `*changes` what lets the files of `get --only` pass `filter`: a file's
 * exact path beats an exclusion, and a pattern or directory does not. */
void choice_filter_admit(char **changes, const struct manifest *m,
                         const char *filter, const char *only);

/* These two return NULL if no line is left; free(). */
char *choice_filter_merge(const char *filter, const char *changes);
char *choice_filter_lines(const char *filter, enum choice_filter_kind kind);

/* A filter, compiled for the names of `m`. `other` is a second path of the same
 * entry, or NULL. */
struct choice_matcher {
    struct ignore *exclude, *only, *exception;
};
struct choice_matcher choice_matcher_open(const struct manifest *m,
                                          const char *filter);
void choice_matcher_close(struct choice_matcher *f);
bool choice_matcher_excludes(const struct choice_matcher *f, const char *path,
                             const char *other, bool is_directory);

/* A bit for each excluded file, or for each link and empty directory;
 * bitfield_free(). A single file is matched by its name and its served path. */
struct bitfield *choice_excluded(const struct manifest *m, const char *filter);
struct bitfield *choice_excluded_extras(const struct manifest *m,
                                        const char *filter);
struct choice_sum choice_sum_excluded(const struct manifest *m,
                                      const char *filter);

#endif /* P2P_ENGINE_CHOICE_H */
