/* SPDX-License-Identifier: MIT */
/* roster: who is in a group and may do what, after each entry of its history.
 *
 * roster_apply() is the only place where membership is decided. Clients and
 * trackers run the same function and so agree, whoever they heard the entries
 * from. It does no I/O, reads no clock and no locale, and leaves the roster as
 * it was when it refuses.
 */
#ifndef P2P_TRUST_ROSTER_H
#define P2P_TRUST_ROSTER_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "trust/card.h"
#include "trust/entry.h"

enum {
    ROSTER_ENTRIES_MAX = 100000, /* of a group, over all its years */
    ROSTER_MEMBERS_MAX = 1024,
    ROSTER_INVITES_MAX = 16,  /* open at the same time */
    ROSTER_USES_MAX = 1000,   /* people who may come with one of them */
    ROSTER_ADDRESSES_MAX = 8, /* of one of them */
    ROSTER_ADDRESS_MAX = 262, /* bytes of HOST:PORT with its NUL */
    ROSTER_ROOT_MAX = 1500,   /* characters of the root certificate */
    ROSTER_RANDOM_SIZE = 33,  /* hex digits with their NUL */
};

/* Each may what those before it may. */
enum roster_role {
    ROSTER_NOBODY,
    ROSTER_READER, /* loads */
    ROSTER_MEMBER, /* shares, too */
    ROSTER_ADMIN,  /* lets people in and out */
    ROSTER_OWNER,
};

struct roster_member {
    struct card card;
    enum roster_role role;
    uint32_t sound;  /* of the name, as twins have it: tells most names apart */
    uint32_t joined; /* entries before the one that last let this member in */
};

struct roster_invite {
    char key[PUBKEY_SIZE];
    enum roster_role role;
    unsigned uses; /* left */
    int64_t end;   /* seconds since 1970; kept by trackers and admins */
};

/* The tracker where the group meets. */
struct roster_place {
    char pin[CARD_HASH_SIZE];
    char *addresses[ROSTER_ADDRESSES_MAX]; /* NULL after the last */
};

struct roster_past; /* who was in the group, and with which card */

struct roster {
    atomic_uint holders;         /* besides the first */
    char group[ENTRY_HASH_SIZE]; /* its id; "" before the first entry */
    char head[ENTRY_HASH_SIZE];  /* hash of the last entry */
    uint32_t count;              /* entries */
    bool is_deleted;
    char name[CARD_NAME_SIZE];
    char root[ROSTER_ROOT_MAX + 1]; /* base64 of the certificate that programs
                                       know which have no histories */
    char random[ROSTER_RANDOM_SIZE];
    struct roster_member *members; /* in the order in which they came */
    uint32_t member_count;
    struct roster_invite invites[ROSTER_INVITES_MAX];
    int invite_count;
    struct roster_place place; /* its pin is "" until one is named */
    struct roster_past *past;
    uint32_t past_count;
};

struct roster *roster_new(void);

/* The same roster for one more holder, on any thread: from now on it must not
 * change. */
struct roster *roster_share(struct roster *r);

/* One that may change. */
struct roster *roster_copy(const struct roster *r);

/* One holder less; the last one frees it. NULL is allowed. */
void roster_free(struct roster *r);

/* Let an entry act. P2P_EAGAIN: it does not follow the last one, so the group
 * has changed since it was signed. P2P_EACCES, P2P_EEXIST, P2P_ENOENT,
 * P2P_EINVAL or P2P_EFULL say with a reason why it never will. */
int roster_apply(struct roster *r, const struct entry *entry, struct err *e);

/* NULL when there is nobody of that kind. */
const struct roster_member *roster_find(const struct roster *r, const char *id);
const struct roster_member *roster_find_name(const struct roster *r,
                                             const char *name);
/* By the member key that somebody has now. */
const struct roster_member *roster_find_key(const struct roster *r,
                                            const char *key);
/* By his member key or his master key. */
const struct roster_member *roster_find_signer(const struct roster *r,
                                               const char *signer);
const struct roster_invite *roster_find_invite(const struct roster *r,
                                               const char *key);
unsigned roster_owners(const struct roster *r);
const struct roster_member *roster_first_owner(const struct roster *r);

/* How many entries there were when somebody left, that one included; 0: he is
 * in the group, or never was. */
uint32_t roster_left(const struct roster *r, const char *id);

const char *roster_role_word(enum roster_role role); /* "reader", ... */
enum roster_role roster_role_from(const char *word); /* ROSTER_NOBODY: none */

#endif /* P2P_TRUST_ROSTER_H */
