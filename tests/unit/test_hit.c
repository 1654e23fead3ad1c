/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/form/form.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/screen/menu.h"
#include "tui/screen/screen.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/mem.h"

static struct stage stage;

static int set_up(void **state)
{
    (void)state;
    stage_open(&stage, GLYPH_FULL);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    stage_close(&stage);
    return 0;
}

static void draw(int width, int height)
{
    free(stage_draw(&stage, width, height));
}

/* Where `text` (ASCII) begins on the screen drawn last. */
static bool find(const char *text, int *x, int *y)
{
    size_t length = strlen(text), i;
    int column;

    for (*y = 0; *y < stage.cells.height; (*y)++) {
        for (column = 0; column + (int)length <= stage.cells.width; column++) {
            for (i = 0; i < length; i++) {
                if (cells_at(&stage.cells, column + (int)i, *y)->character !=
                    (uint32_t)(unsigned char)text[i]) {
                    break;
                }
            }
            if (i == length) {
                *x = column;
                return true;
            }
        }
    }
    return false;
}

static void click(const char *text)
{
    int x, y;

    draw(80, 24);
    if (!find(text, &x, &y)) {
        fail_msg("%s is not on the screen", text);
    }
    stage.now_ms += 1000;
    screen_click(stage.screen, &stage.cells, x + 1, y, stage.now_ms);
}

static void wheel(const char *text, int key)
{
    int x, y;

    draw(80, 24);
    assert_true(find(text, &x, &y));
    screen_wheel(stage.screen, &stage.cells, x, y, key, stage.now_ms);
}

static struct ui *ui(void)
{
    return screen_ui(stage.screen);
}

static char chosen_peer(void)
{
    const struct row_peer *p = tables_chosen(&ui()->main->t, MAIN_PEERS);

    return p->letter;
}

/* ---- Rectangles ------------------------------------------------------- */

/* The last one that covers a cell answers; rows and columns are counted from
 * its own corner. */
static void hits_at_last_one_counts(void **state)
{
    struct hits h = {0};
    struct hit_area area = {.what = {.kind = HIT_LIST, .target = 2, .row = 10},
                            .x = 5,
                            .y = 3,
                            .left = 5,
                            .top = 4,
                            .right = 20,
                            .bottom = 8};
    struct hit hit;

    (void)state;
    hits_add(&h, &area);
    hit = hits_at(&h, 7, 5);
    assert_int_equal(hit.kind, HIT_LIST);
    assert_int_equal(hit.row, 12);
    assert_int_equal(hit.column, 2);
    assert_int_equal(hits_at(&h, 7, 3).kind, HIT_NOTHING);
    assert_int_equal(hits_at(&h, 20, 5).kind, HIT_NOTHING);
    area.what.kind = HIT_NOTHING;
    area.bottom = 6;
    hits_add(&h, &area);
    assert_int_equal(hits_at(&h, 7, 5).kind, HIT_NOTHING);
    assert_int_equal(hits_at(&h, 7, 6).row, 13);
    hits_clear(&h);
    assert_int_equal(hits_at(&h, 7, 6).kind, HIT_NOTHING);
    hits_close(&h);
}

/* A click means whom the frame showed there, wherever the list has put it
 * since; whoever is gone is not replaced by a neighbour. */
static void click_after_sorting(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    int x, y;

    (void)state;
    draw(80, 24);
    assert_true(find("firmware_0.9.bin", &x, &y));
    tables_sort(ui(), MAIN_BY_NAME, true);
    screen_click(stage.screen, &stage.cells, x, y, stage.now_ms);
    assert_string_equal(main_state_file_name(ui()), "firmware_0.9.bin");
    draw(80, 24);
    assert_true(find("old-roadmap.odp", &x, &y));
    rows_init(&e->rows, ROWS_FILES);
    e->group = mem_strdup("dev_team");
    stage_post(&stage, e);
    stage_key(&stage, '1');
    screen_click(stage.screen, &stage.cells, x, y, stage.now_ms);
    assert_string_not_equal(main_state_file_name(ui()), "old-roadmap.odp");
    assert_string_equal(main_state_file_name(ui()), "firmware_0.9.bin");
}

static void hits_add_nothing_visible(void **state)
{
    struct hits h = {0};
    struct hit_area area = {.left = 5,
                            .top = 5,
                            .right = 5,
                            .bottom = 9,
                            .what = {HIT_KEY, 'q', -1, 0, 0}};

    (void)state;
    hits_add(&h, &area);
    assert_int_equal(h.count, 0);
    hits_close(&h);
}

