/* SPDX-License-Identifier: MIT */
/* A foreign patch gives the size that it claims, or leaves the base alone; and
 * a patch between the two halves of the input leads from one to the other. A
 * compressed manifest expands to one part at most, and to what it was. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/patch.h"
#include "wire/peermsg_zstd.h"

static const char known_base[] =
    "d9:file treed5:a.txtd0:d6:lengthi0eee5:b.txtd0:d6:lengthi0eeee12:meta "
    "versioni2e4:name6:photos12:piece lengthi16384e7:privatei1ee";

static struct patch_bytes copy(const void *data, size_t size)
{
    return (struct patch_bytes){mem_dup(data, size), size};
}

static void apply_foreign(const uint8_t *data, size_t size)
{
    struct patch_bytes bytes = copy(known_base, strlen(known_base));
    struct patch_bytes patch = copy(data, size);

    for (size_t i = 0; i < 3; i++) {
        const struct patch_bytes one = patch_at(patch, i, PATCH_MAX);

        REQUIRE(one.data + one.size <= patch.data + size &&
                patch_result_size(one) <= PATCH_MAX);
    }
    if (patch_apply(&bytes, patch, NULL) == 0) {
        REQUIRE(bytes.size > 0 && bytes.size == patch_result_size(patch));
    } else {
        REQUIRE(bytes.size == strlen(known_base) &&
                memcmp(bytes.data, known_base, bytes.size) == 0);
    }
    free(bytes.data);
    free(patch.data);
}

static void go_round(const uint8_t *data, size_t size)
{
    struct patch_bytes bytes = copy(data, size / 2);
    struct patch_bytes next = copy(data + size / 2, size - size / 2);
    struct patch_bytes patch = patch_make(bytes, next);

    REQUIRE(patch_apply(&bytes, patch, NULL) == 0);
    REQUIRE(bytes.size == next.size &&
            memcmp(bytes.data, next.data, next.size) == 0);
    free(bytes.data);
    free(next.data);
    free(patch.data);
}

static void expand_foreign(const uint8_t *data, size_t size)
{
    struct patch_bytes bytes = copy(data, size);

    if (patch_expand(bytes, &bytes) == 0) {
        REQUIRE(bytes.size > 0 && bytes.size <= MANIFEST_PART);
    }
    free(bytes.data);
}

static void compress_and_expand(const uint8_t *data, size_t size)
{
    struct patch_bytes bytes = patch_compress(data, size);

    if (bytes.size > 0) {
        REQUIRE(bytes.size < size && bytes.size % PEERMSG_ZSTD_STEP == 0);
        REQUIRE(patch_expand(bytes, &bytes) == 0);
        REQUIRE(bytes.size == size && memcmp(bytes.data, data, size) == 0);
    }
    free(bytes.data);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size >= 2 && size <= PATCH_MAX) {
        apply_foreign(data, size);
        go_round(data, size);
        expand_foreign(data, size);
        compress_and_expand(data, size);
    }
    return 0;
}
