/* SPDX-License-Identifier: MIT */
/* reuse: an update requests only the blocks that the old file lacks.
 *
 * Each piece of a changed file is withheld from the picker until it is known
 * what the old file gives:
 *
 *   due -> hashed by a worker -> fits: written, and verified
 *                             -> differs: its leaves are requested -> due
 * again: the blocks that fit are written, and the picker gets the rest
 *
 * Pieces of zeros and their neighbours go the same way in any download.
 * Of equal files only the first is requested. A piece of the others, its twins,
 * is due when the same piece of the first is verified.
 * A peer that gives no leaves is asked for whole pieces.
 */
#ifndef P2P_ENGINE_REUSE_H
#define P2P_ENGINE_REUSE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/peers/swarm/intake.h"

struct bitfield;
struct member;
struct swarm;

void reuse_start(struct swarm *s); /* sets s->reuse if there is any */
void reuse_free(struct swarm *s);

/* All others need s->reuse. */
void reuse_work(struct swarm *s); /* give due pieces to workers */
void reuse_ask_leaves(struct swarm *s, struct member *m);
void reuse_done(struct swarm *s, uint32_t piece, enum intake_reuse result);

/* A piece is verified: its twins are due. */
void reuse_verified(struct swarm *s, uint32_t piece);

uint64_t reuse_twin_bytes(const struct swarm *s); /* of the waiting twins */

/* For a piece that waits for its first twin, that twin; else itself. */
uint32_t reuse_piece_to_request(const struct swarm *s, uint32_t piece);

/* Stop waiting for the first file: with these pieces, or with those of which a
 * peer has only the twin. */
void reuse_release_range(struct swarm *s, uint32_t from, uint32_t end);
void reuse_release_twins(struct swarm *s);

/* The part of `offer` that `m` may be asked for; valid until the next call. */
const struct bitfield *reuse_mask(struct swarm *s, const struct member *m,
                                  const struct bitfield *offer);

/* The leaves of a piece are known; true when it waited for them. */
bool reuse_take_leaves(struct swarm *s, uint32_t piece);
void reuse_give_up(struct swarm *s, uint32_t piece); /* it is requested */

#endif /* P2P_ENGINE_REUSE_H */
