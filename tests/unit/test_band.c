/* SPDX-License-Identifier: MIT */
/* How the main view follows what happens. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>
#include <string.h>

#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/screen/screen.h"
#include "tui/terminal/key.h"
#include "tui/ui/advice.h"
#include "tui/ui/band.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"

#define LOADED "debian-12.11-netinst.iso"

static struct stage s;
static struct ui *ui;

static int set_up(void **state)
{
    (void)state;
    stage_open(&s, GLYPH_FULL);
    s.cells.has_tones = true;
    ui = screen_ui(s.screen);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    stage_close(&s);
    return 0;
}

static void pass(int64_t ms)
{
    screen_tick(s.screen, s.now_ms += ms);
    ui->update(ui);
}

static struct event *at_rest(void)
{
    struct event *e = fixture_transfers(0);

    for (size_t i = 0; i < e->rows.count; i++) {
        struct row_transfer *t = &e->rows.transfers[i];

        t->rate_down = t->rate_up = 0;
        memset(t->spark_down, 0, sizeof(t->spark_down));
        memset(t->spark_up, 0, sizeof(t->spark_up));
    }
    return e;
}

static int files_in_sight(int width, int height)
{
    free(stage_draw(&s, width, height));
    return ui->main->t.table[MAIN_FILES].list.page;
}

/* Cells of a colour in the map (0) or in the graph (1), at 120x36. */
static int count_in(int side, enum theme_role role)
{
    int count = 0;

    for (int y = files_in_sight(120, 36) + (side == 0 ? 5 : 12); y < 32; y++) {
        for (int x = 0; x < 60; x++) {
            const struct cell *cell = cells_at(&s.cells, side * 60 + x, y);

            count += cell->role == role && cell->character != ' ';
        }
    }
    return count;
}

/* The frames of the panes, and the titles of the file list's columns. */
static char *skeleton(int width, int height)
{
    char *text = stage_draw(&s, width, height), *places = mem_strdup("");
    const char *titles = strstr(text, "Name");
    char *all;

    for (int i = 0; i < width * height; i++) {
        const uint32_t sign =
            cells_at(&s.cells, i % width, i / width)->character;

        if (sign == 0x256d || sign == 0x250f) { /* upper left corners */
            char *before = places;

            places = mem_printf("%s %d", before, i);
            free(before);
        }
    }
    assert_non_null(titles);
    all = mem_printf("%s %.*s", places,
                     (int)(strstr(titles, "Status") - titles), titles);
    free(places);
    free(text);
    return all;
}

static void assert_skeleton(const char *expected, int width, int height)
{
    char *now = skeleton(width, height);

    assert_string_equal(now, expected);
    free(now);
}

static void panes_and_columns_keep_their_places(void **state)
{
    static const int sizes[][2] = {{80, 24}, {100, 30}, {120, 35}, {200, 50}};
    struct event *files = fixture_files();

    (void)state;
    mem_set_string(&files->rows.files[5].name,
                   "Wedding of Maria and Tom (all).mkv");
    files->rows.files[4].is_directory = true;
    stage_post(&s, files);
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        const int width = sizes[i][0], height = sizes[i][1];
        char *idle;

        stage_post(&s, at_rest());
        pass(BAND_LINGERS_MS);
        idle = skeleton(width, height);
        for (int now = TRANSFER_HASHING; now <= TRANSFER_PUBLISHING; now++) {
            struct event *e = fixture_transfers(0);

            e->rows.transfers[0].state = (enum transfer_state)now;
            stage_post(&s, e);
            stage_key(&s, now == TRANSFER_HASHING ? 'g' : 'j');
            assert_skeleton(idle, width, height);
        }
        free(idle);
    }
}

static void band_lingers_after_the_last_byte(void **state)
{
    (void)state;
    stage_post(&s, at_rest());
    pass(BAND_LINGERS_MS - 500);
    assert_true(band_is_live(ui));
    pass(500);
    assert_false(band_is_live(ui));
    assert_int_equal(band_due_ms(ui), -1);
}

static void band_shows_the_file_under_the_cursor(void **state)
{
    (void)state;
    stage_key(&s, 'g');
    assert_string_equal(ui->name, "dataset-v3.tar.zst");
    stage_key(&s, 'G');
    assert_string_equal(ui->name, "old-roadmap.odp");
    assert_true(stage_shows(&s, "no complete copy online"));
}

