/* SPDX-License-Identifier: MIT */
/* login: all that needs the password: a new account, the same one on another
 * computer or at another tracker, a new password, and the master key.
 *
 * One is done at a time, the others wait: each takes 64 MiB in a worker, and
 * builds on the account as the one before left it. Callbacks come exactly once,
 * perhaps inside the call; with P2P_ECANCELED when the engine stops.
 */
#ifndef P2P_ENGINE_LOGIN_H
#define P2P_ENGINE_LOGIN_H

#include <stdbool.h>

struct command;
struct core;
struct err;
struct key;
struct rows;

enum {
    LOGIN_PASSWORD_MIN = 8,    /* bytes */
    LOGIN_PASSWORD_MAX = 1024, /* bytes */
    LOGIN_PASSWORD_GOOD = 15,  /* characters; of fewer there is a warning */
};

/* `fields` (ROWS_FIELDS, never NULL; may be added to and taken) is what to
 * write down: tracker, user, and new words as password or spare. */
typedef void (*login_cb)(void *arg, int code, const char *text,
                         struct rows *fields);

/* These read user, secret, secret2 and the bits of the command. */
void login_create(struct core *c, const struct command *command, login_cb cb,
                  void *arg);
void login_enter(struct core *c, const struct command *command, login_cb cb,
                 void *arg);

/* The profile has the new password first, and trackers get it from there
 * whenever they answer: a crash or a lost answer leaves nothing half done. */
void login_passwd(struct core *c, const struct command *command, login_cb cb,
                  void *arg);

/* Be logged in at the tracker with `pin`. Who has an account gets the same one
 * there; else one is made, or entered when name and password fit. P2P_EPASSWORD
 * when the command has none and one is needed. */
void login_ensure(struct core *c, const char *pin,
                  const struct command *command, login_cb cb, void *arg);

/* Bring the password to a tracker that has only the card. */
void login_spread(struct core *c, const char *pin,
                  const struct command *command, login_cb cb, void *arg);

/* Log in there with the card alone, unless the account is there or there is
 * none. Later calls wait for it. */
int login_with_card(struct core *c, const char *pin, struct err *e);

/* A new account under a name that this tracker has reserved since before
 * release 0.1. The tracker is shown the password. */
void login_claim(struct core *c, const char *pin, const struct command *command,
                 login_cb cb, void *arg);

/* The master key, which ends with the callback. P2P_EPASSWORD for NULL. */
typedef void (*login_unlock_cb)(void *arg, int code, const char *text,
                                const struct key *master);
void login_unlock(struct core *c, const char *password, login_unlock_cb cb,
                  void *arg);

/* Append what to write down; `words` may be "". */
void login_add_note(const struct core *c, const char *words, bool is_spare,
                    struct rows *fields);

/* A tracker as a recovery note names it; free(). NULL if it was forgotten. */
char *login_tracker_address(const struct core *c, const char *pin);

/* To such fields, "tracker_line" if session_dht_line() gives one. */
void login_add_line(const struct core *c, const char *name,
                    struct rows *fields);

#endif /* P2P_ENGINE_LOGIN_H */
