/* SPDX-License-Identifier: MIT */
/* Tables that travel in parts, from the feed through the tape into the lists of
 * a screen; and one action on many of their rows. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "attach/backlog.h"
#include "msgq/link.h"
#include "msgq/rowfeed.h"
#include "msgq/tape.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/screen/screen.h"
#include "tui/ui/main_state.h"
#include "tui/ui/rowset.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/mem.h"

enum { ITEMS_MAX = 3 * ROWFEED_PART, KEY_SIZE = 16 };

/* The engine's side. Each row is made of its number and a value; 0: no row. */
struct table_source {
    enum rows_kind kind;
    unsigned values[ITEMS_MAX];
    struct rowfeed *feed;
};

static struct table_source sources[2];
static unsigned item_count;
static uint64_t seed;

static unsigned dice(unsigned sides)
{
    seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (unsigned)(seed >> 33) % sides;
}

/* Transfer n + 1 may be another version of file n, if n is even. */
static void add_transfer(unsigned n, unsigned v, struct row_transfer *t)
{
    static const enum transfer_state states[] = {
        TRANSFER_PAUSED, TRANSFER_LOADING, TRANSFER_SHARING, TRANSFER_QUEUED};
    bool is_older = n % 8 == 1 && v % 3 == 0;

    t->group = mem_strdup(n % 7 == 6 ? "film-club" : "dev_team");
    t->name = mem_printf(v % 11 == 0 ? "bob/f%u" : "f%u", is_older ? n - 1 : n);
    t->hash = mem_printf("%u", n);
    t->state = states[v % 4];
    t->size = 100;
    t->have = v % 101;
    t->rate_up = v % 5 == 0 ? v : 0;
}

static void add_row(void *arg, const char *key, struct rows *rows)
{
    const struct table_source *s = arg;
    unsigned n = (unsigned)strtoul(key, NULL, 10), v = s->values[n];

    if (v != 0 && s->kind == ROWS_TRANSFERS) {
        add_transfer(n, v, rows_add(rows));
    } else if (v != 0) {
        *(struct row_file *)rows_add(rows) = (struct row_file){
            .group = mem_strdup("dev_team"),
            .name = mem_printf(v % 9 == 0 ? "bob/f%u" : "f%u", n),
            .hash = mem_strdup(key),
            .size = 100 + v % 13,
            .time = FIXTURE_NOW - v % 17};
    }
}

static const char *key_of(unsigned n, char out[KEY_SIZE])
{
    (void)snprintf(out, KEY_SIZE, "%u", n);
    return out;
}

static void list_rows(void *arg, struct rowfeed *feed)
{
    const struct table_source *s = arg;
    char key[KEY_SIZE];

    for (unsigned n = 0; n < item_count; n++) {
        if (s->values[n] != 0) {
            rowfeed_touch(feed, key_of(n, key));
        }
    }
}

static void change(struct table_source *s, unsigned n, unsigned value)
{
    char key[KEY_SIZE];

    /* No two transfers have one name: either might stand for it. */
    s->values[n] = s->kind == ROWS_TRANSFERS && n % 8 == 0 ? 0 : value;
    rowfeed_touch(s->feed, key_of(n, key));
}

static void open_sources(unsigned count, unsigned value)
{
    item_count = count;
    for (int i = 0; i < 2; i++) {
        enum rows_kind kind = i == 0 ? ROWS_FILES : ROWS_TRANSFERS;

        sources[i] =
            (struct table_source){.kind = kind, .feed = rowfeed_new(kind)};
        rowfeed_touch(sources[i].feed, NULL);
        for (unsigned n = 0; n < count; n++) {
            sources[i].values[n] = value;
        }
    }
}

static int close_sources(void **state)
{
    (void)state;
    for (int i = 0; i < 2; i++) {
        rowfeed_free(sources[i].feed);
        sources[i].feed = NULL;
    }
    return 0;
}

static struct event *next_part(struct table_source *s)
{
    struct event *e =
        rowfeed_next(s->feed, &(struct rowfeed_source){list_rows, add_row, s});

    if (e != NULL && s->kind == ROWS_FILES) {
        e->group = mem_strdup("dev_team");
    }
    return e;
}

