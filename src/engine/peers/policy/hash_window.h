/* SPDX-License-Identifier: MIT */
/* hash_window: how many requests for leaf hashes an update keeps under way.
 *
 * It begins with few, so that a slow line answers before they time out. It
 * grows while answers are prompt, or a long round trip would set the pace.
 *
 * Pure.
 */
#ifndef P2P_ENGINE_HASH_WINDOW_H
#define P2P_ENGINE_HASH_WINDOW_H

#include <stdint.h>

/* All zeros: nothing was answered yet. */
struct hash_window {
    uint32_t wanted;
};

uint32_t hash_window_size(const struct hash_window *w, uint32_t piece_length);

/* An answer has come `took_ms` after its request. */
void hash_window_answered(struct hash_window *w, uint32_t piece_length,
                          int64_t took_ms);

#endif /* P2P_ENGINE_HASH_WINDOW_H */
