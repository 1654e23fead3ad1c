/* SPDX-License-Identifier: MIT */
/* Who waits for whom in the queue of locks. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "engine/core/state/task.h"
#include "engine/sync/local_copies/lock_table.h"
#include "lib/corelab.h"

enum { HOME, STICK, OTHER_ITEM, COPIES, LOCKS = 3 };

static const uint8_t copies[COPIES][INDEX_HASH] = {
    [STICK] = {[INDEX_HASH - 1] = 1}, [OTHER_ITEM] = {1}};

static struct corelab lab;
static struct copylocks *all;
static struct copylock locks[LOCKS];
static bool is_stick_hung;

static bool yield(struct core *arg, const struct copylock *l)
{
    (void)arg;
    return !is_stick_hung || l->copy[INDEX_HASH - 1] == 0;
}

static void resume(struct core *arg, const struct copylock *l)
{
    (void)arg, (void)l;
}

static void ignore(void *arg)
{
    (void)arg;
}

static int set_up(void **state)
{
    static const struct copylocks_ops ops = {yield, resume};

    (void)state;
    corelab_init(&lab);
    all = copylocks_new(&lab.core, &ops);
    is_stick_hung = false;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    copylocks_free(all);
    corelab_close(&lab);
    return 0;
}

static struct copylock_target target(int copy, unsigned scope)
{
    return (struct copylock_target){copies[copy], "album", scope};
}

static bool take(int lock, int copy, unsigned scope)
{
    copylock_take(all, &locks[lock], target(copy, scope), ignore, NULL);
    corelab_run(&lab);
    return locks[lock].is_held;
}

static void copylock_take_keeps_the_order(void **state)
{
    (void)state;
    assert_true(take(0, HOME, COPYLOCK_FILES));
    assert_false(take(1, HOME, COPYLOCK_FILES));
    assert_false(take(2, HOME, COPYLOCK_FILES));
    assert_true(take(0, HOME, COPYLOCK_FILES));
    copylock_release(&locks[0]);
    corelab_run(&lab);
    assert_true(locks[1].is_held);
    assert_false(locks[2].is_held);
}

static void copylock_take_passes_a_hung_copy(void **state)
{
    (void)state;
    is_stick_hung = true;
    assert_false(take(0, STICK, COPYLOCK_FILES));
    assert_true(take(1, HOME, COPYLOCK_FILES | COPYLOCK_MAIN));
    is_stick_hung = false;
    copylocks_wake(all);
    corelab_run(&lab);
    assert_true(locks[0].is_held);
}

static void copylock_take_reserves_main_for_the_item(void **state)
{
    (void)state;
    assert_true(take(0, HOME, COPYLOCK_FILES | COPYLOCK_MAIN));
    assert_false(take(1, STICK, COPYLOCK_FILES | COPYLOCK_MAIN));
    assert_true(take(2, OTHER_ITEM, COPYLOCK_FILES | COPYLOCK_MAIN));
}

static void copylock_try_blocks_no_writer(void **state)
{
    (void)state;
    assert_true(copylock_try(all, &locks[0], target(HOME, COPYLOCK_STAGING)));
    assert_false(copylock_try(all, &locks[1], target(HOME, COPYLOCK_STAGING)));
    assert_true(take(2, HOME, COPYLOCK_FILES));
}

static void clear(void *task)
{
    (void)task;
    copylock_release(&locks[1]);
}

static void copylock_await_ends_at_a_cancel(void **state)
{
    static const struct task_type type = {.size = sizeof(struct task),
                                          .clear = clear};

    (void)state;
    assert_true(take(0, HOME, COPYLOCK_FILES));
    tasks_admit(&lab.core, 1, TASK_ENGINE);
    copylock_await(all, &locks[1], target(HOME, COPYLOCK_FILES),
                   task_new(&lab.core, &(struct command){.request = 1}, &type),
                   ignore);
    assert_true(tasks_cancel(&lab.core, 1));
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    copylock_release(&locks[0]);
    assert_false(copylocks_is_wanted(all, copies[HOME], COPYLOCK_FILES));
}

static void await(int lock, uint64_t request, unsigned scope)
{
    tasks_admit(&lab.core, request, TASK_ENGINE);
    copylock_await(all, &locks[lock], target(HOME, scope),
                   task_new(&lab.core, &(struct command){.request = request},
                            &task_stateless),
                   ignore);
    corelab_run(&lab);
}

static void copylock_share_holds_up_the_place(void **state)
{
    (void)state;
    copylock_share(all, &locks[0], target(OTHER_ITEM, COPYLOCK_FILES));
    assert_false(copylocks_may_write(all, copies[HOME], COPYLOCK_FILES, 0));
    assert_true(copylocks_may_write(all, copies[STICK], COPYLOCK_FILES, 0));
    await(1, 1, COPYLOCK_FILES);
    assert_false(locks[1].is_held);
    assert_true(take(2, HOME, COPYLOCK_FILES)); /* as a share asks */
    copylock_release(&locks[0]);
    corelab_run(&lab);
    assert_false(locks[1].is_held);
    copylock_release(&locks[2]);
    corelab_run(&lab);
    assert_true(locks[1].is_held);
    task_end(locks[1].task, 0, NULL);
}

static void copylock_share_narrows_to_its_version(void **state)
{
    (void)state;
    copylock_share(all, &locks[0], target(HOME, COPYLOCK_FILES));
    await(1, 1, COPYLOCK_FILES | COPYLOCK_RECORD);
    await(2, 2, COPYLOCK_FILES);
    copylock_share(all, &locks[0], target(HOME, COPYLOCK_RECORD));
    corelab_run(&lab);
    assert_false(locks[1].is_held);
    assert_true(locks[2].is_held);
    assert_false(
        copylocks_may_write(all, copies[OTHER_ITEM], COPYLOCK_RECORD, 0));
    assert_true(copylocks_may_write(all, copies[STICK], COPYLOCK_RECORD, 0));
    task_end(locks[1].task, 0, NULL);
    task_end(locks[2].task, 0, NULL);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(copylock_take_keeps_the_order),
        TEST(copylock_take_passes_a_hung_copy),
        TEST(copylock_take_reserves_main_for_the_item),
        TEST(copylock_try_blocks_no_writer),
        TEST(copylock_await_ends_at_a_cancel),
        TEST(copylock_share_holds_up_the_place),
        TEST(copylock_share_narrows_to_its_version),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