/* ---- On the screen ---------------------------------------------------- */

static void click_chooses_row_and_pane(void **state)
{
    (void)state;
    ui()->main->t.focus = MAIN_GROUPS;
    click("2.2M"); /* in the pane of peers */
    assert_int_equal(ui()->main->t.focus, MAIN_PEERS);
    assert_int_equal(chosen_peer(), 'b');
    click("design-notes.pdf");
    assert_int_equal(ui()->main->t.focus, MAIN_FILES);
    assert_string_equal(main_state_file_name(ui()), "design-notes.pdf");
    click("film-club");
    assert_int_equal(ui()->main->t.focus, MAIN_GROUPS);
    assert_string_equal(main_state_group_name(ui()), "film-club");
}

/* A title gives its pane the focus, and a cell of the map is chosen. */
static void click_on_title_and_map(void **state)
{
    int x, y;

    (void)state;
    click("Pieces");
    assert_int_equal(ui()->main->t.focus, MAIN_PIECES);
    draw(80, 24);
    assert_true(find("Pieces", &x, &y));
    screen_click(stage.screen, &stage.cells, x + 2, y + 1, stage.now_ms);
    /* The second square begins with this piece. */
    assert_int_equal(ui()->main->map.cursor, 1340 / (18 * 6));
}

/* The second click on a row is Enter; a key between them makes two first. */
static void click_twice_is_enter(void **state)
{
    (void)state;
    click("film-club  ");
    assert_int_equal(ui()->main->t.focus, MAIN_GROUPS);
    stage_key(&stage, KEY_F1 + 99); /* any key without a meaning */
    click("film-club  ");
    assert_int_equal(ui()->main->t.focus, MAIN_GROUPS);
    click("film-club  ");
    assert_int_equal(ui()->main->t.focus, MAIN_FILES); /* as Enter does */
}

static void click_on_key_presses_it(void **state)
{
    (void)state;
    click("m Menu");
    assert_true(stage_shows(&stage, "[File]"));
    click("Esc Close");
    assert_false(stage_shows(&stage, "[File]"));
    stage_key(&stage, ':');
    assert_true(stage_shows(&stage, "Tab Complete"));
    stage_type(&stage, "acc");
    click("Ctrl-U Clear");
    assert_false(stage_shows(&stage, ":acc"));
}

static void click_in_menu(void **state)
{
    (void)state;
    click("m Menu");
    click("Group [File");
    assert_true(stage_shows(&stage, "[Group]"));
    click("Account");
    assert_true(stage_shows(&stage, "[Account]"));
    click("Group");
    click("Create...");
    assert_false(stage_shows(&stage, "[Group]"));
    assert_non_null(ui_dialog(ui())); /* the form of the entry */
    assert_true(stage_shows(&stage, "Create a group"));
}

/* Beside an open menu a click closes it and does nothing else. */
static void click_beside_menu(void **state)
{
    int before = ui()->main->t.focus;

    (void)state;
    click("m Menu");
    click("Account");
    assert_true(stage_shows(&stage, "[Account]"));
    click("Peers");
    assert_false(stage_shows(&stage, "[Account]"));
    assert_int_equal(ui()->main->t.focus, before);
}

/* Fields and buttons; what lies below has to wait. */
static void click_in_dialog(void **state)
{
    struct command *c;

    (void)state;
    stage_key(&stage, 'c');
    stage_key(&stage, KEY_TAB);
    click("5 Log"); /* below the dialog */
    assert_int_equal(ui()->view_id, VIEW_MAIN);
    click("Name   [");
    stage_type(&stage, "orchestra");
    assert_true(stage_shows(&stage, "[orchestra"));
    click("Create <]");
    c = stage_take(&stage, COMMAND_CREATE_GROUP);
    assert_non_null(c);
    assert_string_equal(c->group, "orchestra");
    command_free(c);
}

static void click_on_radio_button(void **state)
{
    (void)state;
    stage_key(&stage, 's');
    assert_true(stage_shows(&stage, "(o) dev_team"));
    click("( ) film-club");
    assert_true(stage_shows(&stage, "(o) film-club"));
    assert_true(stage_shows(&stage, "( ) dev_team"));
}

static void click_cancel(void **state)
{
    (void)state;
    stage_key(&stage, 'c');
    assert_non_null(ui_dialog(ui()));
    click("Cancel ]");
    assert_null(ui_dialog(ui()));
}

