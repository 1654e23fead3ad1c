/* SPDX-License-Identifier: MIT */
/* The input as a stored entry of a history, and as the name of a version. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "engine/front/version/versionname.h"
#include "engine/local/index/pack.h"
#include "fuzz.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/units.h"

static void check_entry(const uint8_t *data, size_t size)
{
    struct buf once, twice;
    struct version v;

    if (!versionrow_unpack(data, size, &v)) {
        return;
    }
    buf_init(&once, PACK_MAX);
    buf_init(&twice, PACK_MAX);
    versionrow_pack(&once, &v);
    REQUIRE(versionrow_unpack(buf_head(&once), buf_length(&once), &v));
    versionrow_pack(&twice, &v);
    REQUIRE(buf_length(&once) == buf_length(&twice));
    REQUIRE(memcmp(buf_head(&once), buf_head(&twice), buf_length(&once)) == 0);
    buf_close(&once);
    buf_close(&twice);
}

/* A date that is read is printed in a form that means the same. */
static int64_t check_date(const char *word)
{
    char text[UNITS_TEXT];
    int64_t date, again;

    setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
    tzset();
    if (!units_parse_timestamp(word, &date) || date <= 0 || date > INT32_MAX) {
        return 0;
    }
    REQUIRE(units_parse_timestamp(units_timestamp(date, text), &again));
    REQUIRE(again == date);
    return date;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct version all[] = {
        {.listing = {.hash = "abcd1234", .serial = 1700000000}},
        {.listing = {.hash = "abcd5678", .serial = 1600000000}}};
    char *word = mem_strndup(size > 0 ? (const char *)data : "", size);
    struct err e = {0};
    const struct version *v = versionname_find(
        (struct versions){all, 2}, word, check_date(word), 1800000000, &e);

    REQUIRE(v == NULL ? e.code < 0 : e.code == 0 && (v == all || v == all + 1));
    free(word);
    check_entry(data, size);
    return 0;
}
