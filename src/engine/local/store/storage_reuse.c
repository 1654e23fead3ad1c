/* SPDX-License-Identifier: MIT */
/* storage_reuse: blocks that a file on this computer has already. */
#include "config.h"

#include "engine/local/store/storage.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/store/storage_files.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { CLONE_LEAST = 4 * MANIFEST_BLOCK };

/* What the source holds at the place of a piece. */
struct old_piece {
    uint32_t piece;
    int fd;
    struct stat status; /* before it was read */
    uint8_t *data;
    uint32_t length; /* of the new piece; `data` is filled up with zeros */
};

static int open_source(const struct storage_source *source, struct stat *status)
{
    int dir = open(source->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int fd =
        dir < 0 ? -1 : beneath_open_file(dir, source->path, O_RDONLY, status);

    fd_close(dir);
    return fd;
}

static bool read_old(struct old_piece *o, uint64_t offset)
{
    struct iovec part;
    uint64_t rest;

    if (o->fd < 0 || (uint64_t)o->status.st_size <= offset) {
        return false;
    }
    rest = (uint64_t)o->status.st_size - offset;
    o->data = mem_calloc(o->length, 1);
    part = (struct iovec){o->data, rest < o->length ? (size_t)rest : o->length};
    return fd_preadv_all(o->fd, &part, 1, offset) == 0;
}

/* A clone holds what was hashed only if the file has not changed since, which
 * a young ctime may not show. */
static bool clone_span(struct storage *s, const struct old_piece *o,
                       uint32_t offset, uint32_t size)
{
    struct stat now;

    return size >= CLONE_LEAST && o->status.st_ctime < clock_wall() - 1 &&
           s->may_clone && storage_clone(s, o->piece, offset, size, o->fd) &&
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

int storage_reuse_piece(struct storage *s, uint32_t piece,
                        uint8_t (*leaves)[32], bool knows_leaves,
                        struct bitfield *blocks, struct err *e)
{
    struct old_piece o = {.piece = piece};
    uint64_t offset;
    const struct manifest_file *f =
        manifest_piece(s->m, piece, &offset, &o.length);
    uint32_t count = bitfield_size(blocks);
    merkle_hash *found = mem_calloc(count, sizeof *found), root;
    int rv = 0;

    o.fd = open_source(&s->sources[f - s->m->files], &o.status);
    if (read_old(&o, offset)) {
        sha256_leaves(o.data, o.length, found);
        merkle_piece_root((const merkle_hash *)found, count, f->size,
                          s->m->piece_length, root);
        if (memcmp(root, manifest_piece_hash(s->m, piece), sizeof root) == 0) {
            memcpy(leaves, found, count * sizeof *found);
            knows_leaves = true;
        }
        for (uint32_t i = 0; i < count && knows_leaves; i++) {
            if (memcmp(found[i], leaves[i], sizeof root) == 0) {
                (void)bitfield_set(blocks, i);
            }
        }
        rv = write_spans(s, &o, blocks, e);
        rv = rv < 0 ? rv : 1;
    }
    fd_close(o.fd);
    free(o.data);
    free(found);
    return rv;
}
