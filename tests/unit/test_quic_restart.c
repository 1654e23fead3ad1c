/* SPDX-License-Identifier: MIT */
/* Whenever a QUIC connection is replaced, each stream arrives once and whole.
 */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "nat/quic_internal.h"
#include "tests/lib/quiclab.h"
#include "tests/lib/streamlab.h"
#include "util/clock.h"

enum { SEEDS = 20, RESTARTS = 20, CONVERSATIONS = 8, UNNAMED_MAX = 16 };

/* A stream begins with the number of its conversation. Then each end writes its
 * bytes, shuts down, reads the other's bytes, and closes. */
struct conversation {
    unsigned number; /* 0: none is running */
    int ends[2];     /* the opener's first; -1 before and after */
    size_t size[2], written[2], received[2];
    bool is_shut[2], has_ended[2];
};

static struct side *const sides[] = {&client, &server};
static struct conversation conversations[CONVERSATIONS];
static int unnamed[UNNAMED_MAX]; /* accepted, but their number has not come */
static size_t unnamed_count;
static unsigned seed;

/* From now on the side wants the controller that it does not use. */
static void ask_for_restart(const struct side *s)
{
    struct quic_controller *c = &s->quic->controller;

    c->wants_bbr = !c->uses_bbr;
    c->bbr_until_ms = c->wants_bbr ? INT64_MAX : 0;
}

static size_t random_size(void)
{
    return rand_r(&seed) % 4 == 0 ? 0 : (size_t)1 << rand_r(&seed) % 17;
}

static void begin(struct conversation *c, const struct side *opener)
{
    static unsigned last_number;

    *c = (struct conversation){.number = ++last_number,
                               .ends = {quic_open_stream(opener->quic), -1}};
    c->size[0] = random_size();
    c->size[1] = random_size();
    assert_int_equal(write(c->ends[0], &c->number, sizeof c->number),
                     sizeof c->number);
}

/* Give the stream to its conversation. False if its number has not come. */
static bool assign(int fd)
{
    unsigned number;
    const ssize_t size = recv(fd, &number, sizeof number, MSG_PEEK);

    assert_int_not_equal(size, 0);
    if (size < (ssize_t)sizeof number) {
        return false;
    }
    assert_int_equal(read(fd, &number, sizeof number), size);
    for (size_t i = 0; i < CONVERSATIONS; i++) {
        struct conversation *c = &conversations[i];

        if (c->number == number && c->ends[1] < 0 && !c->has_ended[1]) {
            c->ends[1] = fd;
            return true;
        }
    }
    fail_msg("stream %u has arrived twice", number);
    return false;
}

static void accept_streams(const struct side *s)
{
    size_t kept = 0;
    int fd;

    while ((fd = quic_accept_stream(s->quic)) >= 0) {
        assert_true(unnamed_count < UNNAMED_MAX);
        unnamed[unnamed_count++] = fd;
    }
    for (size_t i = 0; i < unnamed_count; i++) {
        if (!assign(unnamed[i])) {
            unnamed[kept++] = unnamed[i];
        }
    }
    unnamed_count = kept;
}

/* An end that expects no answer closes without waiting for the other. */
static void converse(struct conversation *c)
{
    for (size_t i = 0; i < 2; i++) {
        if (c->ends[i] < 0) {
            continue;
        }
        if (!c->is_shut[i] &&
            streamlab_write(c->ends[i], &c->written[i], c->size[i])) {
            c->is_shut[i] = shutdown(c->ends[i], SHUT_WR) == 0;
        }
        if (streamlab_read(c->ends[i], &c->received[i], c->size[!i]) &&
            c->is_shut[i] &&
            (c->size[!i] == 0 || streamlab_has_ended(c->ends[i]))) {
            close(c->ends[i]);
            c->ends[i] = -1;
            c->has_ended[i] = true;
        }
    }
    if (c->has_ended[0] && c->has_ended[1]) {
        c->number = 0;
    }
}

/* Returns whether a conversation or a stream is left. */
static bool take_turn(bool may_begin)
{
    bool is_busy = false;

    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(facts_of(sides[i]).state, QUIC_OPEN);
        if (may_begin && rand_r(&seed) % 60 == 0) {
            ask_for_restart(sides[i]);
        }
        accept_streams(sides[i]);
        is_busy |= facts_of(sides[i]).streams > 0;
    }
    for (size_t i = 0; i < CONVERSATIONS; i++) {
        struct conversation *c = &conversations[i];

        if (c->number != 0) {
            converse(c);
        } else if (may_begin && rand_r(&seed) % 10 == 0) {
            begin(c, sides[i % 2]);
        }
        is_busy |= c->number != 0;
    }
    return is_busy;
}

static void pass_millisecond(int64_t ms)
{
    enum { PATIENCE_MS = 300000 };

    assert_true(ms < PATIENCE_MS);
    clock_freeze(clock_now_us() + 1000, 0);
    streamlab_poll();
    (void)line_step(client.line, ms, &server);
    (void)line_step(server.line, ms, &client);
}

/* Restarts come at random moments, while packets get lost and overtake others,
 * and streams open, carry data and end. */
static void streams_survive_restarts(void **state)
{
    static const struct link_model model = {
        1000, {80, 80, 80, 80}, {2, 2, 2, 2}, 100, 20};

    for (unsigned run = 1; run <= SEEDS; run++) {
        int64_t ms = 0;

        seed = run;
        start_on_lines(&model, run);
        while (facts_of(&client).state == QUIC_HANDSHAKE ||
               facts_of(&server).state == QUIC_HANDSHAKE) {
            pass_millisecond(ms++);
        }
        while (facts_of(&server).restarts < RESTARTS) {
            (void)take_turn(true);
            pass_millisecond(ms++);
        }
        while (take_turn(false)) {
            pass_millisecond(ms++);
        }
        assert_int_equal(unnamed_count, 0);
        assert_int_equal(tear_down(state), 0);
        assert_int_equal(set_up(state), 0);
    }
}

/* The server still holds a stream that the client has finished, because its
 * reader is late. The new connection allows a full set of streams beside it. */
static void late_reader_and_the_stream_limit(void **state)
{
    enum { SIZE = 512 << 10 /* more than a socket takes */ };
    int late[2], ends[PATH_STREAMS_MAX];
    size_t written = 0, received = 0;

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    open_stream(&client, &server, late);
    RUN_UNTIL(streamlab_write(late[0], &written, SIZE));
    close(late[0]);
    RUN_UNTIL(facts_of(&client).streams == 0);
    ask_for_restart(&client);
    quic_flush(client.quic);
    RUN_UNTIL(facts_of(&server).restarts == 1);
    assert_int_equal(facts_of(&server).streams, 1);
    for (size_t i = 0; i < PATH_STREAMS_MAX; i++) {
        ends[i] = quic_open_stream(client.quic);
        assert_true(ends[i] >= 0);
    }
    RUN_UNTIL(facts_of(&server).streams == PATH_STREAMS_MAX + 1 ||
              facts_of(&server).state != QUIC_OPEN);
    assert_int_equal(facts_of(&server).state, QUIC_OPEN);
    RUN_UNTIL(streamlab_read(late[1], &received, SIZE));
    close(late[1]);
    for (size_t i = 0; i < PATH_STREAMS_MAX; i++) {
        close(ends[i]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(streams_survive_restarts),
        TEST(late_reader_and_the_stream_limit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
