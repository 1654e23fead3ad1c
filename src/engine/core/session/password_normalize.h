/* SPDX-License-Identifier: MIT */
/* password_normalize: Unicode and whitespace normalization of passwords. */
#ifndef P2P_ENGINE_PASSWORD_NORMALIZE_H
#define P2P_ENGINE_PASSWORD_NORMALIZE_H

#include <stdbool.h>
#include <stddef.h>

/* Returns the normal form, in which new passwords are set. As in RFC 8265, that
 * is NFC with ASCII spaces; it is also UTF-8, without a byte-order mark or a
 * line ending. NULL gives NULL. Free the result with mem_free_secret(). */
char *password_normalize(const char *given);

/* Returns all lines of `given` in the normal form, with punctuation and line
 * breaks replaced by spaces. Free the result with mem_free_secret(). */
char *password_unpunctuated(const char *given);

/* Whether `given` contains five generated words (trust/words.h), even if one of
 * them is mistyped or other text surrounds them. */
bool password_has_words(const char *given);

/* The distinct forms of a typed password that a login tries, in order: the
 * bytes as given, which release 0.1 used; the normal form; NFD; and five
 * generated words without their punctuation. If the words are spread over
 * several lines, they come first.
 *
 * Each form costs a key derivation and a guess at the tracker, which throttles
 * guesses, so the exact bytes of a password must work with a single guess. Any
 * other plain ASCII password has one form, and NULL has none.
 */
struct password_forms {
    char *forms[4];
    size_t count;
};
void password_forms_list(const char *given, struct password_forms *out);
void password_forms_close(struct password_forms *p);

#endif /* P2P_ENGINE_PASSWORD_NORMALIZE_H */
