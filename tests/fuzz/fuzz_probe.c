/* SPDX-License-Identifier: MIT */
/* A datagram is a probe for one side at most, and only with its own MAC. Any
 * key in it gives an answer, not a crash. */
#include "config.h"

#include <string.h>

#include "nat/probe.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct probe_keys caller, callee;
    struct traffic_secrets secrets;
    uint8_t changed[PROBE_SIZE];
    struct probe_fields p;

    if (callee.role != PATH_CALLEE) {
        probe_keys_init(&caller, &(struct path_plan){.role = PATH_CALLER});
        probe_keys_init(&callee, &(struct path_plan){.role = PATH_CALLEE});
    }
    if (size >= X25519_SIZE) {
        (void)probe_agree(&caller, data + size - X25519_SIZE, &secrets);
    }
    if (!probe_read(&caller, data, size, &p)) {
        return 0;
    }
    REQUIRE(size == PROBE_SIZE);
    REQUIRE(memmem(data, size, p.key, sizeof p.key) != NULL);
    REQUIRE(!probe_read(&callee, data, size, &p));
    memcpy(changed, data, size);
    changed[data[size - 1] % PROBE_SIZE] ^= 1;
    REQUIRE(!probe_read(&caller, changed, size, &p));
    return 0;
}
