/* SPDX-License-Identifier: MIT */
/* Any stored text parses to a selection that survives being stored again, and
 * merging it a second time changes nothing. */
#include "config.h"

#include <stdlib.h>

#include "engine/local/index/pack.h"
#include "engine/local/selection/selection.h"
#include "tests/fuzz/fuzz.h"
#include "util/buf.h"
#include "util/mem.h"

static struct file_selection *store_and_load(const struct file_selection *s)
{
    struct file_selection *loaded;
    struct buf row;

    buf_init(&row, PACK_MAX);
    selection_pack(&row, s);
    loaded = selection_parse(unpack_text(
        &(struct unpack){.at = buf_head(&row), .left = buf_length(&row)}));
    buf_close(&row);
    return loaded;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text =
        size > 0 ? mem_strndup((const char *)data, size) : mem_strdup("");
    struct file_selection *parsed = selection_parse(text);
    struct file_selection *loaded = store_and_load(parsed);
    struct file_selection *merged = selection_merge(NULL, parsed);
    struct file_selection *again = selection_merge(merged, NULL);

    REQUIRE(selection_equal(parsed, loaded));
    REQUIRE(selection_equal(merged, again));
    REQUIRE(!selection_has(merged, SELECT_EXCLUDE, ""));
    REQUIRE(!selection_has(merged, SELECT_ONLY, ""));
    selection_clear(&again);
    selection_clear(&merged);
    selection_clear(&loaded);
    selection_clear(&parsed);
    free(text);
    return 0;
}
