/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "net/interfaces.h"
#include "net/loop.h"
#include "net/netwatch.h"
#include "util/clock.h"

enum { LIMIT_MS = 120000 };

static void on_change(void *arg)
{
    loop_stop(arg);
}

static void on_limit(void *arg)
{
    (void)arg;
    fail_msg("no change was told");
}

/* In a network of its own; `command` changes it. */
static void change(const char *command)
{
    assert_int_equal(system(command), 0); // NOLINT(cert-env33-c)
}

static void netwatch_tells_of_a_change(void **state)
{
    struct loop *l = loop_new();
    struct netwatch *w = netwatch_new(l, on_change, l);
    struct timer *limit = timer_new(l, on_limit, NULL);
    struct sockaddr_in own = {.sin_family = AF_INET};
    int fd = socket(AF_INET, SOCK_STREAM, 0);

    (void)state;
    assert_non_null(w);
    timer_start(limit, LIMIT_MS);
    change("ip link add a0 type veth peer name b0 && ip link set b0 up && "
           "ip link set a0 up && ip addr add 192.0.2.7/24 dev a0");
    loop_run(l, "test");
    inet_pton(AF_INET, "192.0.2.7", &own.sin_addr);
    assert_int_equal(bind(fd, (struct sockaddr *)&own, sizeof own), 0);
    assert_true(interfaces_have(fd));
    change("ip addr del 192.0.2.7/24 dev a0 && "
           "ip addr add 192.0.2.7/24 dev a0"); /* as in a sleep */
    loop_run(l, "test");
    change("ip addr del 192.0.2.7/24 dev a0");
    loop_run(l, "test");
    assert_false(interfaces_have(fd));
    close(fd);
    timer_free(limit);
    netwatch_free(w);
    loop_free(l);
}

static int resume_fd;
static int64_t resume_ms = INT64_MAX;

int __real_timerfd_create(int clock, int flags);
int __wrap_timerfd_create(int clock, int flags);
int64_t __wrap_clock_boot_ms(void);

int __wrap_timerfd_create(int clock, int flags)
{
    return resume_fd = __real_timerfd_create(clock, flags);
}

int64_t __wrap_clock_boot_ms(void)
{
    return clock_now_ms() + (clock_now_ms() >= resume_ms ? 3600000 : 0);
}

/* As the kernel does: the boot clock jumps, and the timerfd gets readable. */
static void netwatch_tells_an_idle_loop_of_a_resume(void **state)
{
    const struct itimerspec soon = {.it_value.tv_nsec = 200000000};
    struct loop *l = loop_new();
    struct netwatch *w = netwatch_new(l, on_change, l);
    struct timer *limit = timer_new(l, on_limit, NULL);

    (void)state;
    timer_start(limit, LIMIT_MS);
    resume_ms = clock_now_ms() + 100;
    assert_int_equal(timerfd_settime(resume_fd, 0, &soon, NULL), 0);
    loop_run(l, "test");
    assert_int_equal(loop_wakings(l), 1);
    resume_ms = INT64_MAX;
    timer_free(limit);
    netwatch_free(w);
    loop_free(l);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(netwatch_tells_an_idle_loop_of_a_resume),
        cmocka_unit_test(netwatch_tells_of_a_change),
    };

    if (unshare(CLONE_NEWNET) != 0 ||
        system("ip link set lo up") != 0) { // NOLINT(cert-env33-c)
        puts("a network of its own needs root and \"ip\"");
        return 77;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
