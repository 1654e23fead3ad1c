/* SPDX-License-Identifier: MIT */
/* crier: tells the members when their tracker has a new address, or the group a
 * new tracker: the old one cannot, and members with nothing to load call
 * nobody.
 *
 * So an admin's computer keeps, for each member with whom it has a file in
 * common, where he was, and calls there. The connection brings him the history.
 */
#ifndef P2P_ENGINE_CRIER_H
#define P2P_ENGINE_CRIER_H

#include <stdint.h>

struct core;
struct crier;
struct group;

enum {
    CRIER_MEMBERS = 64, /* the first of a group; the others hear it from them */
    CRIER_ITEMS = 8,    /* whose holders are asked for at once, */
    CRIER_ASK_MS = 30000,     /* and how often at most */
    CRIER_AGAIN_MS = 600000,  /* between calls, for those who were off */
    CRIER_NEWS_S = 7 * 86400, /* for which that goes on */
};

struct crier *crier_new(struct core *c);
void crier_free(struct crier *k); /* after session_stop() */

/* Others hold this item: ask soon where they are. */
void crier_note(struct crier *k, const uint8_t hash[32]);

/* The same when more of it was given away than at the last call. */
void crier_served(struct crier *k, const uint8_t hash[32], uint64_t bytes);

/* The history of a group may have news. */
void crier_look(struct crier *k, const struct group *g);

#endif /* P2P_ENGINE_CRIER_H */
