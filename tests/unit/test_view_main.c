/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "msgq/event.h"
#include "msgq/link.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/terminal/key.h"
#include "tui/ui/batch.h"
#include "tui/ui/main_state.h"
#include "tui/screen/screen.h"
#include "tui/ui/ui.h"
#include "tui/view/view_main.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/mem.h"

/* Every layout in every tier looks as it was agreed on. */
static void main_view_looks_as_agreed(void **state)
{
    (void)state;
    stage_assert_looks("main", stage_open);
}

/* Dave is busy in any case, and grace is at 49. */
static void main_view_warns_from_half_load(void **state)
{
    struct event *e = fixture_peers(0);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    e->rows.peers[0].load = e->rows.peers[0].use = 50;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "2 busy"));
    stage_close(&s);
}

/* Whoever gets the bytes, the filled cells look alike and match the number. */
static void main_view_fills_the_load_bar_evenly(void **state)
{
    struct event *e = fixture_peers(0);
    struct stage s;
    int bars = 0;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    for (size_t i = 0; i < e->rows.count; i++) {
        e->rows.peers[i].load = 0;
        e->rows.peers[i].use = 100;
        e->rows.peers[i].own_use = 10;
    }
    stage_post(&s, e);
    free(stage_draw(&s, 200, 50));
    for (int y = 0; y < 50; y++) {
        for (int x = 100; x < 195; x++) {
            const struct cell *c = cells_at(&s.cells, x, y);

            if (c[0].character == 0x25a0 && c[2].character == '1' &&
                c[5].character == '%') {
                for (; c->character == 0x25a0; c--) {
                    assert_int_equal(c->role, ROLE_TEXT);
                }
                bars++;
            }
        }
    }
    assert_true(bars > 0);
    stage_close(&s);
}

static void main_view_names_the_load_when_small(void **state)
{
    struct event *e = fixture_peers(0);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    mem_set_string(&e->rows.peers[2].user, "bartholomew");
    e->rows.peers[2].total_down *= 9;
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 40, 12, "bartholomew busy  bob"));
    stage_close(&s);
}

static void main_view_tells_the_ways(void **state)
{
    struct event *e = fixture_peers(0);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    e->rows.peers[0].way = WAY_RELAY;
    e->rows.peers[0].via = mem_strdup("carol");
    e->rows.peers[1].way = WAY_NONE;
    mem_set_string(&e->rows.peers[1].reason, "your router");
    stage_post(&s, e);
    assert_true(stage_shows(&s, "through carol"));
    assert_true(stage_shows_at(&s, 120, 36, "not reachable"));
    toast_clear(&screen_ui(s.screen)->toast);
    e = fixture_session(true);
    e->session.callable = CALLABLE_STRICT;
    e->session.is_double_nat = true;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "no public address"));
    assert_false(stage_shows(&s, "open TCP port"));
    for (enum callable c = CALLABLE_UNKNOWN; c <= CALLABLE_STRICT; c++) {
        e = fixture_session(true);
        e->session.callable = c;
        stage_post(&s, e);
        assert_int_equal(stage_shows(&s, "open TCP port 6000"),
                         c >= CALLABLE_CLOSED);
    }
    stage_assert_size(&s, "ways", 80, 24);
    stage_assert_size(&s, "ways", 120, 36);
    stage_close(&s);
}

/* The ASCII tier has nothing but ASCII on the whole screen. */
static void main_view_ascii_is_ascii(void **state)
{
    struct stage s;
    char *text;
    size_t i;

    (void)state;
    stage_open(&s, GLYPH_ASCII);
    text = stage_draw(&s, 120, 36);
    for (i = 0; text[i] != '\0'; i++) {
        assert_true((unsigned char)text[i] < 0x80);
    }
    free(text);
    stage_close(&s);
}

/* Every row of every size is exactly as wide as the terminal, the cursor is
 * inside, and from 40 columns on the last row names menu and help. */
