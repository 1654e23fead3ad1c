/* SPDX-License-Identifier: MIT */
/* leaves: the file pieces/HASH.leaves with the SHA-256 of each 16 KiB block of
 * an item, at places that are easy to tell. What is read was checked against
 * the hash of its piece, since a crash may have left anything.
 */
#ifndef P2P_ENGINE_LEAVES_H
#define P2P_ENGINE_LEAVES_H

#include <stdbool.h>
#include <stdint.h>

struct manifest;

/* The offset in the file: every piece has room for a full set. */
uint64_t leaves_place(uint32_t piece_length, uint32_t piece);

/* Not of a file of one block: its leaf is its root. */
bool leaves_are_kept(uint64_t file_size);

/* The descriptor of the file, which is made when it is missing, or a code.
 * An item of one piece has none: P2P_ENOENT. Worker. */
int leaves_open(const char *state_dir, const struct manifest *m);

/* The file `path` becomes it; failing that, they are made when a peer asks. */
void leaves_keep(const char *state_dir, const struct manifest *m,
                 const char *path);

/* Leaves of one piece. P2P_ENOENT when they were never stored, P2P_EVERIFY
 * when they are wrong or the file is empty. Worker. */
int leaves_read(int fd, const struct manifest *m, uint32_t piece,
                uint8_t (*leaves)[32]);
int leaves_write(int fd, const struct manifest *m, uint32_t piece,
                 const uint8_t (*leaves)[32], uint32_t count);

/* Copy the leaves of a file of `size` bytes between the offsets of two open
 * files. Leaves that cannot be read are left as holes, and made when a peer
 * asks. Worker. */
int leaves_copy(int from_fd, int to_fd, uint64_t size, uint64_t from,
                uint64_t to);

/* The same as leaves_read(), on any thread: P2P_EAGAIN when that would wait for
 * the disk. */
int leaves_read_cached(int fd, const struct manifest *m, uint32_t piece,
                       uint8_t (*leaves)[32]);

/* The root of an open file that is not empty; false when it cannot be read.
 * Worker. */
bool leaves_hash_file(int fd, uint64_t length, uint8_t root[32]);

/* Whether two open files have a block in common, at offsets that are not far
 * apart. Padding and short trailers do not count, since unrelated files share
 * them too. Worker. */
bool leaves_share_block(int a, int b);

#endif /* P2P_ENGINE_LEAVES_H */
