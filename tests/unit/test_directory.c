/* SPDX-License-Identifier: MIT */
/* Served directories in the main view. */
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
#include "msgq/link.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/form/form.h"
#include "tui/screen/screen.h"
#include "tui/terminal/key.h"
#include "tui/ui/directory.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/path_tree.h"

enum { SIZE = 1 << 20, POOL = 60 };

static struct stage s;
static struct ui *ui;

static struct event *rows_event(enum rows_kind kind, enum event_part part)
{
    struct event *e = event_new(EVENT_ROWS);

    e->group = kind == ROWS_FILES ? mem_strdup("dev_team") : NULL;
    e->part = part;
    rows_init(&e->rows, kind);
    return e;
}

/* Its flat name is its hash, too. */
static struct row_file *add(struct event *e, const char *path, int hours)
{
    struct row_file *f = rows_add(&e->rows);
    char *name = name_escape_flat(path);

    *f = (struct row_file){
        .group = mem_strdup("dev_team"),
        .name = name,
        .served_path = strchr(path, '/') != NULL ? mem_strdup(path) : NULL,
        .hash = mem_strdup(name),
        .publisher = mem_strdup("carol"),
        .size = SIZE,
        .time = FIXTURE_NOW - 3600 * hours,
        .seeders = 1,
        .piece_count = 4};
    return f;
}

static void arrive(const char *path)
{
    struct event *e = rows_event(ROWS_FILES, EVENT_CHANGES);

    add(e, path, 1);
    stage_post(&s, e);
}

static void vanish(const char *names)
{
    struct event *e = rows_event(ROWS_FILES, EVENT_CHANGES);

    e->gone = name_escape_flat(names);
    stage_post(&s, e);
}

static void transfer(const char *name, enum transfer_state state, uint64_t have)
{
    struct event *e = rows_event(ROWS_TRANSFERS, EVENT_CHANGES);

    *(struct row_transfer *)rows_add(&e->rows) = (struct row_transfer){
        .group = mem_strdup("dev_team"),
        .name = mem_strdup(name),
        .hash = mem_strdup(name),
        .state = state,
        .size = SIZE,
        .have = have,
        .eta = -1,
        .rate_down = state == TRANSFER_LOADING ? 300000 : 0};
    stage_post(&s, e);
}

static int enter(void **state)
{
    struct event *e = rows_event(ROWS_FILES, EVENT_WHOLE);

    (void)state;
    stage_open(&s, GLYPH_FULL);
    ui = screen_ui(s.screen);
    add(e, "raw/2026/run10.h5", 2)->is_new = true;
    add(e, "raw/2026/run2.h5", 3);
    add(e, "raw/2025/old.h5", 4);
    add(e, "raw/2025/older.h5", 5);
    add(e, "raw/docs/howto.txt", 6);
    add(e, "raw/README", 7);
    add(e, "a--b.txt", 8);
    add(e, "raw", 9);
    stage_post(&s, rows_event(ROWS_TRANSFERS, EVENT_WHOLE));
    stage_post(&s, e);
    stage_key(&s, 'g');
    free(stage_draw(&s, 120, 36));
    stage_answer_all(&s);
    return 0;
}

static int leave(void **state)
{
    (void)state;
    stage_close(&s);
    return 0;
}

/* The rows with blanks between them; ">" marks the cursor. */
static void assert_list(const char *expected)
{
    const struct table *t = &ui->main->t.table[MAIN_FILES];
    char *list = mem_strdup(""), label[DIRECTORY_LABEL];

    free(stage_draw(&s, 120, 36));
    for (int n = 0; n < t->count; n++) {
        const struct main_item *row = t->rows[n];
        char *before = list;

        list = mem_printf(
            "%s%s%s%s%s", before, n > 0 ? " " : "", n == t->list.row ? ">" : "",
            directory_label(ui, row, label), row->directory != NULL ? "/" : "");
        free(before);
    }
    assert_string_equal(list, expected);
    free(list);
}

