/* SPDX-License-Identifier: MIT */
/* certify: the certificates that programs like libtorrent want of a member.
 *
 * The creator of a group signs them (trust/root.h) and leaves them at the
 * tracker; each member fetches, checks and keeps his own. What fails here is
 * only logged: nothing between p2ptui's depends on it.
 */
#ifndef P2P_ENGINE_CERTIFY_H
#define P2P_ENGINE_CERTIFY_H

struct cert;
struct core;
struct group;

enum { CERTIFY_LOOK_MS = 6 * 3600 * 1000 /* between calls of certify_all() */ };

/* Sign what is due, if this computer has the root, and fetch my own if a newer
 * one may be there. `cb` (NULL allowed) comes once, perhaps inside this call.
 */
void certify_members(struct core *c, struct group *g, void (*cb)(void *arg),
                     void *arg);
void certify_all(struct core *c);

/* The one that is kept for my present key (cert_free() it), or NULL. */
struct cert *certify_own(const struct core *c, const struct group *g);

/* The name of who signs; NULL when he has left. */
const char *certify_signer(const struct group *g);

#endif /* P2P_ENGINE_CERTIFY_H */