/* Keys that are pressed in it mean the file that it names. */
static void band_shows_the_busiest_without_a_file(void **state)
{
    struct command *c;

    (void)state;
    stage_key(&s, 'G');
    stage_key(&s, KEY_ARROW_LEFT);
    stage_post(&s, fixture_transfers(1));
    assert_true(stage_shows_at(&s, 120, 36, "Pieces " LOADED));
    stage_key(&s, KEY_ARROW_RIGHT);
    stage_type(&s, ":filter nothing\r");
    stage_post(&s, fixture_transfers(2));
    assert_true(stage_shows_at(&s, 120, 36, "Pieces " LOADED));
    stage_type(&s, "\tp");
    c = stage_take(&s, COMMAND_PAUSE);
    assert_non_null(c);
    assert_string_equal(c->name, LOADED);
    command_free(c);
}

static void typed_share_selects_its_file(void **state)
{
    struct event *e = fixture_files();

    (void)state;
    stage_type(&s, ":share /home/alice/minutes.txt dev_team\r");
    assert_string_equal(main_state_file_name(ui), LOADED);
    mem_set_string(&e->rows.files[5].name, "minutes.txt");
    stage_post(&s, e);
    assert_true(stage_shows(&s, "minutes.txt"));
    assert_string_equal(ui->name, "minutes.txt");
}

static void grid_marks_the_player(void **state)
{
    (void)state;
    for (int waits = 0; waits < 2; waits++) {
        struct event *e = fixture_transfers(0);
        struct row_transfer *t = e->rows.transfers;

        t->is_played = true;
        t->player_waits = waits;
        t->played_piece = waits ? 560 : 400;
        t->playable_percent = 41;
        stage_post(&s, e);
        assert_int_equal(stage_shows(&s, "▶ Playing, playable to 41%"), !waits);
        assert_int_equal(stage_shows_at(&s, 120, 36, "▶ 8.4M waiting"), waits);
    }
    stage_assert_size(&s, "player", 40, 12);
    stage_assert_size(&s, "player", 80, 24);
    stage_assert_size(&s, "player", 120, 36);
}

static void player_that_buffers_is_not_said_to_wait(void **state)
{
    struct event *e = fixture_transfers(0);
    struct row_transfer *t = e->rows.transfers;

    (void)state;
    t->is_played = t->player_buffers = true;
    t->playable_percent = 41;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "▶ Buffering, playable to 41%"));
    assert_true(stage_shows_at(&s, 120, 36, "▶ 8.4M    30 s"));
}

static void row_marks_a_player_that_lost_its_seeders(void **state)
{
    struct event *e = at_rest();
    struct row_transfer *t = e->rows.transfers;

    (void)state;
    t->state = TRANSFER_WAITING;
    t->is_played = t->player_waits = true;
    stage_post(&s, e);
    stage_key(&s, 'G');
    assert_true(stage_shows(&s, "▶ waiting"));
    assert_true(stage_shows_at(&s, 120, 36, "▶ waiting"));
}

static void large_square_has_one_mark_of_the_player(void **state)
{
    static const int sizes[][2] = {{120, 35}, {160, 45}, {200, 50}, {250, 70}};
    struct event *e = fixture_transfers(0), *pieces = fixture_pieces(0);

    (void)state;
    e->rows.transfers[0].is_played = true;
    e->rows.transfers[0].played_piece = 40;
    pieces->pieces.piece_count = 96;
    stage_post(&s, e);
    stage_post(&s, pieces);
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        char *text = stage_draw(&s, sizes[i][0], sizes[i][1]);
        const char *grid = strstr(text, " Pieces ─");

        assert_non_null(grid);
        assert_ptr_equal(strstr(strstr(grid, "▶") + 1, "▶"),
                         strstr(text, "▶ Playing"));
        free(text);
    }
}

/* The recovery note takes the status line, so the reason is below the grid. */
static void long_note_ends_with_a_whole_clause(void **state)
{
    struct event *e = fixture_transfers(0);

    (void)state;
    mem_set_string(&e->rows.transfers[0].reason,
                   "nobody online has what is missing (21 MiB); it continues "
                   "when a seeder comes online");
    stage_post(&s, e);
    e = fixture_session(true);
    e->session.has_note = true;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "│ (21 MiB) "));
    assert_false(stage_shows(&s, "it continues"));
}

