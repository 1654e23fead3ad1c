/* SPDX-License-Identifier: MIT */
/* askpass: where commands get their passwords when there is no screen: from a
 * file, the environment or the terminal.
 *
 * Who types is offered a made-up password, and the engine keeps a copy until it
 * is written down. A script looks after its password itself.
 */
#ifndef P2P_TUI_ASKPASS_H
#define P2P_TUI_ASKPASS_H

#include <stdbool.h>

struct command;
struct err;
struct event;
struct rows;

struct askpass {
    char *given;          /* owned; instead of asking, or NULL */
    const char *refusal;  /* why `given` is unfit for a new account, or NULL */
    const char *new_file; /* is to get the made-up password, or NULL */
    bool explains;        /* the user expects no question for a password */
    /* Takes `c`, and returns the engine's answer. */
    struct event *(*call)(void *arg, struct command *c);
    void *arg;
};

/* "Password: " below a line that says which one, as from prose_format(). */
char *askpass_explained_prompt(void);

/* What is asked before `me` joins with the stored words, as from
 * prose_format(). `invitation` is the answer to COMMAND_INVITATION. */
char *askpass_join_question(const struct rows *invitation, const char *me);

/* For a person at a terminal, after the engine has asked for the password of
 * `c`. If that is the generated words and they are still stored, `join`,
 * `move_group` and `transfer_group` get them after one question. Otherwise `c`
 * stays as it is. P2P_ECANCELED if the answer is no. */
int askpass_offer_stored(const struct askpass *a, struct command *c,
                         struct err *e);

/* Ask a question that is from prose_format(). Enter alone answers `is_usual`.
 * P2P_ECANCELED if the answer is no. */
int askpass_consent(const char *question, bool is_usual, struct err *e);

/* Must the engine make up a password before askpass_fill()? */
bool askpass_wants_made_up(const struct askpass *a, const struct command *c);

/* Put the passwords that `c` lacks into it. `made_up` is NULL unless wanted.
 * P2P_EUSAGE when there is nowhere to get them from. */
int askpass_fill(struct askpass *a, struct command *c, const char *made_up,
                 struct err *e);

/* `c` has succeeded. A password that the script has is taken out of the answer,
 * which may end up in a log. */
void askpass_done(struct askpass *a, const struct command *c,
                  struct rows *answer);

#endif /* P2P_TUI_ASKPASS_H */
