/* SPDX-License-Identifier: MIT */
/* A p2p_sums message that is accepted keeps its limits, and is written back
 * byte for byte. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/buf.h"
#include "wire/peermsg.h"
#include "wire/peermsg_sums.h"

enum { FRAME = 6 }; /* bytes: length, id, and the extension's id */

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct peermsg_sums s;
    struct buf again;

    if (peermsg_read_sums(data, size, &s) < 0) {
        return 0;
    }
    REQUIRE(s.range.stride > 0);
    REQUIRE(s.range.count > 0 && s.range.count <= PEERMSG_SUMS_MAX);
    buf_init(&again, PEERMSG_EXTENDED_MAX);
    REQUIRE(peermsg_put_sums(&again, 1, &s) == 0);
    REQUIRE(buf_length(&again) == FRAME + size);
    REQUIRE(memcmp(buf_head(&again) + FRAME, data, size) == 0);
    buf_close(&again);
    return 0;
}