static void draw_at_every_size(struct stage *s, int step)
{
    int width, height;

    for (width = 1; width <= 200; width += step) {
        for (height = 1; height <= 60; height += step) {
            char *text = stage_draw(s, width, height);
            const char *last = text, *line;

            for (line = text; *line != '\0'; line = strchr(line, '\n') + 1) {
                char *copy =
                    mem_strndup(line, (size_t)(strchr(line, '\n') - line));

                assert_int_equal(cell_text_width(copy, strlen(copy)), width);
                free(copy);
                last = line;
            }
            assert_in_range(s->cells.cursor_x, 0, width - 1);
            assert_in_range(s->cells.cursor_y, 0, height - 1);
            if (width >= 40 && height >= 8 &&
                screen_ui(s->screen)->dialog_count == 0) {
                assert_non_null(strstr(last, "m Menu"));
                assert_non_null(strstr(last, "? Help"));
            }
            free(text);
        }
    }
}

static void main_view_every_size(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    draw_at_every_size(&s, 1);
    stage_close(&s);
}

/* The same with nothing known, and with each pane in use or alone. */
static void main_view_every_size_other_states(void **state)
{
    struct tui_setup setup = {.user = NULL};
    struct stage s;
    int i;

    (void)state;
    stage_open_with(&s, &setup);
    draw_at_every_size(&s, 7);
    stage_close(&s);
    stage_open(&s, GLYPH_FULL);
    for (i = 0; i < MAIN_PANES; i++) {
        stage_key(&s, KEY_TAB);
        draw_at_every_size(&s, 7);
        stage_key(&s, 'z');
        draw_at_every_size(&s, 7);
        stage_key(&s, 'z');
    }
    stage_close(&s);
}

/* The cursor is on the chosen row: a screen reader follows it. */
static void main_view_cursor_is_on_the_focus(void **state)
{
    struct stage s;
    char *text;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    text = stage_draw(&s, 80, 24);
    free(text);
    assert_int_equal(
        cells_at(&s.cells, s.cells.cursor_x, s.cells.cursor_y)->character,
        0x258c);
    assert_int_equal(
        cells_at(&s.cells, s.cells.cursor_x + 3, s.cells.cursor_y)->character,
        'd');
    stage_close(&s);
}

/* Names with escapes, bidi controls, newlines and broken bytes stay in their
 * cells: the rest of the list is there and every row keeps its width. */
static void main_view_hostile_names(void **state)
{
    static const char *const names[] = {
        "a\033[2J\033]52;c;AAAA\007b",
        "x\ny",
        "\xe2\x80\xae\x65vil.exe",
        "\xff\xfe\xfd",
        "e\xcc\x81\xcc\x81\xcc\x81\xcc\x81",
        "日本語日本語日本語日本語日本語日本語.tar.zst",
        "",
    };
    struct event *e = event_new(EVENT_ROWS);
    struct stage s;
    char *text;
    size_t i;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    for (i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        struct row_file *f = rows_add(&e->rows);

        f->group = mem_strdup("dev_team");
        f->name = mem_strdup(names[i]);
        f->publisher = mem_strdup("\033[31mbob");
        f->size = 1000 - i;
    }
    rows_add(&e->rows); /* a row that knows nothing */
    stage_post(&s, e);
    assert_int_equal(screen_ui(s.screen)->main->t.table[MAIN_FILES].count, 11);
    text = stage_draw(&s, 120, 36);
    assert_null(strchr(text, '\033'));
    assert_null(strchr(text, '\007'));
    assert_null(strstr(text, "\xe2\x80\xae"));
    assert_non_null(strstr(text, "evil.exe"));
    free(text);
    draw_at_every_size(&s, 9);
    stage_close(&s);
}

/* Files of these names, the oldest first. */
static void post_files(struct stage *s, const char *const *names, size_t count)
{
    struct event *e = event_new(EVENT_ROWS);
    size_t i;

    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    for (i = 0; i < count; i++) {
        struct row_file *f = rows_add(&e->rows);

        f->group = mem_strdup("dev_team");
        f->name = mem_strdup(names[i]);
        f->size = 1000 * (i + 1);
        f->time = FIXTURE_NOW + (int64_t)i;
    }
    stage_post(s, e);
}

