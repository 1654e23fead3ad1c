/* SPDX-License-Identifier: MIT */
/* escrow: a signed copy of an owner's or admin's account seed, encrypted with
 * the five-word generated password. The group's members keep it, so that the
 * user can still open the account if its tracker is gone. */
#ifndef P2P_TRUST_ESCROW_H
#define P2P_TRUST_ESCROW_H

#include <stdbool.h>
#include <stdint.h>

#include "trust/account.h"

enum {
    ESCROW_TEXT_MAX = 1024, /* bytes, with the NUL */
    ESCROW_GROUP_MAX = 32,  /* most escrows that one group keeps */
    /* The most escrows with the same user name that a login tries. */
    ESCROW_NAMESAKES = 4,
};

struct roster;
struct roster_member;

struct escrow {
    char pin[CARD_HASH_SIZE]; /* tracker fingerprint that salts the password */
    struct card card;
    char card_signature[PUBKEY_SIGNATURE_MAX];
    /* The seed, encrypted with the five words, never with another password. */
    uint8_t box[ACCOUNT_BOX];
};

/* Serialize the escrow and sign it with `member`, the member key of its card
 * (identity record). free() the text. */
char *escrow_write(const struct escrow *e, const struct key *member);

/* Parse an escrow without verifying its signatures. Returns false if `text` is
 * malformed or NULL. */
bool escrow_parse(const char *text, struct escrow *out);

/* Like escrow_parse(), but also verify the master key's signature on the card
 * and the member key's on the escrow. */
bool escrow_read(const char *text, struct escrow *out);

/* Whether the escrow has the user id and member key of `card`, and so belongs
 * to that user's current password. */
bool escrow_is_of(const struct escrow *e, const struct card *card);

/* Whether `login_hash` is the account_login_hash() of the escrow's five words.
 * It may be any text. */
bool escrow_fits(const struct escrow *e, const char *login_hash);

/* List the members whose escrows a group keeps: owners, then admins. Returns
 * how many there are. */
size_t escrow_people(const struct roster *r,
                     const struct roster_member *out[ESCROW_GROUP_MAX]);

#endif /* P2P_TRUST_ESCROW_H */
