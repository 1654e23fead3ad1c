/* SPDX-License-Identifier: MIT */
/* A text is UTF-8, has no CR and no mark at a line's start, and survives being
 * written back. Zeros are of no file type. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/text.h"
#include "util/textfile.h"
#include "wire/filetype.h"

static void check_written(const char *text, const struct textfile_form *form)
{
    char *saved = textfile_format(text, form), *again = NULL;

    REQUIRE(textfile_decode("again", (const uint8_t *)saved, strlen(saved),
                            &again, NULL, NULL) == 0);
    REQUIRE(strcmp(text, again) == 0);
    free(again);
    free(saved);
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
        REQUIRE(text_is_utf8(text, strlen(text)));
        check_written(text, &form);
        free(text);
    }
    return 0;
}