static struct event *through_tape(struct event *e)
{
    char *text = tape_of_event(e);

    event_free(e);
    assert_int_equal(tape_to_event(text, &e, NULL), 0);
    free(text);
    return e;
}

/* Until the feeds are empty; the screen's own acknowledgements move them. */
static void deliver(struct stage *screen)
{
    for (int i = 0; i < 2; i++) {
        struct event *e;

        while ((e = next_part(&sources[i])) != NULL) {
            struct command *c;

            assert_in_range(e->rows.count, 0, ROWFEED_PART);
            stage_post(screen, through_tape(e));
            c = stage_take(screen, COMMAND_ACK);
            assert_non_null(c);
            assert_int_equal(c->number, sources[i].kind);
            rowfeed_ack(sources[i].feed);
            command_free(c);
        }
    }
}

static struct event *whole(struct table_source *s)
{
    struct event *e = event_new(EVENT_ROWS);
    char key[KEY_SIZE];

    e->group = s->kind == ROWS_FILES ? mem_strdup("dev_team") : NULL;
    rows_init(&e->rows, s->kind);
    for (unsigned n = 0; n < item_count; n++) {
        add_row(s, key_of(n, key), &e->rows);
    }
    return e;
}

static void assert_model(struct stage *screen, struct table_source *s)
{
    const struct model *m = &screen_ui(screen->screen)->model;
    struct rowset *set = s->kind == ROWS_FILES ? m->files : m->transfers;
    struct event *e = whole(s);

    assert_int_equal(rowset_count(set), e->rows.count);
    for (size_t n = 0; n < e->rows.count; n++) {
        const void *row =
            rowset_find(set, ROWSET_KEY, rows_key(&e->rows, n), NULL, NULL);

        assert_non_null(row);
        assert_int_equal(
            rows_fingerprint(model_rows(m, s->kind), rowset_slot(set, row)),
            rows_fingerprint(&e->rows, n));
    }
    event_free(e);
}

static void assert_same_item(const struct main_item *a,
                             const struct main_item *b)
{
    assert_string_equal(a->name, b->name);
    assert_int_equal(a->file != NULL, b->file != NULL);
    assert_int_equal(main_item_state(a), main_item_state(b));
    assert_int_equal(main_item_have(a), main_item_have(b));
}

static void assert_same_list(const struct tables *a, const struct tables *b,
                             int pane, bool is_main)
{
    const struct rowlist *x = &a->table[pane].kept, *y = &b->table[pane].kept;

    assert_int_equal(x->count, y->count);
    assert_int_equal(x->marked_count, y->marked_count);
    assert_memory_equal(&x->sum, &y->sum, sizeof x->sum);
    assert_memory_equal(&x->marked_sum, &y->marked_sum, sizeof x->sum);
    for (size_t i = 0; i < x->count; i++) {
        if (is_main) {
            assert_same_item(x->rows[i], y->rows[i]);
        } else {
            assert_string_equal(
                ((const struct row_transfer *)x->rows[i])->hash,
                ((const struct row_transfer *)y->rows[i])->hash);
        }
    }
}

static void assert_same_screens(struct stage both[2])
{
    const struct ui *a = screen_ui(both[0].screen);
    const struct ui *b = screen_ui(both[1].screen);
    unsigned in[2], out[2];

    for (int i = 0; i < 2; i++) {
        free(stage_draw(&both[i], 80, 24));
        model_moving(&screen_ui(both[i].screen)->model, &in[i], &out[i]);
    }
    assert_true(in[0] == in[1] && out[0] == out[1]);
    assert_same_list(&a->main->t, &b->main->t, MAIN_FILES, true);
    for (int pane = 0; pane < 3 && a->view_id == VIEW_TRANSFERS; pane++) {
        assert_same_list(tables_of(a), tables_of(b), pane, false);
    }
}

static void act(struct stage *s, unsigned what, unsigned how)
{
    static const char *const filters[] = {NULL, NULL, "1", "F2", "bob"};
    struct ui *ui = screen_ui(s->screen);

    if (what == 0) {
        tables_sort(ui, (int)(how % 5), how % 2 == 0);
    } else if (what == 1) {
        tables_filter(ui, filters[how % 5]);
    } else if (what == 2) {
        stage_key(s, how % 2 == 0 ? '1' : '2');
    } else if (what == 3 && ui->view_id == VIEW_MAIN) {
        stage_type(s, how % 3 == 0 ? "*" : how % 3 == 1 ? "g " : "G ");
    }
}

