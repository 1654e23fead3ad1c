/* SPDX-License-Identifier: MIT */
/* What is read of a query or an answer about the past is the same when written
 * again, and no version of another item is taken. */
#include "config.h"

#include <string.h>

#include "engine/sync/oldversion/oldversion_msg.h"
#include "tests/fuzz/fuzz.h"
#include "util/bitfield.h"

static void try_query(json_t *o)
{
    struct oldversion_msg_query a, b;

    if (oldversion_msg_read_query(o, &a)) {
        json_t *again = oldversion_msg_write_query(&a);

        REQUIRE(oldversion_msg_read_query(again, &b) && a.kind == b.kind);
        REQUIRE(strcmp(a.name, b.name) == 0 && strcmp(a.by, b.by) == 0);
        REQUIRE(memcmp(a.version, b.version, sizeof a.version) == 0);
        json_decref(again);
    }
}

static void try_version(json_t *o)
{
    struct listing newest = {.name = "song", .serial = 9};
    struct version a, b;

    memset(newest.group, 'a', sizeof newest.group - 1);
    memset(newest.by, 'b', sizeof newest.by - 1);
    memset(newest.hash, 'c', sizeof newest.hash - 1);
    if (oldversion_msg_read_version(o, &newest, &a)) {
        json_t *again = oldversion_msg_write_version(&a);

        REQUIRE(strcmp(a.listing.name, "song") == 0);
        REQUIRE(a.listing.serial < 9 ||
                (a.listing.serial == 9 &&
                 strcmp(a.listing.hash, newest.hash) == 0));
        REQUIRE(oldversion_msg_read_version(again, &newest, &b));
        REQUIRE(listing_equal(&a.listing, &b.listing));
        json_decref(again);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    json_t *o = json_loadb((const char *)data, size, 0, NULL);
    struct bitfield *files = bitfield_new(11);

    REQUIRE(oldversion_msg_frame_size(data, size) == 0 ||
            size >= OLDVERSION_MSG_HEADER);
    try_query(o);
    try_version(json_object_get(o, "whole"));
    if (oldversion_msg_read_files(json_object_get(o, "files"), files)) {
        REQUIRE(bitfield_count(files) == bitfield_count_range(files, 0, 11));
    }
    bitfield_free(files);
    json_decref(o);
    return 0;
}
