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

/* Of the certificates that it signs for members. */
enum {
    ROOT_SIGNS_FOR = 30 * 86400, /* seconds */
    ROOT_SIGNS_AGAIN = 86400,    /* then the next one is due */
    ROOT_SIGNS_AT_ONCE = 16,     /* that takes some milliseconds */
    ROOT_CERTIFICATE_MAX = 1024, /* bytes of PEM; ours have 600 */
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
