/* SPDX-License-Identifier: MIT */
/* meet: members introduce members, and where they were met is remembered, so
 * that a swarm lives on while no tracker answers.
 *
 * An introduction is a hint, nothing more: it is dialled after what the tracker
 * names, few at a time, and whoever answers must be a member. Each user
 * may name so many addresses in a time, whatever it does.
 */
#ifndef P2P_ENGINE_MEET_H
#define P2P_ENGINE_MEET_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/peers/member/endpoint.h"

struct book_entry;
struct member;
struct party;
struct peermsg_peers;
struct swarm;

/* A swarm starts, is freed; a user appears. */
void meet_start(struct swarm *s);
void meet_free(struct swarm *s);
void meet_party(struct swarm *s, struct party *y);
void meet_recognise(struct swarm *s, struct member *m); /* by its peer id */
/* A connection of this computer ended: does it have another one, without an
 * entry? That one has it then. */
bool meet_is_still_here(struct swarm *s, struct book_entry *e);
void meet_listening(struct swarm *s, struct member *m); /* says where */
void meet_known(struct swarm *s, struct member *m);     /* is up */
void meet_left(struct swarm *s);                        /* a member */
void meet_banned(struct swarm *s, uint32_t party);      /* still connected */
void meet_tell(struct swarm *s, struct member *m, int64_t now_ms);
void meet_tick(struct swarm *s, int64_t now_ms);
void meet_told(struct swarm *s, struct member *m,
               const struct peermsg_peers *list);

#endif /* P2P_ENGINE_MEET_H */