/* One screen gets changes, the other each table whole. */
static void play(unsigned count, unsigned rounds)
{
    struct stage both[2];

    open_sources(count, 0);
    stage_open(&both[0], GLYPH_FULL);
    stage_open(&both[1], GLYPH_FULL);
    for (unsigned round = 0; round < rounds; round++) {
        unsigned what = dice(8), how = dice(30);

        for (unsigned n = dice(dice(8) == 0 ? 2 * count : 5); n > 0; n--) {
            change(&sources[dice(2)], dice(count), dice(3) * dice(500));
        }
        if (dice(20) == 0) {
            rowfeed_touch(sources[dice(2)].feed, NULL);
        }
        deliver(&both[0]);
        for (int i = 0; i < 2; i++) {
            assert_model(&both[0], &sources[i]);
            stage_post(&both[1], whole(&sources[i]));
        }
        assert_same_screens(both);
        act(&both[0], what, how);
        act(&both[1], what, how);
        assert_same_screens(both);
    }
    stage_close(&both[0]);
    stage_close(&both[1]);
    close_sources(NULL);
}

static void parts_equal_the_whole_table(void **state)
{
    (void)state;
    for (uint64_t n = 1; n <= 6; n++) {
        seed = n;
        play(n < 4 ? 12 : 90, 200);
    }
    seed = 7;
    play(ITEMS_MAX, 14);
}

/* The choice stays on its file while others come and go around it. */
static void parts_keep_the_choice(void **state)
{
    struct stage s;
    struct ui *ui;

    (void)state;
    seed = 8;
    open_sources(50, 1);
    stage_open(&s, GLYPH_FULL);
    ui = screen_ui(s.screen);
    deliver(&s);
    free(stage_draw(&s, 80, 24));
    main_state_choose_file(ui, "f25");
    for (int round = 0; round < 200; round++) {
        unsigned n = dice(50);

        change(&sources[0], n, n == 25 ? 1 + 9 * dice(50) : dice(9));
        deliver(&s);
        free(stage_draw(&s, 80, 24));
        assert_string_equal(main_state_item(ui)->name, "f25");
    }
    stage_close(&s);
}

/* A screen that reads nothing gets few parts, of which none is dropped. */
static void parts_wait_for_a_stopped_screen(void **state)
{
    struct backlog *backlog = backlog_new(event_drop);
    struct event *e;
    struct stage s;
    int parts = 0;

    (void)state;
    open_sources(50, 1);
    for (unsigned round = 0; round < 1000; round++) {
        change(&sources[0], round % 50, round % 7);
        while ((e = next_part(&sources[0])) != NULL) {
            backlog_add(backlog, e, e);
        }
    }
    stage_open(&s, GLYPH_FULL);
    for (; (e = backlog_first(backlog)) != NULL; parts++) {
        backlog_shift(backlog);
        stage_post(&s, e);
        command_free(stage_take(&s, COMMAND_ACK));
        assert_true(rowfeed_ack(sources[0].feed));
    }
    assert_int_equal(parts, ROWFEED_WINDOW);
    deliver(&s);
    assert_model(&s, &sources[0]);
    change(&sources[0], 3, sources[0].values[3]);
    assert_null(next_part(&sources[0]));
    backlog_free(backlog);
    stage_close(&s);
}

/* Changes need a base, and the next user's screen has none. */
static void parts_begin_anew_after_a_logout(void **state)
{
    struct command *c;
    struct stage s;

    (void)state;
    open_sources(5, 1);
    stage_open(&s, GLYPH_FULL);
    deliver(&s);
    stage_answer_all(&s);
    stage_post(&s, fixture_session(false));
    c = stage_take(&s, COMMAND_WATCH);
    assert_non_null(c);
    assert_true((c->number & COMMAND_WATCH_ANEW) != 0);
    command_free(c);
    stage_close(&s);
}

