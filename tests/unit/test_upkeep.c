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

#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/share/upkeep.h"
#include "lib/itemlab.h"
#include "util/err.h"

static void look(const struct listing *files, size_t count)
{
    upkeep_look(lab.core.upkeep, "club");
    itemlab_list(files, count);
}

static void on_done(void *arg)
{
    *(bool *)arg = true;
}

static void upkeep_look_brings_back_once(void **state)
{
    struct listing l = club_listing(the_club.anna, "a", 1);
    bool is_done = false;

    (void)state;
    itemlab_hold(l);
    look(&l, 1);
    look(NULL, 0);
    upkeep_wait(lab.core.upkeep, on_done, &is_done);
    assert_false(is_done);
    assert_string_equal(itemlab_asked("item.publish", "signature"),
                        l.signature);
    corelab_answer(&lab, "item.publish", P2P_EVERIFY, NULL); /* withdrawn */
    assert_true(is_done);
    look(NULL, 0);
    assert_int_equal(lab.call_count, 0);
}

static void upkeep_look_signs_others_later(void **state)
{
    const struct listing files[] = {club_listing(the_club.bob, "held", 7),
                                    club_listing(the_club.bob, "not held", 7)};
    const struct transfer *t = itemlab_hold(files[0]);

    (void)state;
    club_remove_bob();
    look(files, 2);
    itemlab_await_call();
    itemlab_list(files, 2);
    corelab_answer(&lab, "item.sign", 0, NULL);
    assert_int_equal(lab.call_count, 0);
    assert_string_equal(transfer_publisher(t), "anna");
    assert_string_equal(transfer_listing(t)->by, the_club.bob->card.id);
    assert_int_equal(transfer_listing(t)->serial, 7);
    assert_true(listing_is_signed(transfer_listing(t)));
}

/* One is of an earlier group of this name, one has a successor. */
static void upkeep_look_leaves_alone(void **state)
{
    struct listing foreign = club_listing(the_club.anna, "a", 1);
    struct listing newer = club_listing(the_club.anna, "b", 2);

    (void)state;
    memset(foreign.group, '0', 64);
    itemlab_hold(foreign);
    itemlab_hold(club_listing(the_club.anna, "b", 1));
    look(&newer, 1);
    the_club.is_parted = true;
    upkeep_look(lab.core.upkeep, "club");
    assert_int_equal(lab.call_count, 0);
}

static void upkeep_look_withdraws_again(void **state)
{
    struct listing l = club_listing(the_club.bob, "a", 1);

    (void)state;
    filelist_note(lab.core.files, "club", &l, true);
    look(&l, 1);
    corelab_answer(&lab, "item.unpublish", 0, NULL);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(upkeep_look_brings_back_once),
        TEST(upkeep_look_signs_others_later),
        TEST(upkeep_look_leaves_alone),
        TEST(upkeep_look_withdraws_again),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
