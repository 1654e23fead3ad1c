/* SPDX-License-Identifier: MIT */
/* Links on the screen: what is sent, copied and shown. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>
#include <time.h>

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/screen/screen.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/mem.h"

static struct stage s;
static struct command *taken;

static int open_stage(void **state)
{
    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_answer_all(&s);
    main_state_choose_file(screen_ui(s.screen), "design-notes.pdf");
    return 0;
}

static int close_stage(void **state)
{
    (void)state;
    command_free(taken);
    taken = NULL;
    stage_close(&s);
    return 0;
}

static void press(const char *keys)
{
    for (; *keys != '\0'; keys++) {
        stage_key(&s, *keys == '\n' ? KEY_RETURN : *keys);
    }
}

/* The command must have been sent; it is answered. Valid until the next. */
static const struct command *sent(enum command_kind kind)
{
    command_free(taken);
    taken = stage_take(&s, kind);
    assert_non_null(taken);
    stage_post(&s, fixture_answer(taken));
    return taken;
}

static void page_link_makes_nothing_before_enter(void **state)
{
    (void)state;
    press("BB");
    stage_key(&s, KEY_ESCAPE);
    assert_null(stage_take(&s, COMMAND_LINK));
    press("B\n");
    assert_string_equal(sent(COMMAND_LINK)->name, "design-notes.pdf");
    assert_int_equal(taken->seconds, 7 * 86400);
    assert_int_equal(taken->options, 0);
}

static void page_link_of_a_group_for_a_day_here(void **state)
{
    (void)state;
    stage_key(&s, KEY_BACK_TAB);
    press("Bw");
    assert_true(stage_shows(&s, "It covers the group's files"));
    stage_key(&s, KEY_ARROW_LEFT);
    stage_key(&s, KEY_ARROW_LEFT);
    press("\n");
    assert_null(sent(COMMAND_LINK)->name);
    assert_int_equal(taken->seconds, 86400);
    assert_int_equal(taken->options, COMMAND_OPTION_LOCAL);
}

static void page_link_copies_and_ends(void **state)
{
    const struct ui *ui = screen_ui(s.screen);

    (void)state;
    press("B\n");
    sent(COMMAND_LINK);
    assert_string_equal(ui->wants_copy, "Hello\n" FIXTURE_URL);
    press("u");
    assert_string_equal(ui->wants_copy, "curl " FIXTURE_URL);
    press("y");
    assert_string_equal(ui->wants_copy, FIXTURE_URL);
    assert_string_equal(ui->copy_name, "the link");
    press("x");
    assert_string_equal(sent(COMMAND_UNLINK)->text, "5e1f0c22");
}

static void page_link_says_a_refusal(void **state)
{
    struct event *e = event_new(EVENT_REPLY);

    (void)state;
    press("B\n");
    taken = stage_take(&s, COMMAND_LINK);
    e->request = taken->request;
    e->code = P2P_EACCES;
    e->text = mem_strdup("it is stopped");
    stage_post(&s, e);
    assert_true(stage_shows(&s, "It is stopped"));
    assert_null(screen_ui(s.screen)->wants_copy);
}

static void form_links_ends_the_chosen_one(void **state)
{
    (void)state;
    press("Ba");
    sent(COMMAND_LINKS);
    stage_assert_size(&s, "dialog-links", 80, 24);
    stage_assert_size(&s, "dialog-links", 40, 12);
    press("j");
    assert_true(stage_shows(&s, "Nobody has used it yet."));
    assert_false(stage_shows(&s, "192.0.2.7"));
    press("x");
    assert_string_equal(sent(COMMAND_UNLINK)->text, "5e1f0c21");
    assert_string_equal(taken->group, "dev_team");
}

static void form_play_without_a_desktop_shows_the_address(void **state)
{
    (void)state;
    press("E");
    assert_null(stage_take(&s, COMMAND_LINK)); /* a document */
    main_state_choose_file(screen_ui(s.screen), "team-offsite.mkv");
    press("E");
    assert_int_equal(sent(COMMAND_LINK)->options,
                     COMMAND_OPTION_LOCAL | COMMAND_OPTION_PLAY);
    assert_true(stage_shows(&s, "http://127.0.0.1:7381/"));
}

#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, open_stage, close_stage)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(page_link_makes_nothing_before_enter),
        TEST(page_link_of_a_group_for_a_day_here),
        TEST(page_link_copies_and_ends),
        TEST(page_link_says_a_refusal),
        TEST(form_links_ends_the_chosen_one),
        TEST(form_play_without_a_desktop_shows_the_address),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    unsetenv("DISPLAY");
    unsetenv("WAYLAND_DISPLAY");
    tzset();
    return cmocka_run_group_tests_name("tui/form_link", tests, NULL, NULL);
}
