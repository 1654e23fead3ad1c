/* SPDX-License-Identifier: MIT */
/* membership: a group as the data plane sees it: our certificate as a TLS
 * context, the keys of its members, and where its history ends.
 * Reference-counted and immutable: each change of the group makes a new
 * membership that replaces the old.
 */
#ifndef P2P_ENGINE_MEMBERSHIP_H
#define P2P_ENGINE_MEMBERSHIP_H

#include <stdbool.h>
#include <stdint.h>

#include "trust/card.h"

struct membership;
struct tlsctx;
struct cert;
struct history;

struct membership_user {
    char key[PUBKEY_SIZE];
    char name[CARD_NAME_SIZE];
    char id[CARD_ID_SIZE];
};

/* `tls` is referenced; nothing points into `h` afterwards. */
struct membership *membership_new(const char *group, const char *own_user_id,
                                  struct tlsctx *tls, const struct history *h);
struct membership *membership_ref(struct membership *m);
void membership_unref(struct membership *m); /* NULL is allowed */
struct tlsctx *membership_tls(const struct membership *m);
const char *membership_group(const struct membership *m);
const char *membership_own_user_id(const struct membership *m);

/* Of the same user in the same group, at whatever time? */
bool membership_is_same(const struct membership *a, const struct membership *b);

/* If so, and `m` is another one, the reference `*held` is to `m` from now on.
 */
bool membership_renew(struct membership **held, struct membership *m);

/* How many entries the history has, and the hash of the last, in hex. */
uint32_t membership_entries(const struct membership *m);
const char *membership_head(const struct membership *m);

/* The member who has this key now, or NULL. Valid as long as `m`. */
const struct membership_user *membership_find(const struct membership *m,
                                              const char *key);

/* The same for the key of a certificate. Its names, dates and issuer do not
 * matter. */
const struct membership_user *membership_check(const struct membership *m,
                                               const struct cert *leaf);

#endif /* P2P_ENGINE_MEMBERSHIP_H */
