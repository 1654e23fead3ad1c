/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "engine/core/diary/lately.h"
#include "engine/core/diary/receipt.h"
#include "engine/core/diary/traffic.h"

#define NOW INT64_C(1800000000)

static struct row_traffic all_of(struct traffic *t, int64_t now,
                                 enum traffic_span span)
{
    struct row_traffic row;
    struct rows rows;
    size_t i = 0;

    traffic_fill(t, now, &rows);
    assert_true(rows.count <= SPAN_COUNT * (1 + TRAFFIC_NAMED));
    while (rows.traffic[i].span != span) {
        i++;
    }
    row = rows.traffic[i];
    assert_null(row.user);
    rows_close(&rows);
    return row;
}

static void traffic_steady_rate_is_level(void **state)
{
    struct traffic *t = traffic_new(NULL);
    struct row_traffic row;

    (void)state;
    for (int64_t ms = 1300; ms < 70000; ms += 1300) {
        traffic_add(t, "alice", 1300, 0, NOW * 1000 + ms, 1300);
    }
    row = all_of(t, NOW + 68, SPAN_MINUTE);
    for (int i = 0; i < 59; i++) {
        assert_in_range(row.down[i], 999, 1001);
    }
    traffic_free(t);
}

static void traffic_ages_also_while_it_is_kept(void **state)
{
    struct traffic *t = traffic_new(NULL);
    json_t *kept;
    char user[16];

    (void)state;
    for (int i = 0; i < 100; i++) {
        snprintf(user, sizeof user, "u%d", i);
        traffic_add(t, user, UINT64_C(1) << 33, 1, NOW * 1000, 0);
    }
    assert_int_equal(all_of(t, NOW - 5000, SPAN_MINUTE).total_up, 100);
    kept = traffic_to_json(t);
    traffic_free(t);
    t = traffic_new(kept);
    assert_int_equal(all_of(t, NOW, SPAN_HOUR).total_up, 100);
    assert_int_equal(all_of(t, NOW + 5000, SPAN_HOUR).total_up, 0);
    assert_int_equal(all_of(t, NOW + 5000, SPAN_DAY).total_down, UINT64_C(100)
                                                                     << 33);
    assert_int_equal(all_of(t, NOW + 86400, SPAN_DAY).total_up, 0);
    assert_int_equal(all_of(t, NOW + 86400, SPAN_MONTH).total_up, 100);
    assert_int_equal(all_of(t, NOW + 31 * 86400, SPAN_MONTH).total_up, 0);
    traffic_free(t);
    json_decref(kept);
}

static void traffic_outlives_a_clock_in_1970(void **state)
{
    struct traffic *t = traffic_new(NULL);

    (void)state;
    traffic_add(t, "alice", 0, 100, NOW * 1000, 0);
    traffic_add(t, "alice", 0, 1, 5000, 0);
    assert_int_equal(all_of(t, 100, SPAN_MINUTE).total_up, 0);
    /* It was a little fast before. */
    assert_int_equal(all_of(t, NOW - 60, SPAN_HOUR).total_up, 101);
    assert_int_equal(all_of(t, NOW + 3600, SPAN_HOUR).total_up, 0);
    assert_int_equal(all_of(t, NOW + 3600, SPAN_MONTH).total_up, 101);
    traffic_free(t);
}

static void lately_flood_leaves_the_rest(void **state)
{
    struct lately *l = lately_new(NULL);
    struct rows rows;
    json_t *kept;
    char name[16];

    (void)state;
    for (int i = 0; i < 1000; i++) {
        snprintf(name, sizeof name, "n%d", i);
        lately_add(l, &(struct lately_news){.kind = LATELY_SHARED,
                                            .time = NOW,
                                            .user = "dora",
                                            .group = "choir",
                                            .name = name});
        lately_add(l, &(struct lately_news){.kind = LATELY_ONLINE,
                                            .time = NOW + i,
                                            .user = name});
    }
    kept = lately_to_json(l);
    lately_free(l);
    l = lately_new(kept);
    lately_fill(l, &rows);
    assert_int_equal(rows.count, LATELY_OF_KIND + 1);
    assert_string_equal(rows.lately[0].text, "n999 came online");
    assert_string_equal(rows.lately[LATELY_OF_KIND].text,
                        "dora shared 1000 items with choir");
    rows_close(&rows);
    lately_free(l);
    json_decref(kept);
}

static void lately_file_is_shared_before_it_arrives(void **state)
{
    struct lately *l = lately_new(NULL);
    struct rows rows;

    (void)state;
    lately_add(l, &(struct lately_news){.kind = LATELY_DONE, .time = NOW});
    lately_add(l, &(struct lately_news){.kind = LATELY_SHARED, .time = NOW});
    lately_fill(l, &rows);
    assert_int_equal(rows.lately[0].kind, LATELY_DONE);
    rows_close(&rows);
    lately_free(l);
}

static void receipt_counts_bytes_and_no_pause(void **state)
{
    struct receipt *r = receipt_new(4, NULL, 0);
    struct row_transfer row = {0};

    (void)state;
    receipt_piece(r, 3, 50, "bob");
    receipt_piece(r, 0, 100, "carol");
    receipt_piece(r, 1, 100, "carol");
    receipt_loading(r, 5000, 1000);
    receipt_loading(r, 5000, 1000); /* another giver, at the same time */
    receipt_loading(r, 90000, 500);
    receipt_fill_row(r, &row);
    assert_string_equal(row.givers, "carol 80%, bob 20%");
    assert_int_equal(row.took_ms, 1500);
    assert_string_equal(receipt_giver(r, 3), "bob");
    assert_null(receipt_giver(r, 2));
    free(row.givers);
    receipt_piece(r, 2, 50, "dave");
    receipt_fill_row(r, &row);
    assert_string_equal(row.givers, "carol 67%, bob 16%, dave 17%");
    free(row.givers);
    receipt_free(r);
}

static void damaged_memos_say_nothing(void **state)
{
    json_t *bad = json_loads("{\"from\":\"ff07\",\"givers\":[[1]],\"now\":-1,"
                             "\"lines\":[{\"slots\":[[9,0,1,1],[0,60,1,1]]}]}",
                             0, NULL);
    struct receipt *r = receipt_new(2, (const uint8_t *)"\1\1\1\0\7\xff", 6);
    struct traffic *t = traffic_new(bad);

    (void)state;
    assert_non_null(bad);
    assert_null(receipt_giver(r, 0));
    assert_int_equal(all_of(t, 0, SPAN_MINUTE).total_up, 0);
    traffic_free(t);
    receipt_free(r);
    json_decref(bad);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(traffic_steady_rate_is_level),
        cmocka_unit_test(traffic_ages_also_while_it_is_kept),
        cmocka_unit_test(traffic_outlives_a_clock_in_1970),
        cmocka_unit_test(lately_flood_leaves_the_rest),
        cmocka_unit_test(lately_file_is_shared_before_it_arrives),
        cmocka_unit_test(receipt_counts_bytes_and_no_pause),
        cmocka_unit_test(damaged_memos_say_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
