/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webpage.h"
#include "engine/front/web/webviewer.h"
#include "util/buf.h"
#include "util/mem.h"
#include "util/text.h"

enum { NOON = 1772366400 /* 1 March 2026 */, MANY = 100001 };

static char *html;

static void keep(struct buf *out)
{
    free(html);
    html = mem_strndup((const char *)buf_head(out), buf_length(out));
    assert_true(text_is_utf8(html, buf_length(out)));
    assert_string_equal(html + buf_length(out) - 8, "</html>\n");
    buf_close(out);
}

static void render(struct webpage page)
{
    struct buf out;

    page.title = page.title != NULL ? page.title : "choir";
    page.path = page.path != NULL ? page.path : "";
    buf_init(&out, WEBPAGE_MAX);
    webpage_write(&page, &out);
    keep(&out);
}

static size_t count(const char *part)
{
    size_t n = 0, length = strlen(part);

    for (const char *at = html; *at != '\0'; at++) {
        n += *at == *part && strncmp(at, part, length) == 0;
    }
    return n;
}

static void render_name(const char *name)
{
    struct webpage_entry entries[] = {
        {.name = name, .type = "image/png", .size = 1},
        {.name = name, .is_folder = true}};

    render((struct webpage){
        .title = name, .path = "a", .entries = entries, .count = 2});
}

/* Whatever a name holds, the page has the markup that it has for "x". */
static void webpage_write_names_stay_text(void **state)
{
    static const char *const parts[] = {
        "<",  ">",    "\"",           "'", "&", "%s", "\n", "\xff", "\xc3",
        "\\", "\x1b", "\u2066\u2069", " ", "=", "#",  "ü"};
    static const char *const marks[] = {"<",  ">",    "\"",    "'",
                                        "\n", "\x1b", "\u2066"};
    size_t expected[7];
    uint32_t seed = 1;

    (void)state;
    render_name("x");
    for (size_t i = 0; i < 7; i++) {
        expected[i] = count(marks[i]);
    }
    for (int round = 0; round < 300; round++) {
        char name[64] = "";

        for (size_t i = 0, used = 0; i < 6; i++) {
            seed = seed * 1103515245 + 12345;
            used += (size_t)snprintf(name + used, sizeof name - used, "%s",
                                     parts[seed >> 28]);
        }
        render_name(name);
        for (size_t i = 0; i < 7; i++) {
            assert_int_equal(count(marks[i]), expected[i]);
        }
    }
    render_name("a:<b> &lt;?#%\xff");
    assert_int_equal(count("\"./a%3A%3Cb%3E%20%26lt%3B%3F%23%25%FF\""), 2);
    assert_int_equal(count("<bdi>a:&#60;b&#62; &#38;lt;?#%\uFFFD</bdi>"), 3);
}

static void webpage_write_order(void **state)
{
    struct webpage_entry entries[] = {
        {.name = "b10"}, {.name = "B9"},   {.name = "z", .is_folder = true},
        {.name = "b"},   {.name = "b09"},  {.name = "a"},
        {.name = "C"},   {.name = "Äb"},   {.name = "A\u0308a"},
        {.name = "ac"},  {.name = "Łódź"}, {.name = "m"}};
    static const char *const sorted[] = {"z",   "a", "A\u0308a", "Äb",
                                         "ac",  "b", "B9",       "b09",
                                         "b10", "C", "Łódź",     "m"};

    (void)state;
    render((struct webpage){.entries = entries, .count = 12});
    for (size_t i = 0; i < 12; i++) {
        assert_string_equal(entries[i].name, sorted[i]);
    }
}

static void webpage_write_parents(void **state)
{
    (void)state;
    render((struct webpage){.path = "a/b/c"});
    assert_int_equal(count("href=\"../../../\""), 1);
    assert_int_equal(count("href=\"../../\""), 1);
    assert_int_equal(count("href=\"../\""), 1);
    assert_int_equal(count("<h1><bdi>c<"), 1);
    assert_int_equal(count("This folder is empty."), 1);
    assert_int_equal(count("?zip"), 0);
}

static void webpage_write_pages(void **state)
{
    static const struct {
        const char *query, *shows;
        size_t rows, photos;
    } cases[] = {
        {NULL, "<bdi>499<", 500, 0},
        {"page=2", "<bdi>500<", 500, 0},
        {"page=0", "<bdi>0<", 500, 0},
        {"page=99999999999999999999999", "<bdi>100000<", 1, 0},
        {"other=7", "<bdi>0<", 500, 0},
        {"photos=2", "<bdi>502<", 250, 250},
    };
    struct webpage_entry *entries = mem_calloc(MANY, sizeof *entries);
    char(*names)[8] = mem_calloc(MANY, sizeof *names);

    (void)state;
    for (unsigned i = 0; i < MANY; i++) {
        snprintf(names[i], sizeof names[i], "%u", i);
        entries[i] = (struct webpage_entry){
            .name = names[i], .type = i % 2 ? NULL : "image/png", .size = 4e6};
    }
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        render((struct webpage){
            .query = cases[i].query, .entries = entries, .count = MANY});
        assert_int_equal(count("<li>"), cases[i].rows);
        assert_int_equal(count("?view"), cases[i].photos);
        assert_int_equal(count("<img"), 0);
        assert_int_equal(count(cases[i].shows), 1);
        assert_int_equal(count(" / 201<"), 2); /* above and below */
        assert_int_equal(count("100,001 files · 400&nbsp;GB"), 1);
    }
    free(names);
    free(entries);
}

