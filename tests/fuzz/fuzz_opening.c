/* SPDX-License-Identifier: MIT */
/* An opening is one whole line with a ticket, and no part of one is another. */
#include "config.h"

#include <string.h>

#include "net/opening.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct opening o;
    char token[OPENING_TOKEN];
    size_t length = opening_parse((const char *)data, size, &o);

    if (length > 0) {
        REQUIRE(memchr(data, '\n', size) == data + length - 1);
        REQUIRE(opening_token(o.ticket, token));
        REQUIRE(opening_token(o.proof, token) ==
                (o.kind != OPENING_BACK && o.kind != OPENING_TEST));
        REQUIRE(strlen(o.place) < sizeof o.place &&
                strpbrk(o.place, " \n") == NULL);
    }
    while (length-- > 0) {
        REQUIRE(opening_parse((const char *)data, length, &o) == 0);
    }
    return 0;
}
