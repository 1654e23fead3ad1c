/* SPDX-License-Identifier: MIT */
/* rollsum: a polynomial checksum of a window of 16 KiB, which can be moved on
 * by one byte in constant time (Rabin-Karp). It finds candidates, and proves
 * nothing. p2p-protocol(7) defines it. */
#ifndef P2P_UTIL_ROLLSUM_H
#define P2P_UTIL_ROLLSUM_H

#include <stdint.h>

enum { ROLLSUM_WINDOW = 16384, ROLLSUM_BITS = 48 };

#define ROLLSUM_BASE UINT64_C(0x9e3779b97f4a7c15)
#define ROLLSUM_POWER UINT64_C(0x747d1b63a6b30001) /* BASE to the WINDOW */

/* The state for the ROLLSUM_WINDOW bytes at `data`. */
uint64_t rollsum_start(const uint8_t *data);

/* The state after the byte `out` has left the window and `in` has entered. */
static inline uint64_t rollsum_roll(uint64_t state, uint8_t out, uint8_t in)
{
    return state * ROLLSUM_BASE + (in - out * ROLLSUM_POWER) * ROLLSUM_BASE;
}

/* The sum is the state's high bits, since the low ones are poorly mixed. */
static inline uint64_t rollsum_value(uint64_t state)
{
    return state >> (64 - ROLLSUM_BITS);
}

#endif /* P2P_UTIL_ROLLSUM_H */
