/* SPDX-License-Identifier: MIT */
/* passkey: what lets another BitTorrent program of a member ask the tracker for
 * the peers of one group. It is a signature, so trackers store nothing, and it
 * ends with the member's key. It opens no file and no session.
 */
#ifndef P2P_TRUST_PASSKEY_H
#define P2P_TRUST_PASSKEY_H

#include <stdbool.h>

#include "crypto/pubkey.h"

enum { PASSKEY_ID = 32 /* digits */ };

struct passkey {
    char group_id[PASSKEY_ID + 1];
    char key[PUBKEY_SIZE]; /* the member's */
};

/* One word of hexadecimal digits; free() it. */
char *passkey_make(const struct key *k, const char *group_id);

/* False unless it is one, signed by the key that it names. */
bool passkey_read(const char *word, struct passkey *out);

#endif /* P2P_TRUST_PASSKEY_H */
