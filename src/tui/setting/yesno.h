/* SPDX-License-Identifier: MIT */
/* yesno: parses typed answers to a yes-or-no question. People answer in their
 * own language, whatever the language of the question, so the words of all
 * translations count.
 *
 * Both functions return 1 for yes, 0 for no, and -1 for anything else.
 */
#ifndef P2P_TUI_YESNO_H
#define P2P_TUI_YESNO_H

/* Strict: the first word must be a whole yes or no, or just its initial. For
 * prompts at which a name may be typed too. */
int yesno_word(const char *typed);

/* Like yesno_word(), but falls back to rpmatch(3), which goes by the first
 * letter and so accepts "yep". */
int yesno_answer(const char *typed);

#endif /* P2P_TUI_YESNO_H */
