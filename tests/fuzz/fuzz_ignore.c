/* SPDX-License-Identifier: MIT */
/* The last pattern that matches decides; and a path comes back from the list of
 * what is left out as one entry of valid UTF-8. */
#include "config.h"

#include <string.h>

#include "msgq/leftout.h"
#include "tests/fuzz/fuzz.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"

static enum ignore_verdict judge(const char *before, const char *patterns,
                                 const char *after, const char *path)
{
    char *text = mem_printf("%s\n%s\n%s", before, patterns, after);
    struct ignore *g = ignore_parse(text);
    enum ignore_verdict verdict = ignore_match(g, path, strlen(path) % 2 == 0);

    ignore_free(g);
    free(text);
    return verdict;
}

static void check_list(const char *path, const char *foreign)
{
    struct leftout l = {0};
    struct leftout_entry entry;
    const char *at;
    char *text;

    leftout_add(&l, path, LEFTOUT_IGNORED);
    at = text = leftout_text(&l);
    REQUIRE(text_is_utf8(text, strlen(text)));
    REQUIRE(leftout_next(&at, &entry) && entry.cause == LEFTOUT_IGNORED);
    REQUIRE(*at == '\0');
    do {
        free(leftout_describe(&entry));
        free(entry.path);
    } while (leftout_next(&foreign, &entry));
    free(text);
    leftout_close(&l);
}

/* The first line is a path, what follows are the patterns. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *path =
        size > 0 ? mem_strndup((const char *)data, size) : mem_strdup("");
    char *patterns = path + strcspn(path, "\n");
    enum ignore_verdict verdict;

    if (*patterns == '\n') {
        *patterns++ = '\0';
    }
    verdict = judge("", patterns, "", path);
    REQUIRE(judge("", patterns, "!**", path) >= IGNORE_INCLUDED);
    /* A "!" must match both spellings to undo an exclusion. */
    REQUIRE(verdict >= IGNORE_INCLUDED ||
            judge("/**", patterns, "", path) == IGNORE_EXCLUDED);
    check_list(path, patterns);
    free(path);
    return 0;
}
