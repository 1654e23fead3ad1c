/* SPDX-License-Identifier: MIT */
/* Inside a folder of the main view, and the look at a file. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "msgq/event.h"
#include "tests/tui/stage.h"
#include "tui/screen/screen.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/mem.h"

static struct stage s;

static struct row_file *add(struct event *e, const char *name, uint32_t files)
{
    struct row_file *f = rows_add(&e->rows);

    *f = (struct row_file){.group = mem_strdup("dev_team"),
                           .name = mem_strdup(name),
                           .publisher = mem_strdup("carol"),
                           .size = UINT64_C(4300000) * (files > 0 ? files : 1),
                           .time = ui_wall(screen_ui(s.screen)) - 18000,
                           .seeders = 1,
                           .piece_count = 1800,
                           .files = files,
                           .is_directory = files > 0};
    return f;
}

/* The empty answer to a command that must have been sent. */
static struct event *expect(enum command_kind kind, const char *text,
                            int64_t options, enum rows_kind rows)
{
    struct command *c = stage_take(&s, kind);
    struct event *e = event_new(EVENT_REPLY);

    assert_non_null(c);
    assert_string_equal(c->name, "photos-2026");
    assert_string_equal(kind == COMMAND_DOWNLOAD_FILE ? c->only : c->text,
                        text);
    assert_int_equal(c->options & ~COMMAND_OPTION_PICTURE, options);
    e->request = c->request;
    rows_init(&e->rows, rows);
    command_free(c);
    return e;
}

static void answer_list(const char *path)
{
    struct event *e = expect(COMMAND_CONTENTS, path, 0, ROWS_CONTENTS);
    struct row_file *f = add(e, "about.txt", 0);

    f->have = f->size = 0;
    f->state = TRANSFER_SHARING;
    add(e, "beach 10.jpg", 0);
    add(e, "beach 2.jpg", 0);
    add(e, "edited", 22);
    add(e, "notes.txt", 0);
    add(e, "raw", 174);
    stage_post(&s, e);
}

static struct event *look_of(const char *path)
{
    struct event *e = expect(COMMAND_LOOK, path, 0, ROWS_LOOKS);

    *(struct row_look *)rows_add(&e->rows) = (struct row_look){
        .size = 4300000,
        .bytes = 65536,
        .text =
            mem_strdup("Photos of the trip\n\nedited/   the 22 best, for "
                       "printing\nPlease do not put them on the web: dora is "
                       "on most of them.\n\033[2J\n1\n2\n3\n4\n5\nThe end\n")};
    return e;
}

static int enter(void **state)
{
    struct event *e = event_new(EVENT_ROWS);

    (void)state;
    stage_open(&s, GLYPH_FULL);
    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    add(e, "photos-2026", 200);
    stage_post(&s, e);
    free(stage_draw(&s, 120, 36));
    stage_answer_all(&s); /* the preview's listing */
    main_state_choose_file(screen_ui(s.screen), "photos-2026");
    stage_key(&s, KEY_RETURN);
    answer_list("");
    return 0;
}

static int leave(void **state)
{
    (void)state;
    stage_close(&s);
    return 0;
}

static void folder_looks_as_drawn(void **state)
{
    (void)state;
    stage_type(&s, "jjj  ");
    stage_assert_size(&s, "folder", 40, 12);
    stage_key(&s, KEY_RETURN);
    stage_post(&s, look_of("notes.txt"));
    stage_assert_size(&s, "look", 40, 12);
    stage_key(&s, KEY_BACK_TAB);
    stage_assert_size(&s, "look", 80, 24);
    stage_assert_size(&s, "look", 120, 36);
    stage_assert_size(&s, "look", 200, 50);
}

static void folder_marking_all_takes_its_folders(void **state)
{
    (void)state;
    stage_key(&s, '*');
    assert_true(stage_shows(&s, "200 marked"));
    stage_key(&s, 'd');
    event_free(
        expect(COMMAND_DOWNLOAD_FILE,
               "edited\nraw\nabout.txt\nbeach 2.jpg\nbeach 10.jpg\nnotes.txt",
               0, ROWS_NONE));
}

