/* SPDX-License-Identifier: MIT */
/* When the descriptor of a TLS stream is readable, while records arrive in
 * parts. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <openssl/ssl.h>

#include "lib/grouptls.h"
#include "lib/tcppair.h"
#include "net/stream.h"

enum { RECORD = 16384, PACKET = 1400, GUARD_MS = 60000 };

/* The writer's records go to `tap`, and a test passes them on through `wire`.
 */
struct fixture {
    struct grouptls *group;
    struct stream reader, writer;
    int tap, wire;
    uint8_t bytes[2 * RECORD];
};

static void shake_hands(struct fixture *f)
{
    enum stream_result reader, writer;

    do {
        writer = stream_handshake(&f->writer);
        reader = stream_handshake(&f->reader);
        assert_in_range(writer, STREAM_OK, STREAM_WANT_WRITE);
        assert_in_range(reader, STREAM_OK, STREAM_WANT_WRITE);
    } while (reader != STREAM_OK || writer != STREAM_OK);
}

static int set_up(void **state)
{
    static struct fixture f;
    int tcp[2], tap[2];

    f = (struct fixture){.group = grouptls_new()};
    tcppair_make(tcp);
    stream_open(&f.reader, tcp[0], f.group->listen, true, NULL);
    stream_open(&f.writer, tcp[1], f.group->bert, false, GROUPTLS_SNI);
    shake_hands(&f);
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, tap), 0);
    f.wire = dup(tcp[1]);
    f.tap = tap[0];
    assert_int_equal(dup2(tap[1], tcp[1]), tcp[1]);
    close(tap[1]);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    stream_close(&f->reader);
    stream_close(&f->writer);
    close(f->tap);
    close(f->wire);
    grouptls_free(f->group);
    return 0;
}

/* Returns the size of the record, which waits in the tap. */
static size_t write_record(struct fixture *f, size_t size)
{
    size_t done;
    int waiting;

    assert_int_equal(stream_write(&f->writer, f->bytes, size, &done),
                     STREAM_OK);
    assert_int_equal(ioctl(f->tap, FIONREAD, &waiting), 0);
    return (size_t)waiting;
}

/* Returns when the bytes are in the reader's socket. */
static void pass_on(struct fixture *f, size_t size)
{
    int before, now;

    assert_int_equal(ioctl(f->reader.fd, FIONREAD, &before), 0);
    assert_int_equal(read(f->tap, f->bytes, size), size);
    assert_int_equal(write(f->wire, f->bytes, size), size);
    do {
        assert_int_equal(ioctl(f->reader.fd, FIONREAD, &now), 0);
    } while ((size_t)(now - before) < size);
}

static bool wakes(const struct fixture *f, int timeout_ms)
{
    struct pollfd p = {.fd = f->reader.fd, .events = POLLIN};

    return poll(&p, 1, timeout_ms) == 1;
}

static enum stream_result read_once(struct fixture *f)
{
    size_t done;

    return stream_read(&f->reader, f->bytes, RECORD, &done);
}

/* The reader gets the first packet. Returns the bytes that are missing. */
static size_t begin_record(struct fixture *f)
{
    const size_t size = write_record(f, RECORD);

    pass_on(f, PACKET);
    assert_true(wakes(f, 0));
    assert_int_equal(read_once(f), STREAM_WANT_READ);
    return size - PACKET;
}

static void stream_read_sleeps_until_a_record_is_whole(void **state)
{
    struct fixture *f = *state;

    pass_on(f, begin_record(f) - 1);
    assert_false(wakes(f, 0));
    pass_on(f, 1);
    assert_true(wakes(f, 0));
    assert_int_equal(read_once(f), STREAM_OK);
}

/* The reader stops after the long record, without a read that fails. */
static void stream_read_wakes_for_a_short_record_after_a_long_one(void **state)
{
    struct fixture *f = *state;

    pass_on(f, begin_record(f));
    assert_int_equal(read_once(f), STREAM_OK);
    pass_on(f, write_record(f, 1));
    assert_true(wakes(f, 0));
    assert_int_equal(read_once(f), STREAM_OK);
}

/* A tracker reads ahead, so OpenSSL asks for a whole buffer each time. */
static void stream_read_wakes_for_a_short_record_with_read_ahead(void **state)
{
    struct fixture *f = *state;

    SSL_set_read_ahead(f->reader.ssl, 1);
    assert_int_equal(read_once(f), STREAM_WANT_READ);
    pass_on(f, write_record(f, 1));
    assert_true(wakes(f, 0));
}

static void stream_read_wakes_for_an_end_within_a_record(void **state)
{
    struct fixture *f = *state;

    (void)begin_record(f);
    assert_int_equal(shutdown(f->wire, SHUT_WR), 0);
    assert_true(wakes(f, GUARD_MS));
    assert_int_equal(read_once(f), STREAM_END);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(stream_read_sleeps_until_a_record_is_whole),
        TEST(stream_read_wakes_for_a_short_record_after_a_long_one),
        TEST(stream_read_wakes_for_a_short_record_with_read_ahead),
        TEST(stream_read_wakes_for_an_end_within_a_record),
    };

    return cmocka_run_group_tests_name("net/stream", tests, NULL, NULL);
}
