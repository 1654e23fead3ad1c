/* SPDX-License-Identifier: MIT */
/* password_normalize: Unicode and whitespace normalization of passwords. */
#ifndef P2P_ENGINE_PASSWORD_NORMALIZE_H
#define P2P_ENGINE_PASSWORD_NORMALIZE_H

#include <stdbool.h>
#include <stddef.h>

/* The form for new passwords, RFC 8265's: NFC with plain blanks; also UTF-8,
 * without a byte-order mark or a line end. NULL gives NULL; mem_free_secret().
 */
char *password_normalize(const char *given);

/* All its lines in that form, with blanks for punctuation and line breaks;
 * mem_free_secret(). */
char *password_unpunctuated(const char *given);

/* Whether it would reveal five generated words, also if one of them is mistyped
 * or other text stands around them. */
bool password_has_words(const char *given);

/* The different forms to try, in order: the given bytes, which release 0.1
 * took; the usual form; NFD; the five words without their punctuation. Words on
 * several lines come before the first line alone. Each costs a key derivation
 * and a guess at the tracker, which delays guesses: so the stored bytes must
 * need only one. Other ASCII has one form, NULL has none. */
struct password_forms {
    char *forms[4];
    size_t count;
};
void password_forms_list(const char *given, struct password_forms *out);
void password_forms_close(struct password_forms *p);

#endif /* P2P_ENGINE_PASSWORD_NORMALIZE_H */
