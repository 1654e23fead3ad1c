/* SPDX-License-Identifier: MIT */
/* login_seed: the state of a running login or other account operation, and its
 * cryptographic steps. No I/O.
 *
 * An account's keys derive from its seed. A tracker stores the seed encrypted
 * with the password (a "box"), and may have a second box for the five recovery
 * words (the "spare").
 */
#ifndef P2P_ENGINE_LOGIN_SEED_H
#define P2P_ENGINE_LOGIN_SEED_H

#include "engine/core/session/password_normalize.h"
#include "engine/local/profile/identity.h"

struct core;
struct rows;

/* Each kind of operation is an array of steps. A step ends by calling
 * proceed(), at once or from a callback. */
struct login;
typedef void (*login_step)(struct login *l);

struct login {
    /* The next operation in the queue; only the first one runs. */
    struct login *later;
    struct core *core;
    const login_step *step; /* the next step */
    uint64_t request;
    void (*cb)(void *arg, int code, const char *text, struct rows *fields);
    void (*unlock_cb)(void *arg, int code, const char *text,
                      const struct key *master);
    void *arg;
    char *user;
    struct password_forms typed;
    /* Unicode forms of the typed user name, whose exact bytes go into the
     * salt. */
    struct password_forms names;
    size_t form, name_form; /* indexes of the forms being tried */
    char *fresh;            /* new password to encrypt the seed with */
    /* The command's COMMAND_OPTION_* flags. */
    int64_t bits;
    bool may_enter; /* log in instead, if the name is taken */
    /* Try an escrow (trust/escrow.h) if the tracker refuses five generated
     * words. */
    bool may_recover;
    json_t *salts; /* of the escrows that are still to be tried */

    char target[IDENTITY_PIN_SIZE]; /* pin of the tracker to act on */
    char source[IDENTITY_PIN_SIZE]; /* pin of the seed's tracker */
    /* Derived from the current password form, for `source`. */
    struct account_secret secret;
    struct deposit found; /* the card and boxes from `source` */
    uint8_t seed[ACCOUNT_SEED];

    struct identity *next; /* the account as it will be */
    /* Number of the cards in `next`. Cards with a lower one are made anew. */
    uint32_t number;
    char words[WORDS_SIZE]; /* new words to write down, or "" */
    /* Whether `words` is a recovery password, rather than the password
     * itself. */
    bool words_are_spare;
    bool keeps_spare;
    bool came_with_spare;
    /* The `password` field of our card at `target`, to detect a concurrent
     * change on another computer. */
    char proof[CARD_HASH_SIZE];

    bool is_committed; /* the profile has the new account */
    bool is_working;   /* a worker is using this struct */
    int code;          /* the worker's result */
    unsigned pings;
};

/* Worker jobs; `arg` is the login, and its `code` gets the result.
 * login_seed_stretch() derives `secret` from the current password form.
 * login_seed_seal() fills `next` with keys, boxes and signed cards. */
void login_seed_stretch(void *arg);
void login_seed_seal(void *arg);

/* Decrypt `seed` with `secret`, from a box or from the text of an escrow.
 * Return false if that fails, or if the box or the seed does not match the
 * card. */
bool login_seed_open(struct login *l, struct deposit_box box);
bool login_seed_open_escrow(struct login *l, const char *text);

/* Choose the input of the next login_seed_stretch(): the next form of password
 * and user name, or the next escrow's salt. Return false if none is left. */
bool login_seed_next_form(struct login *l);
bool login_seed_next_salt(struct login *l);

/* Index of the typed form that is five generated words; typed.count if none
 * is. */
size_t login_seed_words_form(const struct login *l);

/* Set `words` to what the user must write down: `fresh` itself if that is five
 * generated words, otherwise a new recovery password, or "" with
 * `keeps_spare`. */
void login_seed_make_words(struct login *l);

#endif /* P2P_ENGINE_LOGIN_SEED_H */
