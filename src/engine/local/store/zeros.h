/* SPDX-License-Identifier: MIT */
/* zeros: recognises pieces and blocks of zeros by their hashes. They need not
 * be downloaded, and stay holes in a sparse file. */
#ifndef P2P_ENGINE_ZEROS_H
#define P2P_ENGINE_ZEROS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct manifest;
struct manifest_file;

/* Compute the Merkle leaf of one block of `size` zero bytes. */
void zeros_leaf(uint32_t size, uint8_t out[32]);

/* Compute the leaves of `size` zero bytes, one for each block. */
void zeros_leaves(uint32_t size, uint8_t (*out)[32]);

/* Compute the leaves of `size` bytes at `offset` in a file. They are read into
 * `buffer`, unless they are a hole. Returns as fd_pread_all(). */
int zeros_hash_range(int fd, uint8_t *buffer, uint32_t size, uint64_t offset,
                     uint8_t (*out)[32]);

/* Whether `piece` of the file `f` is a full piece of zeros, or is next to one,
 * so that a hole probably reaches into it. */
bool zeros_is_near(const struct manifest *m, const struct manifest_file *f,
                   uint32_t piece);

/* Returns how many bytes of `f` are in full pieces of zeros. */
uint64_t zeros_in_file(const struct manifest *m, const struct manifest_file *f);

/* Whether `data` is all zeros and the file already reads as zeros there, so
 * that the write can be skipped. Writes nothing. */
bool zeros_fill_hole(int fd, const uint8_t *data, size_t size, uint64_t offset);

#endif /* P2P_ENGINE_ZEROS_H */
