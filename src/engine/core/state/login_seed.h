/* SPDX-License-Identifier: MIT */
/* login_seed: a login under way, and its work on passwords and the seed. No
 * I/O.
 */
#ifndef P2P_ENGINE_LOGIN_SEED_H
#define P2P_ENGINE_LOGIN_SEED_H

#include "engine/core/session/password_normalize.h"
#include "engine/local/profile/identity.h"

struct core;
struct rows;

/* Each kind is a list of steps. A step ends with proceed(), now or later. */
struct login;
typedef void (*login_step)(struct login *l);

struct login {
    struct login *later;
    struct core *core;
    const login_step *step; /* the next one */
    uint64_t request;
    void (*cb)(void *arg, int code, const char *text, struct rows *fields);
    void (*unlock_cb)(void *arg, int code, const char *text,
                      const struct key *master);
    void *arg;
    char *user;
    struct password_forms typed;
    struct password_forms names; /* of a typed user: the salt has its bytes */
    size_t form, name_form;      /* those that are tried */
    char *fresh;                 /* what the seed is put under */
    int64_t bits;
    bool may_enter;   /* when the name is taken */
    bool may_recover; /* from an escrow, when the tracker refuses five words */
    json_t *salts;    /* of the escrows that are still to be tried */

    char target[IDENTITY_PIN_SIZE]; /* the tracker that it is about */
    char source[IDENTITY_PIN_SIZE]; /* where the seed comes from */
    struct account_secret secret;   /* of that form there */
    struct deposit found;           /* what was there */
    uint8_t seed[ACCOUNT_SEED];

    struct identity *next;  /* the account as it will be */
    uint32_t number;        /* of its cards; lower ones are made anew */
    char words[WORDS_SIZE]; /* new ones to write down, or "" */
    bool words_are_spare;
    bool keeps_spare;
    bool came_with_spare;
    char proof[CARD_HASH_SIZE]; /* of the password at `target` */

    bool is_committed; /* the profile has the new account */
    bool is_working;   /* a worker has it */
    int code;          /* of the worker */
    unsigned pings;
};

/* For a worker; `arg` is the login. They fill `secret`, and `next`. */
void login_seed_stretch(void *arg);
void login_seed_seal(void *arg);

/* Fill `seed` with the help of `secret`. */
bool login_seed_open(struct login *l, struct deposit_box box);
bool login_seed_open_escrow(struct login *l, const char *text);

/* Choose what is stretched next; false when nothing is left. */
bool login_seed_next_form(struct login *l);
bool login_seed_next_salt(struct login *l);

/* The typed form that is five generated words; typed.count if none is. */
size_t login_seed_words_form(const struct login *l);

void login_seed_make_words(struct login *l);

#endif /* P2P_ENGINE_LOGIN_SEED_H */
