/* SPDX-License-Identifier: MIT */
/* The column Copies, and the members who have a file. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/pane/main.h"
#include "tui/screen/screen.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"

static void add_member(struct rows *members, char *name)
{
    struct row_member *m = rows_add(members);

    *m = (struct row_member){.user = name,
                             .role = GROUP_MEMBER,
                             .online = true,
                             .since = FIXTURE_NOW + (int64_t)members->count};
}

static void hold(struct row_file *f, uint32_t copies, const char *online,
                 const char *offline)
{
    f->copies = copies;
    f->holders = mem_strdup(online);
    f->holders_off = mem_strdup(offline);
}

/* The fixture's five members, then anna and nick. Its user alice has the third
 * and the fourth file. */
static void open_club(struct stage *s, enum glyph_tier tier)
{
    struct event *members = fixture_members(), *files = fixture_files();

    stage_open(s, tier);
    add_member(&members->rows, mem_strdup("anna"));
    add_member(&members->rows, mem_strdup("nick"));
    hold(&files->rows.files[0], 3, "bob\ncarol", "dave");
    hold(&files->rows.files[2], 2, "anna", "");
    hold(&files->rows.files[3], 7, "anna\nbob\ncarol\nerin\nnick", "dave");
    hold(&files->rows.files[4], 1, "nick", "");
    files->rows.files[1].copies = 2; /* whose, is not known yet */
    stage_post(s, members);
    stage_post(s, files);
    main_state_choose_file(screen_ui(s->screen), "design-notes.pdf");
}

static void copies_are_counted_and_peers_names_them(void **state)
{
    struct stage s;

    (void)state;
    for (enum glyph_tier tier = 0; tier < GLYPH_TIERS; tier++) {
        open_club(&s, tier);
        stage_assert_size(&s, "club", 120, 36);
        stage_close(&s);
    }
    open_club(&s, GLYPH_FULL);
    assert_true(stage_shows_at(&s, 120, 36, "Has it   ● you  ● anna"));
    assert_false(stage_shows_at(&s, 120, 36, "anna ("));
    stage_assert_size(&s, "club", 80, 24);
    stage_assert_size(&s, "club", 200, 50);
    stage_close(&s);
}

static void copies_count_a_download_before_the_tracker_does(void **state)
{
    struct event *files = fixture_files();
    struct stage s;

    (void)state;
    open_club(&s, GLYPH_FULL);
    hold(&files->rows.files[2], 2, "bob\ncarol", "");
    stage_post(&s, files);
    assert_true(stage_shows_at(&s, 120, 36, " 3   ✓"));
    stage_close(&s);
}

static void news_of_the_only_group_need_no_group_column(void **state)
{
    struct event *news = event_new(EVENT_ROWS), *only = event_new(EVENT_ROWS);
    struct row_file *f;
    struct stage s;

    (void)state;
    rows_init(&news->rows, ROWS_NEWS);
    f = rows_add(&news->rows);
    *f = (struct row_file){.group = mem_strdup("dev_team"),
                           .name = mem_strdup("Nosferatu.mkv"),
                           .hash = mem_printf("%064d", 1),
                           .publisher = mem_strdup("bob"),
                           .time = FIXTURE_NOW - 60,
                           .seeders = 2,
                           .is_new = true};
    hold(f, 3, "bob\ncarol", "dave");
    open_club(&s, GLYPH_FULL);
    stage_post(&s, news);
    assert_true(stage_shows_at(&s, 120, 36, " Group "));

    rows_init(&only->rows, ROWS_GROUPS);
    *(struct row_group *)rows_add(&only->rows) = (struct row_group){
        .name = mem_strdup("dev_team"), .role = GROUP_OWNER, .news = 1};
    stage_post(&s, only);
    assert_true(stage_shows_at(&s, 120, 36, "Files new to you"));
    assert_false(stage_shows_at(&s, 120, 36, " Group "));
    assert_true(stage_shows_at(&s, 120, 36, "bob         3 "));
    stage_close(&s);
}

static void holders_are_in_the_order_of_people(void **state)
{
    struct event *members = fixture_members();
    struct stage s;

    (void)state;
    open_club(&s, GLYPH_FULL);
    add_member(&members->rows, mem_strdup("Zoe"));
    add_member(&members->rows, mem_strdup("frank"));
    stage_post(&s, members);
    assert_true(stage_shows_at(&s, 120, 36, "● erin  ● frank  ● Zoe"));
    stage_close(&s);
}

static void peers_are_sorted_whatever_their_case(void **state)
{
    char upper[] = "Fatima", lower[] = "bea";
    const struct row_peer fatima = {.user = upper}, bea = {.user = lower};

    (void)state;
    assert_true(main_peers_compare(&bea, &fatima, -1) < 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(copies_are_counted_and_peers_names_them),
        cmocka_unit_test(copies_count_a_download_before_the_tracker_does),
        cmocka_unit_test(holders_are_in_the_order_of_people),
        cmocka_unit_test(peers_are_sorted_whatever_their_case),
        cmocka_unit_test(news_of_the_only_group_need_no_group_column),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    return cmocka_run_group_tests_name("tui/main_copies", tests, NULL, NULL);
}
