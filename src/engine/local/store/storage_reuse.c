/* SPDX-License-Identifier: MIT */
/* storage_reuse: fills blocks of a download without a peer: blocks of zeros,
 * and blocks that a local file already has. Declared in storage.h. */
#include "config.h"

#include "engine/local/store/storage.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "crypto/merkle.h"
#include "crypto/random.h"
#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/store/shiftmap.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/store/zeros.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { CLONE_LEAST = 4 * MANIFEST_BLOCK, SOURCE_GUESSES = 4 };

/* A guess at the content of a piece. It is hashed before any of it is used. */
struct old_piece {
    uint32_t piece;
    const struct manifest_file *file;
    int fd;
    struct stat status; /* of the source `fd`, before it was read */
    bool is_in_place;   /* the source has it at the same offset */
    uint8_t *data;
    merkle_hash *found; /* the block hashes (Merkle leaves) of `data` */
    uint64_t offset;
    uint32_t length; /* of the new piece; `data` is padded with zeros */
    uint32_t blocks;
    const struct shiftmap *map; /* or NULL */
    int64_t *shifts; /* for each guess at the source, one for each block */
    size_t tried;    /* such guesses */
};

const struct storage_source *storage_source_of(const struct storage *s,
                                               size_t file)
{
    return &s->sources[file];
}

int storage_open_source(const struct storage_source *source,
                        struct stat *status)
{
    int dir = open(source->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int fd =
        dir < 0 ? -1 : beneath_open_file(dir, source->path, O_RDONLY, status);

    fd_close(dir);
    return fd;
}

/* Read the blocks [first, end) of the piece from the source, `shift` bytes from
 * their new place. Bytes outside the source are zeros. Returns false if nothing
 * could be read. */
static bool read_span(struct old_piece *o, uint32_t first, uint32_t end,
                      int64_t shift)
{
    const uint32_t from = first * MANIFEST_BLOCK;
    const uint32_t size = MIN(end * MANIFEST_BLOCK, o->length) - from;
    const int64_t start = (int64_t)o->offset + from + shift;
    const int64_t low = MAX(start, 0);
    const int64_t high = MIN(start + size, o->status.st_size);

    memset(o->data + from, 0, size);
    return low < high && fd_pread_all(o->fd, o->data + from + (low - start),
                                      (size_t)(high - low), (uint64_t)low) == 0;
}

/* Read and hash the source with a shift for each block. */
static bool read_old(struct old_piece *o, const int64_t *shifts)
{
    bool has_any = false;

    o->is_in_place = true;
    for (uint32_t first = 0, end = 0; first < o->blocks; first = end) {
        while (end < o->blocks && shifts[end] == shifts[first]) {
            end++;
        }
        has_any |= read_span(o, first, end, shifts[first]);
        o->is_in_place &= shifts[first] == 0;
    }
    if (has_any) {
        sha256_leaves(o->data, o->length, o->found);
    }
    return has_any;
}

static bool guess_zeros(struct storage *s, struct old_piece *o)
{
    if (!zeros_is_near(s->m, o->file, o->piece)) {
        return false;
    }
    memset(o->data, 0, o->length);
    o->is_in_place = false;
    zeros_leaves(o->length, o->found);
    return true;
}

static bool is_equal(const struct manifest_file *a,
                     const struct manifest_file *b)
{
    return a->size == b->size && memcmp(a->root, b->root, sizeof a->root) == 0;
}

const uint32_t *storage_find_twins(struct storage *s)
{
    const size_t count = s->m->file_count, slots = 2 * count + 1;
    uint32_t *table, *twins;
    uint64_t key[2];
    bool has_any = false;

    if (s->twins != NULL) {
        return s->twins;
    }
    /* A random key, because the author could choose roots that collide. */
    random_fill(key, sizeof key);
    table = mem_calloc(slots, sizeof *table); /* by root: a file's index + 1 */
    twins = mem_calloc(count + 1, sizeof *twins);
    for (uint32_t i = 0; i < count; i++) {
        const struct manifest_file *f = &s->m->files[i];
        size_t slot;

        twins[i] = i;
        if (f->size == 0 ||
            (s->skipped != NULL && bitfield_test(s->skipped, f->first_piece))) {
            continue;
        }
        slot = siphash(key, f->root, sizeof f->root) % slots;
        while (table[slot] != 0 &&
               !is_equal(&s->m->files[table[slot] - 1], f)) {
            slot = (slot + 1) % slots;
        }
        table[slot] = table[slot] != 0 ? table[slot] : i + 1;
        twins[i] = table[slot] - 1;
        has_any |= twins[i] != i;
    }
    free(table);
    s->twins = has_any ? twins : NULL;
    free(has_any ? NULL : twins);
    return s->twins;
}

static bool guess_twin(struct storage *s, struct old_piece *o)
{
    const struct manifest_file *twin =
        s->twins != NULL ? &s->m->files[s->twins[o->file - s->m->files]]
                         : o->file;
    struct iovec part = {o->data, o->length};

    if (twin == o->file ||
        storage_read_unchecked(
            s, twin->first_piece + (o->piece - o->file->first_piece), 0, &part,
            1, &(struct err){0}) < 0) {
        return false;
    }
    o->is_in_place = false;
    sha256_leaves(o->data, o->length, o->found);
    return true;
}

/* Guess that each block has moved like the nearest sample on one side. Without
 * one, the file's ends stand in: its start has not moved, and its end has by
 * the change in size. Returns false if that guess was tried before. */
static bool guess_source(struct old_piece *o, const struct shiftmap *map,
                         enum shiftmap_side side)
{
    int64_t *shifts = o->shifts + o->tried * o->blocks;
    int64_t at_end = 0;

