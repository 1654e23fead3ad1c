/* SPDX-License-Identifier: MIT */
/* selection: the arguments ("words") of --only and --exclude, and the files
 * that they select in any version of an item. No other module reads or writes
 * their stored text. No I/O.
 *
 * A selection is an ordered list of words. Each is a path relative to the
 * item's top directory, or a pattern if it has a wildcard and names no existing
 * path. NULL is the empty selection, and selects every file. A list of changes
 * to a selection has the same type: see selection_merge().
 *
 * A choice is the result for one version: a bit for each file, in the order of
 * the manifest. NULL stands for all files.
 */
#ifndef P2P_ENGINE_SELECTION_H
#define P2P_ENGINE_SELECTION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct buf;
struct choice_sum;
struct err;
struct file_selection;
struct manifest;
struct manifest_file;

/* A word is stored as one line that begins with the character of its kind.
 * SELECT_PATTERN words are stored without it. */
enum selection_kind {
    SELECT_EXCLUDE = '-',
    SELECT_ONLY = '+',      /* if there are any, all else is excluded */
    SELECT_EXCEPTION = '=', /* a file that is selected despite those two */
    /* Only in a list of changes: removes the exception for that file. */
    SELECT_END_EXCEPTION = '!',
    /* "PATH//WORD": an old or new path of what the ONLY word WORD named, after
     * a rename in the item. PATH is selected too, for as long as that word
     * stays. */
    SELECT_RENAMED = '>',
    /* A pattern of `get --only`. It adds new files to a partial copy, and is
     * never in one selection with the other kinds. */
    SELECT_PATTERN = '\n',
};

/* ---- Building. A NULL `*s` is allocated with its first word. ---- */

/* Appends each line of `typed` as a word of this kind. `typed` may be NULL. */
void selection_add(struct file_selection **s, enum selection_kind kind,
                   const char *typed);
void selection_append(struct file_selection **s,
                      const struct file_selection *more);
struct file_selection *selection_copy(const struct file_selection *s);
void selection_clear(struct file_selection **s); /* frees it, and sets NULL */

/* Returns a new selection: `s` with `changes` applied and without duplicates,
 * or NULL if that excludes nothing. An empty word removes all earlier words of
 * its kind. */
struct file_selection *selection_merge(const struct file_selection *s,
                                       const struct file_selection *changes);

/* Like selection_merge(), for a copy that is updated from version `old` to `m`.
 * If `m` lacks the path of an ONLY word, the directories to which its files
 * have moved are added as RENAMED words. */
struct file_selection *selection_update(const struct file_selection *s,
                                        const struct file_selection *changes,
                                        const struct manifest *old,
                                        const struct manifest *m);

/* Returns the first ONLY word that named files in an earlier version but names
 * none in `m`, even through a rename; or NULL. It is borrowed from `s`. */
const char *selection_lost_word(const struct file_selection *s,
                                const struct manifest *m);

/* Rewrites the END_EXCEPTION words of `*changes` to the exact spelling that
 * those paths have in `m`. */
void selection_respell(struct file_selection **changes,
                       const struct manifest *m);

/* Adds words to `*changes` that let the lines of `get --only` pass `filter`.
 * The exact path of an excluded file becomes an exception. A pattern or
 * directory only extends the filter's ONLY words, if it has any, and so does
 * not override an exclusion. */
void selection_admit(struct file_selection **changes, const struct manifest *m,
                     const struct file_selection *filter, const char *only);

/* Adds the lines of `only` that are patterns, which choose files in later
 * versions too. If there are patterns, the directories that `only` names are
 * added as well. */
void selection_add_patterns(struct file_selection **patterns,
                            const struct manifest *m, const char *only);
/* Adds the patterns of `old` that `*patterns` lacks. */
void selection_inherit_patterns(struct file_selection **patterns,
                                const struct file_selection *old);

/* The pattern of a copy that lacks only what its filter excludes. */
#define SELECT_EVERYTHING "*"

/* ---- Reading ---- */

/* Whether `s` has this word, or with NULL any word of that kind. */
bool selection_has(const struct file_selection *s, enum selection_kind kind,
                   const char *word);
bool selection_equal(const struct file_selection *a,
                     const struct file_selection *b);

/* Returns the words of one kind, one per line, or NULL if there are none;
 * free(). */
char *selection_words(const struct file_selection *s, enum selection_kind kind);

/* ---- The stored text ---- */

/* Parses the text that selection_pack() wrote. Accepts any text, and NULL.
 * Stored SELECT_PATTERN words must be read with selection_add() instead. */
struct file_selection *selection_parse(const char *stored);
void selection_pack(struct buf *out, const struct file_selection *s);

/* ---- From words to files. Results are for bitfield_free(). ---- */

/* Returns a bit for each file of `m` that `s` selects. An item that is a single
 * file is matched by its name and by its served path. */
struct bitfield *selection_files(const struct file_selection *s,
                                 const struct manifest *m);

/* Return the files that `s` does not select, their totals, and the excluded
 * symbolic links and empty directories (extras). */
struct bitfield *selection_excluded(const struct file_selection *s,
                                    const struct manifest *m);
struct choice_sum selection_sum_excluded(const struct file_selection *s,
                                         const struct manifest *m);
struct bitfield *selection_excluded_extras(const struct file_selection *s,
                                           const struct manifest *m);

/* Sets `*out` to the files that the lines of `get --only` name, or to all files
 * if `only` is NULL. Returns 0, or an error as from choice_resolve() if a line
 * matches no file or is ambiguous. */
int selection_choose(const struct manifest *m, const char *only,
                     struct bitfield **out, struct err *e);

/* A selection compiled for the names of `m`, to test single paths. */
struct selection_matcher {
    struct ignore *exclude, *only, *exception, *patterns;
};
struct selection_matcher selection_matcher_open(const struct file_selection *s,
                                                const struct manifest *m);
void selection_matcher_close(struct selection_matcher *f);
/* Whether the selection excludes `path`. `other` is a second path of the same
 * entry, or NULL. */
bool selection_matcher_excludes(const struct selection_matcher *f,
                                const char *path, const char *other,
                                bool is_directory);

/* ---- Choices ---- */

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

#endif /* P2P_ENGINE_SELECTION_H */
