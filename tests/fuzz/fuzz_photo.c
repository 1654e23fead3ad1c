/* SPDX-License-Identifier: MIT */
/* Any bytes are refused or become a JPEG that can be scaled again, and that has
 * lost its Exif data. They are also tried as such data. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "thumbnail/exif.h"
#include "thumbnail/scale.h"
#include "util/mem.h"
#include "wire/thumbmsg.h"

/* NULL if refused; free(). */
static char *scaled(char *data, size_t size, bool is_tile, size_t *length)
{
    char *result = NULL;
    FILE *in = fmemopen(data, size, "r"),
         *out = open_memstream(&result, length);
    bool is_done;

    REQUIRE(in != NULL && out != NULL);
    is_done = scale_jpeg(in, is_tile, out);
    REQUIRE(fclose(in) == 0 && fclose(out) == 0);
    if (!is_done) {
        free(result);
        return NULL;
    }
    return result;
}

static void scale_twice(const uint8_t *data, size_t size, bool is_tile)
{
    static const struct thumbmsg_head undated;
    char *copy = mem_dup(data, size),
         *once = scaled(copy, size, is_tile, &size);

    if (once != NULL) {
        char *twice = scaled(once + sizeof undated, size - sizeof undated,
                             is_tile, &size);

        REQUIRE(twice != NULL && memcmp(twice, &undated, sizeof undated) == 0);
        free(twice);
    }
    free(once);
    free(copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct exif exif;

    if (exif_read(data, size, &exif)) {
        REQUIRE(exif.orientation >= 1 && exif.orientation <= 8);
        REQUIRE(exif.taken <= 99999999);
    } else if (size > 0) {
        scale_twice(data, size, true);
        scale_twice(data, size, false);
    }
    return 0;
}