static void uploader_counts_peers_that_wait(void **state)
{
    struct event *e = fixture_transfers(0), *peers = fixture_peers(0);

    (void)state;
    e->rows.transfers[0].state = TRANSFER_SHARING;
    for (size_t i = 0; i < peers->rows.count; i++) {
        peers->rows.peers[i].load = -1;
    }
    assert_int_equal(peers->rows.peers[5].rate_up, 0);
    stage_post(&s, e);
    stage_post(&s, peers);
    assert_true(stage_shows(&s, "6 downloading"));
}

static void sender_keeps_its_load_while_nothing_is_asked(void **state)
{
    struct event *e = fixture_peers(0);
    struct row_peer *bob = e->rows.peers;

    (void)state;
    bob->load = bob->use = -1;
    bob->rate_down = 0;
    bob->last_use = 77;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "■  77% "));

    e = fixture_transfers(0);
    e->rows.transfers[0].state = TRANSFER_WAITING;
    stage_post(&s, e);
    assert_true(stage_shows(&s, " Load "));
    assert_false(stage_shows(&s, "  77% "));
}

static void band_new_pieces_glow_and_cool(void **state)
{
    struct event *e = fixture_pieces(0);

    (void)state;
    stage_post(&s, fixture_pieces(0));
    assert_int_equal(count_in(0, ROLE_FLASH), 0);
    e->pieces.have[60 / 8] = 0xff;
    stage_post(&s, e);
    assert_int_equal(count_in(0, ROLE_FLASH), 1);
    pass(GRID_FLASH_MS);
    assert_int_equal(count_in(0, ROLE_FLASH), 0);
}

static void band_few_of_many_glow(void **state)
{
    struct event *none = fixture_pieces(0);

    (void)state;
    memset(none->pieces.have, 0, none->pieces.piece_count / 8);
    stage_post(&s, none);
    stage_post(&s, fixture_pieces(0));
    assert_in_range(count_in(0, ROLE_FLASH), 1, GRID_SPARKS);
}

static void band_peer_keeps_its_colour(void **state)
{
    const enum theme_role bob = people_role(&ui->main->people, "bob");
    const enum theme_role carol = people_role(&ui->main->people, "carol");

    (void)state;
    assert_true(count_in(0, bob) > 0 && count_in(1, bob) > 0);
    stage_type(&s, "\t\tj");
    assert_int_equal(count_in(0, bob) + count_in(1, bob), 0);
    assert_true(count_in(0, carol) > 0 && count_in(1, carol) > 0);
}

/* The giver sees what goes out, to whom, and under which limit. */
static void band_shows_what_is_given(void **state)
{
    struct event *e = fixture_transfers(0), *peers = fixture_peers(0);
    struct row_peer *bob = &peers->rows.peers[0];

    (void)state;
    e->rows.transfers[0].state = TRANSFER_SHARING;
    e->rows.transfers[0].limit_up = 1 << 20;
    bob->map = mem_strdup("9000");
    for (uint32_t i = 0; i < 10; i++) {
        bob->given[i] = 1 + 10 * i;
        bob->rates_up[ROWS_RATES - 1 - i] = 1 << 20;
    }
    stage_post(&s, e);
    stage_post(&s, peers);
    assert_int_equal(count_in(0, ROLE_FLASH), 1);
    assert_in_range(count_in(0, people_role(&ui->main->people, "bob")),
                    ui->main->map.cells / 4 - 2, ui->main->map.cells / 4 + 1);
    assert_true(stage_shows_at(&s, 120, 36, "410K"));
    assert_true(stage_shows_at(&s, 120, 36, "1M/s ┄┄┄┄"));
    assert_true(stage_shows_at(&s, 120, 36, " 2M/s"));
}

/* A peak that has left the picture holds the scale for ten seconds. */
static void band_scale_sinks_late(void **state)
{
    (void)state;
    for (int ago = 60; ago <= 61; ago++) {
        struct event *e = fixture_peers(0);

        e->rows.peers[0].rates_down[ROWS_RATES - ago] = 25 << 20;
        stage_post(&s, e);
        assert_int_equal(stage_shows_at(&s, 120, 36, " 40M/s"), ago == 60);
    }
}

