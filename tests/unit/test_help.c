/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "msgq/command.h"
#include "tests/tui/stage.h"
#include "tui/command/usage.h"
#include "tui/terminal/key.h"
#include "tui/screen/screen.h"
#include "tui/ui/ui.h"

static void open_page(struct stage *s, enum glyph_tier tier, const char *page)
{
    stage_open(s, tier);
    stage_type(s, ":help ");
    stage_type(s, page);
    stage_key(s, KEY_RETURN);
}

static void open_keys(struct stage *s, enum glyph_tier tier)
{
    open_page(s, tier, "keys");
}

static void open_commands(struct stage *s, enum glyph_tier tier)
{
    open_page(s, tier, "commands");
}

static void open_signs(struct stage *s, enum glyph_tier tier)
{
    open_page(s, tier, "signs");
}

/* Every page in every size and tier looks as it was agreed on. */
static void help_looks_as_agreed(void **state)
{
    (void)state;
    stage_assert_looks("help-keys", open_keys);
    stage_assert_looks("help-commands", open_commands);
    stage_assert_looks("help-signs", open_signs);
}

/* It is the shell's short page, and a search reaches the other commands. */
static void help_alone_shows_the_common_commands(void **state)
{
    struct stage s;

    (void)state;
    open_page(&s, GLYPH_FULL, "");
    for (const struct usage_summary *u = usage_common; u->usage != NULL; u++) {
        assert_true(stage_shows(&s, u->effect));
    }
    stage_assert_size(&s, "help-common", 80, 24);
    stage_assert_size(&s, "help-common", 40, 12);
    stage_type(&s, "passwd");
    assert_true(stage_shows(&s, "change your password"));
    stage_close(&s);
}

/* Letters look for something; Enter does what was found. */
static void help_finds_and_does(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, '?');
    assert_true(stage_shows(&s, "In the list of files"));
    stage_type(&s, "create a group");
    assert_true(stage_shows(&s, "you are its owner"));
    assert_false(stage_shows(&s, "In the list of files"));
    stage_key(&s, KEY_RETURN);
    assert_false(screen_ui(s.screen)->wants_help > 0);
    assert_int_equal(screen_ui(s.screen)->dialog_count, 1);
    stage_close(&s);
}

/* Enter on what is only explained closes, as Esc, q and ? do. */
static void help_closes(void **state)
{
    static const int keys[] = {KEY_RETURN, KEY_ESCAPE, 'q', '?'};
    struct stage s;
    size_t i;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    for (i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        stage_key(&s, '?');
        assert_true(stage_shows(&s, "type a word or a key"));
        stage_key(&s, keys[i]);
        assert_false(stage_shows(&s, "type a word or a key"));
        assert_int_equal(screen_ui(s.screen)->dialog_count, 0);
    }
    stage_key(&s, '?');
    stage_type(&s, "xyzzy");
    assert_true(stage_shows(&s, "Nothing found."));
    stage_key(&s, KEY_RETURN);
    assert_int_equal(screen_ui(s.screen)->dialog_count, 0);
    stage_close(&s);
}

/* From top to bottom and back: the chosen line is always on the page. */
static void help_scrolls(void **state)
{
    struct stage s;
    char *text;
    int i;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_type(&s, ":help");
    stage_key(&s, KEY_RETURN);
    for (i = 0; i < 120; i++) {
        stage_key(&s, i < 100 ? KEY_ARROW_DOWN : KEY_PAGE_UP);
        text = stage_draw(&s, 60, 20);
        assert_non_null(strstr(text, "▌"));
        assert_int_equal(
            cells_at(&s.cells, s.cells.cursor_x, s.cells.cursor_y)->character,
            0x258c); /* the cursor is on it, so that it is read aloud */
        free(text);
    }
    stage_close(&s);
}

/* At any width it opens with a few keys. What is typed has the cursor. */
static void help_begins_with_few_keys(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, '?');
    for (int width = 80; width <= 160; width += 40) {
        char *text = stage_draw(&s, width, 50);
        const char *at = strstr(text, "In the list of files");
        const char *rest = strstr(text, "All keys of this pane");
        int rows = 0;

        assert_true(at != NULL && rest != NULL);
        for (; at < rest; at++) {
            rows += *at == '\n';
        }
        assert_in_range(rows - 2, 8, 15); /* without heading and blank row */
        free(text);
    }
    stage_type(&s, "zo");
    free(stage_draw(&s, 80, 24));
    assert_int_equal(
        cells_at(&s.cells, s.cells.cursor_x - 1, s.cells.cursor_y)->character,
        'o');
    stage_close(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(help_looks_as_agreed),
        cmocka_unit_test(help_finds_and_does),
        cmocka_unit_test(help_alone_shows_the_common_commands),
        cmocka_unit_test(help_closes),
        cmocka_unit_test(help_scrolls),
        cmocka_unit_test(help_begins_with_few_keys),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/help", tests, NULL, NULL);
}
