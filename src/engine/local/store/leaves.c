/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/leaves.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/uio.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/disk.h"
#include "engine/local/store/item.h"
#include "engine/local/store/journal.h"
#include "engine/local/store/zeros.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

uint64_t leaves_place(uint32_t piece_length, uint32_t piece)
{
    return (uint64_t)piece * (piece_length / MERKLE_BLOCK) * SHA256_SIZE;
}

static uint32_t count_of(const struct manifest *m, uint32_t piece)
{
    return (manifest_piece_size(m, piece) - 1) / MERKLE_BLOCK + 1;
}

bool leaves_are_kept(uint64_t file_size)
{
    return file_size > MERKLE_BLOCK;
}

/* False, and nothing is copied, when the piece's leaves are in the file. */
static bool copy_root(const struct manifest *m, uint32_t piece, uint8_t *leaf)
{
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f = manifest_piece(m, piece, &offset, &length);

    if (leaves_are_kept(f->size)) {
        return false;
    }
    memcpy(leaf, f->root, SHA256_SIZE);
    return true;
}

static bool lead_to_piece(const struct manifest *m, uint32_t piece,
                          const uint8_t (*leaves)[32])
{
    const uint8_t *expected = manifest_piece_hash(m, piece);
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *file =
        manifest_piece(m, piece, &offset, &length);
    merkle_hash root;

    merkle_piece_root((const merkle_hash *)leaves, count_of(m, piece),
                      file->size, m->piece_length, root);
    return memcmp(root, expected, sizeof root) == 0;
}

int leaves_open(const char *state_dir, const struct manifest *m)
{
    char *path;
    int fd, rv;

    if (m->piece_count <= JOURNAL_NEEDLESS) {
        return P2P_ENOENT;
    }
    path = item_file(state_dir, m->hash, "leaves");
    fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0 || posix_fallocate(fd, 0, 1) != 0) { /* empty means damaged */
        fd_close(fd);
        fd = open(path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
    }
    rv = fd >= 0 ? fd : err_from_errno(errno);
    free(path);
    return rv;
}

int leaves_read(int fd, const struct manifest *m, uint32_t piece,
                uint8_t (*leaves)[32])
{
    static const uint8_t hole[SHA256_SIZE];
    int rv;

    if (piece >= m->piece_count) {
        return P2P_ERANGE;
    }
    if (copy_root(m, piece, leaves[0])) {
        return 0;
    }
    rv = fd_pread_all(fd, leaves, (size_t)count_of(m, piece) * SHA256_SIZE,
                      leaves_place(m->piece_length, piece));
    if (rv == P2P_ERANGE) {
        return lseek(fd, 0, SEEK_END) == 0 ? P2P_EVERIFY : P2P_ENOENT;
    }
    if (rv == 0 && !lead_to_piece(m, piece, (const uint8_t(*)[32])leaves)) {
        return memcmp(leaves[0], hole, sizeof hole) == 0 ? P2P_ENOENT
                                                         : P2P_EVERIFY;
    }
    return rv;
}

int leaves_read_cached(int fd, const struct manifest *m, uint32_t piece,
                       uint8_t (*leaves)[32])
{
    struct iovec part = {.iov_base = leaves,
                         .iov_len = (size_t)count_of(m, piece) * SHA256_SIZE};
    int rv;

    if (copy_root(m, piece, leaves[0])) {
        return 0;
    }
    rv = fd_preadv_cached(fd, &part, 1, leaves_place(m->piece_length, piece));
    if (rv == 0 && !lead_to_piece(m, piece, (const uint8_t(*)[32])leaves)) {
        return P2P_ENOENT;
    }
    return rv;
}

int leaves_write(int fd, const struct manifest *m, uint32_t piece,
                 const uint8_t (*leaves)[32], uint32_t count)
{
    uint8_t root[SHA256_SIZE];

    if (piece >= m->piece_count || count != count_of(m, piece)) {
        return P2P_ERANGE;
    }
    if (copy_root(m, piece, root)) {
        return 0;
    }
    return fd_pwrite_all(fd, leaves, (size_t)count * SHA256_SIZE,
                         leaves_place(m->piece_length, piece));
}

