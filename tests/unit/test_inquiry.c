/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/itemlab.h"
#include "lib/sample.h"
#include "util/err.h"
#include "engine/sync/lookup/inquiry.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/patch.h"

static int outcome;

static void on_done(void *arg, int code, const char *text, struct manifest *m)
{
    (void)arg;
    (void)text;
    assert_true((code == 0) == (m != NULL));
    outcome = code;
    manifest_free(m);
}

static void start(struct listing l)
{
    outcome = 1;
    inquiry_start(&lab.core, &l, on_done, NULL);
    assert_string_equal(itemlab_asked("item.get", "hash"), l.hash);
}

/* Bytes of the manifest of a song of this size; `to` 0: up to its end. */
static int answer(const char *method, const char *key, uint64_t size,
                  size_t from, size_t to)
{
    struct manifest *m = sample_single("song", size, CLUB_PIECE);
    char *text =
        base64_encode(m->info + from, (to > 0 ? to : m->info_size) - from);

    corelab_answer(&lab, method, 0, json_pack("{s:s}", key, text));
    itemlab_settle();
    free(text);
    manifest_free(m);
    return outcome;
}

static void inquiry_start_only_the_signed_one(void **state)
{
    struct listing l = club_listing(the_club.bob, "song", 10), lie = l;

    (void)state;
    start(l);
    assert_int_equal(answer("item.get", "info", 10, 0, 0), 0);
    lie.size = 11;
    start(lie);
    assert_int_equal(answer("item.get", "info", 11, 0, 0), P2P_EVERIFY);
    start(lie);
    assert_int_equal(answer("item.get", "info", 10, 0, 0), P2P_EVERIFY);
    l.name[0] = 'l';
    start(l);
    assert_int_equal(answer("item.get", "info", 10, 0, 0), P2P_EVERIFY);
}

static void inquiry_start_in_parts(void **state)
{
    struct listing l = club_listing(the_club.bob, "song", 10);

    (void)state;
    start(l);
    corelab_answer(&lab, "item.get", 0, json_pack("{s:i}", "parts", 2));
    assert_int_equal(answer("item.get_part", "data", 10, 0, 20), 1);
    assert_int_equal(answer("item.get_part", "data", 10, 20, 0), 0);
    start(l);
    corelab_answer(&lab, "item.get", 0, json_pack("{s:i}", "parts", 100000));
    assert_true(outcome < 0);
    start(l);
    inquiry_cancel_all(&lab.core);
    assert_int_equal(outcome, P2P_ECANCELED);
}

static void inquiry_start_bad_zstd(void **state)
{
    struct listing l = club_listing(the_club.bob, "song", 10);
    uint8_t *zeros = mem_calloc(1, MANIFEST_PART + 1);
    struct patch_bytes too_long = patch_compress(zeros, MANIFEST_PART + 1);
    char *text = base64_encode(too_long.data, too_long.size);

    (void)state;
    assert_true(too_long.size > 0);
    start(l);
    corelab_answer(&lab, "item.get", 0, json_pack("{s:s}", "zstd", text));
    assert_int_equal(outcome, P2P_EPROTO);
    start(l);
    corelab_answer(&lab, "item.get", 0, json_pack("{s:s}", "zstd", ""));
    assert_int_equal(outcome, P2P_EPROTO);
    start(l);
    assert_int_equal(answer("item.get", "zstd", 10, 0, 0), P2P_EPROTO);
    free(text);
    free(too_long.data);
    free(zeros);
}

static void on_counted(void *arg, int code, const char *text,
                       struct manifest *m)
{
    (void)text;
    *(int *)arg += code == 0;
    manifest_free(m);
}

static void inquiry_start_many_take_few_requests(void **state)
{
    struct listing l = club_listing(the_club.bob, "song", 10);
    struct manifest *m = sample_single("song", 10, CLUB_PIECE);
    char *text = base64_encode(m->info, m->info_size);

    (void)state;
    for (int has_more = 0; has_more < 2; has_more++) {
        int done = 0, requests = 0;

        for (int i = 0; i < 40; i++) {
            inquiry_start(&lab.core, &l, on_counted, &done);
        }
        while (done < 40) {
            requests++;
            corelab_answer(&lab, "item.get", 0,
                           json_pack("{s:s,s:{s:s}}", "info", text,
                                     has_more ? "more" : "other", l.hash,
                                     text));
            itemlab_settle();
        }
        assert_int_equal(requests, has_more ? 9 : 40);
    }
    free(text);
    manifest_free(m);
}

static void inquiry_flush_sends_all_together(void **state)
{
    struct listing l = club_listing(the_club.bob, "song", 10);
    struct manifest *m = sample_single("song", 10, CLUB_PIECE);
    char *text = base64_encode(m->info, m->info_size);
    int done = 0;

    (void)state;
    for (int i = 0; i < 256; i++) {
        inquiry_add(&lab.core, &l, on_counted, &done);
    }
    inquiry_flush(&lab.core);
    corelab_answer(
        &lab, "item.get", 0,
        json_pack("{s:s,s:{s:s}}", "info", text, "more", l.hash, text));
    itemlab_settle();
    assert_int_equal(done, 256);
    free(text);
    manifest_free(m);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(inquiry_start_only_the_signed_one),
        TEST(inquiry_start_in_parts),
        TEST(inquiry_start_bad_zstd),
        TEST(inquiry_start_many_take_few_requests),
        TEST(inquiry_flush_sends_all_together),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