/* Letters that are keys elsewhere are letters here; each group has its own. */
static void files_narrow_while_typing(void **state)
{
    (void)state;
    stage_type(&s, "/map");
    assert_true(stage_shows(&s, "dev_team / map "));
    assert_true(stage_shows_at(&s, 120, 36, "1 of 6 files  Esc shows all"));
    assert_int_equal(cells_at(&s.cells, 37, 3)->role, ROLE_WARNING);
    stage_key(&s, KEY_RETURN);
    main_state_choose_group(ui, "film-club");
    assert_null(tables_filtered(ui));
    main_state_choose_group(ui, "dev_team");
    assert_true(stage_shows_at(&s, 40, 12, "dev_team / map "));
    stage_key(&s, KEY_ESCAPE);
    assert_true(stage_shows(&s, "debian-12"));
}

static void files_are_seen_when_the_group_is_left(void **state)
{
    struct event *e = fixture_groups();
    struct command *c;

    (void)state;
    e->rows.groups[0].news = 2;
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 40, 12, "2 new"));
    assert_null(stage_take(&s, COMMAND_SEEN));
    main_state_choose_group(ui, "film-club");
    c = stage_take(&s, COMMAND_SEEN);
    assert_non_null(c);
    assert_string_equal(c->group, "dev_team");
    command_free(c);
}

static void files_go_with_the_last_group(void **state)
{
    struct event *e = event_new(EVENT_ROWS);

    (void)state;
    rows_init(&e->rows, ROWS_GROUPS);
    stage_post(&s, e);
    assert_null(main_state_item(ui));
    assert_true(stage_shows(&s, "I have an invitation"));
    stage_key(&s, 'i');
    assert_non_null(ui_dialog(ui));
}

static void files_scroll_back_when_there_is_room(void **state)
{
    (void)state;
    stage_key(&s, 'G');
    assert_true(stage_shows_at(&s, 80, 16, "nobody online        ▐"));
    assert_int_equal(ui->main->t.table[MAIN_FILES].list.top, 2);
    assert_false(stage_shows(&s, "▐"));
    assert_int_equal(ui->main->t.table[MAIN_FILES].list.top, 0);
}

static void files_begin_with_the_newest(void **state)
{
    struct event *none = event_new(EVENT_ROWS), *e = fixture_files();

    (void)state;
    none->group = mem_strdup("film-club");
    rows_init(&none->rows, ROWS_FILES);
    main_state_choose_group(ui, "film-club");
    stage_post(&s, none);
    main_state_choose_group(ui, "dev_team");
    assert_string_equal(main_state_file_name(ui), "dataset-v3.tar.zst");
    e->rows.files[5].time = FIXTURE_NOW;
    stage_post(&s, e);
    assert_string_equal(main_state_file_name(ui), "old-roadmap.odp");
}

static void band_keeps_what_the_gone_gave(void **state)
{
    struct event *e = fixture_peers(0), *pieces = fixture_pieces(0);

    (void)state;
    for (size_t i = 0; i < e->rows.count; i++) {
        memset(e->rows.peers[i].rates_down, 0,
               sizeof(e->rows.peers[i].rates_down));
    }
    pieces->pieces.senders = mem_strdup("9000 zoe\n");
    stage_post(&s, pieces);
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 120, 36, "⣿⣿⣿⣿⣿⣿⣿⣿⣿⣿"));
    assert_true(count_in(1, people_role(&ui->main->people, "zoe")) > 50);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void band_leaves_pacing_to_why(void **state)
{
    static const char *const causes[] = {"own_limit", "own_yield",
                                         "their_yield"};

    (void)state;
    for (size_t i = 0; i < sizeof causes / sizeof causes[0]; i++) {
        struct event *e = fixture_transfers(0);

        for (size_t n = 0; n < e->rows.count; n++) {
            mem_set_string(&e->rows.transfers[n].cause, causes[i]);
            mem_set_string(&e->rows.transfers[n].reason, "It is slow");
        }
        stage_post(&s, e);
        toast_clear(&ui->toast);
        assert_int_equal(stage_shows(&s, "It is slow"), i == 0);
    }
}