static void folder_leads_back_to_where_one_was(void **state)
{
    (void)state;
    stage_key(&s, 'j');
    stage_key(&s, KEY_RETURN);
    answer_list("raw/");
    stage_type(&s, "Gd");
    event_free(expect(COMMAND_DOWNLOAD_FILE, "raw/notes.txt", 0, ROWS_NONE));
    stage_key(&s, KEY_ERASE);
    answer_list("");
    assert_string_equal(screen_ui(s.screen)->main->folder.chosen, "raw");
    stage_type(&s, "gd");
    assert_null(stage_take(&s, COMMAND_DOWNLOAD_FILE));
    stage_key(&s, KEY_RETURN);
    assert_false(main_state_is_inside(screen_ui(s.screen)));
    assert_string_equal(main_state_file_name(screen_ui(s.screen)),
                        "photos-2026");
}

static void folder_opens_on_an_entry_that_is_not_hidden(void **state)
{
    struct event *e;

    (void)state;
    stage_key(&s, KEY_RETURN);
    e = expect(COMMAND_CONTENTS, "edited/", 0, ROWS_CONTENTS);
    add(e, ".thumbnails", 2);
    add(e, ".picasa.ini", 0);
    add(e, "a.jpg", 0);
    stage_post(&s, e);
    assert_true(stage_shows(&s, "▌  a.jpg"));
    stage_key(&s, 'd');
    event_free(expect(COMMAND_DOWNLOAD_FILE, "edited/a.jpg", 0, ROWS_NONE));
}

static void folder_that_is_gone_is_left(void **state)
{
    struct event *e;

    (void)state;
    stage_key(&s, KEY_RETURN);
    e = expect(COMMAND_CONTENTS, "edited/", 0, ROWS_NONE);
    e->code = P2P_ENOENT;
    stage_post(&s, e);
    assert_false(main_state_is_inside(screen_ui(s.screen)));
}

static void look_follows_the_cursor_without_loading(void **state)
{
    struct event *late;

    (void)state;
    stage_key(&s, 'G');
    stage_key(&s, KEY_RETURN);
    late = look_of("notes.txt");
    stage_key(&s, 'k');
    assert_true(stage_shows(&s, "It is shown once it is downloaded"));
    assert_null(stage_take(&s, COMMAND_LOOK));
    stage_post(&s, late);
    assert_false(stage_shows(&s, "Photos of the trip"));
    stage_type(&s, "kk");
    assert_true(stage_shows(&s, "Preview about.txt"));
    event_free(
        expect(COMMAND_LOOK, "about.txt", COMMAND_OPTION_IF_HERE, ROWS_NONE));
}

static void look_scrolls_and_leads_to_details(void **state)
{
    (void)state;
    stage_key(&s, 'G');
    stage_key(&s, KEY_RETURN);
    stage_post(&s, look_of("notes.txt"));
    assert_false(stage_shows(&s, "The end"));
    assert_true(stage_shows(&s, "\n│↓ "));
    stage_key(&s, KEY_TAB);
    stage_key(&s, KEY_GO_END);
    assert_true(stage_shows(&s, "The end"));
    assert_false(stage_shows(&s, "\n↓ "));
    stage_key(&s, KEY_RETURN);
    event_free(expect(COMMAND_DOWNLOAD_FILE, "notes.txt", 0, ROWS_NONE));
    stage_type(&s, "kkk"); /* about.txt, which is here */
    stage_key(&s, KEY_RETURN);
    assert_false(stage_shows(&s, "Enter downloads"));
    stage_key(&s, KEY_RETURN);
    assert_int_equal(screen_ui(s.screen)->view_id, VIEW_DETAIL);
    assert_true(stage_shows(&s, "photos-2026"));
}

/* Opens "raw", whose files are here, and are the newer the later their names.
 */
static void enter_days(void)
{
    static const char *const names[] = {"Day 1.jpg", "Day 2.heic", "Day 3.JPEG",
                                        "Day 10.jpg"};
    struct event *e;

    stage_key(&s, 'j');
    stage_key(&s, KEY_RETURN);
    e = expect(COMMAND_CONTENTS, "raw/", 0, ROWS_CONTENTS);
    for (int i = 0; i < 4; i++) {
        struct row_file *f = add(e, names[i], 0);

        f->time += i;
        f->have = f->size;
        f->state = TRANSFER_SHARING;
    }
    stage_post(&s, e);
}

