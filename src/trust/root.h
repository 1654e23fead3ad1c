/* SPDX-License-Identifier: MIT */
/* root: the certificate of a group, for programs that know no histories.
 *
 * It stands in the first entry and in every manifest; libtorrent lets in whom
 * it has signed. Its key derives from the member key that made the group, so
 * only the creator's computers have it. Nothing between p2ptui's depends on it.
 */
#ifndef P2P_TRUST_ROOT_H
#define P2P_TRUST_ROOT_H

#include <stdint.h>

struct cert;
struct key;
struct roster;

enum {
    ROOT_SIGNS_FOR = 30 * 86400 /* seconds that a member's certificate lasts */
};

/* The key of a root; key_free() it. `random` is that of the first entry. */
struct key *root_key(const struct key *member_key, const char *random);

/* A new root as the first entry has it, in new memory. It does not name the
 * group: strangers see who issued a member's certificate. */
char *root_make(const struct key *member_key, const char *random, int64_t now);

/* The root as manifests have it, in new memory. */
char *root_pem(const struct roster *r);

/* The same, read; NULL when the creator wrote something else there. */
struct cert *root_cert(const struct roster *r);

#endif /* P2P_TRUST_ROOT_H */