/* In a dialog's list a click chooses and the wheel moves. */
static void click_in_dialog_list(void **state)
{
    struct command *c;

    (void)state;
    stage_type(&stage, "J");
    stage_answer_all(&stage);
    click("zine-lab");
    assert_true(stage_shows(&stage, "▌zine-lab"));
    wheel("zine-lab", KEY_ARROW_UP);
    assert_true(stage_shows(&stage, "▌book-swap"));
    click("zine-lab");
    click("Ask <]");
    c = stage_take(&stage, COMMAND_JOIN_GROUP);
    assert_non_null(c);
    assert_string_equal(c->group, "zine-lab");
    command_free(c);
}

/* The list under the pointer scrolls, whichever had the focus. */
static void wheel_moves_list_under_pointer(void **state)
{
    (void)state;
    ui()->main->t.focus = MAIN_FILES;
    wheel("2.2M", KEY_ARROW_DOWN);
    assert_int_equal(ui()->main->t.focus, MAIN_PEERS);
    assert_int_equal(chosen_peer(), 'e');
    wheel("2.2M", KEY_ARROW_UP);
    assert_int_equal(chosen_peer(), 'a');
}

/* Where no list is nothing moves: no history, no choice. */
static void wheel_beside_lists(void **state)
{
    const char *name = main_state_file_name(ui());

    (void)state;
    wheel("1 Home", KEY_ARROW_DOWN);
    assert_ptr_equal(main_state_file_name(ui()), name);
    stage_type(&stage, ":list_groups");
    stage_key(&stage, KEY_RETURN);
    stage_type(&stage, ":abc");
    wheel(":abc", KEY_ARROW_UP);
    assert_true(stage_shows(&stage, ":abc"));
    stage_key(&stage, KEY_ESCAPE);
    stage_key(&stage, 'm');
    wheel("Create...", KEY_ARROW_DOWN); /* the entries of the menu do */
    assert_true(stage_shows(&stage, "[Group]"));
}

static void click_on_proposal(void **state)
{
    (void)state;
    stage_type(&stage, ":acc");
    click("accept_all");
    assert_true(stage_shows(&stage, ":accept_all "));
    click("Ctrl-U");
    stage_type(&stage, "download_file ");
    click("film-club  ph"); /* in the line of words */
    assert_true(stage_shows(&stage, ":download_file film-club "));
}

/* What people copy from is left to the terminal's own mouse. */
static void mouse_is_let_go_on_pages_to_copy(void **state)
{
    (void)state;
    assert_true(screen_wants_mouse(stage.screen));
    stage_key(&stage, '?');
    assert_false(screen_wants_mouse(stage.screen));
    stage_key(&stage, KEY_ESCAPE);
    assert_true(screen_wants_mouse(stage.screen));
    stage_key(&stage, '5'); /* the log */
    assert_false(screen_wants_mouse(stage.screen));
    stage_key(&stage, 'q');
    assert_true(screen_wants_mouse(stage.screen));
    form_message(ui(), "Error", "something to copy");
    assert_false(screen_wants_mouse(stage.screen));
}

/* At every size and place a click harms nothing. */
static void click_everywhere(void **state)
{
    static const int sizes[][2] = {{1, 1},   {19, 3},  {20, 5},  {40, 12},
                                   {60, 20}, {80, 24}, {120, 36}};
    size_t i;
    int x, y;

    (void)state;
    for (i = 0; i < sizeof(sizes) / sizeof(sizes[0]); i++) {
        for (y = 0; y < sizes[i][1]; y++) {
            for (x = 0; x < sizes[i][0]; x += 3) {
                draw(sizes[i][0], sizes[i][1]);
                screen_click(stage.screen, &stage.cells, x, y, stage.now_ms);
                screen_wheel(stage.screen, &stage.cells, x, y, KEY_ARROW_DOWN,
                             stage.now_ms);
                stage_key(&stage, KEY_ESCAPE);
                stage_key(&stage, KEY_ESCAPE);
            }
        }
    }
    assert_false(ui()->stopped);
}

/* ---- Input between two frames ----------------------------------------- */

struct point {
    int x, y;
};

/* Draw the frame that the user sees, and return where it has `text`. */
static struct point see(const char *text)
{
    struct point at = {0};

    draw(120, 36);
    if (!find(text, &at.x, &at.y)) {
        fail_msg("%s is not on the screen", text);
    }
    return at;
}

static void click_at(struct point at)
{
    stage.now_ms += 1000;
    screen_click(stage.screen, &stage.cells, at.x, at.y, stage.now_ms);
}

