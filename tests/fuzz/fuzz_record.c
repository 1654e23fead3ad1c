/* SPDX-License-Identifier: MIT */
/* The input is the content of a record by somebody who knows the secret. What
 * is read of it names only public addresses, and survives being written again.
 */
#include "config.h"

#include <string.h>

#include "nat/record.h"
#include "tests/fuzz/fuzz.h"
#include "util/ipscope.h"

static void require_public(const struct path_addresses *a)
{
    static const uint8_t none[sizeof a->ip6];

    REQUIRE(ipscope_v4(a->ip4) == IPSCOPE_FAR ||
            memcmp(a->ip4, none, sizeof a->ip4) == 0);
    REQUIRE(a->port4 == 0 || a->port4 >= 1024);
    REQUIRE((ipscope_v6(a->ip6) == IPSCOPE_FAR && a->port6 >= 1024) ||
            memcmp(a->ip6, none, sizeof a->ip6) == 0);
}

static void read_address(const struct record_keys *keys, struct dht_item *item)
{
    struct address_record r, again;

    if (!record_read_address(keys, item, &r)) {
        return;
    }
    require_public(&r.addresses);
    for (size_t i = 0; i < r.mailbox_count; i++) {
        REQUIRE(dht_address_is_public(&r.mailboxes[i]));
    }
    record_write_address(keys, &r, item);
    REQUIRE(record_read_address(keys, item, &again));
    REQUIRE(record_same_addresses(&r.addresses, &again.addresses));
    REQUIRE(r.mailbox_count == again.mailbox_count && r.epoch == again.epoch);
}

static void read_calls(const struct record_keys *keys, struct dht_item *item)
{
    const struct record_call own = {1, {1}, {.ip4 = {11, 0, 0, 1}}};
    struct call_record r;

    record_read_calls(keys, item, &r);
    for (size_t i = 0; i < r.count; i++) {
        require_public(&r.calls[i].addresses);
    }
    (void)record_add_call(&r, &own);
    record_write_calls(keys, &r, item);
    record_read_calls(keys, item, &r);
    REQUIRE(!record_add_call(&r, &own));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct record_keys keys = {.day = 20000};
    struct dht_item item = {.size = size + SEAL_OVERHEAD};
    uint64_t seq = 0;

    if (size >= TUNNEL_PLACE_SIZE) {
        struct path_addresses place;

        record_read_place(data, &place);
        require_public(&place);
    }
    if (item.size > DHT_VALUE_MAX) {
        return 0;
    }
    for (size_t i = 0; i < size && i < sizeof seq; i++) {
        seq = seq << 8 | data[i];
    }
    item.seq = (int64_t)seq;
    seal_close(keys.box, "p2ptui meet address 20000", data, size, item.value);
    read_address(&keys, &item);
    item.size = size + SEAL_OVERHEAD;
    seal_close(keys.box, "p2ptui meet calls 20000", data, size, item.value);
    read_calls(&keys, &item);
    return 0;
}