static void folder_is_in_the_order_of_names(void **state)
{
    struct ui *ui = screen_ui(s.screen);
    bool reverse;

    (void)state;
    enter_days();
    stage_type(&s, "*d");
    event_free(
        expect(COMMAND_DOWNLOAD_FILE,
               "raw/Day 1.jpg\nraw/Day 2.heic\nraw/Day 3.JPEG\nraw/Day 10.jpg",
               0, ROWS_NONE));
    stage_key(&s, 'I');
    stage_key(&s, KEY_ERASE);
    stage_key(&s, KEY_ERASE);
    assert_false(main_state_is_inside(ui));
    assert_int_equal(tables_sorted(ui, &reverse), MAIN_BY_AGE);
    assert_false(reverse);
}

/* With two pixels, a red one above a blue one, unless `type` is given. */
static void answer_binary(const char *path, int64_t number, const char *type)
{
    struct event *e = expect(COMMAND_LOOK, path, number, ROWS_LOOKS);

    *(struct row_look *)rows_add(&e->rows) = (struct row_look){
        .size = 4300000,
        .kind = LOOK_HEX,
        .text = mem_strdup("0000  ff d8\n"),
        .type = mem_strdup(type),
        .pixels = type == NULL ? mem_strdup("/wAAAAD/") : NULL,
        .width = 1,
        .height = 2};
    stage_post(&s, e);
}

static void look_draws_photos_and_steps_to_the_next(void **state)
{
    (void)state;
    enter_days();
    stage_key(&s, KEY_RETURN);
    answer_binary("raw/Day 1.jpg", 0, NULL);
    stage_assert_size(&s, "photo", 80, 24);
    assert_int_equal(cells_at(&s.cells, 54, 2)->upper.red, 255);
    assert_int_equal(cells_at(&s.cells, 54, 20)->lower.blue, 255);
    stage_key(&s, 'z');
    assert_false(stage_shows(&s, "Day 2"));
    stage_key(&s, KEY_ARROW_RIGHT);
    assert_true(stage_shows(&s, "Reading the photo"));
    answer_binary("raw/Day 3.JPEG", COMMAND_OPTION_IF_HERE, NULL);
    stage_key(&s, KEY_ARROW_LEFT);
    stage_key(&s, KEY_ARROW_LEFT);
    assert_true(stage_shows(&s, "No photo comes before"));
    stage_key(&s, KEY_ESCAPE);
    assert_true(stage_shows(&s, "Groups ─"));
}

static void look_cancels_a_photo_that_the_cursor_has_left(void **state)
{
    struct event *slow;
    struct command *c;

    (void)state;
    enter_days();
    stage_key(&s, KEY_RETURN);
    answer_binary("raw/Day 1.jpg", 0, NULL);
    stage_key(&s, KEY_ARROW_RIGHT);
    free(stage_draw(&s, 80, 24));
    slow = expect(COMMAND_LOOK, "raw/Day 3.JPEG", COMMAND_OPTION_IF_HERE,
                  ROWS_NONE);
    stage_key(&s, KEY_ARROW_RIGHT);
    free(stage_draw(&s, 80, 24));
    c = stage_take(&s, COMMAND_CANCEL);
    assert_non_null(c);
    assert_int_equal(c->number, slow->request);
    command_free(c);
    stage_key(&s, KEY_ARROW_LEFT);
    free(stage_draw(&s, 80, 24));
    assert_null(stage_take(&s, COMMAND_LOOK));
    slow->code = P2P_ECANCELED;
    stage_post(&s, slow);
    free(stage_draw(&s, 80, 24));
    answer_binary("raw/Day 3.JPEG", COMMAND_OPTION_IF_HERE, NULL);
    assert_true(stage_shows(&s, "▀"));
}

static void look_names_a_binary_file_and_hides_its_dump(void **state)
{
    (void)state;
    enter_days();
    stage_key(&s, 'j');
    stage_key(&s, KEY_RETURN);
    answer_binary("raw/Day 2.heic", 0, "HEIC picture");
    assert_true(stage_shows(&s, "HEIC picture, 4.1 MiB"));
    assert_false(stage_shows(&s, "ff d8"));
    stage_key(&s, 'b');
    assert_true(stage_shows(&s, "ff d8"));
}

