/* SPDX-License-Identifier: MIT */
/* A stored file that is read has four texts, which end where its row ends. */
#include "config.h"

#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_store.h"
#include "tests/fuzz/fuzz.h"

enum { FIXED = 93 /* bytes */ };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct catalog_row row;
    const struct listing *l = &row.file.listing;

    if (catalog_store_decode(data, size, &row)) {
        REQUIRE(FIXED + strlen(l->by) + strlen(l->signer) + strlen(l->name) +
                    strlen(l->signature) + 4 ==
                size);
        REQUIRE(row.check != CATALOG_WANTED && row.check <= CATALOG_FORGED);
        REQUIRE(!catalog_store_decode(data, size - 1, &row));
    }
    return 0;
}
