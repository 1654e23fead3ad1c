/* SPDX-License-Identifier: MIT */
/* card: who a person is: a name, and the keys that speak for it.
 *
 * The master key signs the card; it derives from the account's seed and is in
 * memory only while a password is typed. The member key is in the profile and
 * signs what is done every day. A new password makes a new member key and a
 * card with a higher number. The id is the hash of the master key: nobody
 * chooses it, and it never changes.
 */
#ifndef P2P_TRUST_CARD_H
#define P2P_TRUST_CARD_H

#include <stdbool.h>
#include <stdint.h>

#include "crypto/pubkey.h"

struct err;

enum {
    CARD_NAME_SIZE = 65,    /* bytes of a name with its NUL */
    CARD_ID_SIZE = 33,      /* of an id */
    CARD_HASH_SIZE = 65,    /* of a SHA-256 in hex */
    CARD_NUMBER_MAX = 1000, /* passwords in the life of an account */
    CARD_TEXT_MAX = 512,    /* bytes of a card's text; the longest has 395 */
};

struct card {
    char name[CARD_NAME_SIZE];
    uint32_t number; /* from 1 */
    char master[PUBKEY_SIZE], key[PUBKEY_SIZE];
    /* account_proof() of the password and of the spare password. */
    char password[CARD_HASH_SIZE], spare[CARD_HASH_SIZE];
    char id[CARD_ID_SIZE]; /* follows from `master` */
};

void card_id(const char master[PUBKEY_SIZE], char out[CARD_ID_SIZE]);

/* The text that is signed, in new memory. */
char *card_text(const struct card *c);

/* Read it and check the master key's signature. P2P_EINVAL or P2P_EVERIFY. */
int card_read(const char *text, const char *signature, struct card *out,
              struct err *e);

/* The same for one whose signature was checked before it was stored. */
int card_parse(const char *text, struct card *out, struct err *e);

/* The same from base64 of the text, as it stands in an entry. */
int card_unpack(const char *base64, const char *signature, struct card *out,
                struct err *e);
/* The same for one whose signature was checked before it was stored. */
int card_unpack_known(const char *base64, struct card *out, struct err *e);
char *card_pack(const struct card *c); /* in new memory */

#endif /* P2P_TRUST_CARD_H */
