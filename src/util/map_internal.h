/* SPDX-License-Identifier: MIT */
/* map_internal: the keyed hash of map.c, also for other hash tables. */
#ifndef P2P_UTIL_MAP_INTERNAL_H
#define P2P_UTIL_MAP_INTERNAL_H

#include <stddef.h>
#include <stdint.h>

/* A key for one table. */
void siphash_secret(uint64_t out[2]);

/* SipHash-2-4 of `length` bytes with the two halves of the key. */
uint64_t siphash(const uint64_t secret[2], const uint8_t *data, size_t length);

#endif /* P2P_UTIL_MAP_INTERNAL_H */
