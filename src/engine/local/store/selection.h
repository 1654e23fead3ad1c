/* SPDX-License-Identifier: MIT */
/* selection: the words of --only and --exclude, and the files that they select
 * in any version of an item. No other module reads or writes their stored text.
 * No I/O.
 *
 * A selection is an ordered list of words. Each is a path from the item's top,
 * or a pattern if it has a wildcard and names no path. NULL is the selection
 * without words, and selects every file. A list of changes has the same type:
 * see selection_merge().
 */
#ifndef P2P_ENGINE_SELECTION_H
#define P2P_ENGINE_SELECTION_H

#include <stdbool.h>

#include "engine/local/store/choice.h"

struct buf;
struct file_selection;

/* A kind is stored as the first character of its line, except for the last. */
enum selection_kind {
    SELECT_EXCLUDE = '-',
    SELECT_ONLY = '+',      /* if there are any, all else is excluded */
    SELECT_EXCEPTION = '=', /* a file that neither of them excludes */
    /* Only in changes: ends the exception of that file. */
    SELECT_END_EXCEPTION = '!',
    /* "PATH//WORD": a path that the ONLY word has had in this copy's item. It
     * is selected too, for as long as that word stays. */
    SELECT_RENAMED = '>',
    /* A pattern of `get --only`. It adds new files to a partial copy, and is
     * never in one selection with the other kinds. */
    SELECT_PATTERN = '\n',
};

/* ---- Building. A NULL `*s` is allocated with its first word. ---- */

/* Appends each line of `typed`, which may be NULL. */
void selection_add(struct file_selection **s, enum selection_kind kind,
                   const char *typed);
void selection_append(struct file_selection **s,
                      const struct file_selection *more);
struct file_selection *selection_copy(const struct file_selection *s);
void selection_clear(struct file_selection **s); /* frees it, and sets NULL */

/* Returns `s` with `changes` applied and without duplicates, or NULL if that
 * excludes nothing. An empty word removes all earlier words of its kind. */
struct file_selection *selection_merge(const struct file_selection *s,
                                       const struct file_selection *changes);

/* Like selection_merge(), for a copy that goes from version `old` to `m`. An
 * ONLY path that `m` lacks follows its files to their new directory. */
struct file_selection *selection_update(const struct file_selection *s,
                                        const struct file_selection *changes,
                                        const struct manifest *old,
                                        const struct manifest *m);

/* Returns the first ONLY word that named files in an earlier version and names
 * none in `m`, also not by a rename; or NULL. It is borrowed from `s`. */
const char *selection_lost_word(const struct file_selection *s,
                                const struct manifest *m);

/* Respells the END_EXCEPTION words of `*changes` as `m` spells those paths. */
void selection_respell(struct file_selection **changes,
                       const struct manifest *m);

/* Adds to `*changes` what lets the files of `get --only` pass `filter`: a
 * file's exact path beats an exclusion, and a pattern or directory does not. */
void selection_admit(struct file_selection **changes, const struct manifest *m,
                     const struct file_selection *filter, const char *only);

/* Adds those lines of `only` that select files in later versions of `m`. */
void selection_add_patterns(struct file_selection **patterns,
                            const struct manifest *m, const char *only);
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

/* Returns the words of one kind, one a line, or NULL; free(). */
char *selection_words(const struct file_selection *s, enum selection_kind kind);

/* ---- The stored text ---- */

/* Accepts any text, and NULL. Patterns are read with selection_add(). */
struct file_selection *selection_parse(const char *stored);
void selection_pack(struct buf *out, const struct file_selection *s);

/* ---- From words to files. Results are for bitfield_free(). ---- */

/* Returns a bit for each file of `m` that `s` selects. An item that is a single
 * file is matched by its name and by its served path. */
struct bitfield *selection_files(const struct file_selection *s,
                                 const struct manifest *m);

/* The other files, their sum, and the excluded links and empty directories. */
struct bitfield *selection_excluded(const struct file_selection *s,
                                    const struct manifest *m);
struct choice_sum selection_sum_excluded(const struct file_selection *s,
                                         const struct manifest *m);
struct bitfield *selection_excluded_extras(const struct file_selection *s,
                                           const struct manifest *m);

/* The files that the lines of `get --only` name; all if `only` is NULL. Fails
 * like choice_resolve() if a line matches no file. */
int selection_choose(const struct manifest *m, const char *only,
                     struct bitfield **out, struct err *e);

/* A selection compiled for the names of `m`, to test single paths. `other` is a
 * second path of the same entry, or NULL. */
struct selection_matcher {
    struct ignore *exclude, *only, *exception, *patterns;
};
struct selection_matcher selection_matcher_open(const struct file_selection *s,
                                                const struct manifest *m);
void selection_matcher_close(struct selection_matcher *f);
bool selection_matcher_excludes(const struct selection_matcher *f,
                                const char *path, const char *other,
                                bool is_directory);

#endif /* P2P_ENGINE_SELECTION_H */
