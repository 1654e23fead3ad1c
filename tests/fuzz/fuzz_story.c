/* SPDX-License-Identifier: MIT */
/* A file of stories is refused with a line number, or each of its stories reads
 * the same after it has been printed. */
#include "config.h"

#include <string.h>

#include "sim/story/story.h"
#include "tests/fuzz/fuzz.h"
#include "util/err.h"
#include "util/mem.h"

static char *print(const struct story *s)
{
    char *setup = story_setup_text(&s->setup);
    char *text = mem_printf("story %s\n%s\n", s->name, setup);

    for (size_t i = 0; i < s->line_count; i++) {
        char *longer = mem_printf("%s%s\n", text, s->lines[i].text);

        free(text);
        text = longer;
    }
    free(setup);
    return text;
}

static void check_reprint(const struct story *s)
{
    char *text = print(s), *again;
    struct story *read;
    struct err e = {0};
    size_t count;

    REQUIRE(stories_parse(text, &read, &count, &e) == 0 && count == 1);
    again = print(read);
    REQUIRE(strcmp(text, again) == 0);
    stories_free(read, count);
    free(again);
    free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = mem_strndup((const char *)data, size);
    struct story *stories;
    struct err e = {0};
    size_t count;

    if (stories_parse(text, &stories, &count, &e) == 0) {
        for (size_t i = 0; i < count; i++) {
            check_reprint(&stories[i]);
        }
        stories_free(stories, count);
    } else {
        REQUIRE(strspn(e.text, "0123456789") > 0);
    }
    free(text);
    return 0;
}
