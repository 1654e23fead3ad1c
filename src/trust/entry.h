/* SPDX-License-Identifier: MIT */
/* entry: one act in the history of a group, signed by who did it.
 *
 * Each entry names the hash of the one before, so a history has one order and
 * nobody can take something out of its middle. Hashes are taken over the text
 * without the signature (pubkey.h says why). The time is for people: no rule
 * looks at it, so a wrong clock locks nobody out.
 */
#ifndef P2P_TRUST_ENTRY_H
#define P2P_TRUST_ENTRY_H

#include <stdbool.h>
#include <stdint.h>

#include "crypto/pubkey.h"

struct err;
struct key;

enum entry_act {
    ENTRY_CREATE,   /* NAME CARD SIGNATURE ROOT RANDOM */
    ENTRY_ADD,      /* CARD SIGNATURE CONSENT ROLE */
    ENTRY_ROLE,     /* USER ROLE */
    ENTRY_REMOVE,   /* USER */
    ENTRY_INVITE,   /* KEY ROLE USES END */
    ENTRY_UNINVITE, /* KEY */
    ENTRY_CARD,     /* CARD SIGNATURE */
    ENTRY_MEET,     /* PIN ADDRESS... */
    ENTRY_SETTLE,   /* HASH */
    ENTRY_DELETE,
    ENTRY_ACTS
};

enum {
    ENTRY_MAX = 4096, /* bytes of text and signature */
    /* Of the text. The signature does not count by its length: anybody can make
     * a longer one of it, and the entry would be good for some only. */
    ENTRY_TEXT_MAX = ENTRY_MAX - PUBKEY_SIGNATURE_MAX,
    ENTRY_ARGUMENTS = 9,  /* most that an act has */
    ENTRY_HASH_SIZE = 65, /* bytes of a hash with its NUL */
};

/* What the first entry names as the one before. */
#define ENTRY_NONE \
    "0000000000000000000000000000000000000000000000000000000000000000"

struct entry {
    char *text; /* as it was signed */
    char signature[PUBKEY_SIGNATURE_MAX];
    char hash[ENTRY_HASH_SIZE];
    char *lines; /* a copy that the strings below point into */
    const char *previous, *signer;
    int64_t time; /* seconds since 1970 */
    enum entry_act act;
    const char *argument[ENTRY_ARGUMENTS]; /* NULL after the last */
    bool is_known; /* all signatures in it were checked before */
};

/* Read an entry and check its signature, not whether its signer may do it
 * (roster.h). P2P_EINVAL, P2P_ETOOBIG, P2P_EVERIFY. */
int entry_read(const char *text, const char *signature, struct entry **out,
               struct err *e);

/* Read one back that was checked before it was stored: neither this nor
 * roster_apply() look at its signatures again. */
int entry_read_known(const char *text, const char *signature,
                     struct entry **out, struct err *e);
void entry_free(struct entry *entry); /* NULL is allowed */

/* Check the card and the consent inside an entry of `group` (NULL for its
 * first) ahead of roster_apply(), on any thread. It is known afterwards, if
 * they are good. */
void entry_check_ahead(struct entry *entry, const char *group);

const char *entry_act_word(enum entry_act act); /* "create", ... */

/* Sign an entry. `arguments` ends with NULL. What does not have the form of its
 * act is refused as by entry_read(). */
int entry_make(const struct key *k, const char *previous, int64_t time,
               enum entry_act act, const char *const *arguments,
               struct entry **out, struct err *e);

/* The text of a consent: the person with this id and member key wants to be in
 * the group. It names the id because a card may name anybody's member key: else
 * one could take the consent of another for his own. In new memory. */
char *entry_consent(const char *group, const char *id);

/* The same, signed with that person's member key. */
void entry_sign_consent(const struct key *k, const char *group, const char *id,
                        char out[PUBKEY_SIGNATURE_MAX]);

#endif /* P2P_TRUST_ENTRY_H */
