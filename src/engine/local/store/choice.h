/* SPDX-License-Identifier: MIT */
/* choice: some of the files of a folder, a bit for each in the order of the
 * manifest; NULL stands for all. No piece belongs to two files. selection.h
 * has the words that choose files. No I/O.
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

/* Patterns are those of wire/ignore.h, one a line, without its ! and #. */
bool choice_has_wildcard(const char *text);          /* NULL has none */
struct ignore *choice_compile(const char *patterns); /* ignore_free() */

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

bool choice_has(const struct bitfield *chosen, size_t file);
struct bitfield *choice_copy(const struct bitfield *chosen);
void choice_add(struct bitfield *to, const struct bitfield *more);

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

struct choice_sum choice_sum_all(const struct manifest *m,
                                 const struct bitfield *chosen,
                                 const struct bitfield *have, bool is_complete);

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

#endif /* P2P_ENGINE_CHOICE_H */
