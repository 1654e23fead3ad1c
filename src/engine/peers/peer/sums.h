/* SPDX-License-Identifier: MIT */
/* sums: answers a peer's request for rolling sums (wire/peermsg_sums.h). They
 * are computed from the data, and only of blocks that the peer could download.
 */
#ifndef P2P_ENGINE_SUMS_H
#define P2P_ENGINE_SUMS_H

#include <stdbool.h>
#include <stdint.h>

struct content;
struct hashes;
struct peermsg_sums_range;

/* Whether all blocks of `r` are full ones of one file, in offered pieces. */
bool sums_can_answer(const struct content *c,
                     const struct peermsg_sums_range *r);

/* Compute the sums of a range that sums_can_answer() has accepted. Returns
 * false if a block cannot be read or has changed since it was hashed. Worker.
 */
bool sums_compute(const struct hashes *h, const struct peermsg_sums_range *r,
                  uint64_t *sums);

#endif /* P2P_ENGINE_SUMS_H */
