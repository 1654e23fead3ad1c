/* SPDX-License-Identifier: MIT */
/* selection: which files of a folder a copy has. This is the one public header
 * of its folder. No I/O.
 *
 * A selection is the list of arguments ("words") of --only and --exclude, as
 * they were typed. It applies to every version of an item. NULL is the empty
 * selection, and selects every file. A word without * or ? is a path from the
 * item's top. A word with them is a pattern that ignores ASCII case, and also
 * matches the path that it spells.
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
struct map;

/* An entry is stored as one line that begins with the character of its kind. */
enum selection_kind {
    SELECT_EXCLUDE = '~',
    /* --only of a follow rule. If there are any, all else is excluded. */
    SELECT_ONLY = '+',
    /* Selects like ONLY, but outlasts the repetition of a rule. It ends when an
     * ONLY word does. */
    SELECT_ALSO = '&',
    /* --only of `get`. If there are any, other files are not downloaded. They
     * are not excluded: a link still fetches them. */
    SELECT_GET = 'g',
    SELECT_EXCEPTION = '=', /* a file that is selected despite the others */
    /* Only in a list of changes: removes the exception for that file. */
    SELECT_END_EXCEPTION = '!',
    /* Only in a pending download: --only of a `get` that was merged with a
     * request without one. It adds files, and narrows nothing. */
    SELECT_MERGED = 'm',
    /* With SELECT_EVERYTHING: the entries that need consent (hidden_path.h) are
     * excluded, whatever else selects them. It ends with the last of them. */
    SELECT_NO_HIDDEN = 'h',

    /* The rest are no words, but marks that selection_update() maintains. */
    /* An --only word that matches nothing now. Its stray files follow it. */
    SELECT_LOST = 'l',
    /* A file of the LOST word that its author has moved. It stays selected. */
    SELECT_STRAY = 's',
    /* A stray file that its author has changed since. It is not updated. */
    SELECT_OUTDATED = 'o',
    /* A former path of an OUTDATED file. The copy's file stays there while its
     * word is lost. Before any LOST mark: a path from which a file has moved to
     * one that NO_HIDDEN excludes. */
    SELECT_FORMER_PATH = 'f',
    SELECT_VANISHED_ONLY = 'v',    /* a rule's word whose files were deleted */
    SELECT_VANISHED_EXCLUDE = 'x', /* an excluded path that no longer exists */
};

/* Two GET words. The first makes a copy whole. The second matches nothing, and
 * so marks a partial copy that has no other word. */
#define SELECT_EVERYTHING "*"
#define SELECT_NOTHING "/"

/* ---- Building. A NULL `*s` is allocated with its first word. ---- */

/* Appends each line of `typed` as a word of this kind. `typed` may be NULL. */
void selection_add(struct file_selection **s, enum selection_kind kind,
                   const char *typed);
void selection_append(struct file_selection **s,
                      const struct file_selection *more);
/* Removes this word, or with NULL all words of that kind. */
void selection_drop(struct file_selection **s, enum selection_kind kind,
                    const char *word);
struct file_selection *selection_copy(const struct file_selection *s);
void selection_clear(struct file_selection **s); /* frees it, and sets NULL */

/* Returns a new selection: `s` with `changes` applied and without duplicates,
 * or NULL if that selects everything. An empty word removes all earlier words
 * of its kind. GET words only add files, so they are ignored if `s` has none.
 * The marks are those of `s`. */
struct file_selection *selection_merge(const struct file_selection *s,
                                       const struct file_selection *changes);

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

/* ---- From one version to the next ---- */

/* A copy before an update or a change of its selection. */
struct selection_past {
    const struct file_selection *words;
    const struct manifest *manifest;
    const struct bitfield *chosen;
    /* For each file, its index in the next version if it is unchanged or only
     * moved, or else UINT32_MAX. NULL if the version stays the same. */
    const uint32_t *successors;
};

/* Like selection_merge(), and sets the marks for version `m`. While an --only
 * word that had files matches nothing, those files stay selected wherever they
 * move, as strays. A change of the words ends the strays of `past`. */
struct file_selection *selection_update(const struct selection_past *past,
                                        const struct file_selection *changes,
                                        const struct manifest *m);

/* Adds the paths of the STRAY, OUTDATED or FORMER_PATH marks of `s` to the set
 * `paths`. */
