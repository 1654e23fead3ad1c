/* SPDX-License-Identifier: MIT */
/* When a stopped task is answered and freed. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "lib/corelab.h"
#include "engine/core/state/task.h"
#include "net/loop.h"

static struct corelab lab;

static void on_idle(void *loop)
{
    loop_stop(loop);
}

static int set_up(void **state)
{
    (void)state;
    corelab_init(&lab);
    lab.core.disk = disk_new(1);
    lab.core.port = disk_port_new(lab.core.disk, lab.core.loop);
    disk_port_on_idle(lab.core.port, on_idle, lab.core.loop);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    assert_null(tasks_next(&lab.core, NULL, NULL));
    disk_port_free(lab.core.port);
    disk_free(lab.core.disk);
    corelab_close(&lab);
    return 0;
}

static struct task *begin(uint64_t request)
{
    tasks_admit(&lab.core, request, TASK_FRONT | TASK_LOGIN);
    return task_new(&lab.core, &(struct command){.request = request},
                    &task_stateless);
}

static void change_nothing(void *task)
{
    (void)task;
}

static void change(void *task)
{
    task_commit(task, NULL);
}

static void succeed(void *task)
{
    task_end(task, 0, NULL);
}

static void task_read_is_answered_before_its_worker(void **state)
{
    (void)state;
    task_read(begin(1), DISK_NORMAL, change_nothing, succeed);
    assert_true(tasks_cancel(&lab.core, 1));
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    loop_run(lab.core.loop, "test");
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
}

static void task_write_delays_its_answer_and_a_leave(void **state)
{
    (void)state;
    task_write(begin(1), DISK_NORMAL, change_nothing, succeed);
    task_write(begin(2), DISK_NORMAL, change, succeed);
    tasks_leave(&lab.core, 3);
    for (uint64_t request = 1; request <= 3; request++) {
        corelab_assert_waits(&lab, request);
    }
    loop_run(lab.core.loop, "test");
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    corelab_assert_reply(&lab, 2, 0);
    corelab_assert_reply(&lab, 3, 0);
}

static void task_write_answers_a_stop_with_its_note(void **state)
{
    struct task *t = begin(1);

    (void)state;
    t->note = "it stays paused";
    task_write(t, DISK_NORMAL, change_nothing, succeed);
    assert_true(tasks_cancel(&lab.core, 1));
    loop_run(lab.core.loop, "test");
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    assert_int_equal(lab.replies[1].rows.count, 1);
}

static void tasks_leave_spares_those_of_a_screen(void **state)
{
    struct core_front *screen = core_meet_front(&lab.core, 1);

    (void)state;
    screen->watch = 1;
    task_await(begin(2));
    core_forget_front(screen);
    tasks_leave(&lab.core, 3);
    corelab_assert_reply(&lab, 3, 0);
    corelab_assert_waits(&lab, 2);
    assert_true(tasks_end(&lab.core, (struct task_scope){.need = TASK_LOGIN}));
    corelab_assert_reply(&lab, 2, P2P_ENOTLOGIN);
}

static unsigned clears;

static void count_clear(void *task)
{
    (void)task;
    clears++;
}

static void tasks_close_clears_a_task_that_a_worker_had(void **state)
{
    static const struct task_type type = {.size = sizeof(struct task),
                                          .clear = count_clear};

    (void)state;
    task_read(task_new(&lab.core, &(struct command){.request = 1}, &type),
              DISK_NORMAL, change_nothing, succeed);
    disk_port_free(lab.core.port);
    disk_free(lab.core.disk);
    lab.core.port = NULL;
    lab.core.disk = NULL;
    tasks_close(&lab.core);
    assert_int_equal(clears, 1);
    tasks_open(&lab.core);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(task_read_is_answered_before_its_worker),
        TEST(task_write_delays_its_answer_and_a_leave),
        TEST(task_write_answers_a_stop_with_its_note),
        TEST(tasks_leave_spares_those_of_a_screen),
        TEST(tasks_close_clears_a_task_that_a_worker_had),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