static void assert_download(const char *prefix, const char *names)
{
    struct command *c = stage_take(&s, COMMAND_DOWNLOAD_FILE);

    assert_non_null(c);
    assert_string_equal(c->text, prefix);
    assert_string_equal(c->names != NULL ? c->names : "all", names);
    command_free(c);
}

static void directory_looks_as_drawn(void **state)
{
    (void)state;
    transfer("raw--2025--old.h5", TRANSFER_SHARING, SIZE);
    transfer("raw--2025--older.h5", TRANSFER_SHARING, SIZE);
    stage_assert_size(&s, "served", 80, 24);
    transfer("raw--2026--run2.h5", TRANSFER_LOADING, SIZE / 2);
    stage_type(&s, "\rj");
    stage_assert_sizes(&s, "directory");
}

static void directory_leads_back_to_its_row(void **state)
{
    static const int up[] = {KEY_ARROW_LEFT, KEY_ESCAPE, KEY_ERASE};

    (void)state;
    assert_list(">raw/ a--b.txt raw");
    stage_key(&s, KEY_RETURN);
    assert_list(".. >2025/ 2026/ docs/ README");
    stage_key(&s, KEY_ARROW_DOWN);
    for (size_t i = 0; i < sizeof up / sizeof up[0]; i++) {
        stage_key(&s, KEY_ARROW_RIGHT);
        assert_list(".. >run2.h5 run10.h5");
        assert_true(stage_shows(&s, "raw/2026/"));
        stage_key(&s, up[i]);
        assert_list(".. 2025/ >2026/ docs/ README");
    }
    stage_type(&s, "g\r");
    assert_list(">raw/ a--b.txt raw");
}

static void directory_keeps_the_order_that_the_user_chose(void **state)
{
    (void)state;
    stage_key(&s, KEY_RETURN);
    tables_sort(ui, MAIN_BY_AGE, true);
    assert_list(".. README docs/ >2025/ 2026/");
    stage_key(&s, KEY_ARROW_LEFT);
    assert_list("raw a--b.txt >raw/");
}

static void download_takes_the_directory_or_its_file(void **state)
{
    (void)state;
    stage_type(&s, "d\rj\rd");
    assert_download("raw/", "all");
    assert_download("", "raw--2026--run2.h5");
    stage_type(&s, "gd");
    assert_null(stage_take(&s, COMMAND_DOWNLOAD_FILE));
}

static void download_of_many_keeps_directories_apart(void **state)
{
    (void)state;
    for (int n = 1; n <= 9; n++) {
        char *name = mem_printf("raw/%d", n);

        arrive(name);
        free(name);
    }
    stage_type(&s, "\r*d");
    assert_download("raw/2025/", "all");
    assert_download("raw/2026/", "all");
    assert_download("raw/docs/", "all");
    assert_download("", "raw--1\nraw--2\nraw--3\nraw--4\nraw--5\nraw--6\nraw--7"
                        "\nraw--8\nraw--9\nraw--README");
}

static void filter_lists_the_topmost_matches(void **state)
{
    (void)state;
    stage_type(&s, "/202\r");
    assert_list(">raw/2025/ raw/2026/");
    stage_type(&s, "j\r");
    assert_list(".. >run2.h5 run10.h5");
    stage_type(&s, "/raw");
    assert_list("");
    stage_key(&s, KEY_ESCAPE);
    stage_key(&s, KEY_ESCAPE);
    assert_list("raw/2025/ >raw/2026/");
    stage_key(&s, KEY_ESCAPE);
    assert_list(">raw/ a--b.txt raw");
    stage_type(&s, "/2026/run1\r");
    assert_list(">raw/2026/run10.h5");
    stage_key(&s, KEY_ARROW_RIGHT);
    assert_list(".. run2.h5 >run10.h5");
}

static void marks_outlast_the_filter_that_found_them(void **state)
{
    (void)state;
    stage_type(&s, "/howto\r ");
    stage_key(&s, KEY_ESCAPE);
    assert_true(stage_shows(&s, "1 marked"));
    stage_key(&s, 'd');
    assert_download("", "raw--docs--howto.txt");
    stage_type(&s, "/howto\r ");
    stage_key(&s, KEY_ESCAPE);
    stage_type(&s, " d");
    assert_download("raw/", "all");
    assert_null(stage_take(&s, COMMAND_DOWNLOAD_FILE));
}

