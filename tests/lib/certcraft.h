/* SPDX-License-Identifier: MIT */
/* certcraft: the certificates of a made-up group. */
#ifndef P2P_TESTS_CERTCRAFT_H
#define P2P_TESTS_CERTCRAFT_H

#include <stdint.h>

struct key;
struct cert;

enum { CERTCRAFT_DAY = 86400 /* seconds */ };

/* One group: root and one member made by the program's own functions. */
struct certcraft_group {
    struct key *root_key;
    struct cert *root;
    struct key *key; /* the member's */
    struct cert *member;
};
void certcraft_group_init(struct certcraft_group *g, const char *random,
                          int64_t now);
void certcraft_group_close(struct certcraft_group *g);

#endif /* P2P_TESTS_CERTCRAFT_H */
