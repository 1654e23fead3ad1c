/* SPDX-License-Identifier: MIT */
/* secret: passwords from the terminal, a file or the environment; never shown,
 * never kept longer than needed. Results are released with mem_free_secret().
 */
#ifndef P2P_TUI_SECRET_H
#define P2P_TUI_SECRET_H

struct err;

enum { SECRET_NOT_UTF8 = 1 };

/* The first line of a file, and all of them if they may be five words
 * (COMMAND_ALL_LINES). A file that others may read is refused.
 *
 * Accounts made by earlier releases may need bytes that are not UTF-8. Such a
 * line is returned with SECRET_NOT_UTF8. `e` then holds the error for a new
 * account, or for a login that fails. */
int secret_from_file(const char *path, char **out, struct err *e);

/* Make such a file, for the user alone. One that is there stays as it is. */
int secret_to_file(const char *path, const char *secret, struct err *e);

/* Ask on the controlling terminal without echo. P2P_EUSAGE when there is none,
 * P2P_ECANCELED after Ctrl-D, or at a signal of stopsignal.h, which stays
 * pending. A paste is read like such a file. */
int secret_ask(const char *prompt, char **out, struct err *e);

/* The same with echo, for consent to the use of a password. Here too, whatever
 * was typed or pasted before the question is dropped. */
int secret_ask_echoed(const char *prompt, char **out, struct err *e);

#endif /* P2P_TUI_SECRET_H */