static void typed_names_open_their_directory(void **state)
{
    (void)state;
    stage_type(&s, ":find older\r");
    assert_list(".. old.h5 >older.h5");
    stage_type(&s, ":get dev_team raw/2026/run10.h5\r");
    assert_list(".. run2.h5 >run10.h5");
    stage_type(&s, ":info dev_team a--b.txt\r");
    assert_int_equal(ui->view_id, VIEW_DETAIL);
    arrive("a--c.txt");
    assert_int_equal(ui->view_id, VIEW_DETAIL);
    assert_string_equal(main_state_item(ui)->name, "a--b.txt");
}

/* An item has the directory's name, and a link would be for the whole group. */
static void open_details_of_found_file(void)
{
    struct event *news = rows_event(ROWS_NEWS, EVENT_WHOLE);
    struct event *found = rows_event(ROWS_FOUND, EVENT_WHOLE);

    transfer("raw--2026--run2.h5", TRANSFER_SHARING, SIZE);
    stage_post(&s, news);
    stage_type(&s, ":search run2\r");
    add(found, "raw/2026/run2.h5", 3);
    stage_post(&s, found);
    stage_type(&s, "\r\r");
    assert_true(stage_shows(&s, "run2.h5"));
    assert_int_equal(ui->view_id, VIEW_DETAIL);
}

/* The cursor lands on a directory, and the model has not changed. */
static void details_close_when_a_command_ends_the_search(void **state)
{
    (void)state;
    open_details_of_found_file();
    stage_type(&s, ":use dev_team\r");
    assert_list(">raw/ a--b.txt raw");
    assert_int_equal(ui->view_id, VIEW_MAIN);
}

static void details_close_when_the_open_folder_is_gone(void **state)
{
    struct event *e = rows_event(ROWS_FILES, EVENT_CHANGES);

    (void)state;
    add(e, "album", 1)->is_directory = true;
    stage_post(&s, e);
    main_state_choose_file(ui, "album");
    stage_type(&s, "\r:info album\r");
    assert_true(main_state_is_inside(ui));
    assert_int_equal(ui->view_id, VIEW_DETAIL);
    vanish("album");
    assert_int_equal(ui->view_id, VIEW_MAIN);
}

static void file_actions_refuse_a_directory(void **state)
{
    (void)state;
    transfer("raw", TRANSFER_SHARING, SIZE);
    stage_answer_all(&s);
    for (const char *key = "BeEOVWa+-Spv"; *key != '\0'; key++) {
        stage_key(&s, *key);
        assert_null(ui_dialog(ui));
        assert_null(link_take(s.link));
    }
}

static void pause_asks_about_the_files_below(void **state)
{
    struct command *c;

    (void)state;
    transfer("raw", TRANSFER_LOADING, 0);
    transfer("raw--README", TRANSFER_LOADING, 0);
    transfer("raw--2025--old.h5", TRANSFER_PAUSED, 0);
    stage_key(&s, 'p');
    assert_true(stage_shows(&s, "1 file, 1.0 MiB"));
    assert_null(stage_take(&s, COMMAND_PAUSE));
    stage_key(&s, 'y');
    c = stage_take(&s, COMMAND_PAUSE);
    assert_string_equal(c->name, "raw--README");
    command_free(c);
    assert_null(stage_take(&s, COMMAND_PAUSE));
    stage_key(&s, 'x');
    assert_true(stage_shows(&s, "Stop or remove 6 files?"));
}

static void follow_proposes_only_the_directory(void **state)
{
    struct command *c;

    (void)state;
    stage_type(&s, "\rF\r");
    c = stage_take(&s, COMMAND_FOLLOW);
    assert_non_null(c);
    assert_null(c->name);
    assert_non_null(strstr(c->only, "raw/2025"));
    command_free(c);
}

