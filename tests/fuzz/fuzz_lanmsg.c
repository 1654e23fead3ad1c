/* SPDX-License-Identifier: MIT */
/* What is read of a neighbour's history, file or address is the same when
 * passed on. */
#include "config.h"

#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/sync/lan/lanmsg.h"
#include "tests/fuzz/fuzz.h"
#include "wire/peermsg.h"

static void try_history(json_t *params)
{
    static struct peermsg_history a, b;

    if (lanmsg_read_history(params, &a)) {
        json_t *again = lanmsg_write_history("group", &a);

        REQUIRE(a.length > 0 && a.count <= PEERMSG_PAGE_ENTRIES);
        REQUIRE(lanmsg_read_history(again, &b));
        REQUIRE(a.kind == b.kind && a.from == b.from && a.length == b.length);
        REQUIRE(a.size == b.size && memcmp(a.page, b.page, a.size) == 0);
        json_decref(again);
    }
}

static void try_offer(json_t *row)
{
    struct catalog_offer a, b;

    if (lanmsg_read_offer(row, &a)) {
        json_t *again = lanmsg_write_offer(&a);

        REQUIRE(lanmsg_read_offer(again, &b));
        REQUIRE(listing_equal(&a.listing, &b.listing));
        REQUIRE(a.piece_count == b.piece_count && a.has_all == b.has_all);
        json_decref(again);
    }
}

static void try_forwarded(json_t *row)
{
    struct lanmsg_forwarded a, b;

    if (lanmsg_read_forwarded(row, &a)) {
        json_t *again = lanmsg_write_forwarded(&a);

        REQUIRE(a.count > 0 && a.count <= LANMSG_HOLDERS);
        REQUIRE(lanmsg_read_forwarded(again, &b));
        REQUIRE(listing_equal(&a.offer.listing, &b.offer.listing));
        REQUIRE(a.seeders == b.seeders && a.leechers == b.leechers);
        REQUIRE(a.count == b.count &&
                memcmp(a.holders, b.holders, sizeof a.holders) == 0);
        json_decref(again);
    }
}

static void try_address(json_t *params)
{
    struct lanmsg_address a, b;

    if (lanmsg_read_address(params, &a)) {
        json_t *again = lanmsg_write_address(a.address, a.time, NULL);

        REQUIRE(a.time >= 0 && lanmsg_read_address(again, &b));
        REQUIRE(strcmp(a.address, b.address) == 0 && a.time == b.time);
        json_decref(again);
        /* A signature holds for one time only. */
        json_object_set_new(params, "time", json_integer(a.time ^ 1));
        REQUIRE(lanmsg_read_address(params, &b) == (a.signer[0] == '\0'));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    json_t *value = json_loadb((const char *)data, size, 0, NULL);

    try_history(value);
    try_offer(value);
    try_forwarded(value);
    try_address(value);
    json_decref(value);
    return 0;
}
