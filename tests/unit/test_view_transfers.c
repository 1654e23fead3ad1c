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
#include "tui/ui/ui.h"
#include "util/mem.h"

/* The view with files of three groups, as key 2 shows it. */
static void open_view(struct stage *s, enum glyph_tier tier)
{
    stage_open(s, tier);
    stage_key(s, '2');
    stage_answer_all(s);
    stage_post(s, fixture_all_transfers(0));
    stage_post(s, fixture_takers());
    stage_post(s, fixture_traffic());
}

/* Every layout in every tier looks as it was agreed on. */
static void transfers_view_looks_as_agreed(void **state)
{
    (void)state;
    stage_assert_looks("transfers", open_view);
}

/* Whatever the size, in every pane, with and without rows, nothing is drawn
 * outside and the cursor is inside. */
static void transfers_view_every_size(void **state)
{
    int width, height, pane;

    (void)state;
    for (pane = 0; pane < 4; pane++) {
        struct stage s;
        int i;

        open_view(&s, GLYPH_FULL);
        for (i = 0; i < pane; i++) {
            stage_key(&s, KEY_TAB);
        }
        if (pane == 3) {
            stage_type(&s, ":filter nothing like it");
            stage_key(&s, KEY_RETURN);
        }
        for (width = 1; width <= 200; width += 7) {
            for (height = 1; height <= 60; height += 3) {
                free(stage_draw(&s, width, height));
                assert_in_range(s.cells.cursor_x, 0, width - 1);
                assert_in_range(s.cells.cursor_y, 0, height - 1);
            }
        }
        stage_close(&s);
    }
}

/* It is watched who takes only while that is shown. */
static void transfers_view_watches_takers(void **state)
{
    struct stage s;
    struct command *c;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_answer_all(&s);
    stage_key(&s, '2');
    c = stage_take(&s, COMMAND_WATCH);
    assert_non_null(c);
    assert_int_equal(c->number, COMMAND_WATCH_TAKERS);
    assert_string_equal(c->group, "dev_team");
    command_free(c);
    stage_key(&s, 'q');
    c = stage_take(&s, COMMAND_WATCH);
    assert_non_null(c);
    assert_int_equal(c->number, 0);
    command_free(c);
    stage_close(&s);
}

static void assert_sends(struct stage *s, enum command_kind kind,
                         const char *group, const char *name)
{
    struct command *c = stage_take(s, kind);

    assert_non_null(c);
    assert_string_equal(c->group, group);
    assert_string_equal(c->name, name);
    command_free(c);
}

/* Actions are about the row, whatever its group is; "p" lets what rests go
 * on. */
static void transfers_view_acts_on_any_group(void **state)
{
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_key(&s, 'p');
    assert_sends(&s, COMMAND_PAUSE, "dev_team", "debian-12.11-netinst.iso");
    stage_type(&s, ":find concert");
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "▌ ║ concert-cut.mkv"));
    stage_key(&s, 'p');
    assert_sends(&s, COMMAND_RESUME, "film-club", "concert-cut.mkv");
    stage_key(&s, 'v');
    assert_sends(&s, COMMAND_VERIFY, "film-club", "concert-cut.mkv");
    stage_close(&s);
}

static void transfers_view_cancels_only_the_fetch(void **state)
{
    struct event *e = fixture_all_transfers(0);
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    mem_set_string(&e->rows.transfers[0].cause, "fetching");
    stage_post(&s, e);
    stage_type(&s, ":find netinst");
    stage_key(&s, KEY_RETURN);
    for (const char *key = "px"; *key != '\0'; key++) {
        stage_key(&s, *key);
        assert_sends(&s, COMMAND_CANCEL, "dev_team",
                     "debian-12.11-netinst.iso");
    }
    stage_close(&s);
}

/* Marks lie across groups; the next action means all of them. */
static void transfers_view_marks_across_groups(void **state)
{
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_key(&s, KEY_SPACE);
    stage_key(&s, KEY_SPACE);
    stage_key(&s, KEY_TAB);
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, KEY_SPACE);
    stage_answer_all(&s);
    assert_true(stage_shows(&s, "+║ concert-cut.mkv"));
    stage_key(&s, 'p'); /* two of the three are loading: all are paused */
    assert_sends(&s, COMMAND_PAUSE, "dev_team", "debian-12.11-netinst.iso");
    assert_sends(&s, COMMAND_PAUSE, "dev_team", "dataset-v3.tar.zst");
    assert_sends(&s, COMMAND_PAUSE, "film-club", "concert-cut.mkv");
    assert_null(stage_take(&s, COMMAND_PAUSE));
    stage_close(&s);
}