static void directory_follows_files_that_come_and_go(void **state)
{
    (void)state;
    stage_type(&s, "\rjj");
    arrive("raw/docs/more.txt");
    assert_list(".. 2025/ 2026/ >docs/ README");
    stage_key(&s, KEY_RETURN);
    arrive("raw/docs/a.txt");
    assert_list(".. a.txt >howto.txt more.txt");
    vanish("raw--docs--a.txt\nraw--docs--more.txt");
    assert_list(".. >howto.txt");
    vanish("raw--docs--howto.txt");
    assert_list(">..");
    assert_true(stage_shows(&s, "It is empty."));
    arrive("raw/docs/again.txt");
    assert_list(">.. again.txt");
}

static void news_downloads_only_its_own_files(void **state)
{
    struct event *e = rows_event(ROWS_NEWS, EVENT_WHOLE);

    (void)state;
    add(e, "raw/2026/run10.h5", 2)->is_new = true;
    add(e, "raw/README", 7)->is_new = true;
    stage_post(&s, e);
    assert_true(main_state_choose_news(ui, NULL));
    assert_list(">raw/");
    stage_key(&s, 'd');
    assert_download("", "raw--2026--run10.h5");
    assert_download("", "raw--README");
    stage_type(&s, "\rg");
    assert_list(">.. 2026/ README");
    stage_key(&s, '\r');
    assert_list(">raw/");
}

/* The list has unused slots before those of its directories. */
static void pieces_pane_of_a_new_directory_has_no_item(void **state)
{
    struct event *e = rows_event(ROWS_NEWS, EVENT_WHOLE);

    (void)state;
    add(e, "raw/2026/run10.h5", 2)->is_new = true;
    add(e, "raw/README", 7)->is_new = true;
    stage_post(&s, e);
    assert_true(main_state_choose_news(ui, NULL));
    assert_list(">raw/");
    ui->main->t.focus = MAIN_PIECES;
    stage_post(&s, fixture_groups());
    assert_true(stage_shows(&s, "On this computer: 0 of 2 files"));
    assert_null(ui->main->band.item);
}

static void news_that_is_cut_downloads_no_directory(void **state)
{
    struct event *e = rows_event(ROWS_NEWS, EVENT_WHOLE);
    struct event *groups = fixture_groups();

    (void)state;
    for (int n = 0; n < ROWS_NEWS_MAX; n++) {
        char *name = mem_printf("raw/%d", n);

        add(e, name, 1)->is_new = true;
        free(name);
    }
    groups->rows.groups[0].news = ROWS_NEWS_MAX + 1;
    stage_post(&s, groups);
    stage_post(&s, e);
    assert_true(main_state_choose_news(ui, NULL));
    assert_list(">raw/");
    stage_key(&s, 'd');
    assert_null(stage_take(&s, COMMAND_DOWNLOAD_FILE));
    assert_true(stage_shows(&s, "Choose the group"));
}

static void notice(const char *name, const char *text)
{
    struct event *e = event_new(EVENT_NOTICE);

    e->level = NOTICE_INFO;
    e->group = mem_strdup("dev_team");
    e->name = mem_strdup(name);
    e->text = mem_strdup(text);
    stage_post(&s, e);
}

static void assert_notice(const char *name, const char *text, const char *shown)
{
    notice(name, text);
    assert_string_equal(model_notice(&ui->model, 0)->text, shown);
}

static void served_files_are_called_by_their_paths(void **state)
{
    (void)state;
    assert_notice("raw--2026--run2.h5", "carol shared raw--2026--run2.h5 here",
                  "carol shared raw/2026/run2.h5 here");
    assert_notice("raw--README", "Saved /tmp/raw--README",
                  "Saved /tmp/raw--README");
    assert_notice("raw--README", "use 'get raw--README'",
                  "use 'get raw--README'");
    assert_notice("a--b.txt", "a--b.txt is gone", "a--b.txt is gone");
    stage_type(&s, "\r\rD");
    assert_true(stage_shows(&s, "│ raw/2025/old.h5"));
    stage_key(&s, KEY_ESCAPE);
    transfer("raw--2026--run2.h5", TRANSFER_LOADING, 0);
    stage_key(&s, '2');
    assert_true(stage_shows_at(&s, 120, 36, "raw/2026/run2.h5"));
}

