/* SPDX-License-Identifier: MIT */
/* thumbcache: the disk cache of scaled photos, below the state directory. The
 * least recently used entries are evicted first. All functions block, and any
 * number of threads may call them. */
#ifndef P2P_ENGINE_THUMBCACHE_H
#define P2P_ENGINE_THUMBCACHE_H

#include <stdbool.h>
#include <stdint.h>

#include "crypto/sha256.h"

struct buf;

enum { THUMBCACHE_MAX = 256 * 1024 * 1024 /* bytes on the disk */ };

/* Append the entry for `key`, which may be empty, to `out`. Returns false if
 * there is no such entry, or it is damaged. */
bool thumbcache_get(const char *state_dir, const uint8_t key[SHA256_SIZE],
                    struct buf *out);

/* Store `entry` under `key`. It is silently dropped if the write fails, or
 * would leave less than `reserve` bytes free on the disk. */
void thumbcache_put(const char *state_dir, const uint8_t key[SHA256_SIZE],
                    const struct buf *entry, uint64_t reserve);

void thumbcache_clear(const char *state_dir);

#endif /* P2P_ENGINE_THUMBCACHE_H */