/* "P" stops everything that loads; when nothing does, everything goes on. */
static void transfers_view_pauses_all(void **state)
{
    struct stage s;
    struct command *c;
    struct event *e;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_key(&s, 'P');
    c = stage_take(&s, COMMAND_PAUSE);
    assert_non_null(c);
    assert_int_equal(c->options, COMMAND_OPTION_ALL);
    command_free(c);
    e = event_new(EVENT_RATES);
    e->is_all_paused = true;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "║ paused"));
    assert_true(stage_shows_at(&s, 120, 36, "All paused; P resumes"));
    stage_key(&s, 'P');
    c = stage_take(&s, COMMAND_RESUME);
    assert_non_null(c);
    assert_int_equal(c->options, COMMAND_OPTION_ALL);
    command_free(c);
    stage_close(&s);
}

/* Until its file is found, an order has 0 of 0 bytes, like an empty file. */
static void transfers_view_order_is_not_complete(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct row_transfer *t;
    struct command *c;
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    rows_init(&e->rows, ROWS_TRANSFERS);
    t = rows_add(&e->rows);
    t->group = mem_strdup("dev_team");
    t->name = mem_strdup("ordered");
    t->state = TRANSFER_WAITING;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "Next 1 waits"));
    stage_key(&s, 'P');
    c = stage_take(&s, COMMAND_PAUSE);
    assert_non_null(c);
    command_free(c);
    stage_key(&s, 'x');
    assert_true(stage_shows(&s, "Cancel the download"));
    assert_false(stage_shows(&s, "Stop sharing"));
    stage_close(&s);
}

/* Nothing is done that stopped half-way, as after a logout. */
static void transfers_view_stopped_is_not_done(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct row_transfer *t;
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    rows_init(&e->rows, ROWS_TRANSFERS);
    t = rows_add(&e->rows);
    t->group = mem_strdup("dev_team");
    t->name = mem_strdup("half");
    t->state = TRANSFER_STOPPED;
    t->size = 2;
    t->have = 1;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "Next 1 waits"));
    assert_false(stage_shows(&s, "Done 1 file"));
    stage_close(&s);
}

static void transfers_view_counts_a_folders_files(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct row_transfer *t;
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    rows_init(&e->rows, ROWS_TRANSFERS);
    t = rows_add(&e->rows);
    t->group = mem_strdup("dev_team");
    t->name = mem_strdup("album");
    t->state = TRANSFER_SHARING;
    t->files = t->files_here = 845;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "Done 845 files"));
    stage_close(&s);
}

/* Who takes can be dropped, after a question; Enter keeps it. */
static void transfers_view_drops_a_taker(void **state)
{
    struct stage s;
    struct command *c;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, 'b');
    assert_true(stage_shows(&s, "Drop bob?"));
    stage_key(&s, KEY_RETURN);
    assert_null(stage_take(&s, COMMAND_DROP_PEER));
    stage_key(&s, 'b');
    stage_key(&s, 'y');
    c = stage_take(&s, COMMAND_DROP_PEER);
    assert_non_null(c);
    assert_string_equal(c->user, "bob");
    assert_string_equal(c->group, "dev_team");
    assert_string_equal(c->name, "design-notes.pdf");
    command_free(c);
    stage_close(&s);
}

/* The chosen file stays chosen when the order changes, and its neighbour is
 * when it is gone. */
static void transfers_view_keeps_the_choice(void **state)
{
    struct stage s;
    struct event *e;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_key(&s, KEY_ARROW_DOWN);
    assert_true(stage_shows(&s, "▌ ↓ dataset-v3.tar.zst"));
    e = fixture_all_transfers(0);
    e->rows.transfers[4].state = TRANSFER_LOADING; /* comes first now */
    stage_post(&s, e);
    assert_true(stage_shows(&s, "▌ ↓ dataset-v3.tar.zst"));
    stage_key(&s, '>'); /* by name */
    assert_true(stage_shows(&s, "▌ ↓ dataset-v3.tar.zst"));
    stage_post(&s, fixture_transfers(0));
    assert_true(stage_shows(&s, "▌ ↓ dataset-v3.tar.zst"));
    stage_close(&s);
}