static void assert_follows_only(const char *lines)
{
    struct command *c = stage_take(&s, COMMAND_FOLLOW);
    struct event *e = event_new(EVENT_REPLY);

    assert_non_null(c);
    assert_null(c->name);
    assert_string_equal(c->only != NULL ? c->only : "as before", lines);
    e->request = c->request;
    stage_post(&s, e);
    command_free(c);
}

static void follow_takes_any_name_of_a_directory(void **state)
{
    (void)state;
    arrive("Smith, J/1");
    arrive("Smith, J/2");
    arrive("10\u202fAM/1");
    arrive("10\u202fAM/2");
    stage_type(&s, "/Smith\rF\r");
    assert_follows_only("\nSmith, J");
    stage_key(&s, KEY_ESCAPE);
    stage_type(&s, "/AM\rF\r");
    assert_follows_only("\n10\u202fAM");
}

/* Press F while the group has a rule with these patterns. */
static void follow_beside(const char *only)
{
    struct event *groups = fixture_groups(), *e = event_new(EVENT_REPLY);
    struct command *c;

    for (size_t i = 0; i < groups->rows.count; i++) {
        groups->rows.groups[i].is_followed = true;
    }
    stage_post(&s, groups);
    stage_key(&s, 'F');
    c = stage_take(&s, COMMAND_FOLLOWS);
    assert_non_null(c);
    e->request = c->request;
    rows_init(&e->rows, ROWS_FOLLOWS);
    *(struct row_follow *)rows_add(&e->rows) =
        (struct row_follow){.group = mem_strdup("dev_team"),
                            .path = mem_strdup("/tmp"),
                            .only = mem_strdup(only)};
    stage_post(&s, e);
    command_free(c);
}

static void follow_adds_a_further_directory(void **state)
{
    (void)state;
    stage_key(&s, KEY_RETURN);
    follow_beside("raw/2026\nraw/20");
    assert_false(stage_shows(&s, "move to trash"));
    stage_key(&s, KEY_RETURN);
    assert_follows_only("\nraw/2026\nraw/20\nraw/2025");
    assert_false(stage_shows(&s, "auto-download"));
    follow_beside("raw");
    stage_key(&s, KEY_RETURN);
    assert_follows_only("as before");
    follow_beside(NULL);
    stage_key(&s, KEY_RETURN);
    assert_follows_only("as before");
}

static void follow_on_a_file_means_its_directory(void **state)
{
    (void)state;
    stage_type(&s, "\r\rF\r");
    assert_follows_only("\nraw/2025");
}

static void download_leaves_a_lone_file_in_its_directory(void **state)
{
    (void)state;
    arrive("zone/b.txt");
    stage_type(&s, "gj\r");
    assert_list(".. >b.txt");
    stage_key(&s, 'd');
    assert_download("", "zone--b.txt");
}

static void another_folder_knows_the_size_of_a_directory(void **state)
{
    struct command *c;

    (void)state;
    stage_type(&s, "\rd");
    c = stage_take(&s, COMMAND_DOWNLOAD_FILE);
    form_download_elsewhere(ui, c);
    assert_true(stage_shows(&s, "│ 2.0 MiB"));
    command_free(c);
}

static void an_empty_file_hides_no_holders(void **state)
{
    struct event *e = rows_event(ROWS_FILES, EVENT_WHOLE);

    (void)state;
    add(e, "code/main.py", 1)->holders = mem_strdup("carol");
    add(e, "code/__init__.py", 1)->size = 0;
    stage_post(&s, e);
    stage_post(&s, fixture_members());
    assert_true(stage_shows_at(&s, 120, 36, "Has it"));
}

static void directories_come_first_by_name(void **state)
{
    (void)state;
    arrive("video/1");
    arrive("video/2");
    arrive("notes.txt");
    stage_key(&s, 'g');
    assert_list(">raw/ video/ notes.txt a--b.txt raw");
}