static void file_of_no_bytes_is_all_here(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct row_file *f;

    (void)state;
    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    f = add(e, "empty", 0);
    f->size = 0;
    f->state = TRANSFER_SHARING;
    stage_post(&s, e);
    stage_type(&s, ":info empty");
    stage_key(&s, KEY_RETURN);
    assert_int_equal(screen_ui(s.screen)->view_id, VIEW_DETAIL);
    assert_true(stage_shows(&s, "✓ complete"));
}

/* At every size, and whatever else is marked. */
static void second_enter_downloads_the_previewed_file(void **state)
{
    static const int sizes[][2] = {{40, 12}, {80, 24}, {200, 50}};

    (void)state;
    stage_type(&s, "jjj G");
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        free(stage_draw(&s, sizes[i][0], sizes[i][1]));
        stage_key(&s, KEY_RETURN);
        assert_true(stage_shows_at(&s, sizes[i][0], sizes[i][1],
                                   "Enter downloads it (4.1 MiB)"));
        assert_null(stage_take(&s, COMMAND_DOWNLOAD_FILE));
        stage_key(&s, KEY_RETURN);
        event_free(expect(COMMAND_DOWNLOAD_FILE, "notes.txt", 0, ROWS_NONE));
    }
}

/* Among photos the preview stays open, and offers each one that is missing. */
static void enter_downloads_only_what_was_offered(void **state)
{
    (void)state;
    stage_type(&s, "jjj");
    stage_key(&s, KEY_RETURN);
    stage_key(&s, KEY_ARROW_RIGHT);
    assert_true(stage_shows(&s, "Enter downloads it"));
    stage_key(&s, KEY_RETURN);
    event_free(expect(COMMAND_DOWNLOAD_FILE, "beach 10.jpg", 0, ROWS_NONE));
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, KEY_RETURN);
    assert_null(stage_take(&s, COMMAND_DOWNLOAD_FILE));
}

/* Beside the list or below it. The engine has sent 3 of the 22 files. */
static void preview_lists_the_selected_folder(void **state)
{
    struct event *e;

    (void)state;
    free(stage_draw(&s, 200, 50));
    e = expect(COMMAND_CONTENTS, "edited", COMMAND_OPTION_IF_HERE,
               ROWS_CONTENTS);
    add(e, "cover.png", 0);
    add(e, "prints", 2);
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 200, 50, "│ prints/ "));
    assert_true(stage_shows_at(&s, 120, 35, "│ cover.png "));
    assert_true(stage_shows_at(&s, 120, 35, "│ and 19 more files"));
    stage_key(&s, 'j');
    /* The pane does not flicker while the answer is awaited. */
    assert_true(stage_shows_at(&s, 120, 35, "─ Preview"));
    e = expect(COMMAND_CONTENTS, "raw", COMMAND_OPTION_IF_HERE, ROWS_NONE);
    e->code = P2P_ENOENT;
    stage_post(&s, e);
    assert_false(stage_shows_at(&s, 120, 35, "─ Preview"));
    assert_false(stage_shows_at(&s, 200, 50, "─ Preview"));
    assert_true(stage_shows_at(&s, 200, 50, "─ About"));
    assert_null(stage_take(&s, COMMAND_CONTENTS));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, enter, leave)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(folder_looks_as_drawn),
        TEST(folder_marking_all_takes_its_folders),
        TEST(folder_leads_back_to_where_one_was),
        TEST(folder_that_is_gone_is_left),
        TEST(folder_opens_on_an_entry_that_is_not_hidden),
        TEST(look_follows_the_cursor_without_loading),
        TEST(look_scrolls_and_leads_to_details),
        TEST(folder_is_in_the_order_of_names),
        TEST(look_draws_photos_and_steps_to_the_next),
        TEST(look_cancels_a_photo_that_the_cursor_has_left),
        TEST(look_names_a_binary_file_and_hides_its_dump),
        TEST(file_of_no_bytes_is_all_here),
        TEST(second_enter_downloads_the_previewed_file),
        TEST(enter_downloads_only_what_was_offered),
        TEST(preview_lists_the_selected_folder),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/folder", tests, NULL, NULL);
}