static void webpage_stream_same_html(void **state)
{
    static struct webpage_entry entries[WEBPAGE_ROWS];
    const struct webpage page = {.title = "choir",
                                 .path = "a/b",
                                 .until = NOON,
                                 .entries = entries,
                                 .count = WEBPAGE_ROWS};
    struct webpage_stream *s;
    struct buf out;
    uint64_t size;
    size_t parts = 1;

    (void)state;
    for (size_t i = 0; i < WEBPAGE_ROWS; i++) {
        entries[i] = (struct webpage_entry){.name = i % 2 ? "<a>" : "b.png",
                                            .type = i % 2 ? NULL : "image/png",
                                            .mtime = NOON};
    }
    s = webpage_stream_new(&page);
    size = webpage_stream_size(s);
    buf_init(&out, WEBPAGE_MAX);
    while (webpage_stream_next(s, &out)) {
        parts++;
    }
    webpage_stream_free(s);
    render(page);
    assert_true(parts > 1);
    assert_int_equal(size, strlen(html));
    assert_int_equal(size, buf_length(&out));
    assert_memory_equal(buf_head(&out), html, size);
    buf_close(&out);
}

static void webpage_write_longest_names(void **state)
{
    static struct webpage_entry entries[WEBPAGE_ROWS];
    static char name[WEBPAGE_NAME_MAX + 1];

    (void)state;
    memset(name, '"', WEBPAGE_NAME_MAX);
    for (size_t i = 0; i < WEBPAGE_ROWS; i++) {
        entries[i] = (struct webpage_entry){
            .name = name, .type = "image/png", .size = 1};
    }
    render((struct webpage){.entries = entries, .count = WEBPAGE_ROWS});
    assert_int_equal(count("?download"), WEBPAGE_ROWS);
}

static void webpage_write_player_in_every_language(void **state)
{
    const struct webpage_entry film = {.name = "<b>", .type = "video/mp4"};

    (void)state;
    for (size_t i = 0; i < WEBPAGE_LANGUAGES; i++) {
        struct buf out;

        assert_non_null(webpage_words_of(webpage_languages[i])->cannot_play);
        buf_init(&out, WEBPAGE_MAX);
        webpage_write_player(
            &(struct webpage_player){
                .file = &film, .language = webpage_languages[i], .until = NOON},
            &out);
        keep(&out);
        assert_int_equal(count("<video "), 1);
        assert_int_equal(count("href=\"?download\""), 1);
        assert_int_equal(count("<b>"), 0);
    }
}

static void webviewer_write_in_every_language(void **state)
{
    struct webpage_entry photos[] = {{.name = "\"<b>1", .type = "image/jpeg"},
                                     {.name = "\"<b>2", .type = "image/jpeg"}};
    const struct webviewer v = {.name = photos[0].name,
                                .source = WEBVIEWER_SCALED,
                                .mtime = NOON,
                                .taken = 20190231};

    (void)state;
    for (size_t i = 0; i < WEBPAGE_LANGUAGES; i++) {
        const struct webpage folder = {.language = webpage_languages[i],
                                       .entries = photos,
                                       .count = 2,
                                       .sharer = "\"<b>",
                                       .can_scale = true,
                                       .is_for_browser = true};
        struct buf out;

        assert_non_null(webpage_words_of(folder.language)->first_only);
        buf_init(&out, WEBPAGE_MAX);
        assert_true(webviewer_write(&folder, &v, &out));
        keep(&out);
        assert_int_equal(count("2026"), 1); /* there is no 31 February */
        assert_int_equal(count("rel=\"next\""), 1);
        assert_int_equal(count("rel=\"prev\"") + count("<b>"), 0);
        render(folder);
        assert_int_equal(count("?view"), 2);
        assert_int_equal(count("<b>"), 0);
    }
}

static void webpage_write_languages(void **state)
{
    static const char *const cases[][4] = {
        {"fr", "\"en\"", "1,022 files · 1.0&nbsp;MB", "until 1 Mar 2026."},
        {"de", "\"de\"", "1.022 Dateien · 1,0&nbsp;MB", "zum 1. März 2026."},
        {"es", "\"es\"", "022 archivos · 1,0&nbsp;MB", "el 1 mar 2026."},
        {"sr", "\"sr\"", "1.022 датотеке · 1,0&nbsp;MB", "до 1. 3. 2026.<"},
        {"zh", "\"zh-CN\"", "1,022 个文件 · 1.0&nbsp;MB", "至2026年3月1日。"},
    };
    struct webpage_entry entry = {
        .name = "a", .size = 999600, .file_count = 1022, .is_folder = true};

    (void)state;
    for (size_t i = 0; i < WEBPAGE_LANGUAGES; i++) {
        render((struct webpage){.language = cases[i][0],
                                .until = NOON,
                                .entries = &entry,
                                .count = 1});
        assert_int_equal(count(cases[i][1]), 1);
        assert_int_equal(count(cases[i][2]), 2);
        assert_int_equal(count(cases[i][3]), 1);
        for (int problem = 0; problem < WEBPAGE_PROBLEMS; problem++) {
            struct buf out;

            buf_init(&out, WEBPAGE_MAX);
            webpage_write_problem(problem, cases[i][0], 2, &out);
            keep(&out);
            assert_int_equal(count("href=\"./../../\""), 1);
            assert_int_equal(count(cases[i][1]), 1);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(webpage_write_names_stay_text),
        cmocka_unit_test(webpage_write_order),
        cmocka_unit_test(webpage_write_parents),
        cmocka_unit_test(webpage_write_pages),
        cmocka_unit_test(webpage_stream_same_html),
        cmocka_unit_test(webpage_write_longest_names),
        cmocka_unit_test(webpage_write_player_in_every_language),
        cmocka_unit_test(webpage_write_languages),
        cmocka_unit_test(webviewer_write_in_every_language),
    };

    setenv("TZ", "UTC", 1);
    return cmocka_run_group_tests_name("engine/webpage", tests, NULL, NULL);
}
