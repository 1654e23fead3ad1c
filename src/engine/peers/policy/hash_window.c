/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/hash_window.h"

#include <sys/param.h>

enum {
    LEAST = 2,
    MOST = 32,
    /* The size of the pieces whose leaves are requested. */
    START_BYTES = 16 * 1024 * 1024,
    MOST_BYTES = 128 * 1024 * 1024,
    PROMPT_MS = 750, /* after a second, another peer is asked too */
};

uint32_t hash_window_size(const struct hash_window *w, uint32_t piece_length)
{
    const uint32_t least = MAX(START_BYTES / piece_length, LEAST);
    const uint32_t most = MIN(MOST_BYTES / piece_length, MOST);

    return MIN(MAX(w->wanted, least), most);
}

void hash_window_answered(struct hash_window *w, uint32_t piece_length,
                          int64_t took_ms)
{
    const uint32_t size = hash_window_size(w, piece_length);

    w->wanted = took_ms < PROMPT_MS ? size + 1 : size / 2;
}
