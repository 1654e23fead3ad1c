/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/sums.h"

#include <sys/uio.h>

#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/peer/hashes.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/rollsum.h"
#include "wire/manifest.h"
#include "wire/peermsg_sums.h"

_Static_assert((int)ROLLSUM_WINDOW == (int)MANIFEST_BLOCK, "a sum per block");

/* Block number `i` of the range, counted from the start of its first piece. */
static uint64_t block_of(const struct peermsg_sums_range *r, uint32_t i)
{
    return r->block + (uint64_t)i * r->stride;
}

bool sums_can_answer(const struct content *c,
                     const struct peermsg_sums_range *r)
{
    const struct manifest *m = content_manifest(c);
    const uint32_t per_piece = m->piece_length / MANIFEST_BLOCK;
    const struct manifest_file *f;
    uint64_t offset;

    if (r->piece >= m->piece_count) {
        return false;
    }
    f = manifest_piece(m, r->piece, &offset, &(uint32_t){0});
    if (block_of(r, r->count - 1) >= (f->size - offset) / MANIFEST_BLOCK) {
        return false;
    }
    for (uint32_t i = 0; i < r->count; i++) {
        if (!content_was_offered(
                c, r->piece + (uint32_t)(block_of(r, i) / per_piece))) {
            return false;
        }
    }
    return true;
}

/* A sum must not reveal what was written to the file after it was published, so
 * a block for which the file's stamp does not vouch is hashed first. */
static bool read_published(const struct hashes *h, uint32_t piece,
                           uint32_t block, struct iovec *data)
{
    const struct content *c = hashes_content(h);
    struct storage *storage = content_storage(c);

    if (bitfield_test(content_verified(c), piece) &&
        storage_read(storage, piece, block * MANIFEST_BLOCK, data, 1,
                     &(struct err){0}) == 0 &&
        bitfield_test(content_verified(c), piece)) {
        return true;
    }
    return storage_is_complete(storage) &&
           hashes_read_proved(h, piece, block, data, 1);
}

bool sums_compute(const struct hashes *h, const struct peermsg_sums_range *r,
                  uint64_t *sums)
{
    const uint32_t per_piece =
        content_manifest(hashes_content(h))->piece_length / MANIFEST_BLOCK;
    struct iovec data = {disk_scratch(), MANIFEST_BLOCK};

    for (uint32_t i = 0; i < r->count; i++) {
        const uint64_t block = block_of(r, i);

        if (!read_published(h, r->piece + (uint32_t)(block / per_piece),
                            (uint32_t)(block % per_piece), &data)) {
            return false;
        }
        sums[i] = rollsum_value(rollsum_start(data.iov_base));
    }
    return true;
}
