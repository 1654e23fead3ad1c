/* SPDX-License-Identifier: MIT */
/* invitation: the line that brings somebody into a group, or to a tracker.
 *
 *   p2p:HOST[:PORT][,HOST[:PORT]]/CODE
 *
 * CODE is base32 of half the tracker's pin, half the hash of the invite entry,
 * the secret that the invitation's key derives from, and a checksum; a
 * tracker's own line has the pin and the checksum only. The secret is never
 * sent. Naming the entry, the line can be shown no older and no other history.
 */
#ifndef P2P_TRUST_INVITATION_H
#define P2P_TRUST_INVITATION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "util/contact.h"
#include "util/ipscope.h"

struct err;
struct key;

enum {
    INVITATION_HALF = 16,  /* bytes of a hash that is told by its first half */
    INVITATION_HOSTS = 4,  /* addresses of the tracker */
    INVITATION_MAX = 1200, /* bytes of the longest line with its NUL */
};

struct invitation {
    struct contact trackers[INVITATION_HOSTS]; /* without pins */
    int tracker_count;
    uint8_t pin[INVITATION_HALF];
    bool is_tracker; /* the line of a tracker: nothing below is set */
    uint8_t entry[INVITATION_HALF];
    uint8_t secret[INVITATION_HALF];
};

void invitation_write(const struct invitation *i, char out[INVITATION_MAX]);

/* Find the line in a message, also one that was broken, quoted or put between
 * signs. P2P_ENOENT: there is none. P2P_EVERIFY: it is not complete, or has a
 * wrong letter. */
int invitation_find(const char *text, struct invitation *out, struct err *e);

/* From how far a host of a line can be reached. A name is IPSCOPE_FAR, unless
 * only a computer or a local network resolves it. */
enum ipscope invitation_scope(const char *host);

/* The widest scope in a line. An IPv6 address after the first counts as
 * IPSCOPE_HOME: it is a fallback, which most home routers block. */
enum ipscope invitation_reach(const struct invitation *i);

/* Put a name of the DHT (tunnel/tunnel.h) last, in place of the last address if
 * the line is full. */
void invitation_add_name(struct invitation *i, const char *name);

/* The key whose public half is in the invite entry; key_free() it. */
struct key *invitation_key(const uint8_t secret[INVITATION_HALF]);

#endif /* P2P_TRUST_INVITATION_H */
