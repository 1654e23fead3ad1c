/* SPDX-License-Identifier: MIT */
/* A text has no CR and no mark at a line's start, is the same when it comes in
 * parts, and survives being written back. Zeros are of no file type. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/buf.h"
#include "util/textfile.h"
#include "wire/filetype.h"

static void check_parts(const uint8_t *data, size_t size, const char *text)
{
    struct textfile_decoder d = {0};
    char *out = malloc(TEXTFILE_ROOM(size));
    size_t first = size < 128 ? size : 128, length;

    REQUIRE(out != NULL);
    length = textfile_feed(&d, data, first, out);
    for (size_t i = first; i <= size; i++) {
        size_t part = i < size ? 1 : 0;
        size_t more = textfile_feed(&d, data + i, part, out + length);

        REQUIRE(more <= TEXTFILE_ROOM(part));
        length += more;
    }
    REQUIRE(length == strlen(text) && memcmp(out, text, length) == 0);
    free(out);
}

static void check_written(const char *text, struct textfile_form form)
{
    char *again = NULL;
    struct buf out;

    form.has_mark = true; /* without it the encoding is a guess */
    buf_init(&out, 4 * strlen(text) + 4);
    REQUIRE(textfile_encode(text, &form, &out) == 0);
    REQUIRE(textfile_decode("again", buf_head(&out), buf_length(&out), &again,
                            NULL, NULL) == 0);
    REQUIRE(strcmp(text, again) == 0);
    free(again);
    buf_close(&out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct textfile_form form;
    char *text = NULL;

    if (size >= 2 &&
        (filetype_is_text(data, size) || filetype_is_known(data, size))) {
        REQUIRE(data[0] != 0 || memcmp(data, data + 1, size - 1) != 0);
    }
    if (size > 0 && textfile_decode("f", data, size, &text, &form, NULL) == 0) {
        REQUIRE(strchr(text, '\r') == NULL);
        REQUIRE(strncmp(text, "\xef\xbb\xbf", 3) != 0);
        REQUIRE(strstr(text, "\n\xef\xbb\xbf") == NULL);
        check_parts(data, size, text);
        check_written(text, form);
        free(text);
    }
    return 0;
}
