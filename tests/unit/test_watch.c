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

#include "engine/front/command/grouplist.h"
#include "engine/front/command/newscmd.h"
#include "engine/front/command/watch.h"
#include "engine/sync/transfer/transfer_view.h"
#include "lib/itemlab.h"

static char club[] = "club", name[] = "bob/a";
static const struct command command = {
    .request = 1, .group = club, .name = name};

/* The lists of groups are not looked at here. */
void grouplist_refresh(struct grouplist *l)
{
    (void)l;
}

void grouplist_watch(struct grouplist *l, const char *group)
{
    (void)l;
    (void)group;
}

void newscmd_greet(struct newscmd *n)
{
    (void)n;
}

void newscmd_changed(struct newscmd *n)
{
    (void)n;
}

/* What a tick posts first of this kind. */
static struct event *tick(enum event_kind kind)
{
    struct rows peers;

    assert_null(itemlab_event(EVENT_STOPPED, false));
    rows_init(&peers, ROWS_NONE);
    watch_tick(&lab.core, &peers);
    rows_close(&peers);
    return itemlab_event(kind, false);
}

static void watch_tick_posts_only_changes(void **state)
{
    struct event *e;

    (void)state;
    assert_null(tick(EVENT_ROWS));
    watch_command(&lab.core, &command);
    itemlab_list(NULL, 0);
    event_free(tick(EVENT_ROWS));
    assert_null(tick(EVENT_ROWS));
    itemlab_hold(club_listing(the_club.bob, "b", 1));
    e = tick(EVENT_ROWS);
    assert_string_equal(e->rows.transfers[0].name, "b");
    event_free(e);
    assert_null(tick(EVENT_ROWS));
    watch_command(&lab.core, &command);
    assert_int_equal(lab.call_count, 0); /* the group is the same */
}

static void watch_command_one_of_two(void **state)
{
    struct transfer *t = itemlab_hold(club_listing(the_club.bob, "a", 1));
    struct event *e;

    (void)state;
    itemlab_hold(club_listing(the_club.anna, "a", 2));
    watch_command(&lab.core, &command);
    assert_memory_equal(watch_hash(&lab.core), transfer_hash(t), 32);
    e = tick(EVENT_PIECES);
    assert_string_equal(e->name, name);
    event_free(e);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(watch_tick_posts_only_changes),
        TEST(watch_command_one_of_two),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
