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

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/terminal/key.h"
#include "tui/screen/screen.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"

/* One name in two groups. */
static struct event *namesakes(int64_t time)
{
    struct event *e = event_new(EVENT_ROWS);

    rows_init(&e->rows, ROWS_NEWS);
    for (int i = 0; i < 2; i++) {
        *(struct row_file *)rows_add(&e->rows) = (struct row_file){
            .group = mem_strdup(i == 0 ? "dev_team" : "film-club"),
            .name = mem_strdup("poster.pdf"),
            .hash = mem_printf("%064d", i),
            .publisher = mem_strdup("bob"),
            .size = 98304,
            .time = time - i,
            .seeders = 1,
            .is_new = true};
    }
    return e;
}

static void open_news(struct stage *s, enum glyph_tier tier)
{
    struct event *e = fixture_groups();

    stage_open(s, tier);
    e->rows.groups[0].news = e->rows.groups[1].news = 1;
    e->rows.groups[0].visited = e->rows.groups[1].visited = FIXTURE_NOW - 9000;
    stage_post(s, e);
    free(stage_draw(s, 80, 24));
    stage_post(s, namesakes(FIXTURE_NOW - 7200));
    stage_post(s, fixture_traffic());
    e = event_new(EVENT_ROWS);
    rows_init(&e->rows, ROWS_LATELY);
    *(struct row_lately *)rows_add(&e->rows) = (struct row_lately){
        .time = FIXTURE_NOW - 60,
        .kind = LATELY_TOOK,
        .text = mem_strdup("bob took 2 files from you, 1.3 GiB")};
    *(struct row_lately *)rows_add(&e->rows) =
        (struct row_lately){.time = FIXTURE_NOW - 80000,
                            .kind = LATELY_ONLINE,
                            .text = mem_strdup("carol came online")};
    stage_post(s, e);
}

static void news_looks_as_agreed(void **state)
{
    (void)state;
    stage_assert_looks("news", open_news);
}

static void assert_sent(struct stage *s, enum command_kind kind,
                        const char *group)
{
    struct command *c = stage_take(s, kind);

    assert_non_null(c);
    assert_string_equal(c->group != NULL ? c->group : "all", group);
    command_free(c);
}

static void news_comes_first_and_visits_no_group(void **state)
{
    struct stage s;

    (void)state;
    open_news(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "Files new since today"));
    stage_key(&s, KEY_ARROW_DOWN);
    free(stage_draw(&s, 80, 24));
    assert_null(stage_take(&s, COMMAND_SEEN));
    stage_key(&s, 'C');
    assert_sent(&s, COMMAND_SEEN, "all");
    stage_close(&s);
}

static void news_that_come_later_move_nobody(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_post(&s, namesakes(FIXTURE_NOW + 60));
    assert_true(stage_shows(&s, "Files dev_team"));
    stage_close(&s);
}

static void news_tells_namesakes_apart(void **state)
{
    struct stage s;

    (void)state;
    open_news(&s, GLYPH_FULL);
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, 'd');
    assert_sent(&s, COMMAND_DOWNLOAD_FILE, "film-club");
    stage_type(&s, "*d");
    assert_sent(&s, COMMAND_DOWNLOAD_FILE, "dev_team");
    assert_sent(&s, COMMAND_DOWNLOAD_FILE, "film-club");
    stage_close(&s);
}

static void post_folder_with_own_file(struct stage *s, const char *name)
{
    struct event *e = namesakes(FIXTURE_NOW - 7200);

    mem_set_string(&e->rows.files->name, name);
    e->rows.files->is_directory = true;
    e->rows.files->files = 12;
    e->rows.files->files_own = 1;
    e->rows.files->copies = 12;
    stage_post(s, e);
}

static void news_names_shrink_last(void **state)
{
    struct stage s;

    (void)state;
    open_news(&s, GLYPH_FULL);
    post_folder_with_own_file(&s, "Week 02 - Processes");
    for (int width = 80; width <= 200; width++) {
        assert_true(stage_shows_at(&s, width, 24, "Week 02 - Processes/"));
    }
    assert_true(stage_shows(&s, " +1 "));
    assert_true(stage_shows_at(&s, 140, 40, "1 of yours, not shared"));
    stage_close(&s);
}

static void news_keep_the_column_that_the_user_sorts_by(void **state)
{
    struct stage s;

    (void)state;
    open_news(&s, GLYPH_FULL);
    post_folder_with_own_file(&s, "Week 02 - Processes and threads");
    assert_false(stage_shows(&s, "96 KiB  film-club"));
    tables_sort(screen_ui(s.screen), MAIN_BY_SIZE, false);
    assert_true(stage_shows(&s, "96 KiB  film-club"));
    stage_close(&s);
}

static void news_have_no_empty_panes(void **state)
{
    struct event *traffic = event_new(EVENT_ROWS),
                 *lately = event_new(EVENT_ROWS);
    struct stage s;

    (void)state;
    open_news(&s, GLYPH_FULL);
    assert_true(stage_shows_at(&s, 200, 50, "Last 24 hours"));
    rows_init(&traffic->rows, ROWS_TRAFFIC);
    stage_post(&s, traffic);
    assert_false(stage_shows_at(&s, 200, 50, "Last 24 hours"));
    assert_true(stage_shows_at(&s, 200, 50, "Recent activity"));
    rows_init(&lately->rows, ROWS_LATELY);
    stage_post(&s, lately);
    assert_false(stage_shows_at(&s, 200, 50, "Recent activity"));
    stage_close(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(news_looks_as_agreed),
        cmocka_unit_test(news_comes_first_and_visits_no_group),
        cmocka_unit_test(news_that_come_later_move_nobody),
        cmocka_unit_test(news_tells_namesakes_apart),
        cmocka_unit_test(news_names_shrink_last),
        cmocka_unit_test(news_keep_the_column_that_the_user_sorts_by),
        cmocka_unit_test(news_have_no_empty_panes),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
