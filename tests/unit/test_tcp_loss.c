/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <errno.h>
#include <netinet/tcp.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include <cmocka.h>

#include "net/loss/tcp_loss.h"
#include "util/clock.h"

enum { START_MS = 100000, STEP_MS = 20, LOSS_EVERY_MS = 500, RTT_US = 40000 };

/* A connection with random loss, in a kernel that may lack BBR. */
static bool has_bbr;
static unsigned requests;

int fake_getsockopt(int fd, int level, int name, void *value,
                    socklen_t *size) __asm__("__wrap_getsockopt");
int fake_setsockopt(int fd, int level, int name, const void *value,
                    socklen_t size) __asm__("__wrap_setsockopt");

int fake_getsockopt(int fd, int level, int name, void *value, socklen_t *size)
{
    const struct tcp_info info = {
        .tcpi_rtt = RTT_US,
        .tcpi_total_retrans = (uint32_t)(clock_now_ms() / LOSS_EVERY_MS)};

    (void)fd, (void)level;
    *size = name == TCP_INFO ? sizeof info : sizeof "cubic";
    memcpy(value, name == TCP_INFO ? (const void *)&info : "cubic", *size);
    return 0;
}

int fake_setsockopt(int fd, int level, int name, const void *value,
                    socklen_t size)
{
    (void)fd, (void)level, (void)name, (void)value, (void)size;
    requests++;
    errno = ENOENT;
    return has_bbr ? 0 : -1;
}

static void send_during(struct tcp_loss **t, int64_t from_s, int64_t to_s)
{
    for (int64_t ms = from_s * 1000; ms < to_s * 1000; ms += STEP_MS) {
        clock_freeze((START_MS + ms) * 1000, 0);
        tcp_loss_check(t, -1);
    }
}

static void tcp_loss_check_asks_for_bbr_once_in_ten_seconds(void **unused)
{
    struct tcp_loss *t = NULL;

    (void)unused;
    tcp_loss_enable();
    send_during(&t, 0, 30);
    assert_int_equal(requests, 3);
    assert_true(tcp_loss_is_limit(t));
    has_bbr = true;
    send_during(&t, 30, 60);
    assert_int_equal(requests, 4);
    assert_false(tcp_loss_is_limit(t));
    clock_thaw();
    free(t);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tcp_loss_check_asks_for_bbr_once_in_ten_seconds),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