/* The order that is kept from the last look is that of all files, not of those
 * that a filter left, and gives way when they change. */
static void main_view_order_is_kept(void **state)
{
    static const char *const names[] = {"early", "later"};
    struct stage s;
    char *text;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_type(&s, ":filter ware"); /* the fourth row of six */
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "firmware_0.9.bin"));
    stage_type(&s, ":filter .b");
    stage_key(&s, KEY_RETURN);
    post_files(&s, names, 2);
    stage_key(&s, KEY_ESCAPE); /* no filter */
    text = stage_draw(&s, 80, 24);
    assert_non_null(strstr(text, "later"));
    assert_true(strstr(text, "later") < strstr(text, "early"));
    free(text);
    stage_key(&s, 'I');
    text = stage_draw(&s, 80, 24);
    assert_true(strstr(text, "early") < strstr(text, "later"));
    free(text);
    stage_close(&s);
}

/* What is shared is a transfer first, and a file of the group soon after. */
static void main_view_lists_what_was_shared_once(void **state)
{
    static const char *const names[] = {"old.txt", "older.txt", "shared.txt"};
    struct event *e = event_new(EVENT_ROWS);
    struct row_transfer *t;
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    rows_init(&e->rows, ROWS_TRANSFERS);
    t = rows_add(&e->rows);
    t->group = mem_strdup("dev_team");
    t->name = mem_strdup("shared.txt");
    stage_post(&s, e);
    post_files(&s, names, 2);
    assert_true(stage_shows(&s, "shared.txt"));
    post_files(&s, names, 3);
    assert_true(stage_shows(&s, " 3 files, "));
    stage_close(&s);
}

/* Marks are counted in the title. */
static void main_view_counts_marks(void **state)
{
    struct stage s;
    char *text;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, KEY_GO_HOME);
    stage_key(&s, KEY_SPACE);
    text = stage_draw(&s, 120, 36);
    assert_non_null(strstr(text, "1 marked, 4.7 GiB of 6 files"));
    free(text);
    stage_key(&s, KEY_SPACE);
    text = stage_draw(&s, 120, 36);
    assert_non_null(strstr(text, "2 marked, 6.5 GiB of 6 files"));
    free(text);
    stage_close(&s);
}

/* What is chosen stays chosen when rows come and go around it. */
static void main_view_keeps_what_is_chosen(void **state)
{
    struct stage s;
    struct ui *ui;
    struct event *e = event_new(EVENT_ROWS);
    struct row_file *f;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    ui = screen_ui(s.screen);
    assert_string_equal(main_state_item(ui)->name, "debian-12.11-netinst.iso");
    stage_post(&s, fixture_files());
    stage_post(&s, fixture_transfers(9));
    assert_string_equal(main_state_item(ui)->name, "debian-12.11-netinst.iso");
    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    f = rows_add(&e->rows);
    f->name = mem_strdup("new.txt");
    f->group = mem_strdup("dev_team");
    stage_post(&s, e);
    e = event_new(EVENT_ROWS);
    rows_init(&e->rows, ROWS_TRANSFERS);
    stage_post(&s, e);
    assert_string_equal(main_state_item(ui)->name, "new.txt");
    stage_close(&s);
}

/* A file of another group that comes late is not shown in this one. */
static void main_view_late_rows_of_another_group(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct row_file *f;
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    e->group = mem_strdup("film-club");
    rows_init(&e->rows, ROWS_FILES);
    f = rows_add(&e->rows);
    f->name = mem_strdup("late.mkv");
    stage_post(&s, e);
    assert_true(stage_shows(&s, "design-notes.pdf"));
    stage_close(&s);
}

