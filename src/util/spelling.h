/* SPDX-License-Identifier: MIT */
/* spelling: tolerant parsing and matching of the words, paths and file names
 * that people type: quotes, Unicode spaces, case and accents.
 * Every `char *` result is new memory; free() it.
 *
 * The Unicode tables are utf8proc's, and change with its version. Text that is
 * signed or stored is therefore compared with text_fold() or twin_of() instead.
 */
#ifndef P2P_UTIL_SPELLING_H
#define P2P_UTIL_SPELLING_H

#include <stdbool.h>
#include <stddef.h>

struct err;

/* ---- Words ---- */

/* The length in bytes of the space character, ASCII or not, that `text` begins
 * with; 0 if there is none. */
size_t spelling_blank(const char *text);

/* Measure the quotation that `text` begins with, in straight or typographic
 * quotes: its whole length and that of each quote mark, in bytes. The closing
 * mark must be followed by a space, a byte of `ends` or the end of the text.
 * All fields are 0 if there is no quotation. */
struct spelling_quotation {
    size_t length, opening, closing;
};
struct spelling_quotation spelling_quotation(const char *text,
                                             const char *ends);

/* Clean up a value that is not a path: convert it to UTF-8, turn Unicode spaces
 * into ASCII ones, and strip surrounding spaces and quotes. */
char *spelling_value(const char *text);

/* Lower-casing and case-insensitive equality for ASCII only, so that they do
 * not depend on the locale. */
char spelling_lower(char c);
bool spelling_is(const char *text, const char *word);

/* The edit distance between two words, ignoring ASCII case. Swapping adjacent
 * bytes is one edit. Returns 32 if the differing part is longer than 32
 * bytes. */
size_t spelling_distance(const char *a, const char *b);

/* 1 for on, yes, true and 1; 0 for off, no, false and 0; else -1. */
int spelling_switch(const char *text);

/* ---- Paths ---- */

/* Unquote a path, and expand a leading "~", "~USER", "$NAME" or "${NAME}". A
 * path that exists as written is returned unchanged. */
char *spelling_path(const char *text);

/* Respell the existing components of an absolute path in the Unicode
 * normalization that they have on disk. */
char *spelling_on_disk(const char *typed);

/* Whether `text` is UTF-8, or a path that exists up to the first component that
 * is not. Only such a value is accepted from a text file. */
bool spelling_is_utf8_or_path(const char *text);

/* Prepare a path from a text file for spelling_path(): respell it with
 * spelling_on_disk(). A value that is not a path may be passed too. */
char *spelling_saved_path(const char *text);

/* ---- Names ---- */

/* Convert to UTF-8. Here and below, bytes that are not UTF-8 are read as
 * Windows-1252. */
char *spelling_utf8(const char *text);
char *spelling_composed(const char *text);   /* NFC */
char *spelling_decomposed(const char *text); /* NFD */

/* Whether two texts are equal after Unicode normalization (NFC). */
bool spelling_is_equivalent(const char *a, const char *b);

/* A comparison key, which is equal for texts that differ only in case, in
 * Unicode normalization, or in the kind of their spaces and apostrophes. */
char *spelling_key(const char *text);

/* Like spelling_key(), but also without accents, strokes and ligatures. For
 * searches only, where "cafe" should find "Café", and "lodz" "Łódź". */
char *spelling_loose_key(const char *text);

/* A fast prefilter for searches: write the key without accents and punctuation
 * to `out`, without allocating. If one key contains another, the same holds for
 * their outlines. Returns false if `text` is not UTF-8 or the outline may not
 * fit. `size` must be at least 64. */
bool spelling_outline(const char *text, char *out, size_t size);

/* The spelling_key() of the true name behind an escaped name (a stand-in; see
 * name_escape.h). */
char *spelling_name_key(const char *standin);

/* Decode a stand-in, or a relative path of stand-ins, to UTF-8 for display. The
 * result still needs text_safe(). */
char *spelling_shown(const char *standin);

/* Quote `text`, if needed, as one word of a suggested command. Only single
 * quotes are used, which a shell and the -c option parse alike. */
char *spelling_escaped(const char *text);

/* A copy of `text` with each `standin` replaced by its true name, except after
 * a '/': in a path, the file may really be named by the stand-in. Either
 * argument may be NULL. */
char *spelling_shown_in(const char *text, const char *standin);

/* How well a typed name matches a file's name or stand-in, from worst to
 * best. */
enum spelling_fit {
    SPELLING_OTHER,
    SPELLING_SAME_KEY,
    SPELLING_SAME_NFC,
    SPELLING_TRUE_NAME, /* it is the true name behind the stand-in */
    SPELLING_EXACT,
};

/* A search for the name that best matches a typed one. A zeroed struct may be
 * closed. */
struct spelling_search {
    char *composed;
    char *keys[2];   /* as typed, and without quotes around it */
    char *hashed[3]; /* hashed stand-ins: as typed, in NFC and in NFD */
    char *typed;
    enum spelling_fit fit; /* of `best` */
    char *best;            /* NULL if nothing matches */
    char *rivals;          /* equally good matches, with commas; or NULL */
};
void spelling_search_init(struct spelling_search *s, const char *typed);
void spelling_search_close(struct spelling_search *s);

/* Offer a candidate, with its true name if that is known (else NULL). Returns
 * true if it is the new best match. */
bool spelling_search_offer(struct spelling_search *s, const char *name,
                           const char *true_name);

/* The best match, borrowed. If several match equally well, returns NULL and
 * sets `e` to P2P_EINVAL with the candidates. If none matches, returns NULL and
 * leaves `e` unchanged. */
const char *spelling_search_result(const struct spelling_search *s,
                                   struct err *e);

#endif /* P2P_UTIL_SPELLING_H */