void selection_list_strays(const struct file_selection *s,
                           enum selection_kind kind, struct map *paths);

/* What to tell the user of the stray files of a selection. */
struct selection_loss {
    char *word;      /* the first LOST word */
    char *place;     /* the first directory or file to which files have moved */
    unsigned places; /* how many there are */
    /* Words that select all stray files, one per line; NULL if too many. */
    char *remedy;
};

/* Returns false if `s` has no stray files. Otherwise close `out`. */
bool selection_find_loss(const struct file_selection *s,
                         struct selection_loss *out);
void selection_loss_close(struct selection_loss *loss);

/* ---- Reading ---- */

/* Whether `s` has this word, or with NULL any word of that kind. */
bool selection_has(const struct file_selection *s, enum selection_kind kind,
                   const char *word);
bool selection_equal(const struct file_selection *a,
                     const struct file_selection *b);

/* Whether `s` has the word NO_HIDDEN. */
bool selection_withholds(const struct file_selection *s);
/* Whether `s` has words that exclude files: that one, EXCLUDE or ONLY. */
bool selection_is_filter(const struct file_selection *s);
/* Whether `s` has marks, of which `status` tells. */
bool selection_has_marks(const struct file_selection *s);

/* Whether `s` has --only words, and each is the path of a file of `m`: no
 * pattern and no directory. A path that `m` has lost does not count. */
bool selection_names_only_files(const struct file_selection *s,
                                const struct manifest *m);

/* Returns the words of one kind, one per line, or NULL if there are none;
 * free(). */
char *selection_words(const struct file_selection *s, enum selection_kind kind);

/* ---- The stored text ---- */

/* Parses the text that selection_pack() wrote. Accepts any text, and NULL. */
struct file_selection *selection_parse(const char *stored);
void selection_pack(struct buf *out, const struct file_selection *s);

/* ---- From words to files. Results are for bitfield_free(). ---- */

/* Returns a bit for each file of `m` that a copy with `s` downloads. An item
 * that is a single file is matched by its name and by its served path. */
struct bitfield *selection_files(const struct file_selection *s,
                                 const struct manifest *m);

/* Whether `s` selects no file of `m`. */
bool selection_is_void(const struct file_selection *s,
                       const struct manifest *m);

/* Return the files that `s` excludes, their totals, and the excluded symbolic
 * links and empty directories (extras). */
struct bitfield *selection_excluded(const struct file_selection *s,
                                    const struct manifest *m);
struct choice_sum selection_sum_excluded(const struct file_selection *s,
                                         const struct manifest *m);
struct bitfield *selection_excluded_extras(const struct file_selection *s,
                                           const struct manifest *m);

/* Whether `word` matches a file, a link or a directory of `m`. */
bool selection_word_matches(const struct manifest *m, const char *word);

/* Sets `*out` to the files that the lines of `get --only` name, or to all files
 * if `only` is NULL. Returns 0, or an error as from choice_resolve() if a line
 * matches nothing or is ambiguous. */
int selection_choose(const struct manifest *m, const char *only,
                     struct bitfield **out, struct err *e);

/* A selection compiled for the names of `m`, to test single paths. */
struct selection_matcher;
struct selection_matcher *selection_matcher_new(const struct file_selection *s,
                                                const struct manifest *m);
void selection_matcher_free(struct selection_matcher *f);
/* Whether the selection excludes `path`. `other` is a second path of the same
 * entry, or NULL. */
bool selection_matcher_excludes(struct selection_matcher *f, const char *path,
                                const char *other, bool is_directory);

/* ---- Hidden files ---- */

/* Returns the first few names that need consent among the entries that `s`
 * selects, separated by commas, or NULL; free(). The second function says
 * whether there is any. */
char *selection_list_hidden(const struct file_selection *s,
                            const struct manifest *m);
bool selection_needs_consent(const struct file_selection *s,
                             const struct manifest *m);

/* The same for the entries that only NO_HIDDEN keeps `s` from selecting. */
char *selection_list_withheld(const struct file_selection *s,
                              const struct manifest *m);
bool selection_lacks_hidden(const struct file_selection *s,
                            const struct manifest *m);

/* Returns a copy of `s` without NO_HIDDEN. */
struct file_selection *selection_with_consent(const struct file_selection *s);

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
