/* SPDX-License-Identifier: MIT */
/* Each dropped path uses up some of the text, and is no longer than that. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "tui/widget/dropped.h"
#include "util/mem.h"

static bool has_even_length(const char *path)
{
    return strlen(path) % 2 == 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = mem_strndup((const char *)data, size), *path;
    const char *before = text, *rest = text;

    while ((path = dropped_next(&rest, has_even_length)) != NULL) {
        REQUIRE(rest > before && strlen(path) <= (size_t)(rest - before));
        before = rest;
        free(path);
    }
    free(text);
    return 0;
}