int leaves_copy(int from_fd, int to_fd, uint64_t size, uint64_t from,
                uint64_t to)
{
    uint64_t bytes = (size + MERKLE_BLOCK - 1) / MERKLE_BLOCK * SHA256_SIZE;
    int rv = 0;

    for (uint64_t at = 0; leaves_are_kept(size) && at < bytes && rv == 0;
         at += DISK_BUFFER) {
        size_t now = bytes - at < DISK_BUFFER ? bytes - at : DISK_BUFFER;

        if (fd_pread_all(from_fd, disk_scratch(), now, from + at) == 0) {
            rv = fd_pwrite_all(to_fd, disk_scratch(), now, to + at);
        }
    }
    return rv;
}

void leaves_keep(const char *state_dir, const struct manifest *m,
                 const char *path)
{
    char *to = item_file(state_dir, m->hash, "leaves");

    if (m->piece_count <= JOURNAL_NEEDLESS) {
        (void)unlink(path);
    } else if (rename(path, to) != 0) {
        log_warn("item", "cannot keep %s: %s", to,
                 err_text(err_from_errno(errno)));
        (void)unlink(path);
    }
    free(to);
}

/* A root does not depend on the piece length, so the buffer serves as one. */
bool leaves_hash_file(int fd, uint64_t length, uint8_t root[32])
{
    uint64_t count = (length + DISK_BUFFER - 1) / DISK_BUFFER, i;
    merkle_hash *pieces = mem_calloc(count, sizeof *pieces);
    merkle_hash leaves[DISK_BUFFER / MERKLE_BLOCK];
    uint8_t *data = disk_scratch();

    for (i = 0; i < count; i++) {
        uint64_t left = length - i * DISK_BUFFER;
        uint32_t size = left < DISK_BUFFER ? (uint32_t)left : DISK_BUFFER;

        if (zeros_hash_range(fd, data, size, i * DISK_BUFFER, leaves) < 0) {
            break;
        }
        merkle_piece_root(leaves, (size + MERKLE_BLOCK - 1) / MERKLE_BLOCK,
                          length, DISK_BUFFER, pieces[i]);
    }
    merkle_file_root(pieces, count, length, DISK_BUFFER, root);
    free(pieces);
    return i == count;
}

/* Remember the block of `fd` at `offset` in `own`. 1 if `other` has it too, 0
 * if not, and -1 at the end of the file. */
static int visit_block(int fd, uint64_t offset, struct map *own,
                       const struct map *other)
{
    enum { TRAILER = 512 /* bytes */ };
    uint8_t block[MERKLE_BLOCK], leaf[SHA256_SIZE];
    const ssize_t size = pread(fd, block, sizeof block, (off_t)offset);

    if (size <= 0 || disk_is_ending()) {
        return -1;
    }
    if (size < TRAILER || memcmp(block, block + 1, (size_t)size - 1) == 0) {
        return 0;
    }
    sha256_digest(block, (size_t)size, leaf);
    (void)map_put(own, leaf, sizeof leaf, own);
    return map_get(other, leaf, sizeof leaf) != NULL;
}

bool leaves_share_block(int a, int b)
{
    enum {
        WINDOW = 1 << 30 /* bytes of each file whose leaves are in memory */
    };
    int in_a = 0, in_b = 0;

    for (uint64_t at = 0; in_a == 0 && in_b == 0;) {
        struct map *of_a = map_new(), *of_b = map_new();

        do {
            in_a = visit_block(a, at, of_a, of_b);
            in_b = visit_block(b, at, of_b, of_a);
            at += MERKLE_BLOCK;
        } while (MAX(in_a, in_b) == 0 && at % WINDOW != 0);
        map_free(of_a, NULL);
        map_free(of_b, NULL);
    }
    return in_a > 0 || in_b > 0;
}
