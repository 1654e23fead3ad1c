/* SPDX-License-Identifier: MIT */
/* yesno: typed answers to a question. People answer in their own language,
 * whatever language asked, so the words of all translations count.
 *
 * Both return 1 for yes, 0 for no, and -1 for anything else.
 */
#ifndef P2P_TUI_YESNO_H
#define P2P_TUI_YESNO_H

/* By the first word, or a single letter: for where a name may be typed too. */
int yesno_word(const char *typed);

/* Failing that, by the first letter, as rpmatch(3) does: "yep". */
int yesno_answer(const char *typed);

#endif /* P2P_TUI_YESNO_H */
