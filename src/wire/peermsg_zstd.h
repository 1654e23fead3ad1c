/* SPDX-License-Identifier: MIT */
/* peermsg_zstd: the extension message p2p_zstd, which carries one compressed
 * block in place of a piece message.
 *
 * TLS does not hide lengths. So each block is a zstd frame of its own, and its
 * message is padded to a multiple of PEERMSG_ZSTD_STEP.
 */
#ifndef P2P_WIRE_PEERMSG_ZSTD_H
#define P2P_WIRE_PEERMSG_ZSTD_H

#include <stddef.h>
#include <stdint.h>

struct peermsg;

enum { PEERMSG_ZSTD_STEP = 1024 /* bytes */ };

/* Replace the piece message at `message` by a p2p_zstd message, if that is
 * shorter. `id` is the one that the peer gave to the extension, and `level` is
 * zstd's. Returns the size of the message that is there afterwards. */
size_t peermsg_zstd_compress(uint8_t *message, uint8_t id, int level);

/* Read the payload of a p2p_zstd message into `piece`: index, begin, a length
 * of 1 to PEERMSG_BLOCK, and the frame as its data. Returns 0 or P2P_EPROTO. */
int peermsg_zstd_read(const uint8_t *data, size_t size, struct peermsg *piece);

/* Expand that frame into exactly `piece->length` bytes at `block`. Returns 0,
 * or P2P_EPROTO, after which those bytes are undefined. */
int peermsg_zstd_expand(const struct peermsg *piece, uint8_t *block);

#endif /* P2P_WIRE_PEERMSG_ZSTD_H */
