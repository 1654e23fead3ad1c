/* SPDX-License-Identifier: MIT */
/* A foreign p2p_zstd message fills no more than the block that it names; and
 * the input, sent as a block, is padded and comes back unchanged. */
#include "config.h"

#include <string.h>
#include <sys/param.h>

#include "tests/fuzz/fuzz.h"
#include "util/mem.h"
#include "wire/peermsg.h"
#include "wire/peermsg_bytes.h"
#include "wire/peermsg_zstd.h"

enum { ID = 9, INDEX = 70000, BEGIN = 3 * PEERMSG_BLOCK, EXTENDED_HEADER = 6 };

static void expand_foreign(const uint8_t *data, size_t size)
{
    struct peermsg piece;
    uint8_t *block;

    if (peermsg_zstd_read(data, size, &piece) < 0) {
        return;
    }
    REQUIRE(piece.length > 0 && piece.length <= PEERMSG_BLOCK);
    REQUIRE(piece.data > data && piece.data + piece.size <= data + size);
    block = mem_calloc(1, piece.length + 1);
    (void)peermsg_zstd_expand(&piece, block);
    REQUIRE(block[piece.length] == 0);
    free(block);
}

static void go_round(const uint8_t *data, uint32_t length)
{
    uint8_t message[PEERMSG_PIECE_HEADER + PEERMSG_BLOCK], block[PEERMSG_BLOCK];
    struct peermsg piece;
    size_t size;

    peermsg_write_piece_header(message, INDEX, BEGIN, length);
    memcpy(message + PEERMSG_PIECE_HEADER, data, length);
    size = peermsg_zstd_compress(message, ID, 1 + data[0] % 6);
    REQUIRE(size == 4 + peermsg_get32(message));
    if (message[4] == PEERMSG_PIECE) {
        REQUIRE(size == PEERMSG_PIECE_HEADER + length);
        REQUIRE(memcmp(message + PEERMSG_PIECE_HEADER, data, length) == 0);
        return;
    }
    REQUIRE(message[4] == PEERMSG_EXTENDED && message[5] == ID);
    REQUIRE(size <= length && size % PEERMSG_ZSTD_STEP == 0);
    REQUIRE(peermsg_zstd_read(message + EXTENDED_HEADER, size - EXTENDED_HEADER,
                              &piece) == 0);
    REQUIRE(piece.index == INDEX && piece.begin == BEGIN);
    REQUIRE(piece.length == length && peermsg_zstd_expand(&piece, block) == 0);
    REQUIRE(memcmp(block, data, length) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    expand_foreign(data, size);
    if (size > 0) {
        go_round(data, (uint32_t)MIN(size, PEERMSG_BLOCK));
    }
    return 0;
}