static void found_paths_get_room_in_80_columns(void **state)
{
    (void)state;
    arrive("raw/2026/run 10/sample_3.csv");
    arrive("raw/2026/run 10/sample_4.csv");
    arrive("raw/2026/run 11/sample_3.csv");
    arrive("raw/2026/run 11/sample_4.csv");
    stage_type(&s, "/sample_3");
    assert_true(stage_shows(&s, "raw/2026/run 11/sample_3.csv"));
}

/* The list must be what path_tree makes of the paths at once. */
static void assert_tree(char *const *names, size_t count)
{
    const struct table *t = &ui->main->t.table[MAIN_FILES];
    const char *open = ui->main->directory.prefix;
    struct path_tree tree;

    path_tree_make(&tree, (const char *const *)names, count,
                   open != NULL ? open : "");
    assert_int_equal(t->count, tree.count + (open != NULL));
    for (size_t i = 0; i < tree.count; i++) {
        const struct path_tree_entry *entry = &tree.entries[i];
        const char *name = names[entry->members[0]];
        size_t bytes = 0;

        for (int n = 0; n < t->count; n++) {
            const struct main_item *row = t->rows[n];
            const struct dirtree_node *d = row->directory;

            if (d != NULL
                    ? d->length == entry->end &&
                          path_tree_is_below(name, d->prefix)
                    : entry->end == 0 && name_escape_is_flat(name, row->name)) {
                bytes += main_item_size(row);
            }
        }
        assert_int_equal(bytes, entry->count * SIZE);
    }
    path_tree_close(&tree);
}

static void changes_equal_a_new_tree(void **state)
{
    static const char *const parts[] = {"a/", "b/", "-", "a--", ""};
    static const int keys[] = {'j', 'k', KEY_ARROW_RIGHT, KEY_ARROW_RIGHT,
                               KEY_ERASE};
    unsigned seed = 1;
    char *names[POOL];
    size_t count = 0;

    (void)state;
    stage_post(&s, rows_event(ROWS_FILES, EVENT_WHOLE));
    for (int round = 0; round < 2000; round++) {
        const size_t n = (size_t)rand_r(&seed) % (round < 1000 ? POOL : 12);

        if (n < count || count == POOL) {
            vanish(names[n]);
            free(names[n]);
            names[n] = names[--count];
        } else {
            const int dice = rand_r(&seed);

            names[count] =
                mem_printf("%s%s%s%d", parts[dice % 5], parts[dice / 5 % 5],
                           parts[dice / 25 % 5], round);
            arrive(names[count++]);
        }
        assert_tree(names, count);
        stage_key(&s, keys[rand_r(&seed) % 5]);
        assert_tree(names, count);
        stage_answer_all(&s);
    }
    while (count > 0) {
        free(names[--count]);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, enter, leave)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(directory_looks_as_drawn),
        TEST(directory_leads_back_to_its_row),
        TEST(directory_keeps_the_order_that_the_user_chose),
        TEST(download_takes_the_directory_or_its_file),
        TEST(download_of_many_keeps_directories_apart),
        TEST(filter_lists_the_topmost_matches),
        TEST(marks_outlast_the_filter_that_found_them),
        TEST(typed_names_open_their_directory),
        TEST(details_close_when_a_command_ends_the_search),
        TEST(details_close_when_the_open_folder_is_gone),
        TEST(file_actions_refuse_a_directory),
        TEST(pause_asks_about_the_files_below),
        TEST(follow_proposes_only_the_directory),
        TEST(directory_follows_files_that_come_and_go),
        TEST(news_downloads_only_its_own_files),
        TEST(pieces_pane_of_a_new_directory_has_no_item),
        TEST(news_that_is_cut_downloads_no_directory),
        TEST(served_files_are_called_by_their_paths),
        TEST(follow_takes_any_name_of_a_directory),
        TEST(follow_adds_a_further_directory),
        TEST(follow_on_a_file_means_its_directory),
        TEST(download_leaves_a_lone_file_in_its_directory),
        TEST(another_folder_knows_the_size_of_a_directory),
        TEST(an_empty_file_hides_no_holders),
        TEST(directories_come_first_by_name),
        TEST(found_paths_get_room_in_80_columns),
        TEST(changes_equal_a_new_tree),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/directory", tests, NULL, NULL);
}