/* A map of a million pieces, and of one, at all sizes. */
static void main_view_extreme_pieces(void **state)
{
    static const uint32_t counts[] = {1, 2, 19, 1000000};
    size_t n;

    (void)state;
    for (n = 0; n < sizeof(counts) / sizeof(counts[0]); n++) {
        struct event *e = event_new(EVENT_PIECES);
        struct stage s;

        stage_open(&s, GLYPH_FULL);
        e->group = mem_strdup("dev_team");
        e->name = mem_strdup("debian-12.11-netinst.iso");
        e->pieces.piece_count = counts[n];
        e->pieces.have = mem_calloc(counts[n] / 8 + 1, 1);
        stage_post(&s, e);
        draw_at_every_size(&s, 23);
        stage_close(&s);
    }
}

/* Whoever waits for an answer of one group begins in another. */
static void main_begins_with_files_to_see(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    static const struct {
        const char *name;
        enum group_role role;
    } groups[] = {{"asked", GROUP_PENDING}, {"mine", GROUP_MEMBER}};
    struct stage s;
    size_t i;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    rows_init(&e->rows, ROWS_GROUPS);
    for (i = 0; i < 2; i++) {
        struct row_group *g = rows_add(&e->rows);

        g->name = mem_strdup(groups[i].name);
        g->role = groups[i].role;
    }
    stage_post(&s, e);
    assert_string_equal(main_state_group_name(screen_ui(s.screen)), "mine");
    stage_close(&s);
}

/* A key of another pane is not dead: it says so. */
static void main_key_of_another_pane(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, 'b');
    assert_true(stage_shows(&s, "Drop this peer: not in this pane"));
    stage_close(&s);
}

/* The pieces are shown beside the files: another view of them needs no change
 * of the pane first. */
static void main_pieces_turn_in_any_pane(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "━ Files"));
    stage_key(&s, 'o');
    assert_true(stage_shows(&s, "Copies in the swarm"));
    stage_key(&s, KEY_TAB);
    stage_key(&s, KEY_TAB);
    assert_true(stage_shows(&s, "━ Peers"));
    stage_key(&s, 'o');
    assert_true(stage_shows(&s, "Who sent it"));
    stage_type(&s, "2o"); /* there are none to be seen */
    assert_true(stage_shows(&s, "this view has nothing of the kind"));
    stage_close(&s);
}

/* Whoever waits to be let in is told so, and nothing is offered that cannot
 * be. */
static void main_waits_to_be_let_in(void **state)
{
    struct event *e = fixture_groups();
    struct stage s;
    size_t i;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    for (i = 0; i < e->rows.count; i++) {
        e->rows.groups[i].requests = 0;
    }
    stage_post(&s, e);
    main_state_choose_group(screen_ui(s.screen), "robotics");
    assert_true(stage_shows(&s, "You asked to join."));
    assert_false(stage_shows(&s, "s Share"));
    assert_false(stage_shows(&s, "r Requests"));
    stage_key(&s, 'd');
    assert_true(stage_shows(&s, "Download: the owner has to let you in first"));
    stage_key(&s, 's');
    assert_true(stage_shows(&s, "Share files: the owner has to let you in"));
    stage_key(&s, 'r');
    assert_true(stage_shows(&s, "nobody waits to join a group of yours"));
    main_state_choose_group(screen_ui(s.screen), "dev_team");
    stage_key(&s, 'r');
    assert_true(stage_shows(&s, "━ Requests"));
    stage_close(&s);
}

/* A list that a filter made short or empty says so. */
static void main_says_what_is_filtered(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_type(&s, ":filter ware");
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "dev_team / ware"));
    stage_type(&s, ":filter zzz");
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "Press Enter to search inside"));
    assert_false(stage_shows(&s, "No files here yet."));
    stage_key(&s, KEY_ESCAPE);
    assert_true(stage_shows(&s, "firmware_0.9.bin"));
    stage_type(&s, "/ware");
    assert_true(stage_shows(&s, "Enter Keep the filter"));
    stage_type(&s, "zzz");
    assert_true(stage_shows(&s, "Enter Search everywhere"));
    stage_close(&s);
}

