/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/rollsum.h"

#include <stddef.h>

uint64_t rollsum_start(const uint8_t *data)
{
    const uint64_t b1 = ROLLSUM_BASE, b2 = b1 * b1, b3 = b2 * b1, b4 = b3 * b1;
    uint64_t state = 0;

    /* Four bytes at once, so that the multiplications can overlap. */
    for (size_t i = 0; i < ROLLSUM_WINDOW; i += 4) {
        state = state * b4 + (data[i] * b4 + data[i + 1] * b3 +
                              data[i + 2] * b2 + data[i + 3] * b1);
    }
    return state;
}
