/* SPDX-License-Identifier: MIT */
/* selection_internal: the list behind selection.h, and the matching of single
 * words. Only for the files of this folder. */
#ifndef P2P_ENGINE_SELECTION_INTERNAL_H
#define P2P_ENGINE_SELECTION_INTERNAL_H

#include "engine/local/selection/selection.h"

struct word_set;

/* A selection is the first node of a linked list of its entries. */
struct file_selection {
    struct file_selection *next;
    enum selection_kind kind;
    bool is_case_sensitive; /* an exclusion that release 0.9 has stored */
    char text[];
};

/* Two private kinds of marks. COVERED_WORD is an --only word that matches
 * nothing now. Behind it, each COVERED_FILE is a file of that word which
 * another word selects. It becomes a stray if it moves on. */
#define SELECT_COVERED_WORD ((enum selection_kind)'w')
#define SELECT_COVERED_FILE ((enum selection_kind)'c')

/* ---- selection_words.c ---- */

/* Appends an entry. Returns its `next` link, so that the caller can append more
 * without walking the list again. */
struct file_selection **selection_push(struct file_selection **s,
                                       enum selection_kind kind,
                                       const char *text);

bool selection_is_mark(const struct file_selection *w);
/* Whether `w` is a word of some --only. */
bool selection_is_only(const struct file_selection *w);

/* Whether the words of --only or --exclude differ. Marks do not count. */
bool selection_words_differ(const struct file_selection *a,
                            const struct file_selection *b);

/* The text of a STRAY or OUTDATED mark is "PLACE//REST", or just "PLACE". PLACE
 * has replaced the path that the word named. Returns the file's path; free().
 */
char *selection_stray_path(const struct file_selection *mark);

/* ---- selection_match.c ---- */

/* Looks up typed paths in a manifest. Set `m`, and zero the rest. */
struct path_lookup {
    const struct manifest *m;
    unsigned searches; /* for other spellings */
};

/* Whether `path` is a file of `m`. If so, `*file` is its index. */
bool selection_find_file(const struct manifest *m, const char *path,
                         size_t *file);

/* One word, compiled for the names of a manifest. */
struct word_match {
    const struct manifest *m;
    char *path; /* the path that it spells */
    struct word_set *set;
    size_t next, end; /* the files that are still to be tested */
};
struct word_match selection_word_open(struct path_lookup *lookup,
                                      const char *word);
void selection_word_close(struct word_match *w);

/* Finds the next file that the word matches. Returns false at the end. */
bool selection_word_next(struct word_match *w, size_t *file);

/* Like selection_word_matches(). */
bool selection_word_exists(struct path_lookup *lookup, const char *word);

/* Whether a pattern matches the file `path`, or a directory above it. */
bool selection_pattern_matches(const char *pattern, const char *path);

#endif /* P2P_ENGINE_SELECTION_INTERNAL_H */
