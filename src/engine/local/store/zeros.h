/* SPDX-License-Identifier: MIT */
/* zeros: pieces and blocks that hold only zeros, known by their hashes. They
 * need no peer, and stay holes in a sparse file.
 */
#ifndef P2P_ENGINE_ZEROS_H
#define P2P_ENGINE_ZEROS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct manifest;
struct manifest_file;

/* The leaf of a block of `size` zeros. */
void zeros_leaf(uint32_t size, uint8_t out[32]);

/* The leaves of `size` zeros. */
void zeros_leaves(uint32_t size, uint8_t (*out)[32]);

/* The leaves of `size` bytes of a file, which are read into `buffer` unless
 * they are a hole. Returns as fd_pread_all(). */
int zeros_hash_range(int fd, uint8_t *buffer, uint32_t size, uint64_t offset,
                     uint8_t (*out)[32]);

/* Is `piece`, of the file `f`, a full piece of zeros? Or is its neighbour, so
 * that a hole probably reaches into it? */
bool zeros_is_near(const struct manifest *m, const struct manifest_file *f,
                   uint32_t piece);

/* The bytes of `f` in full pieces of zeros. */
uint64_t zeros_in_file(const struct manifest *m, const struct manifest_file *f);

/* Would this write only put zeros where there are some, as in a hole? */
bool zeros_fill_hole(int fd, const uint8_t *data, size_t size, uint64_t offset);

#endif /* P2P_ENGINE_ZEROS_H */
