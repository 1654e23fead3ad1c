/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/peermsg_zstd.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>
#include <sys/param.h>
#include <zstd.h>

#include "util/err.h"
#include "wire/peermsg.h"
#include "wire/peermsg_bytes.h"

enum {
    LENGTH_SIZE = 4,
    POSITION_SIZE = 8, /* index and begin */
    /* One more than a piece's, for the id of the extension. */
    HEADER_SIZE = PEERMSG_PIECE_HEADER + 1,
    SINGLE_SEGMENT = 0x20, /* RFC 8878: a bit in the byte after the magic */
};

static const uint8_t magic[] = {0x28, 0xb5, 0x2f, 0xfd};

size_t peermsg_zstd_compress(uint8_t *message, uint8_t id, int level)
{
    const size_t plain = LENGTH_SIZE + (size_t)peermsg_get32(message);
    const size_t length = plain - PEERMSG_PIECE_HEADER;
    uint8_t frame[ZSTD_COMPRESSBOUND(PEERMSG_BLOCK)];
    size_t frame_size, size;

    assert(length <= PEERMSG_BLOCK);
    frame_size = ZSTD_compress(frame, sizeof frame,
                               message + PEERMSG_PIECE_HEADER, length, level);
    if (ZSTD_isError(frame_size)) {
        return plain;
    }
    size = roundup(HEADER_SIZE + frame_size, PEERMSG_ZSTD_STEP);
    if (size > length) {
        return plain;
    }
    memmove(message + HEADER_SIZE - POSITION_SIZE,
            message + PEERMSG_PIECE_HEADER - POSITION_SIZE, POSITION_SIZE);
    peermsg_set32(message, (uint32_t)(size - LENGTH_SIZE));
    message[LENGTH_SIZE] = PEERMSG_EXTENDED;
    message[LENGTH_SIZE + 1] = id;
    memcpy(message + HEADER_SIZE, frame, frame_size);
    memset(message + HEADER_SIZE + frame_size, 0,
           size - HEADER_SIZE - frame_size);
    return size;
}

/* Such a frame states its length, and has no window beyond it. The magic number
 * keeps libzstd from using its decoders for older formats. */
static bool is_single_segment(const uint8_t *frame, size_t size)
{
    return size > sizeof magic && memcmp(frame, magic, sizeof magic) == 0 &&
           (frame[sizeof magic] & SINGLE_SEGMENT) != 0;
}

int peermsg_zstd_read(const uint8_t *data, size_t size, struct peermsg *piece)
{
    const uint8_t *frame;
    unsigned long long length;

    if (size < POSITION_SIZE) {
        return P2P_EPROTO;
    }
    frame = data + POSITION_SIZE;
    size -= POSITION_SIZE;
    if (!is_single_segment(frame, size)) {
        return P2P_EPROTO;
    }
    length =
        ZSTD_getFrameContentSize(frame, size); /* errors are huge numbers */
    size = ZSTD_findFrameCompressedSize(frame, size);
    if (length == 0 || length > PEERMSG_BLOCK || ZSTD_isError(size)) {
        return P2P_EPROTO;
    }
    *piece = (struct peermsg){.id = PEERMSG_PIECE,
                              .index = peermsg_get32(data),
                              .begin = peermsg_get32(data + POSITION_SIZE / 2),
                              .length = (uint32_t)length,
                              .data = frame,
                              .size = size};
    return 0;
}

int peermsg_zstd_expand(const struct peermsg *piece, uint8_t *block)
{
    size_t got =
        ZSTD_decompress(block, piece->length, piece->data, piece->size);

    return got == piece->length ? 0 : P2P_EPROTO;
}
