/* SPDX-License-Identifier: MIT */
/* identity: an account as one computer keeps it: the member keys, and for each
 * tracker what was deposited there. No I/O; engine/local/profile/profile.h
 * stores it.
 *
 * A password becomes something else at each tracker, so each has a card of its
 * own; name, number and keys are the same in all of them.
 *
 * A thief gets all of this. So the seed is here only under five made-up words,
 * which nobody guesses; under a password of one's own choice it stays just
 * until its tracker has taken it.
 */
#ifndef P2P_ENGINE_IDENTITY_H
#define P2P_ENGINE_IDENTITY_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "trust/account.h"
#include "trust/words.h"

enum {
    IDENTITY_KEYS_MAX = CARD_NUMBER_MAX,
    IDENTITY_TRACKERS_MAX = 64,
    IDENTITY_TEXT_MAX = 512 * 1024, /* bytes; above what these two come to */
    IDENTITY_PIN_SIZE = 65,         /* of a pin in hex, with its NUL */
};

struct deposit_box {
    bool is_there;
    uint8_t sealed[ACCOUNT_BOX];
    char login[CARD_HASH_SIZE]; /* account_login_hash(); "" when not known */
};

struct deposit {
    char pin[IDENTITY_PIN_SIZE];
    struct card card;
    char signature[PUBKEY_SIGNATURE_MAX];
    struct deposit_box password, spare;
    bool is_due;  /* the tracker has not taken it yet */
    bool is_bare; /* the card is another tracker's: no password works there */
    bool is_distrusted; /* lost, or a helper's: no chosen password goes there */
};

struct identity {
    struct deposit *deposits;
    size_t count;
    struct key **keys;     /* member keys from number 1 on */
    uint32_t key_count;    /* 0: logged out */
    char note[WORDS_SIZE]; /* words that are not written down yet, or "" */
    bool note_is_spare;
    char salt[33]; /* new at each login; "" for one of release 0.2 or older */
};

struct identity *identity_new(void);
struct identity *identity_copy(const struct identity *i);
void identity_free(struct identity *i); /* NULL is allowed. */

/* As text (mem_free_secret() it) and back; NULL when that is damaged. */
char *identity_write(const struct identity *i);
struct identity *identity_read(const char *text);

/* What is deposited at a tracker, or NULL; also when `i` or `pin` is NULL. */
struct deposit *identity_find(const struct identity *i, const char *pin);

/* The same, an empty one when there is none; NULL when there is no room.
 * Pointers to the others end here. */
struct deposit *identity_place(struct identity *i, const char *pin);

void identity_derive_keys(struct identity *i, const uint8_t seed[ACCOUNT_SEED],
                          uint32_t number);
void identity_drop_keys(struct identity *i);

/* Put the seed under a password, or under the spare one. Five made-up words are
 * their own spare. Slow: for a worker. The card must have its name, and is to
 * be signed afterwards. */
int deposit_seal(struct deposit *d, const uint8_t seed[ACCOUNT_SEED],
                 const char *password, bool is_spare);
void deposit_sign(struct deposit *d, const uint8_t seed[ACCOUNT_SEED],
                  uint32_t number);

bool deposit_has_password(const struct deposit *d);
void deposit_drop_password(struct deposit *d);

/* Is there a spare password other than the password? */
bool deposit_has_spare(const struct deposit *d);
void deposit_drop_spare(struct deposit *d);

/* The parameters of account.put. */
json_t *deposit_json(const struct deposit *d);

/* From them, or from an answer of account.get or account.card: the card, whose
 * signature is checked, and the boxes that are there. No pin. */
bool deposit_read(json_t *object, struct deposit *out);

/* The tracker has the card of `theirs`, which may be `d` itself. */
void deposit_settle(struct deposit *d, const struct deposit *theirs);

/* The tracker is to get the card of `other`, and no box. */
void deposit_make_bare(struct deposit *d, const struct deposit *other);

#endif /* P2P_ENGINE_IDENTITY_H */