static void assert_mouse_is_ignored(int key, struct point at)
{
    const struct tables *v;
    int focus, row;

    stage_key(&stage, '1');
    draw(120, 36);
    stage_key(&stage, key);
    v = tables_of(ui());
    focus = v->focus;
    row = v->table[focus].list.row;
    click_at(at);
    screen_wheel(stage.screen, &stage.cells, at.x, at.y, KEY_ARROW_DOWN,
                 stage.now_ms);
    assert_ptr_equal(tables_of(ui()), v);
    assert_int_equal(v->focus, focus);
    assert_int_equal(v->table[focus].list.row, row);
    assert_false(v->was_sorted);
    draw(120, 36);
}

/* The other views have fewer panes and columns than the main view. */
static void click_after_a_change_of_view(void **state)
{
    static const char *const places[] = {"film-club", "design-notes.pdf",
                                         "2.2M", "Pieces", "Status"};

    (void)state;
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        struct point at;

        stage_key(&stage, '1');
        at = see(places[i]);
        for (int key = '2'; key <= '6'; key++) {
            assert_mouse_is_ignored(key, at);
        }
    }
}

static void click_after_a_key_is_not_lost(void **state)
{
    struct point at = see("design-notes.pdf");

    (void)state;
    stage_type(&stage, "j\t");
    click_at(at);
    assert_int_equal(ui()->main->t.focus, MAIN_FILES);
    assert_string_equal(main_state_file_name(ui()), "design-notes.pdf");
    at = see("4 Trackers");
    stage_key(&stage, '2');
    click_at(at);
    assert_int_equal(ui()->view_id, VIEW_CLUSTER);
    at = see("? Help");
    stage_key(&stage, KEY_TAB);
    click_at(at);
    assert_true(stage_shows(&stage, "Letters Search"));
}

static void click_after_a_dialog_has_opened(void **state)
{
    struct point at = see("film-club");

    (void)state;
    form_message(ui(), "Error", "it has just come");
    click_at(at);
    click_at(at);
    assert_non_null(ui_dialog(ui()));
    assert_string_equal(main_state_group_name(ui()), "dev_team");
}

static void click_after_a_dialog_was_replaced(void **state)
{
    struct point at;

    (void)state;
    stage_key(&stage, 'c');
    at = see("Cancel ]");
    stage_type(&stage, "\033c");
    click_at(at);
    assert_non_null(ui_dialog(ui()));
}

static void click_after_the_menu_has_closed(void **state)
{
    struct point at;

    (void)state;
    stage_key(&stage, KEY_ALT + 'g');
    at = see("Create...");
    stage_key(&stage, KEY_ESCAPE);
    click_at(at);
    assert_null(ui_dialog(ui()));
    assert_false(ui()->main->look.is_open); /* as Enter would do */
}

static void click_after_another_menu_has_opened(void **state)
{
    struct point at;

    (void)state;
    stage_key(&stage, KEY_ALT + 'g');
    at = see("Create...");
    stage_key(&stage, KEY_TAB);
    click_at(at);
    assert_true(screen_menu(stage.screen)->open);
    assert_int_equal(screen_menu(stage.screen)->level, 0);
}

static void click_on_a_menu_that_a_dialog_interrupted(void **state)
{
    struct point at;

    (void)state;
    stage_key(&stage, KEY_ALT + 'g');
    at = see("Create...");
    form_message(ui(), "Error", "it has just come");
    draw(120, 36);
    click_at(at);
    assert_non_null(ui_dialog(ui()));
}

/* Enter has gone to the other button. */
static void click_on_an_outdated_hint(void **state)
{
    struct point at;

    (void)state;
    stage_type(&stage, "corchestra");
    at = see("Enter Create");
    stage_key(&stage, KEY_BACK_TAB);
    click_at(at);
    assert_non_null(ui_dialog(ui()));
}

static void click_on_a_button_that_was_hidden(void **state)
{
    struct point at;

    (void)state;
    stage_key(&stage, 'c');
    at = see("Cancel ]");
    dialog_button(ui_dialog(ui()), FORM_CLOSE)->hidden = true;
    click_at(at);
    assert_non_null(ui_dialog(ui()));
}

static void click_on_a_proposal_that_has_moved(void **state)
{
    struct point at;

    (void)state;
    stage_type(&stage, ":use ");
    at = see("film-club  ph");
    stage_key(&stage, 'f');
    click_at(at);
    assert_true(stage_shows(&stage, ":use film-club "));
}

