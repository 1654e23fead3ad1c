/* SPDX-License-Identifier: MIT */
/* member: the connections of a swarm: who may be one, and what they tell us.
 */
#ifndef P2P_ENGINE_MEMBER_H
#define P2P_ENGINE_MEMBER_H

#include <stdbool.h>
#include <stdint.h>

#include "wire/peermsg.h"

struct book_entry;
struct conn;
struct member;
struct swarm;

/* Those of struct swarm_above. */
bool member_connected(struct swarm *s, struct book_entry *e, struct conn *c);
void member_end(struct swarm *s, struct member *m, bool failed);
void member_follow(struct swarm *s, struct member *m);
void member_blame(struct swarm *s, uint32_t party, uint32_t piece);

/* An accepted connection; taken. */
void member_accept(struct swarm *s, struct conn *parcel,
                   const uint8_t handshake[PEERMSG_HANDSHAKE]);

/* All connections and calls end. */
void member_end_all(struct swarm *s);

/* End a connection between two that have all; true when it did. */
bool member_end_seed(struct swarm *s, struct member *m);

#endif /* P2P_ENGINE_MEMBER_H */
