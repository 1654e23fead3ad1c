/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/zeros.h"

#include <pthread.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "util/fd.h"
#include "wire/manifest.h"

static const uint8_t block[MERKLE_BLOCK];
static merkle_hash roots[MERKLE_LAYERS_MAX]; /* of 1, 2, 4... zero blocks */
static pthread_once_t once = PTHREAD_ONCE_INIT;

static void make_roots(void)
{
    sha256_digest(block, sizeof block, roots[0]);
    for (size_t i = 1; i < MERKLE_LAYERS_MAX; i++) {
        merkle_hash pair[2];

        memcpy(pair[0], roots[i - 1], SHA256_SIZE);
        memcpy(pair[1], roots[i - 1], SHA256_SIZE);
        sha256_digest(pair, sizeof pair, roots[i]);
    }
}

static const uint8_t *root_of(uint32_t size)
{
    pthread_once(&once, make_roots);
    return roots[merkle_log2(size / MERKLE_BLOCK)];
}

void zeros_leaf(uint32_t size, uint8_t out[32])
{
    if (size == MERKLE_BLOCK) {
        memcpy(out, root_of(size), SHA256_SIZE);
    } else {
        sha256_digest(block, size, out);
    }
}

void zeros_leaves(uint32_t size, uint8_t (*out)[32])
{
    for (uint32_t at = 0; at < size; at += MERKLE_BLOCK) {
        zeros_leaf(size - at < MERKLE_BLOCK ? size - at : MERKLE_BLOCK,
                   out[at / MERKLE_BLOCK]);
    }
}

int zeros_hash_range(int fd, uint8_t *buffer, uint32_t size, uint64_t offset,
                     uint8_t (*out)[32])
{
    int rv;

    if (fd_is_hole(fd, size, offset)) {
        zeros_leaves(size, out);
        return 0;
    }
    rv = fd_pread_all(fd, buffer, size, offset);
    if (rv == 0) {
        sha256_leaves(buffer, size, out);
    }
    return rv;
}

static bool is_zeros(const struct manifest *m, const struct manifest_file *f,
                     uint32_t piece)
{
    return piece >= f->first_piece &&
           piece - f->first_piece < f->size / m->piece_length &&
           memcmp(manifest_piece_hash(m, piece), root_of(m->piece_length),
                  SHA256_SIZE) == 0;
}

bool zeros_is_near(const struct manifest *m, const struct manifest_file *f,
                   uint32_t piece)
{
    return is_zeros(m, f, piece) || is_zeros(m, f, piece + 1) ||
           (piece > 0 && is_zeros(m, f, piece - 1));
}

uint64_t zeros_in_file(const struct manifest *m, const struct manifest_file *f)
{
    uint64_t count = 0;

    for (uint32_t i = 0; i < f->piece_count; i++) {
        count += is_zeros(m, f, f->first_piece + i);
    }
    return count * m->piece_length;
}

static bool is_blank(const uint8_t *data, size_t size)
{
    return size > 0 && data[0] == 0 && memcmp(data, data + 1, size - 1) == 0;
}

bool zeros_fill_hole(int fd, const uint8_t *data, size_t size, uint64_t offset)
{
    uint8_t there[4 * MERKLE_BLOCK];
    bool fills = is_blank(data, size);

    if (fills && fd_is_hole(fd, size, offset)) {
        return true;
    }
    for (size_t at = 0; fills && at < size; at += sizeof there) {
        const size_t now = size - at < sizeof there ? size - at : sizeof there;

        fills = fd_pread_all(fd, there, now, offset + at) == 0 &&
                is_blank(there, now);
    }
    return fills;
}
