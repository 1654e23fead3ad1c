/* SPDX-License-Identifier: MIT */
/* What is read of a neighbour's history or file is the same when passed on. */
#include "config.h"

#include <string.h>

#include "engine/lan/lanmsg.h"
#include "engine/tracker/catalog.h"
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

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    json_t *value = json_loadb((const char *)data, size, 0, NULL);

    try_history(value);
    try_offer(value);
    json_decref(value);
    return 0;
}