static void transfers_view_follows_a_file_into_another_list(void **state)
{
    struct event *e = fixture_all_transfers(0);
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "▌ ↓ debian"));
    e->rows.transfers[0].state = TRANSFER_PAUSED;
    stage_post(&s, e);
    stage_key(&s, 'p');
    assert_sends(&s, COMMAND_RESUME, "dev_team", "debian-12.11-netinst.iso");
    stage_key(&s, KEY_ARROW_DOWN);
    assert_true(stage_shows(&s, "━ Done"));
    stage_close(&s);
}

/* The engine is silent at rest, and the past recedes all the same. */
static void transfers_view_history_turns_and_ages(void **state)
{
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "↓ 172 MiB"));
    stage_key(&s, KEY_ARROW_LEFT);
    assert_true(stage_shows(&s, "30 d ago"));
    stage_key(&s, KEY_ARROW_RIGHT);
    screen_ui(s.screen)->frozen_wall += 58;
    assert_true(stage_shows(&s, "↓ 7.0 MiB"));
    stage_close(&s);
}

/* A minute of traffic that began `ago_s` before now. */
static void post_burst(struct stage *s, uint32_t ago_s)
{
    struct event *e = fixture_traffic();

    for (size_t i = 0; i < e->rows.count; i++) {
        struct row_traffic *t = &e->rows.traffic[i];

        memset(t->down, 0, sizeof t->down);
        memset(t->up, 0, sizeof t->up);
        for (uint32_t ago = ago_s; ago > ago_s - 60; ago--) {
            if (ago / t->slot_s < t->slots) {
                t->down[t->slots - 1 - ago / t->slot_s] += 1024 * 1024;
            }
        }
    }
    stage_post(s, e);
}

static void transfers_view_graph_fits_the_traffic(void **state)
{
    static const struct {
        uint32_t ago_s;
        const char *axis;
    } bursts[] = {{90, " 5 min ago"},  {240, " 5 min ago"},
                  {330, "15 min ago"}, {2000, "1 h ago"},
                  {9000, "24 h ago"},  {200000, "30 d ago"}};
    struct event *none = event_new(EVENT_ROWS);
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    rows_init(&none->rows, ROWS_TRANSFERS);
    stage_post(&s, none);
    for (size_t i = 0; i < sizeof bursts / sizeof bursts[0]; i++) {
        post_burst(&s, bursts[i].ago_s);
        assert_true(stage_shows(&s, bursts[i].axis));
        assert_true(stage_shows(&s, "↓ 60 MiB"));
    }
    stage_close(&s);
}

/* Commands that list are places of this view. */
static void transfers_view_answers_lists(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_type(&s, ":show_downloads");
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "━ Active"));
    stage_type(&s, ":list");
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "━ Done"));
    stage_key(&s, 'z');
    assert_false(stage_shows(&s, "Active"));
    stage_close(&s);
}

static void transfers_view_takes_no_keys_while_leaving(void **state)
{
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    ui_quit(screen_ui(s.screen));
    stage_type(&s, "p2ptui");
    assert_null(stage_take(&s, COMMAND_PAUSE));
    assert_false(screen_ui(s.screen)->stopped);
    stage_key(&s, 'q');
    assert_true(screen_ui(s.screen)->stopped);
    stage_close(&s);
}

static void transfers_view_clears_and_removes_what_is_stopped(void **state)
{
    struct event *e = fixture_transfers(0);
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_post(&s, fixture_transfers(0));
    stage_key(&s, 'C');
    assert_true(stage_shows(&s, "that you no longer share"));
    for (size_t i = 0; i < e->rows.count; i++) {
        e->rows.transfers[i].state = TRANSFER_STOPPED;
        e->rows.transfers[i].have = e->rows.transfers[i].size;
    }
    stage_post(&s, e);
    stage_key(&s, 'x');
    assert_true(stage_shows(&s, "(o) Remove from Transfers"));
    stage_key(&s, KEY_ESCAPE);
    stage_key(&s, 'C');
    assert_true(stage_shows(&s, "Clear finished files?"));
    stage_close(&s);
}

static void transfers_view_offers_hours_only_for_a_limit(void **state)
{
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_type(&s, "t0h");
    assert_true(stage_shows(&s, "Direction  Enter Keep"));
    stage_type(&s, "2h");
    assert_true(stage_shows(&s, "Hours of the limit"));
    stage_close(&s);
}

static void transfers_view_shows_hours_when_narrow(void **state)
{
    struct stage s;
    struct ui_limits *l;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_type(&s, "t2");
    l = &screen_ui(s.screen)->limits;
    l->now[l->chosen].from = 8 * 60;
    l->now[l->chosen].to = 18 * 60;
    assert_true(stage_shows_at(&s, 40, 12, "08:00-18:00"));
    stage_close(&s);
}

