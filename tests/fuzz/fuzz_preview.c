/* SPDX-License-Identifier: MIT */
/* Nothing outside the file is read, and no line can steer a terminal. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/text.h"
#include "wire/preview.h"

struct input {
    const uint8_t *data;
    size_t size;
};

static bool read_input(void *arg, uint64_t offset, void *out, size_t size)
{
    const struct input *in = arg;

    REQUIRE(offset <= in->size && size <= in->size - offset);
    if (size > 0) {
        memcpy(out, in->data + offset, size);
    }
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct input in = {data, size};
    const struct preview_file f = {size, read_input, &in};
    enum preview_kind kind;
    char *text = preview_make(&f, &kind);
    size_t length = strlen(text);

    for (size_t i = 0; i < length;) {
        uint32_t c;
        size_t step = text_decode(text + i, length - i, &c);

        REQUIRE(step > 0 && (c == '\n' || !text_is_hostile(c)));
        i += step;
    }
    REQUIRE(!preview_is_document(&f, "a.jpg.desktop"));
    REQUIRE(!preview_is_document(&f, "a.JPG") || size < 2 ||
            memcmp(data, "#!", 2) != 0);
    free(text);
    return 0;
}
