/* SPDX-License-Identifier: MIT */
/* What is read as a beacon is written so again. An answer holds
 * for one sender at one address. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "trust/beacon.h"
#include "trust/pair.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct beacon_sender alice = {"alice", "10.0.0.1"};
    const struct pair ours = {{1}}, other = {{2}}, *pairs[] = {&ours};
    uint8_t again[BEACON_ANSWER];
    struct beacon b;

    if (!beacon_read(data, size, &b)) {
        return 0;
    }
    if (b.port == 0) {
        beacon_write_call(b.nonce, again);
    } else {
        REQUIRE(size == BEACON_ANSWER);
        (void)beacon_is_from(data, alice, &ours);
        beacon_write_answer(&b, alice, pairs, 1, again);
        REQUIRE(beacon_is_from(again, alice, &ours));
        REQUIRE(!beacon_is_from(again, alice, &other));
        REQUIRE(!beacon_is_from(
            again, (struct beacon_sender){"bob", alice.host}, &ours));
        REQUIRE(!beacon_is_from(
            again, (struct beacon_sender){alice.key, "10.0.0.2"}, &ours));
    }
    REQUIRE(memcmp(data, again, BEACON_CALL) == 0);
    return 0;
}