static void transfers_view_names_every_layer(void **state)
{
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, " others"));
    stage_close(&s);
}

static void transfers_view_opens_nothing_half(void **state)
{
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    stage_key(&s, 'e');
    assert_true(stage_shows(&s, "it is not complete yet"));
    assert_null(stage_take(&s, COMMAND_OPEN));
    stage_close(&s);
}

static void transfers_view_cuts_reasons_between_clauses(void **state)
{
    struct event *e = fixture_transfers(0);
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    for (size_t i = 0; i < e->rows.count; i++) {
        e->rows.transfers[i].state = TRANSFER_QUEUED;
        mem_set_string(&e->rows.transfers[i].reason,
                       "four others load; it is number 1 of those that wait, "
                       "and begins by itself");
    }
    stage_post(&s, e);
    toast_clear(&screen_ui(s.screen)->toast);
    assert_true(stage_shows(&s, "four others load "));
    assert_true(stage_shows(&s, "Four others load "));
    assert_false(stage_shows(&s, "load;"));
    stage_close(&s);
}

static void transfers_view_orders_names_naturally(void **state)
{
    struct event *e = fixture_transfers(0);
    struct stage s;
    char *text;

    (void)state;
    open_view(&s, GLYPH_FULL);
    for (size_t i = 0; i < 2; i++) {
        e->rows.transfers[i].state = TRANSFER_PAUSED;
        mem_set_string(&e->rows.transfers[i].name, i == 0 ? "IMG_10" : "IMG_9");
    }
    stage_post(&s, e);
    text = stage_draw(&s, 120, 36);
    assert_non_null(strstr(text, "IMG_9"));
    assert_non_null(strstr(strstr(text, "IMG_9"), "IMG_10"));
    free(text);
    stage_close(&s);
}

static void transfers_view_gives_its_room_to_names(void **state)
{
    static const char name[] = "Lecture 03 - Scheduling (4K).mkv";
    struct event *e = event_new(EVENT_ROWS);
    struct stage s;

    (void)state;
    open_view(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "─ Next"));
    rows_init(&e->rows, ROWS_TRANSFERS);
    *(struct row_transfer *)rows_add(&e->rows) =
        (struct row_transfer){.group = mem_strdup("dev_team"),
                              .name = mem_strdup(name),
                              .hash = mem_printf("%064d", 1),
                              .state = TRANSFER_SHARING,
                              .size = 1000,
                              .have = 1000};
    stage_post(&s, e);
    assert_true(stage_shows(&s, name));
    assert_false(stage_shows(&s, " Next "));
    stage_close(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(transfers_view_looks_as_agreed),
        cmocka_unit_test(transfers_view_every_size),
        cmocka_unit_test(transfers_view_watches_takers),
        cmocka_unit_test(transfers_view_acts_on_any_group),
        cmocka_unit_test(transfers_view_marks_across_groups),
        cmocka_unit_test(transfers_view_pauses_all),
        cmocka_unit_test(transfers_view_order_is_not_complete),
        cmocka_unit_test(transfers_view_stopped_is_not_done),
        cmocka_unit_test(transfers_view_counts_a_folders_files),
        cmocka_unit_test(transfers_view_cancels_only_the_fetch),
        cmocka_unit_test(transfers_view_drops_a_taker),
        cmocka_unit_test(transfers_view_keeps_the_choice),
        cmocka_unit_test(transfers_view_follows_a_file_into_another_list),
        cmocka_unit_test(transfers_view_history_turns_and_ages),
        cmocka_unit_test(transfers_view_answers_lists),
        cmocka_unit_test(transfers_view_takes_no_keys_while_leaving),
        cmocka_unit_test(transfers_view_clears_and_removes_what_is_stopped),
        cmocka_unit_test(transfers_view_offers_hours_only_for_a_limit),
        cmocka_unit_test(transfers_view_shows_hours_when_narrow),
        cmocka_unit_test(transfers_view_graph_fits_the_traffic),
        cmocka_unit_test(transfers_view_names_every_layer),
        cmocka_unit_test(transfers_view_opens_nothing_half),
        cmocka_unit_test(transfers_view_cuts_reasons_between_clauses),
        cmocka_unit_test(transfers_view_orders_names_naturally),
        cmocka_unit_test(transfers_view_gives_its_room_to_names),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/view_transfers", tests, NULL, NULL);
}