/* The pieces and peers of a file go with it when it is removed. */
static void main_forgets_pieces_of_removed(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "bob 28%"));
    assert_true(stage_shows(&s, "dave is busy"));
    rows_init(&e->rows, ROWS_TRANSFERS);
    stage_post(&s, e);
    assert_false(stage_shows(&s, "bob 28%"));
    assert_false(stage_shows(&s, "dave is busy"));
    stage_close(&s);
}

/* What is paused does not continue by itself. */
static void main_says_that_it_is_paused(void **state)
{
    struct event *e = fixture_transfers(0), *peers = fixture_peers(0);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    e->rows.transfers[0].state = TRANSFER_PAUSED;
    stage_post(&s, e);
    rows_close(&peers->rows);
    rows_init(&peers->rows, ROWS_PEERS);
    stage_post(&s, peers);
    assert_true(stage_shows(&s, "62%  paused  p Resume"));
    assert_false(stage_shows(&s, "automatically"));
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "Enter downloads it (670 MiB)"));
    stage_type(&s, ":info debian-12.11-netinst.iso");
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "Nobody is connected while it"));
    stage_close(&s);
}

/* Thousands of marked files are all downloaded, with few commands. */
static void main_downloads_all_marked(void **state)
{
    enum { MANY = 2 * BATCH_NAMES + 1 };
    struct event *e = event_new(EVENT_ROWS);
    struct command *c;
    struct stage s;
    unsigned round;
    int i, count = 0;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    for (i = 0; i < MANY; i++) {
        struct row_file *f = rows_add(&e->rows);

        f->group = mem_strdup("dev_team");
        f->name = mem_printf("file-%05d", i);
        f->seeders = 1;
    }
    stage_post(&s, e);
    stage_type(&s, ":filter file-");
    stage_key(&s, KEY_RETURN);
    stage_type(&s, "*d");
    for (round = 0; round < 6; round++) {
        while ((c = stage_take(&s, COMMAND_DOWNLOAD_FILE)) != NULL) {
            assert_non_null(c->names);
            for (const char *at = c->names; (at = strstr(at, "file-")) != NULL;
                 at++) {
                count++;
            }
            command_free(c);
        }
        stage_post(&s, fixture_rates(round));
    }
    assert_int_equal(count, MANY);
    stage_close(&s);
}

enum { MANY = 10000 };

static void post_many_files(struct stage *s)
{
    struct event *e = event_new(EVENT_ROWS);
    int i;

    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    for (i = 0; i < MANY; i++) {
        struct row_file *f = rows_add(&e->rows);

        f->group = mem_strdup("dev_team");
        f->name = mem_printf("file-%05d", i);
    }
    stage_post(s, e);
}

/* Large numbers are read in threes, here as elsewhere. */
static void main_counts_many_files(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    post_many_files(&s);
    assert_true(stage_shows(&s, " 10,004 files, "));
    stage_close(&s);
}

/* What is marked is gone through once, also when that is a lot. */
static void main_marks_many_files(void **state)
{
    struct stage s;
    int64_t before;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    post_many_files(&s);
    before = clock_cpu_us();
    stage_key(&s, '*');
    assert_true(stage_shows(&s, " 10,004 marked, "));
    stage_key(&s, 'v'); /* verifies those that are here */
    assert_true(clock_cpu_us() - before < 2000000);
    stage_close(&s);
}

/* The key to pause says "Go on" when all that is marked rests. To see that
 * costs about as much as to list and mark them. */
static void main_draws_many_marked_and_paused(void **state)
{
    int64_t cost[2];

    (void)state;
    for (int paused = 0; paused < 2; paused++) {
        struct event *e = event_new(EVENT_ROWS);
        struct stage s;
        char *text;

        stage_open(&s, GLYPH_FULL);
        post_many_files(&s);
        rows_init(&e->rows, ROWS_TRANSFERS);
        for (int i = 0; i < MANY; i++) {
            struct row_transfer *t = rows_add(&e->rows);

            t->group = mem_strdup("dev_team");
            t->name = mem_printf("file-%05d", i);
            t->size = 1;
            t->state = paused ? TRANSFER_PAUSED : TRANSFER_LOADING;
        }
        cost[paused] = -clock_cpu_us();
        stage_post(&s, e);
        stage_key(&s, '*');
        text = stage_draw(&s, 120, 36);
        cost[paused] += clock_cpu_us();
        assert_non_null(strstr(text, paused ? "p Resume" : "p Pause"));
        free(text);
        stage_close(&s);
    }
    assert_true(cost[1] < 8 * cost[0]);
}

