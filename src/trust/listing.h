/* SPDX-License-Identifier: MIT */
/* listing: the signed line that makes a file part of a group.
 *
 * It counts while its signer is in the roster with that key and may share, for
 * those who know at least as many entries as the signer did. No time matters,
 * so neither a former member nor an old key can slip something in "from
 * before".
 */
#ifndef P2P_TRUST_LISTING_H
#define P2P_TRUST_LISTING_H

#include <stdint.h>

#include "trust/roster.h"

enum {
    LISTING_NAME_SIZE = 241, /* bytes of the name with its NUL */
    LISTING_HASH_SHORT = 8,  /* digits that people type */
    LISTING_TEXT_MAX = 1024, /* bytes of the text */
};

/* As `by`: a holder listed it without knowing who shared it first. The one who
 * did may take it over. */
#define LISTING_NOBODY "00000000000000000000000000000000"

struct listing {
    char group[ENTRY_HASH_SIZE];
    char by[CARD_ID_SIZE]; /* who shared it first; signing anew keeps it */
    char name[LISTING_NAME_SIZE];
    char hash[CARD_HASH_SIZE]; /* of the manifest's info */
    uint64_t size;
    uint64_t serial;  /* higher: newer, for one `by` and `name` */
    uint32_t entries; /* that the signer knew */
    char signer[PUBKEY_SIZE];
    char signature[PUBKEY_SIGNATURE_MAX];
};

enum listing_state {
    LISTING_COUNTS,
    LISTING_AHEAD,   /* its signer knew more of the group than we do */
    LISTING_UNKNOWN, /* its signer may not share, or has another key by now */
};

/* Sign it; all other fields are set. */
void listing_sign(struct listing *l, const struct key *k);

/* Read a text, and check the signature. P2P_EINVAL or P2P_EVERIFY. */
int listing_read(const char *text, const char *signer, const char *signature,
                 struct listing *out, struct err *e);

/* The same for one whose signature was checked before. */
int listing_read_known(const char *text, const char *signer,
                       const char *signature, struct listing *out,
                       struct err *e);
char *listing_text(const struct listing *l); /* what is signed; new memory */

/* Has one that was put together from its fields the right form, and a good
 * signature? */
bool listing_is_signed(const struct listing *l);

bool listing_equal(const struct listing *a, const struct listing *b);

/* Do people mean it when they type `words`? Names have no slash, so files of
 * one name are told apart as "PUBLISHER/NAME", or as "HASH/NAME" with the first
 * LISTING_HASH_SHORT or more digits. */
bool listing_is_called(const struct listing *l, const char *publisher,
                       const char *words);

/* The same for the user or hash before the name alone; true without one. */
bool listing_is_by(const struct listing *l, const char *publisher,
                   const char *words);
const char *listing_name_in(const char *words);

enum listing_state listing_state(const struct listing *l,
                                 const struct roster *r);

/* Does it count, signed with the present key of its `by`? Holders may sign a
 * listing anew and could sign anything, so no other may change a held copy. */
bool listing_is_by_author(const struct listing *l, const struct roster *r);

#endif /* P2P_TRUST_LISTING_H */