/* Answers all; every `failing`-th is refused. Returns how many there were. */
static unsigned answer_pauses(struct stage *s, unsigned failing)
{
    struct command *c;
    unsigned count = 0;

    while ((c = stage_take(s, COMMAND_PAUSE)) != NULL) {
        struct event *reply = event_new(EVENT_REPLY);

        reply->request = c->request;
        reply->code = ++count % failing == 0 ? P2P_ENOSPC : 0;
        command_free(c);
        stage_post(s, reply);
    }
    return count;
}

static void pause_all_marked(unsigned failing, const char *summary,
                             size_t notices)
{
    struct stage s;
    const struct model *m;
    size_t before;

    open_sources(1000, 1);
    stage_open(&s, GLYPH_FULL);
    m = &screen_ui(s.screen)->model;
    deliver(&s);
    before = m->notice_count;
    stage_type(&s, "*p");
    assert_int_equal(answer_pauses(&s, failing), 1000);
    assert_int_equal(m->notice_count - before, notices);
    assert_non_null(strstr(model_notice(m, 0)->text, summary));
    assert_null(screen_ui(s.screen)->batches);
    stage_close(&s);
    close_sources(NULL);
}

static void batch_has_one_summary(void **state)
{
    (void)state;
    pause_all_marked(5000, "1,000 files are paused", 1);
    pause_all_marked(100, "Failed for 10 of 1,000 files. f99: ", 11);
}

/* The engine goes on in the background, so it must get the rest. */
static void batch_is_sent_before_leaving(void **state)
{
    struct event *session = fixture_session(true);
    struct command *c;
    struct stage s;
    unsigned count = 0;

    (void)state;
    open_sources(1000, 1);
    stage_open(&s, GLYPH_FULL);
    session->session.runs_on = true;
    stage_post(&s, session);
    deliver(&s);
    stage_type(&s, "*p");
    ui_quit(screen_ui(s.screen));
    while ((c = link_take(s.link)) != NULL && c->kind != COMMAND_QUIT) {
        count += c->kind == COMMAND_PAUSE;
        command_free(c);
        ui_send_waiting(screen_ui(s.screen));
    }
    assert_non_null(c);
    command_free(c);
    assert_int_equal(count, 1000);
    stage_close(&s);
}

static void notices_of_many_files_become_one(void **state)
{
    const struct model *m;
    struct stage s;
    size_t before;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    m = &screen_ui(s.screen)->model;
    before = m->notice_count;
    for (unsigned n = 1; n <= 2010; n++) {
        struct event *e = fixture_notice(NOTICE_DONE, 0, "it is verified");

        mem_set_string(&e->group, "dev_team");
        free(e->name);
        e->name = mem_printf("f%u", n);
        screen_event(s.screen, e, s.now_ms);
    }
    assert_int_equal(m->notice_count - before, 11);
    assert_string_equal(model_notice(m, 0)->text,
                        "2,000 more files are done; the last is f2010");
    stage_close(&s);
}

/* The newest file may be in any part. */
static void parts_leave_the_cursor_at_the_top(void **state)
{
    struct stage s;

    (void)state;
    open_sources(ITEMS_MAX, 1);
    sources[0].values[ITEMS_MAX - 1] = 17;
    stage_open(&s, GLYPH_FULL);
    main_state_choose_group(screen_ui(s.screen), "film-club");
    stage_post(&s, fixture_session(false));
    stage_post(&s, fixture_session(true));
    stage_post(&s, fixture_groups());
    free(stage_draw(&s, 80, 24));
    for (struct event *e; (e = next_part(&sources[0])) != NULL;) {
        screen_event(s.screen, e, s.now_ms);
        rowfeed_ack(sources[0].feed);
        free(stage_draw(&s, 80, 24));
    }
    assert_string_equal(main_state_item(screen_ui(s.screen))->name, "f5999");
    stage_close(&s);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, close_sources)
    const struct CMUnitTest tests[] = {
        TEST(parts_equal_the_whole_table),
        TEST(parts_keep_the_choice),
        TEST(parts_wait_for_a_stopped_screen),
        TEST(parts_begin_anew_after_a_logout),
        TEST(parts_leave_the_cursor_at_the_top),
        TEST(notices_of_many_files_become_one),
        TEST(batch_has_one_summary),
        TEST(batch_is_sent_before_leaving),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