/* Who quits does not wait for what has not begun. */
static void main_quits_with_many_commands(void **state)
{
    struct command *c;
    struct stage s;
    int count = 0;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    post_many_files(&s);
    stage_type(&s, "*v");
    ui_quit(screen_ui(s.screen));
    while ((c = stage_take(&s, COMMAND_VERIFY)) != NULL) {
        command_free(c);
        count++;
    }
    assert_in_range(count, 1, 2 * LINK_COMMANDS);
    stage_post(&s, fixture_rates(0));
    c = link_take(s.link);
    assert_non_null(c);
    assert_int_equal(c->kind, COMMAND_QUIT);
    command_free(c);
    stage_close(&s);
}

static void answer(struct stage *s, enum command_kind kind, int code,
                   const char *text)
{
    struct command *c = stage_take(s, kind);
    struct event *e = event_new(EVENT_REPLY);

    assert_non_null(c);
    e->request = c->request;
    e->code = code;
    e->text = mem_strdup(text);
    stage_post(s, e);
    command_free(c);
}

static void main_says_that_it_goes_on(void **state)
{
    struct event *e = fixture_transfers(0);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, 'p');
    answer(&s, COMMAND_PAUSE, 0, NULL);
    e->rows.transfers[0].state = TRANSFER_PAUSED;
    stage_post(&s, e);
    stage_key(&s, 'p');
    answer(&s, COMMAND_RESUME, 0, NULL);
    assert_true(stage_shows(&s, " is resumed"));
    stage_close(&s);
}

static void main_names_what_stops_with_its_group(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, 'd');
    answer(&s, COMMAND_DOWNLOAD_FILE, P2P_EACCES, "you are not in its group");
    stage_key(&s, '5');
    assert_true(stage_shows(&s, " stops: you are not"));
    stage_close(&s);
}

static void main_notice_is_whole(void **state)
{
    struct stage s;

    (void)state;
    setenv("HOME", "/home/bob", 1);
    stage_open(&s, GLYPH_FULL);
    toast_clear(&screen_ui(s.screen)->toast);
    stage_post(&s, fixture_notice(NOTICE_DONE, 0,
                                  "Summer in Norway.mkv is verified: "
                                  "/home/bob/Downloads/Summer in Norway.mkv"));
    assert_true(stage_shows(&s, ": ~/Downloads/Summer in Norway.mkv"));
    stage_close(&s);
}

static void main_who_gives_is_online(void **state)
{
    struct event *e = fixture_members();
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    mem_set_string(&e->rows.members[0].user, "abe");
    e->rows.members[0].online = false;
    e->rows.members[0].rate_down = 1000;
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 120, 36, "● abe"));
    stage_close(&s);
}

static void main_steps_back_behind_help(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, '?');
    assert_true(stage_shows(&s, "\n Up Down Scroll"));
    for (int x = 0; x < 80; x++) {
        assert_int_equal(cells_at(&s.cells, x, 0)->role, ROLE_RULE);
    }
    assert_int_equal(cells_at(&s.cells, 4, 23)->role, ROLE_KEY);
    assert_int_equal(cells_at(&s.cells, 9, 23)->role, ROLE_FRAME);
    stage_close(&s);
}

static void main_look_knows_what_is_loading(void **state)
{
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    screen_ui(s.screen)->main->look.is_open = true;
    free(stage_draw(&s, 200, 50));
    answer(&s, COMMAND_LOOK, P2P_ENOENT, NULL);
    assert_true(stage_shows_at(&s, 200, 50, "It is not complete yet."));
    stage_close(&s);
}

