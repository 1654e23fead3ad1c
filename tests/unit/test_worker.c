/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <pthread.h>

#include "net/loop.h"
#include "tracker/store/worker.h"

enum { JOBS = 4 };

struct errand {
    struct worker_job job; /* first */
    int worked;
    int done;
};

struct fixture {
    struct loop *loop;
    struct worker *worker;
    struct errand errands[JOBS];
};

/* The thread stops here while a test holds it. */
static pthread_mutex_t gate = PTHREAD_MUTEX_INITIALIZER;

static void work(struct worker_job *job)
{
    pthread_mutex_lock(&gate);
    pthread_mutex_unlock(&gate);
    ((struct errand *)job)->worked++;
}

static void on_done(struct worker_job *job)
{
    ((struct errand *)job)->done++;
}

static int set_up(void **state)
{
    static struct fixture f;
    uint64_t i;

    f = (struct fixture){.loop = loop_new()};
    f.worker = worker_new(f.loop, "test", 1, JOBS - 1);
    for (i = 0; i < JOBS; i++) {
        f.errands[i].job.work = work;
        f.errands[i].job.done = on_done;
        f.errands[i].job.session = 1 + i % 2;
    }
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    worker_free(f->worker);
    loop_free(f->loop);
    return 0;
}

static int submit(struct fixture *f, int n)
{
    return worker_submit(f->worker, &f->errands[n].job);
}

/* All come back, worked on; what does not fit into the queue is refused. */
static void worker_submit_until_full(void **state)
{
    struct fixture *f = *state;
    int taken = 0;
    int i;

    pthread_mutex_lock(&gate);
    while (taken < JOBS && submit(f, taken) == 0) {
        taken++;
    }
    assert_true(taken >= JOBS - 1); /* one may have left the queue */
    pthread_mutex_unlock(&gate);
    worker_wait(f->worker);
    for (i = 0; i < JOBS; i++) {
        assert_int_equal(f->errands[i].worked, i < taken);
        assert_int_equal(f->errands[i].done, i < taken);
        assert_false(f->errands[i].job.is_canceled);
    }
}

/* What a session waits for is not begun when it has ended; others lose nothing.
 */
static void worker_cancel_only_of_the_session(void **state)
{
    struct fixture *f = *state;
    int i;

    pthread_mutex_lock(&gate);
    for (i = 0; i < JOBS - 1; i++) {
        assert_int_equal(submit(f, i), 0);
    }
    worker_cancel(f->worker, 2);
    pthread_mutex_unlock(&gate);
    worker_wait(f->worker);
    for (i = 0; i < JOBS - 1; i++) {
        assert_int_equal(f->errands[i].worked, i != 1);
        assert_int_equal(f->errands[i].done, 1);
        assert_int_equal(f->errands[i].job.is_canceled, i == 1);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(worker_submit_until_full),
        TEST(worker_cancel_only_of_the_session),
    };
    return cmocka_run_group_tests_name("tracker/worker", tests, NULL, NULL);
}
