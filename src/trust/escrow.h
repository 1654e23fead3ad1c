/* SPDX-License-Identifier: MIT */
/* escrow: what members keep for an owner or admin, so that the five words open
 * the account when its tracker is gone.
 */
#ifndef P2P_TRUST_ESCROW_H
#define P2P_TRUST_ESCROW_H

#include <stdbool.h>
#include <stdint.h>

#include "trust/account.h"

enum {
    ESCROW_TEXT_MAX = 1024, /* bytes, with the NUL */
    ESCROW_GROUP_MAX = 32,  /* of one group */
    ESCROW_NAMESAKES = 4,   /* that a login tries */
};

struct roster;
struct roster_member;

struct escrow {
    char pin[CARD_HASH_SIZE]; /* that salts the words */
    struct card card;
    char card_signature[PUBKEY_SIGNATURE_MAX];
    uint8_t
        box[ACCOUNT_BOX]; /* under generated words, never another password */
};

/* As text, signed with the card's member key; free() it. */
char *escrow_write(const struct escrow *e, const struct key *member);

/* Without a look at the signatures. `text` may be NULL. */
bool escrow_parse(const char *text, struct escrow *out);

/* The same, if master key and member key have signed. */
bool escrow_read(const char *text, struct escrow *out);

/* Is it of this person's present password? */
bool escrow_is_of(const struct escrow *e, const struct card *card);

/* Is this account_login_hash() that of its words? Any text is allowed. */
bool escrow_fits(const struct escrow *e, const char *login_hash);

/* Those whose escrows a group keeps: owners, then admins. Returns how many. */
size_t escrow_people(const struct roster *r,
                     const struct roster_member *out[ESCROW_GROUP_MAX]);

#endif /* P2P_TRUST_ESCROW_H */
