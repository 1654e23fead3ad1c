/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tests/lib/streamlab.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>

#include <cmocka.h>

#include "net/loop.h"
#include "util/clock.h"

enum {
    PERIOD = 65521, /* a prime, so that no buffer's size hides a shift */
    PATIENCE_MS = 120000,
};

struct loop *streamlab_loop;
static struct timer *stop;
static struct wake *stop_after_poll;
static int64_t deadline_ms;
static uint8_t pattern[2 * PERIOD];

static void on_stop(void *arg)
{
    loop_stop(arg);
}

void streamlab_begin(void)
{
    streamlab_loop = loop_new();
    stop = timer_new(streamlab_loop, on_stop, streamlab_loop);
    stop_after_poll = wake_new(streamlab_loop, on_stop, streamlab_loop);
    deadline_ms = clock_boot_ms() + PATIENCE_MS;
    for (size_t i = 0; i < sizeof pattern; i++) {
        pattern[i] = (uint8_t)((uint32_t)(i % PERIOD) * 2654435761U >> 24);
    }
}

void streamlab_end(void)
{
    timer_free(stop);
    wake_free(stop_after_poll);
    loop_free(streamlab_loop);
}

void streamlab_turn(void)
{
    assert_true(clock_boot_ms() < deadline_ms);
    timer_start(stop, 1);
    loop_run(streamlab_loop, NULL);
}

/* A timer of 0 ms would stop a recent libuv before it polls. */
void streamlab_poll(void)
{
    wake_send(stop_after_poll);
    loop_run(streamlab_loop, NULL);
}

bool streamlab_write(int fd, size_t *done, size_t size)
{
    while (*done < size) {
        ssize_t n = send(fd, pattern + *done % PERIOD,
                         MIN(size - *done, PERIOD), MSG_NOSIGNAL);

        if (n < 0) {
            assert_int_equal(errno, EAGAIN);
            return false;
        }
        *done += (size_t)n;
    }
    return true;
}

bool streamlab_read(int fd, size_t *done, size_t size)
{
    uint8_t data[PERIOD];

    while (*done < size) {
        ssize_t n = recv(fd, data, MIN(size - *done, PERIOD), 0);

        if (n < 0) {
            assert_int_equal(errno, EAGAIN);
            return false;
        }
        assert_true(n > 0);
        assert_int_equal(memcmp(data, pattern + *done % PERIOD, (size_t)n), 0);
        *done += (size_t)n;
    }
    return true;
}

void streamlab_transfer(int from, int to, size_t size)
{
    size_t written = 0, received = 0;

    while (!streamlab_read(to, &received, size)) {
        (void)streamlab_write(from, &written, size);
        streamlab_turn();
    }
}

bool streamlab_has_ended(int fd)
{
    uint8_t byte;
    ssize_t n = recv(fd, &byte, 1, 0);

    assert_true(n == 0 || (n < 0 && errno == EAGAIN));
    return n == 0;
}