static void top_line_keeps_tabs_and_hides_private_addresses(void **state)
{
    static const struct {
        const char *tracker, *corner;
    } rows[] = {{"127.0.0.1:16666", "christopher @ this computer ●"},
                {"t2.lab:7070", "christopher @ t2.lab ●"},
                {"192.168.1.2:16666", "christopher ●"},
                {"abc.dht.invalid:16666", "christopher ●"}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct event *e = fixture_session(true);

        mem_set_string(&e->session.user, "christopher");
        mem_set_string(&e->session.tracker, rows[i].tracker);
        stage_post(&s, e);
        assert_true(stage_shows_at(&s, 120, 36, rows[i].corner));
        assert_true(stage_shows(&s, "4 Trackers 5 Log 6 Settings"));
    }
}

/* An input method shows its candidates at the terminal's cursor. */
static void filter_has_the_cursor_at_its_end(void **state)
{
    static const int sizes[][2] = {{40, 12}, {80, 24}, {120, 35}, {200, 50}};

    (void)state;
    stage_key(&s, '/');
    for (const char *typed = "maZ"; *typed != '\0'; typed++) { /* Z: no match */
        stage_key(&s, *typed);
        for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
            free(stage_draw(&s, sizes[i][0], sizes[i][1]));
            assert_true(s.cells.cursor_shown);
            assert_int_equal(
                cells_at(&s.cells, s.cells.cursor_x - 1, s.cells.cursor_y)
                    ->character,
                *typed);
        }
    }
    stage_key(&s, KEY_ESCAPE);
    free(stage_draw(&s, 80, 24));
    assert_false(s.cells.cursor_shown);
}

static void peers_without_a_known_capacity_have_a_low_load(void **state)
{
    (void)state;
    for (int load = -1; load <= 0; load++) {
        struct event *e = fixture_peers(0);

        for (size_t i = 0; i < e->rows.count; i++) {
            e->rows.peers[i].use = -1;
            e->rows.peers[i].load = load;
            e->rows.peers[i].rate_down = e->rows.peers[i].total_down = 0;
        }
        stage_post(&s, e);
        assert_int_equal(stage_shows(&s, "■  low "), load == 0);
        assert_int_equal(stage_shows_at(&s, 200, 50, "■  low "), load == 0);
    }
}

static void band_explains_flashes_and_reused_pieces(void **state)
{
    struct event *e = fixture_pieces(0);

    (void)state;
    free(e->pieces.source);
    e->pieces.source = mem_alloc(e->pieces.piece_count);
    memset(e->pieces.source, EVENT_REUSED, e->pieces.piece_count);
    mem_set_string(&e->pieces.senders, "1 bob\n");
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 200, 50, "■ reused"));
    assert_true(stage_shows_at(&s, 200, 50, "■ just now"));
    assert_true(count_in(0, theme_tone(THEME_HUE_GREEN, TONE_FULL)) > 50);
}

/* Also beside a download, whose row needs a bar and a rate. */
static void long_names_take_the_room_of_other_columns(void **state)
{
    static const char name[] = "Wedding of Maria and Tom (all).mkv";
    struct event *e = fixture_files();

    (void)state;
    mem_set_string(&e->rows.files[5].name, name);
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 120, 35, name));
    assert_true(stage_shows_at(&s, 120, 35, "■  62%  ↓ 8.4M"));
}

static void notices_name_keys_instead_of_options(void **state)
{
    static const char *const texts[][2] = {
        {"Gone. With --keep, files stay.",
         "With \"keep\" in Auto-download (F),"},
        {"'unfollow' ends one.", "Auto-download (F) ends one."},
        {"„trash“ zeigt sie.", "File > Restore > Trash zeigt sie."},
        {"'verify --repair' helps; add --at /mnt/b to that command",
         "'verify --repair' helps; add --at /mnt/b to that command"},
        {"follow--keep.txt is shared", "follow--keep.txt is shared"}};

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        stage_post(&s, fixture_notice(NOTICE_WARNING, 0, texts[i][0]));
        assert_non_null(strstr(model_notice(&ui->model, 0)->text, texts[i][1]));
    }
}

