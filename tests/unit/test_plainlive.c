/* SPDX-License-Identifier: MIT */
/* The bars that `wait` shows, one for each member whom we upload to. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fnmatch.h>

#include "msgq/event.h"
#include "tui/plain/plainlive.h"
#include "util/buf.h"
#include "util/mem.h"

enum { COLUMNS = 40, PIECES = 100 };

static void add_downloader(struct event *e, const char *user, uint32_t pieces)
{
    if (pieces > 0) {
        *(struct row_taker *)rows_add(&e->rows) = (struct row_taker){
            .user = mem_strdup(user), .pieces = pieces, .piece_count = PIECES};
    }
}

/* `bob` and `eve` are the pieces that they have; 0: we send them nothing. */
static void expect_lines(struct plainlive *l, int64_t now_ms, uint32_t bob,
                         uint32_t eve, const char *pattern)
{
    struct event *e = event_new(EVENT_PROGRESS);
    struct buf out;

    buf_init(&out, SIZE_MAX);
    rows_init(&e->rows, ROWS_TAKERS);
    add_downloader(e, "bob", bob);
    add_downloader(e, "eve", eve);
    plainlive_update(l, e, now_ms, COLUMNS, &out);
    buf_append(&out, "", 1);
    if (fnmatch(pattern, (const char *)out.data, 0) != 0) {
        fail_msg("at %d ms: %s", (int)now_ms, (const char *)out.data);
    }
    buf_close(&out);
    event_free(e);
}

static void plainlive_update_shows_each_downloader(void **state)
{
    struct plainlive l = {0};

    (void)state;
    expect_lines(&l, 0, 0, 0, "Waiting for somebody*\n");
    expect_lines(&l, 1000, 10, 20, "?bob* 10%  \n?eve* 20%  \n");
    expect_lines(&l, 2000, 20, 21,
                 "?bob* 20%  9 s left\n?eve* 21%  1 min left\n");
    expect_lines(&l, 3000, 0, 22, "?bob* 20%*\n?eve* 22%*\n");
    expect_lines(&l, 7000, 0, 26, "?eve* 26%  1 min left\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plainlive_update_shows_each_downloader),
    };

    return cmocka_run_group_tests_name("tui/plainlive", tests, NULL, NULL);
}
