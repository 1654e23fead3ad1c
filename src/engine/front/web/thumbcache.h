/* SPDX-License-Identifier: MIT */
/* thumbcache: scaled photos in the profile; the least recently used go first.
 * All functions block. Any number of threads may call them. */
#ifndef P2P_ENGINE_THUMBCACHE_H
#define P2P_ENGINE_THUMBCACHE_H

#include <stdbool.h>
#include <stdint.h>

#include "crypto/sha256.h"

struct buf;

enum { THUMBCACHE_MAX = 256 * 1024 * 1024 /* bytes on the disk */ };

/* Append the entry, which may be empty. False: there is none, or it is damaged.
 */
bool thumbcache_get(const char *state_dir, const uint8_t key[SHA256_SIZE],
                    struct buf *out);

/* It is not kept if the disk fails, or would have less than `reserve` free. */
void thumbcache_put(const char *state_dir, const uint8_t key[SHA256_SIZE],
                    const struct buf *entry, uint64_t reserve);

void thumbcache_clear(const char *state_dir);

#endif /* P2P_ENGINE_THUMBCACHE_H */
