/* SPDX-License-Identifier: MIT */
/* hash_share: the part of our time that one user's requests for hashes and sums
 * may take while blocks of others are being transferred.
 *
 * A request of a few bytes can cost megabytes of reading, and choked peers are
 * answered too. A fixed rate would be too high for a hard disk and far too low
 * for a large image. So each answer is charged the time that it took.
 *
 * Pure: times are those of a steady clock, rates bytes per second.
 */
#ifndef P2P_ENGINE_HASH_SHARE_H
#define P2P_ENGINE_HASH_SHARE_H

#include <stdint.h>

/* All zeros: nothing was charged. */
struct hash_share {
    int64_t due_us;
};

struct hash_share_answer {
    int64_t work_us; /* to read and compute it */
    uint64_t bytes;
    uint32_t rtt_us;    /* of its connection */
    double upload_rate; /* of blocks, to all peers; 0: unknown */
    uint64_t limit;     /* the lowest upload limit that applies; 0: none */
};

/* Charge an answer that is sent now. */
void hash_share_charge(struct hash_share *h, const struct hash_share_answer *a,
                       int64_t now_ms);

/* When the next answer may be begun; that may be in the past. */
int64_t hash_share_due_ms(const struct hash_share *h);

#endif /* P2P_ENGINE_HASH_SHARE_H */
