/* SPDX-License-Identifier: MIT */
/* reuse: an update requests only the blocks that the old file lacks.
 *
 * Each piece of a changed file is withheld from the picker until it is known
 * which blocks the old file provides. A piece is "due" while it waits for a
 * worker:
 *
 *    due -> hashed by a worker -> matches: written, and verified
 *                              -> differs: its leaf hashes are requested
 *    leaf hashes arrive -> due again -> the matching blocks are written, and
 *                                       the picker gets the rest
 *
 * When several pieces in a row differ, or a piece still lacks several blocks,
 * data has probably moved. The file's other pieces are then "parked" while it
 * is searched (search.h), and are due again afterwards.
 *
 * In any download, pieces of zeros and their neighbours take the same path. Of
 * files with equal content ("twins") only the first is requested. A piece of
 * the others is due when the same piece of the first is verified. A peer that
 * sends no leaf hashes is asked for whole pieces.
 */
#ifndef P2P_ENGINE_REUSE_H
#define P2P_ENGINE_REUSE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/peers/swarm/intake.h"

struct bitfield;
struct member;
struct swarm;

/* Set s->reuse if the item has pieces that might be reused. */
void reuse_start(struct swarm *s);
void reuse_free(struct swarm *s);

/* The functions below require s->reuse, except reuse_twin_bytes() and
 * reuse_piece_to_request(). */
void reuse_work(struct swarm *s); /* give due pieces to workers, and search */
/* Ask `m` for the leaf hashes of pieces that differ from the old file. */
void reuse_ask_leaves(struct swarm *s, struct member *m);
/* Take a worker's result for `piece`. */
void reuse_done(struct swarm *s, uint32_t piece, enum intake_reuse result);

/* Call when a piece is verified: the same piece of its file's twins becomes
 * due. */
void reuse_verified(struct swarm *s, uint32_t piece);

/* The size of the pieces that wait for the first twin's piece. */
uint64_t reuse_twin_bytes(const struct swarm *s);

/* If `piece` waits for the same piece of the first twin, returns that piece.
 * Otherwise returns `piece`. */
uint32_t reuse_piece_to_request(const struct swarm *s, uint32_t piece);

/* Let the picker request pieces that were waiting for the first twin: those in
 * [from, end), or those that some peer has without having the first twin's. */
void reuse_release_range(struct swarm *s, uint32_t from, uint32_t end);
void reuse_release_twins(struct swarm *s);

/* The part of `offer` that may be requested from `m`. The result is valid until
 * the next call. */
const struct bitfield *reuse_mask(struct swarm *s, const struct member *m,
                                  const struct bitfield *offer);

/* Call when the leaf hashes of a piece are known. Returns true if the piece was
 * waiting for them; it is then due again. */
bool reuse_take_leaves(struct swarm *s, uint32_t piece);
/* Stop waiting for a piece's leaf hashes, because its blocks are being
 * requested. */
void reuse_give_up(struct swarm *s, uint32_t piece);

#endif /* P2P_ENGINE_REUSE_H */
