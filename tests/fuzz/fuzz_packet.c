/* SPDX-License-Identifier: MIT */
/* A packet that is taken is written again as the same bytes, and its entries
 * lie inside it. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "tracker/cluster/packet.h"
#include "util/buf.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct packet_entry n = {0};
    struct packet p;
    struct buf again;

    if (!packet_decode(data, size, &p)) {
        return 0;
    }
    REQUIRE(strlen(p.address) < RAFTLOG_ADDRESS);
    while (p.kind == PACKET_APPEND && packet_next_entry(&p, &n)) {
        REQUIRE(n.size <= (size_t)(data + size - n.data));
    }
    buf_init(&again, SIZE_MAX / 4);
    packet_encode(&p, &again);
    REQUIRE(buf_length(&again) == size);
    REQUIRE(memcmp(buf_head(&again), data, size) == 0);
    buf_close(&again);
    return 0;
}
