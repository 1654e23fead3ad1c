/* SPDX-License-Identifier: MIT */
/* The main view in its states, from what a real engine told: data/demo.tape. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>

#include "msgq/link.h"
#include "msgq/tape.h"
#include "tests/tui/stage.h"
#include "tui/screen/screen.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "util/text.h"

static struct stage s;
static struct tape tape;
static unsigned next;

static void answer_all(void)
{
    struct command *c;

    while ((c = link_take(s.link)) != NULL) {
        struct event *e = event_new(EVENT_REPLY);

        e->request = c->request;
        for (unsigned i = 0; i < tape.count && e->rows.kind == ROWS_NONE; i++) {
            if (tape.events[i].asked == c->kind &&
                text_equal(tape.events[i].event->group, c->group)) {
                rows_copy(&e->rows, &tape.events[i].event->rows);
            }
        }
        stage_post(&s, e);
        command_free(c);
    }
}

/* Play on until the film is so far here, and so many MiB of it were given; and
 * to the end of what was told at that moment. */
static void play(int percent, uint64_t given)
{
    const struct main_item *film = NULL;

    while (film == NULL || film->transfer == NULL || film->file == NULL ||
           main_item_percent(film) < percent ||
           film->transfer->total_up < given << 20 ||
           tape.events[next].at_ms - tape.events[next - 1].at_ms < 50) {
        struct tape_event *t = &tape.events[next++];

        assert_true(next < tape.count);
        s.now_ms += t[1].at_ms - t->at_ms;
        if (t->asked == COMMAND_KIND_COUNT) {
            stage_post(&s, t->event);
            t->event = NULL;
        }
        screen_tick(s.screen, s.now_ms);
        stage_receive(&s);
        answer_all();
        film = main_state_item(screen_ui(s.screen));
    }
}

static void assert_looks(const char *keys, const char *name)
{
    for (; *keys != '\0'; keys++) {
        screen_key(s.screen, *keys, s.now_ms);
        answer_all();
    }
    stage_assert_size(&s, name, 120, 36);
    stage_assert_size(&s, name, 80, 24);
    stage_assert_size(&s, name, 40, 12);
}

static void recorded_states(void **state)
{
    char *path = mem_printf("%s/data/demo.tape",
                            getenv("srcdir") != NULL ? getenv("srcdir") : ".");
    struct tui_setup setup = {.is_demo = true};
    struct err e = {.code = 0};
    uint8_t *text;

    (void)state;
    assert_int_equal(fd_read_file(path, TAPE_FILE_MAX, &text, NULL), 0);
    assert_int_equal(tape_read((char *)text, &tape, &e), 0);
    stage_open_with(&s, &setup);
    screen_ui(s.screen)->frozen_wall = tape.now;
    play(45, 0);
    assert_looks("", "real-loading");
    assert_looks("\tz", "real-big");
    assert_looks("z/nor", "real-filter");
    stage_type(&s, "\033");
    play(100, 10);
    assert_looks("", "real-giving");
    while (screen_ui(s.screen)->main->band.is_live) {
        play(100, 10);
    }
    assert_looks("", "real-rest");
    assert_looks("jj\rj  j ", "real-folder");
    stage_type(&s, "gj\r");
    answer_all();
    stage_assert_size(&s, "real-look", 40, 12);
    stage_key(&s, KEY_BACK_TAB); /* only a small screen gives it the focus */
    stage_assert_size(&s, "real-look", 80, 24);
    stage_assert_size(&s, "real-look", 120, 36);
    stage_type(&s, "\033");
    assert_true(main_state_choose_news(screen_ui(s.screen), NULL));
    assert_looks("", "real-news");
    stage_close(&s);
    tape_close(&tape);
    free(text);
    free(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(recorded_states)};

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    return cmocka_run_group_tests_name("tui/recorded", tests, NULL, NULL);
}
