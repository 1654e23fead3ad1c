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

#include "engine/front/command/itemcmd.h"
#include "engine/front/web/weblink.h"
#include "engine/front/web/weblinkcmd.h"
#include "engine/front/web/weblisten.h"
#include "engine/local/index/index.h"
#include "engine/sync/get/follow_accepted.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/get/follow_command.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/front/command/unpublish.h"
#include "lib/itemlab.h"
#include "util/err.h"
#include "util/map.h"
#include "engine/group/history/groupnote.h"
#include "util/mem.h"

static void run(void (*handler)(struct core *, const struct command *),
                uint64_t request, const char *name)
{
    char club[] = "club";
    const struct command command = {
        .request = request, .group = club, .name = mem_strdup(name)};

    handler(&lab.core, &command);
    free(command.name);
    itemlab_settle();
}

static void itemcmd_list_files_by_signers(void **state)
{
    struct listing files[] = {club_listing(the_club.bob, "a", 1),
                              club_listing(the_club.bob, "forged", 1)};
    const struct rows *rows = &lab.replies[1].rows;

    (void)state;
    files[1].size++;
    itemlab_hold(files[0]);
    run(itemcmd_list_files, 1, NULL);
    itemlab_list(files, 2);
    corelab_assert_reply(&lab, 1, 0);
    assert_int_equal(rows->count, 1);
    assert_string_equal(rows->files[0].publisher, "bob");
    assert_int_equal(rows->files[0].state, TRANSFER_STOPPED);
    assert_int_equal(lab.notices, 1);
    run(itemcmd_list_files, 2, NULL);
    corelab_answer(&lab, "item.list", P2P_ETIMEDOUT, NULL);
    corelab_assert_reply(&lab, 2, 0); /* from the stored list */
    assert_int_equal(lab.replies[2].rows.count, 1);
}

static void itemcmd_unpublish_one_of_two(void **state)
{
    const struct listing files[] = {club_listing(the_club.bob, "a", 1),
                                    club_listing(the_club.anna, "a", 2)};

    (void)state;
    run(unpublish_run, 1, "a");
    itemlab_list(files, 2);
    corelab_assert_reply(&lab, 1, P2P_EINVAL);
    run(itemcmd_locate, 2, "anna/a");
    itemlab_list(files, 2);
    assert_string_equal(itemlab_asked("swarm.locate", "hash"), files[1].hash);
    corelab_answer(&lab, "swarm.locate", 0, NULL);
    run(unpublish_run, 3, "bob/a");
    itemlab_list(files, 2);
    assert_string_equal(itemlab_asked("item.unpublish", "hash"), files[0].hash);
    corelab_answer(&lab, "item.unpublish", 0, NULL);
    corelab_assert_reply(&lab, 3, 0);
}

static void itemcmd_forget_one_of_two(void **state)
{
    (void)state;
    itemlab_hold(club_listing(the_club.bob, "a", 1));
    itemlab_hold(club_listing(the_club.anna, "a", 2));
    run(itemcmd_forget, 1, "a");
    corelab_assert_reply(&lab, 1, P2P_EINVAL);
    run(itemcmd_forget, 2, "anna/a");
    run(itemcmd_info, 3, "a");
    corelab_assert_reply(&lab, 3, 0);
    assert_string_equal(rows_value(&lab.replies[3].rows, "size"), "1");
}

const struct roster_member *group_me(const struct group *g)
{
    (void)g;
    fail_msg("the tracker answers, so no withdrawal is kept");
    return NULL;
}

void path_look(struct core *c, struct index_row *row, path_look_cb cb,
               void *arg)
{
    (void)c;
    (void)row;
    cb(arg, PATH_HERE, NULL);
}

void path_look_if(struct core *c, struct index_row *row, bool looks_inside,
                  path_look_cb cb, void *arg)
{
    (void)looks_inside;
    path_look(c, row, cb, arg);
}

void path_monitor_when_seen(struct core *c, void (*cb)(void *arg), void *arg)
{
    (void)c;
    cb(arg);
}

void path_monitor_refresh(struct core *c)
{
    (void)c;
}

struct path_monitor *path_monitor_open(struct core *c, unsigned check_days,
                                       const struct path_events *events)
{
    (void)c, (void)check_days, (void)events;
    fail_msg("no profile is loaded");
    return NULL;
}

bool follows_has_any(const struct core *c)
{
    (void)c;
    return false;
}

const char *follow_accepted_directory(const struct core *c,
                                      const struct index_row *row)
{
    (void)c;
    (void)row;
    return NULL;
}

void follow_command_get_directory(struct core *c, const struct command *command,
                                  const char *prefix, const char *path)
{
    (void)c;
    (void)command;
    (void)path;
    fail_msg("nothing is served, yet %s was asked for", prefix);
}

static struct open_request *hold_order(const char *name, enum obstacle cause)
{
    struct open_request *o =
        request_queue_new(lab.core.local_copies, "club", name, lab.directory);

    assert_true(request_store_hold(o, cause, "why"));
    return o;
}

static void itemcmd_list_and_clear_stopped(void **state)
{
    (void)state;
    itemlab_hold(club_listing(the_club.bob, "a", 1));
    run(itemcmd_show_downloads, 1, NULL);
    itemcmd_list(&lab.core,
                 &(struct command){.kind = COMMAND_LIST, .request = 2});
    itemlab_await_tasks();
    corelab_assert_reply(&lab, 2, 0);
    assert_int_equal(lab.replies[1].rows.count, 1);
    assert_int_equal(lab.replies[2].rows.count, 0);
    hold_order("failed", OBSTACLE_FAILED);
    hold_order("failed too", OBSTACLE_FAILED);
    request_store_set_paused(hold_order("paused", OBSTACLE_NO_HOLDER), true);
    assert_int_equal(local_copies_clear_failed(&lab.core), 2);
    hold_order("failed", OBSTACLE_FAILED);
    run(itemcmd_clear, 3, NULL);
    assert_int_equal(index_count(lab.core.index, NULL), 1);
    assert_non_null(index_named(lab.core.index, "paused", NULL));
}

/* Unpublishing ends the item's links. */
static int set_up(void **state)
{
    const int rv = itemlab_set_up(state);

    weblinks_open(&lab.core, &(struct weblisten_settings){0},
                  weblinkcmd_resume);
    lab.core.mirrors = mirrors_new(&lab.core);
    return rv;
}

static int tear_down(void **state)
{
    itemlab_settle();
    mirrors_free(lab.core.mirrors);
    weblinks_close(&lab.core);
    return itemlab_tear_down(state);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(itemcmd_list_files_by_signers),
        TEST(itemcmd_unpublish_one_of_two),
        TEST(itemcmd_forget_one_of_two),
        TEST(itemcmd_list_and_clear_stopped),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
