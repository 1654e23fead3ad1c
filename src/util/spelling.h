/* SPDX-License-Identifier: MIT */
/* spelling: words, paths and names as people write them. Results are in new
 * memory; free() them.
 *
 * The Unicode tables are utf8proc's and grow with it. What is signed or stored
 * is therefore compared by text_fold() or twin_of() instead.
 */
#ifndef P2P_UTIL_SPELLING_H
#define P2P_UTIL_SPELLING_H

#include <stdbool.h>
#include <stddef.h>

struct err;

/* ---- Words ---- */

/* Bytes of the blank (of any width) that `text` begins with; 0: none. */
size_t spelling_blank(const char *text);

/* Bytes of the quotation that `text` begins with, in straight or typographic
 * quotes, and of its two signs. It ends before a blank, a byte of `ends` or the
 * end of the text. All 0: none. */
struct spelling_quotation {
    size_t length, opening, closing;
};
struct spelling_quotation spelling_quotation(const char *text,
                                             const char *ends);

/* A value that is no path: in UTF-8, with plain blanks, and without blanks and
 * quotes around it. */
char *spelling_value(const char *text);

/* ASCII only, and so the same in every locale. */
char spelling_lower(char c);
bool spelling_is(const char *text, const char *word);

/* The edits between two words, whatever their ASCII case. Swapped neighbours
 * are one edit. Words that differ over more than 32 bytes are 32 apart. */
size_t spelling_distance(const char *a, const char *b);

/* 1 for on, yes, true and 1; 0 for off, no, false and 0; else -1. */
int spelling_switch(const char *text);

/* ---- Paths ---- */

/* Without quotes, and with "~", "~USER", "$NAME" or "${NAME}" at its start
 * expanded. A path that exists as it is written stays. */
char *spelling_path(const char *text);

/* An absolute path with the accents of its existing parts as the disk has them.
 */
char *spelling_on_disk(const char *typed);

/* A value of a text file, for spelling_path(): in UTF-8 if it was saved as
 * Latin-1, and as the disk spells it. Other values pass as well. */
char *spelling_saved_path(const char *text);

/* ---- Names ---- */

/* Bytes that are not UTF-8 are read as Windows-1252, here and below. */
char *spelling_utf8(const char *text);
char *spelling_composed(const char *text);   /* NFC */
char *spelling_decomposed(const char *text); /* NFD */

/* Do they differ only in the composition of accents? */
bool spelling_is_equivalent(const char *a, const char *b);

/* Equal for texts that differ only in case, in the composition of accents, or
 * in the kind of their blanks and apostrophes. */
char *spelling_key(const char *text);

/* The key without accents, strokes and ligatures, for searches only: "cafe" is
 * to find "Café", and "lodz" "Łódź". */
char *spelling_loose_key(const char *text);

/* The key without accents and punctuation, made many times faster and without
 * allocating. If a key contains another, so does its outline. False when `text`
 * is not UTF-8 or the outline may not fit; `size` is at least 64. */
bool spelling_outline(const char *text, char *out, size_t size);

/* The key of the true name behind a stand-in (name_escape.h). */
char *spelling_name_key(const char *standin);

/* The true name behind a stand-in or a relative path of them, in UTF-8. It
 * still needs text_safe(). */
char *spelling_shown(const char *standin);

/* As one word of an advised command. It has only single quotes, which a shell
 * and -c read alike. */
char *spelling_escaped(const char *text);

/* `text` with the true name wherever it has `standin`, except in a path: the
 * file may have the stand-in there. Either may be NULL. */
char *spelling_shown_in(const char *text, const char *standin);

/* How well a typed name fits a file's name or stand-in; the best fit wins. */
enum spelling_fit {
    SPELLING_OTHER,
    SPELLING_SAME_KEY,
    SPELLING_SAME_NFC,
    SPELLING_TRUE_NAME, /* of that stand-in */
    SPELLING_EXACT,
};

/* The search for the name that fits a typed one best. All zero may be closed.
 */
struct spelling_search {
    char *composed;
    char *keys[2];   /* as typed, and without quotes around it */
    char *hashed[3]; /* stand-ins of it as typed, in NFC and in NFD */
    char *typed;
    enum spelling_fit fit; /* of `best` */
    char *best;            /* NULL: none fits */
    char *rivals;          /* that fit as well, with commas; NULL: none */
};
void spelling_search_init(struct spelling_search *s, const char *typed);
void spelling_search_close(struct spelling_search *s);

/* Offer a name, with its true name if that is known. True: it is the new best.
 */
bool spelling_search_offer(struct spelling_search *s, const char *name,
                           const char *true_name);

/* The best name, borrowed. NULL with P2P_EINVAL and the candidates in `e` when
 * several fit equally; NULL, and `e` unchanged, when none does. */
const char *spelling_search_result(const struct spelling_search *s,
                                   struct err *e);

#endif /* P2P_UTIL_SPELLING_H */