static void main_limit_begins_with_what_moves(void **state)
{
    struct event *e = fixture_transfers(0);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_key(&s, 't');
    assert_true(stage_shows(&s, "↓ ‹"));
    e->rows.transfers[3].rate_up = 1000;
    stage_post(&s, e);
    stage_type(&s, "tt");
    assert_true(stage_shows(&s, "↑ ‹"));
    stage_close(&s);
}

static void main_big_map_fills_its_pane(void **state)
{
    const struct piecemap *m;
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    s.cells.has_tones = true;
    m = &screen_ui(s.screen)->main->map;
    stage_type(&s, "\tz");
    for (uint32_t count = 20; count < 1300; count += 7) {
        struct event *e = fixture_pieces(0);

        e->pieces.piece_count = count;
        e->pieces.arriving_count = 0;
        stage_post(&s, e);
        free(stage_draw(&s, 120, 36));
        assert_in_range(m->pitch, 2, 6); /* few pieces get no larger tiles */
        assert_in_range((int)count * m->pitch * m->row_pitch / 2,
                        m->pitch == 6 ? 0 : 117 * 23 / 2, 117 * 23);
    }
    stage_close(&s);
}

static void main_few_bytes_have_their_unit(void **state)
{
    struct event *e = fixture_files();
    struct row_file *f = rows_add(&e->rows);
    struct stage s;

    (void)state;
    *f = (struct row_file){.name = mem_strdup("tiny"), .size = 3, .seeders = 1};
    stage_open(&s, GLYPH_FULL);
    stage_post(&s, e);
    stage_key(&s, 'G');
    assert_true(stage_shows_at(&s, 40, 12, " 3 B"));
    stage_close(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(main_view_warns_from_half_load),
        cmocka_unit_test(main_view_fills_the_load_bar_evenly),
        cmocka_unit_test(main_view_names_the_load_when_small),
        cmocka_unit_test(main_view_tells_the_ways),
        cmocka_unit_test(main_view_looks_as_agreed),
        cmocka_unit_test(main_view_ascii_is_ascii),
        cmocka_unit_test(main_view_every_size),
        cmocka_unit_test(main_view_every_size_other_states),
        cmocka_unit_test(main_view_cursor_is_on_the_focus),
        cmocka_unit_test(main_view_hostile_names),
        cmocka_unit_test(main_view_order_is_kept),
        cmocka_unit_test(main_view_lists_what_was_shared_once),
        cmocka_unit_test(main_view_counts_marks),
        cmocka_unit_test(main_view_keeps_what_is_chosen),
        cmocka_unit_test(main_view_late_rows_of_another_group),
        cmocka_unit_test(main_view_extreme_pieces),
        cmocka_unit_test(main_begins_with_files_to_see),
        cmocka_unit_test(main_key_of_another_pane),
        cmocka_unit_test(main_pieces_turn_in_any_pane),
        cmocka_unit_test(main_waits_to_be_let_in),
        cmocka_unit_test(main_says_what_is_filtered),
        cmocka_unit_test(main_forgets_pieces_of_removed),
        cmocka_unit_test(main_says_that_it_is_paused),
        cmocka_unit_test(main_says_that_it_goes_on),
        cmocka_unit_test(main_names_what_stops_with_its_group),
        cmocka_unit_test(main_notice_is_whole),
        cmocka_unit_test(main_who_gives_is_online),
        cmocka_unit_test(main_steps_back_behind_help),
        cmocka_unit_test(main_downloads_all_marked),
        cmocka_unit_test(main_counts_many_files),
        cmocka_unit_test(main_marks_many_files),
        cmocka_unit_test(main_draws_many_marked_and_paused),
        cmocka_unit_test(main_quits_with_many_commands),
        cmocka_unit_test(main_look_knows_what_is_loading),
        cmocka_unit_test(main_limit_begins_with_what_moves),
        cmocka_unit_test(main_big_map_fills_its_pane),
        cmocka_unit_test(main_few_bytes_have_their_unit),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/view_main", tests, NULL, NULL);
}