    if (o->fd < 0) {
        return false;
    }
    if (side == SHIFTMAP_AFTER) {
        at_end = o->status.st_size - (int64_t)o->file->size;
    }
    for (uint32_t i = 0; i < o->blocks; i++) {
        shifts[i] =
            shiftmap_near(map, o->offset / MANIFEST_BLOCK + i, side, at_end);
    }
    for (size_t i = 0; i < o->tried; i++) {
        if (memcmp(o->shifts + i * o->blocks, shifts,
                   o->blocks * sizeof *shifts) == 0) {
            return false;
        }
    }
    o->tried++;
    return read_old(o, shifts);
}

static bool guess_as_before(struct storage *s, struct old_piece *o)
{
    (void)s;
    return guess_source(o, o->map, SHIFTMAP_BEFORE);
}

static bool guess_as_after(struct storage *s, struct old_piece *o)
{
    (void)s;
    return guess_source(o, o->map, SHIFTMAP_AFTER);
}

static bool guess_in_place(struct storage *s, struct old_piece *o)
{
    (void)s;
    return guess_source(o, NULL, SHIFTMAP_BEFORE);
}

static bool guess_resized(struct storage *s, struct old_piece *o)
{
    (void)s;
    return guess_source(o, NULL, SHIFTMAP_AFTER);
}

/* Try to reflink the span from the source instead of writing it. The clone has
 * the hashed data only if the source is unchanged since. A ctime from the last
 * second or two cannot prove that, so such a file is not cloned. */
static bool clone_span(struct storage *s, const struct old_piece *o,
                       uint32_t offset, uint32_t size)
{
    struct stat now;

    return o->is_in_place && size >= CLONE_LEAST &&
           o->status.st_ctime < clock_wall() - 1 && s->may_clone &&
           storage_clone(s, o->piece, offset, size, o->fd) &&
           fstat(o->fd, &now) == 0 && now.st_ctime == o->status.st_ctime;
}

static int write_spans(struct storage *s, const struct old_piece *o,
                       const struct bitfield *blocks, struct err *e)
{
    uint32_t low = bitfield_next_set(blocks, 0);
    int rv = 0;

    while (low != BITFIELD_NONE && rv == 0) {
        uint32_t high = bitfield_next_clear(blocks, low);
        uint32_t offset = low * MANIFEST_BLOCK;
        uint32_t size =
            (high == BITFIELD_NONE ? o->length : high * MANIFEST_BLOCK) -
            offset;

        if (!clone_span(s, o, offset, size)) {
            rv = storage_write(s, o->piece, offset, o->data + offset, size, e);
        }
        low = high == BITFIELD_NONE ? high : bitfield_next_set(blocks, high);
    }
    return rv;
}

static int write_matches(struct storage *s, const struct old_piece *o,
                         uint8_t (*leaves)[32], bool knows_leaves,
                         struct bitfield *blocks, struct err *e)
{
    const uint32_t count = bitfield_size(blocks);
    struct bitfield *matches = bitfield_new(count);
    /* Zero blocks are written separately, so that they can stay holes. */
    struct bitfield *holes = bitfield_new(count);
    merkle_hash root, zeros;
    int rv;

    zeros_leaf(MERKLE_BLOCK, zeros);
    merkle_piece_root((const merkle_hash *)o->found, count, o->file->size,
                      s->m->piece_length, root);
    if (memcmp(root, manifest_piece_hash(s->m, o->piece), sizeof root) == 0) {
        memcpy(leaves, o->found, count * sizeof root);
        knows_leaves = true;
    }
    for (uint32_t i = 0; i < count && knows_leaves; i++) {
        if (!bitfield_test(blocks, i) &&
            memcmp(o->found[i], leaves[i], sizeof root) == 0) {
            (void)bitfield_set(blocks, i);
            (void)bitfield_set(
                memcmp(leaves[i], zeros, sizeof zeros) == 0 ? holes : matches,
                i);
        }
    }
    rv = write_spans(s, o, matches, e);
    rv = rv < 0 ? rv : write_spans(s, o, holes, e);
    bitfield_free(holes);
    bitfield_free(matches);
    return rv < 0 ? rv : 1;
}

int storage_reuse_piece(struct storage *s, uint32_t piece,
                        const struct shiftmap *shifts, uint8_t (*leaves)[32],
                        bool knows_leaves, struct bitfield *blocks,
                        struct err *e)
{
    static bool (*const guesses[])(struct storage *,
                                   struct old_piece *) = {guess_zeros,
                                                          guess_as_before,
                                                          guess_as_after,
                                                          guess_in_place,
                                                          guess_resized,
                                                          guess_twin,
                                                          NULL};
    struct old_piece o = {.piece = piece, .fd = -1, .map = shifts};
    int rv = 0;

    o.file = manifest_piece(s->m, piece, &o.offset, &o.length);
    o.data = mem_alloc(o.length);
    o.blocks = bitfield_size(blocks);
    o.found = mem_calloc(o.blocks, sizeof *o.found);
    o.shifts = mem_calloc(o.blocks, SOURCE_GUESSES * sizeof *o.shifts);
    if (storage_has_source(s, (size_t)(o.file - s->m->files))) {
        o.fd = storage_open_source_of(s, (size_t)(o.file - s->m->files),
                                      &o.status);
    }
    for (size_t i = 0;
         guesses[i] != NULL && rv >= 0 && !bitfield_is_full(blocks); i++) {
        if (guesses[i](s, &o)) {
            rv = write_matches(s, &o, leaves, knows_leaves, blocks, e);
        }
    }
    fd_close(o.fd);
    free(o.data);
    free(o.found);
    free(o.shifts);
    return rv;
}