static void click_on_a_namesake_in_another_group(void **state)
{
    struct point at = see("design-notes.pdf");
    struct event *e = fixture_files();

    (void)state;
    stage_type(&stage, ":use film-club\r");
    mem_set_string(&e->group, "film-club");
    for (size_t i = 0; i < e->rows.count; i++) {
        mem_set_string(&e->rows.files[i].group, "film-club");
    }
    stage_post(&stage, e);
    main_state_choose_file(ui(), "firmware_0.9.bin");
    click_at(at);
    assert_string_equal(main_state_file_name(ui()), "firmware_0.9.bin");
}

static void click_twice_on_a_file_that_is_gone(void **state)
{
    struct point at = see("old-roadmap.odp");
    struct event *e = event_new(EVENT_ROWS);

    (void)state;
    click_at(at);
    rows_init(&e->rows, ROWS_FILES);
    e->group = mem_strdup("dev_team");
    stage_post(&stage, e);
    click_at(at);
    assert_non_null(main_state_item(ui()));
    assert_false(ui()->main->look.is_open);
}

static void click_on_a_notice_that_has_moved(void **state)
{
    const struct model_notice *chosen;
    struct point at;

    (void)state;
    stage_post(&stage, fixture_notice(NOTICE_INFO, 3, "the older one"));
    stage_post(&stage, fixture_notice(NOTICE_INFO, 2, "the newer one"));
    stage_key(&stage, '5');
    at = see("older one");
    stage_post(&stage, fixture_notice(NOTICE_INFO, 1, "the newest one"));
    click_at(at);
    chosen = tables_chosen(tables_of(ui()), 0);
    assert_string_equal(chosen->text, "the older one");
}

#define ON_STAGE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

static void click_on_heading_and_tab(void **state)
{
    (void)state;
    click("Name");
    assert_true(stage_shows(&stage, "Name ▼"));
    click("Name");
    assert_true(stage_shows(&stage, "Name ▲"));
    click("4 Trackers");
    assert_int_equal(ui()->view_id, VIEW_CLUSTER);
}

static void mouse_leaves_the_log_as_it_came(void **state)
{
    (void)state;
    draw(80, 24);
    click("5 Log");
    assert_int_equal(ui()->view_id, VIEW_LOG);
    assert_true(screen_wants_mouse(stage.screen));
    stage_key(&stage, KEY_ARROW_DOWN);
    assert_false(screen_wants_mouse(stage.screen));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hits_at_last_one_counts),
        cmocka_unit_test(hits_add_nothing_visible),
        ON_STAGE(click_chooses_row_and_pane),
        ON_STAGE(click_after_sorting),
        ON_STAGE(click_on_title_and_map),
        ON_STAGE(click_twice_is_enter),
        ON_STAGE(click_on_key_presses_it),
        ON_STAGE(click_in_menu),
        ON_STAGE(click_beside_menu),
        ON_STAGE(click_in_dialog),
        ON_STAGE(click_on_radio_button),
        ON_STAGE(click_cancel),
        ON_STAGE(click_in_dialog_list),
        ON_STAGE(wheel_moves_list_under_pointer),
        ON_STAGE(wheel_beside_lists),
        ON_STAGE(click_on_proposal),
        ON_STAGE(mouse_is_let_go_on_pages_to_copy),
        ON_STAGE(click_everywhere),
        ON_STAGE(click_after_a_change_of_view),
        ON_STAGE(click_after_a_key_is_not_lost),
        ON_STAGE(click_after_a_dialog_has_opened),
        ON_STAGE(click_after_a_dialog_was_replaced),
        ON_STAGE(click_after_the_menu_has_closed),
        ON_STAGE(click_after_another_menu_has_opened),
        ON_STAGE(click_on_a_menu_that_a_dialog_interrupted),
        ON_STAGE(click_on_an_outdated_hint),
        ON_STAGE(click_on_a_button_that_was_hidden),
        ON_STAGE(click_on_a_proposal_that_has_moved),
        ON_STAGE(click_on_a_namesake_in_another_group),
        ON_STAGE(click_twice_on_a_file_that_is_gone),
        ON_STAGE(click_on_a_notice_that_has_moved),
        ON_STAGE(click_on_heading_and_tab),
        ON_STAGE(mouse_leaves_the_log_as_it_came),
    };

    setlocale(LC_ALL, "C.UTF-8");
    return cmocka_run_group_tests(tests, NULL, NULL);
}
