/* SPDX-License-Identifier: MIT */
/* Each QUIC stream arrives once and whole, and ends, also across restarts. */
#include "config.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "nat/quic_internal.h"
#include "tests/lib/quiclab.h"
#include "tests/lib/streamlab.h"
#include "util/clock.h"

enum { SEEDS = 20, RESTARTS = 20, MIN_TALK_MS = 1000 };
enum { CONVERSATIONS = 8, UNNAMED_MAX = 16 };

/* A stream begins with the number of its conversation. Then each end writes its
 * bytes, shuts down, reads the other's bytes, and closes. */
struct conversation {
    unsigned number; /* 0: none is running */
    int ends[2];     /* the opener's first; -1 before and after */
    size_t size[2], written[2], received[2];
    bool is_shut[2], has_ended[2];
    bool is_impatient[2]; /* it closes after writing, and reads nothing */
};

static struct side *const sides[] = {&client, &server};
static struct conversation conversations[CONVERSATIONS];
static int unnamed[UNNAMED_MAX]; /* accepted, but their number has not come */
static size_t unnamed_count;
static unsigned seed;
static int64_t now_ms; /* since the connection began */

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
    for (size_t i = 0; i < 2; i++) {
        c->size[i] = random_size();
        c->is_impatient[i] = rand_r(&seed) % 4 == 0;
    }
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

/* Only a writer whose reader has closed may fail. */
static bool has_written(struct conversation *c, size_t i)
{
    if (c->has_ended[!i] && send(c->ends[i], "", 0, MSG_NOSIGNAL) < 0) {
        return true;
    }
    return streamlab_write(c->ends[i], &c->written[i], c->size[i]);
}

static bool has_read(struct conversation *c, size_t i)
{
    if (c->is_impatient[i]) {
        return true;
    }
    return streamlab_read(c->ends[i], &c->received[i], c->size[!i]) &&
           streamlab_has_ended(c->ends[i]);
}

static void converse(struct conversation *c)
{
    for (size_t i = 0; i < 2; i++) {
        if (c->ends[i] < 0) {
            continue;
        }
        if (!c->is_shut[i] && has_written(c, i)) {
            c->is_shut[i] = true;
            if (!c->is_impatient[i]) {
                assert_int_equal(shutdown(c->ends[i], SHUT_WR), 0);
            }
        }
        if (has_read(c, i) && c->is_shut[i]) {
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
static bool take_turn(bool may_begin, bool may_restart)
{
    bool is_busy = false;

    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(facts_of(sides[i]).state, QUIC_OPEN);
        if (may_restart && rand_r(&seed) % 60 == 0) {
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

static void pass_millisecond(void)
{
    enum { PATIENCE_MS = 300000 };

    assert_true(++now_ms < PATIENCE_MS);
    clock_freeze(clock_now_us() + 1000, 0);
    streamlab_poll();
    (void)line_step(client.line, now_ms, &server);
    (void)line_step(server.line, now_ms, &client);
}

static void pass_until(int64_t end_ms)
{
    while (now_ms < end_ms) {
        pass_millisecond();
    }
}

static void connect_anew(void **state, const struct link_model *model)
{
    memset(conversations, 0, sizeof conversations);
    unnamed_count = 0;
    assert_int_equal(tear_down(state), 0);
    assert_int_equal(set_up(state), 0);
    now_ms = 0;
    start_on_lines(model, seed);
    while (facts_of(&client).state == QUIC_HANDSHAKE ||
           facts_of(&server).state == QUIC_HANDSHAKE) {
        pass_millisecond();
    }
}

/* Packets get lost and overtake others while streams open, talk and end. */
static void talk_on_a_bad_link(void **state, unsigned restarts)
{
    static const struct link_model model = {
        1000, {80, 80, 80, 80}, {2, 2, 2, 2}, 100, 20};

    for (unsigned run = 1; run <= SEEDS; run++) {
        seed = run;
        connect_anew(state, &model);
        while (now_ms < MIN_TALK_MS || facts_of(&server).restarts < restarts) {
            (void)take_turn(true, restarts > 0);
            pass_millisecond();
        }
        while (take_turn(false, false)) {
            pass_millisecond();
        }
        assert_int_equal(unnamed_count, 0);
    }
}

static void streams_end_on_a_bad_link(void **state)
{
    talk_on_a_bad_link(state, 0);
}

static void streams_survive_restarts(void **state)
{
    talk_on_a_bad_link(state, RESTARTS);
}

/* The reader closes shortly before or after a restart begins. */
static void writer_learns_that_the_reader_is_gone(void **state)
{
    enum { RESTART_MS = 200 };
    static const struct link_model model = {
        1000, {8, 8, 8, 8}, {10, 10, 10, 10}, 0, 0};

    for (int close_ms = RESTART_MS - 20; close_ms < RESTART_MS + 60;
         close_ms += 5) {
        int writer;

        connect_anew(state, &model);
        writer = quic_open_stream(client.quic);
        while (send(writer, "x", 1, MSG_NOSIGNAL) == 1 || errno == EAGAIN) {
            if (now_ms == RESTART_MS) {
                ask_for_restart(&client);
            }
            if (now_ms == close_ms) {
                assert_int_equal(close(quic_accept_stream(server.quic)), 0);
            }
            pass_millisecond();
        }
        assert_int_equal(errno, EPIPE);
        close(writer);
    }
}

/* Retransmissions back off, so the data may come more than a minute late. */
static void closed_stream_outlasts_an_outage(void **state)
{
    enum { SIZE = 8000 };

    for (int outage_ms = 30000; outage_ms < PATH_IDLE_MS; outage_ms += 5000) {
        struct link_model model = {1000, {8, 8, 8, 8}, {5, 5, 5, 5}, 0, 0};
        size_t written = 0, received = 0;
        int writer, reader;

        connect_anew(state, &model);
        writer = quic_open_stream(client.quic);
        pass_until(1000);
        reader = quic_accept_stream(server.quic);
        model.loss_per_mille = 1000;
        assert_true(streamlab_write(writer, &written, SIZE));
        close(writer);
        pass_until(now_ms + outage_ms);
        model.loss_per_mille = 0;
        while (!streamlab_read(reader, &received, SIZE)) {
            pass_millisecond();
        }
        close(reader);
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
        TEST(streams_end_on_a_bad_link),
        TEST(streams_survive_restarts),
        TEST(writer_learns_that_the_reader_is_gone),
        TEST(closed_stream_outlasts_an_outage),
        TEST(late_reader_and_the_stream_limit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
