/* SPDX-License-Identifier: MIT */
/* A datagram answers one kind of request at most, and one that is refused
 * changes nothing. */
#include "config.h"

#include "tests/fuzz/fuzz.h"
#include "wire/pmp.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct pmp_request r = {.port = 16666};
    int taken = 0;

    for (r.kind = PMP_ADDRESS; r.kind <= PMP_PCP_MAP; r.kind++) {
        struct pmp_answer a = {.port = 0};

        if (pmp_read(&r, data, size, &a) == 0) {
            taken++;
        } else {
            REQUIRE(a.port == 0 && a.seconds == 0 && a.outside[0] == 0);
        }
    }
    REQUIRE(taken <= 1);
    return 0;
}