static void replies_and_reasons_name_menu_entries(void **state)
{
    static const char *const texts[][2] = {
        {"'follows' lists them",
         "File > Keep in sync > My auto-downloads lists them"},
        {"no name has 'trash'", "no name has 'trash'"},
        {"give either --keep or --no-keep", "give either --keep or --no-keep"}};
    struct event *e = fixture_transfers(0);

    (void)state;
    mem_set_string(&e->rows.transfers[0].reason, "use 'verify --repair'");
    mem_set_string(&e->rows.transfers[1].reason, "'verify --repair' --at /b");
    advice_rewrite(e);
    assert_string_equal(e->rows.transfers[0].reason,
                        "use File > Restore > Edited or damaged");
    assert_string_equal(e->rows.transfers[1].reason,
                        "'verify --repair' --at /b");
    event_free(e);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        e = event_new(EVENT_REPLY);
        e->text = mem_strdup(texts[i][0]);
        advice_rewrite(e);
        assert_string_equal(e->text, texts[i][1]);
        event_free(e);
    }
}

/* The message need not say which copy it is about; its command does. */
static void status_of_a_backup_names_no_menu_entry(void **state)
{
    struct event *e = event_new(EVENT_ROWS);

    (void)state;
    rows_init(&e->rows, ROWS_STATUS);
    *(struct row_status *)rows_add(&e->rows) = (struct row_status){
        .message = mem_strdup("use 'verify --repair'"),
        .command = mem_strdup("verify lab a --repair --at /b")};
    advice_rewrite(e);
    assert_string_equal(e->rows.status[0].message, "use 'verify --repair'");
    event_free(e);
}

/* 60 items, of which every `step`th is a folder with one file. */
static void post_long_list(int step)
{
    struct event *e = event_new(EVENT_ROWS);

    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    for (int i = 1; i <= 60; i++) {
        *(struct row_file *)rows_add(&e->rows) =
            (struct row_file){.group = mem_strdup("dev_team"),
                              .name = mem_printf("item %d", i),
                              .publisher = mem_strdup("bob"),
                              .size = 1000,
                              .files = i % step == 0,
                              .is_directory = i % step == 0};
    }
    stage_post(&s, e);
}

static void long_list_gives_no_rows_to_the_preview(void **state)
{
    int page;

    (void)state;
    post_long_list(100);
    page = files_in_sight(159, 50);
    post_long_list(3);
    main_state_choose_file(ui, "item 20");
    for (int n = 0; n < 6; n++) {
        stage_key(&s, KEY_ARROW_DOWN);
        assert_int_equal(files_in_sight(159, 50), page);
        assert_false(stage_shows_at(&s, 159, 50, "─ Preview"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(panes_and_columns_keep_their_places),
        TEST(band_lingers_after_the_last_byte),
        TEST(band_shows_the_file_under_the_cursor),
        TEST(band_shows_the_busiest_without_a_file),
        TEST(typed_share_selects_its_file),
        TEST(grid_marks_the_player),
        TEST(long_note_ends_with_a_whole_clause),
        TEST(large_square_has_one_mark_of_the_player),
        TEST(player_that_buffers_is_not_said_to_wait),
        TEST(row_marks_a_player_that_lost_its_seeders),
        TEST(uploader_counts_peers_that_wait),
        TEST(sender_keeps_its_load_while_nothing_is_asked),
        TEST(band_new_pieces_glow_and_cool),
        TEST(band_few_of_many_glow),
        TEST(band_peer_keeps_its_colour),
        TEST(band_shows_what_is_given),
        TEST(band_scale_sinks_late),
        TEST(band_keeps_what_the_gone_gave),
        TEST(files_narrow_while_typing),
        TEST(band_leaves_pacing_to_why),
        TEST(top_line_keeps_tabs_and_hides_private_addresses),
        TEST(files_are_seen_when_the_group_is_left),
        TEST(files_go_with_the_last_group),
        TEST(files_scroll_back_when_there_is_room),
        TEST(files_begin_with_the_newest),
        TEST(filter_has_the_cursor_at_its_end),
        TEST(peers_without_a_known_capacity_have_a_low_load),
        TEST(band_explains_flashes_and_reused_pieces),
        TEST(long_names_take_the_room_of_other_columns),
        TEST(notices_name_keys_instead_of_options),
        TEST(replies_and_reasons_name_menu_entries),
        TEST(status_of_a_backup_names_no_menu_entry),
        TEST(long_list_gives_no_rows_to_the_preview),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    return cmocka_run_group_tests_name("tui/band", tests, NULL, NULL);
}
