/* SPDX-License-Identifier: MIT */
/* The streams, speed, packet sizes and timeouts of a QUIC connection. */
#include "config.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "nat/quic.h"
#include "tests/lib/quiclab.h"
#include "tests/lib/streamlab.h"
#include "util/clock.h"
#include "util/err.h"

enum { MIB = 1 << 20 };

/* Stop the clock, move it on, and let the two talk. True if they did. */
static bool step(int64_t ms)
{
    unsigned first = client.packets + server.packets, before;

    clock_freeze(clock_now_us() + ms * 1000, 0);
    do {
        before = client.packets + server.packets;
        on_wire(&server);
        on_wire(&client);
    } while (client.packets + server.packets != before);
    return before != first;
}

/* After a packet the step is short, so that its delayed answer is in time. */
static void pass_ms(int64_t ms, int64_t step_ms)
{
    enum { ACK_DELAY_MS = 25 };
    int64_t next_ms = MIN(step_ms, ACK_DELAY_MS);

    while (ms > 0) {
        ms -= next_ms;
        next_ms = step(next_ms) ? MIN(step_ms, ACK_DELAY_MS) : step_ms;
    }
}

static void receive_with_other_secrets(void **state)
{
    (void)state;
    start_side(&server, 7, QUIC_KEY_PACKETS);
    start_side(&client, 8, QUIC_KEY_PACKETS);
    RUN_UNTIL(facts_of(&server).state == QUIC_CLOSED);
    assert_int_equal(server.packets, 0);
    pass_ms(11000, 1000);
    assert_int_equal(facts_of(&client).state, QUIC_SILENT);
    assert_int_equal(quic_open_stream(client.quic), P2P_ECLOSED);
}

static void streams_with_loss(void **state)
{
    size_t written[2] = {0}, received[2] = {0};
    int ends[2];

    (void)state;
    client.lose_every = server.lose_every = 2;
    connect_both(QUIC_KEY_PACKETS);
    client.lose_every = 11;
    server.lose_every = 13;
    open_stream(&server, &client, ends);
    while (received[0] + received[1] < 2 * MIB) {
        for (size_t i = 0; i < 2; i++) {
            (void)streamlab_write(ends[i], &written[i], MIB);
            (void)streamlab_read(ends[i], &received[i], MIB);
        }
        streamlab_turn();
    }
    close_stream(ends);
}

/* The shortest that the sender has reported during measure_link(). */
static int64_t least_round_trip_us;

static void note_round_trip(void)
{
    const int64_t us = facts_of(&client).round_trip_us;

    if (us > 0) {
        least_round_trip_us = MIN(least_round_trip_us, us);
    }
}

static unsigned line_seed;

/* The percentage of the link's capacity that one stream gets. A paced writer
 * adds a block only while the link's queue is short. */
static int64_t measure_link(const struct link_model *model, bool is_paced)
{
    enum { WARM_UP_MS = 1000, MIN_RUN_MS = 9000, WRITE_MS = 4, BLOCK = 16384 };
    size_t written = 0, received = 0, skipped = 0;
    int64_t capacity = 0;
    int from = -1, to = -1;

    start_on_lines(model, line_seed);
    least_round_trip_us = INT64_MAX;
    for (int ms = 0; ms < MAX(MIN_RUN_MS, PHASES * model->phase_ms); ms++) {
        if (ms == WARM_UP_MS) {
            capacity = 0;
            skipped = received;
        }
        clock_freeze(clock_now_us() + 1000, 0);
        capacity += line_step(client.line, ms, &server);
        (void)line_step(server.line, ms, &client);
        note_round_trip();
        if (from < 0) {
            from = quic_open_stream(client.quic);
        } else if (to < 0) {
            to = quic_accept_stream(server.quic);
        } else if (ms % MAX(WRITE_MS, client.sleep_ms + 1) == 0) {
            if (!is_paced || client.line->queued < BLOCK) {
                (void)streamlab_write(from, &written,
                                      is_paced ? written + BLOCK : SIZE_MAX);
            }
            (void)streamlab_read(to, &received, SIZE_MAX);
            streamlab_poll();
        }
    }
    close(from);
    close(to);
    return 100 * (int64_t)(received - skipped) / MAX(capacity, 1);
}

/* Data that waited behind a loss in the warm-up can add a few percent. */
#define assert_link_is_full(model, is_paced) \
    assert_in_range(measure_link(model, is_paced), 90, 110)

static const struct link_model latency_step = {
    2250, {8, 8, 8, 8}, {10, 70, 70, 70}, 0, 0};
static const struct link_model mobile = {
    900, {8, 2, 12, 4}, {25, 25, 25, 25}, 0, 0};

static void speed_when_latency_rises(void **state)
{
    (void)state;
    assert_link_is_full(&latency_step, false);
    assert_false(facts_of(&client).uses_bbr);
}

static void paced_speed_when_latency_rises(void **state)
{
    (void)state;
    assert_link_is_full(&latency_step, true);
}

static void speed_when_the_rate_varies(void **state)
{
    (void)state;
    assert_link_is_full(&mobile, false);
    assert_false(facts_of(&client).uses_bbr);
    assert_in_range(client.largest_batch, 2 * client.mtu, 4 * client.mtu);
}

static void paced_speed_when_the_rate_varies(void **state)
{
    (void)state;
    assert_link_is_full(&mobile, true);
}

/* HyStart takes the rising latency for a queue, before any packet is lost. */
static void speed_after_an_early_end_of_slow_start(void **state)
{
    static const struct link_model model = {
        4000, {3, 20, 20, 20}, {2, 100, 100, 100}, 0, 0};

    (void)state;
    assert_in_range(measure_link(&model, false), 55, 100);
}

static void speed_on_a_busy_computer(void **state)
{
    static const struct link_model model = {
        1000, {16, 16, 16, 16}, {10, 10, 10, 10}, 0, 0};

    (void)state;
    client.sleep_ms = 40;
    assert_link_is_full(&model, false);
    assert_in_range(client.largest_batch, client.mtu, 8 * client.mtu);
}

static void speed_with_reordering(void **state)
{
    static const struct link_model model = {
        1000, {8, 8, 8, 8}, {20, 20, 20, 20}, 0, 5};

    (void)state;
    assert_link_is_full(&model, false);
}

/* The sender takes overtaken packets for lost, and sends their data twice.
 * ngtcp2 from 1.15 on closes a connection that gets too many duplicates. */
static void fast_link_survives_reordering(void **state)
{
    static const struct link_model model = {
        2250, {200, 200, 200, 200}, {10, 10, 10, 10}, 0, 10};

    (void)state;
    assert_in_range(measure_link(&model, false), 10, 110);
    assert_false(facts_of(&client).uses_bbr);
    assert_int_equal(facts_of(&client).state, QUIC_OPEN);
    assert_int_equal(facts_of(&server).state, QUIC_OPEN);
}

/* With this seed, the first packets overtake others in one direction only. */
static void one_way_reordering_is_no_random_loss(void **state)
{
    line_seed = 2;
    fast_link_survives_reordering(state);
    line_seed = 0;
}

/* By the Mathis formula CUBIC gets 5 Mbit/s here. */
static void speed_with_random_loss(void **state)
{
    static const struct link_model model = {
        5000, {20, 20, 20, 20}, {20, 20, 20, 20}, 5, 0};

    (void)state;
    assert_in_range(measure_link(&model, false), 60, 100);
    assert_true(facts_of(&client).uses_bbr);
    assert_false(facts_of(&server).uses_bbr);
}

/* BBR alone would keep the window of the short round trip for ten seconds. */
static void speed_with_loss_when_latency_rises(void **state)
{
    static const struct link_model model = {
        5000, {20, 20, 20, 20}, {10, 10, 70, 70}, 5, 0};

    (void)state;
    assert_in_range(measure_link(&model, false), 60, 100);
    assert_true(facts_of(&client).restarts > 1);
}

/* The round trip is three times a new connection's guess. Taken for a
 * measurement, the guess would make the loss detector see a full queue for ten
 * seconds, and the engine's pacer for good. */
static void long_lossy_path_is_no_queue(void **state)
{
    static const struct link_model model = {
        2500, {20, 20, 20, 20}, {150, 150, 150, 150}, 10, 0};

    (void)state;
    (void)measure_link(&model, false);
    assert_true(facts_of(&client).uses_bbr);
    assert_in_range(least_round_trip_us, 280000, 320000);
}

/* Short batches would cost a fast link too many system calls. */
static void batches_grow_with_the_rate(void **state)
{
    static const struct link_model model = {
        2250, {2, 2, 2, 80}, {2, 2, 2, 2}, 0, 0};

    (void)state;
    (void)measure_link(&model, false);
    assert_true(client.largest_batch >= 6 * client.mtu);
}

static void progress_counts_acknowledged_bytes(void **state)
{
    struct stream_progress progress;
    struct stat st;
    int ends[2];

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    open_stream(&client, &server, ends);
    server.mtu = 0; /* the ACKs are lost */
    streamlab_transfer(ends[0], ends[1], 100);
    assert_false(quic_next_progress(client.quic, &progress));
    server.mtu = client.mtu;
    streamlab_transfer(ends[0], ends[1], MIB);
    RUN_UNTIL(quic_next_progress(client.quic, &progress) &&
              progress.acked == 100 + MIB);
    assert_int_equal(fstat(ends[0], &st), 0);
    assert_int_equal(progress.inode, st.st_ino);
    assert_false(quic_next_progress(client.quic, &progress));
    close_stream(ends);
}

static void streams_half_closed(void **state)
{
    int ends[2];

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    open_stream(&client, &server, ends);
    streamlab_transfer(ends[0], ends[1], 10);
    assert_int_equal(shutdown(ends[0], SHUT_WR), 0);
    RUN_UNTIL(streamlab_has_ended(ends[1]));
    streamlab_transfer(ends[1], ends[0], MIB);
    assert_false(streamlab_has_ended(ends[0]));
    assert_int_equal(shutdown(ends[1], SHUT_WR), 0);
    RUN_UNTIL(streamlab_has_ended(ends[0]));
    close_stream(ends);
}

static void streams_closed_with_data_on_its_way(void **state)
{
    size_t written = 0, received = 0;
    int ends[2];

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    open_stream(&client, &server, ends);
    RUN_UNTIL(streamlab_write(ends[0], &written, MIB));
    close(ends[0]);
    RUN_UNTIL(facts_of(&client).streams == 0);
    RUN_UNTIL(send(ends[1], "x", 1, MSG_NOSIGNAL) < 0 && errno == EPIPE);
    quic_free(client.quic);
    client.quic = NULL;
    RUN_UNTIL(facts_of(&server).state == QUIC_DRAINING);
    RUN_UNTIL(streamlab_read(ends[1], &received, MIB));
    RUN_UNTIL(streamlab_has_ended(ends[1]));
    RUN_UNTIL(facts_of(&server).state == QUIC_CLOSED);
    close(ends[1]);
}

static void streams_reader_who_stops(void **state)
{
    const size_t size = 2 * QUIC_STREAM_WINDOW_MAX;
    size_t written = 0, received = 0, before;
    int slow[2], other[2];

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    open_stream(&client, &server, slow);
    open_stream(&client, &server, other);
    do { /* streams take turns, so the other one shows that `slow` stands */
        before = written;
        assert_false(streamlab_write(slow[0], &written, size));
        streamlab_transfer(other[0], other[1], MIB / 2);
    } while (written > before);
    assert_true(written < QUIC_STREAM_WINDOW_MAX);
    while (!streamlab_read(slow[1], &received, size)) {
        (void)streamlab_write(slow[0], &written, size);
        streamlab_turn();
    }
    close(other[0]);
    close(other[1]);
    close_stream(slow);
}

static void open_stream_at_the_limit(void **state)
{
    int ends[PATH_STREAMS_MAX][2];
    int fd;

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    for (size_t i = 0; i < PATH_STREAMS_MAX; i++) {
        open_stream(&client, &server, ends[i]);
    }
    assert_int_equal(quic_open_stream(client.quic), P2P_EFULL);
    for (size_t i = 0; i < PATH_STREAMS_MAX; i++) {
        close(ends[i][0]);
        close(ends[i][1]);
    }
    RUN_UNTIL((fd = quic_open_stream(client.quic)) >= 0);
    close(fd);
}

static void keys_are_updated(void **state)
{
    int ends[2];

    (void)state;
    connect_both(100);
    client.lose_every = 17;
    open_stream(&client, &server, ends);
    while (facts_of(&client).key_updates < 3 ||
           facts_of(&server).key_updates < 3) {
        streamlab_transfer(ends[0], ends[1], MIB / 8);
    }
    streamlab_transfer(ends[1], ends[0], MIB / 8);
    close_stream(ends);
}

/* With a stopped clock, which may not run for as long as a stall takes. */
static void transfer_in_steps(const int ends[2], size_t size)
{
    enum { STEP_MS = 5 };
    size_t written = 0, received = 0;

    for (int ms = 0; !streamlab_read(ends[1], &received, size); ms += STEP_MS) {
        assert_true(ms < PATH_STALL_MS);
        (void)streamlab_write(ends[0], &written, size);
        streamlab_poll();
        (void)step(STEP_MS);
    }
}

static void packet_size_is_found(void **state)
{
    (void)state;
    client.mtu = 1420;
    connect_both(QUIC_KEY_PACKETS);
    for (int i = 0; i < 100; i++) {
        pass_ms(100, 100);
        assert_false(facts_of(&client).is_stalled);
    }
    assert_int_equal(client.largest, 1412);
    assert_int_equal(server.largest, 1472);
}

/* Small packets still pass, so the path is not silent. */
static void packet_size_follows_the_path(void **state)
{
    int ends[2];

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    open_stream(&client, &server, ends);
    pass_ms(5000, 100);
    assert_int_equal(client.largest, 1472);
    client.mtu = 1232;
    transfer_in_steps(ends, 20000);
    client.mtu = 1472;
    pass_ms(QUIC_SMALL_PACKETS_MS, 1000);
    client.largest = 0;
    transfer_in_steps(ends, 20000);
    assert_int_equal(client.largest, 1472);
    close(ends[0]);
    close(ends[1]);
}

static void idle_costs_little(void **state)
{
    enum { MINUTES = 10 };

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    pass_ms(20000, 100);
    client.bytes = server.bytes = 0;
    pass_ms(MINUTES * 60000, 200);
    assert_int_equal(facts_of(&client).state, QUIC_OPEN);
    assert_true(facts_of(&client).silence_ms <= PATH_KEEP_ALIVE_MS + 1000);
    assert_in_range((client.bytes + server.bytes) * 24 * 60 / MINUTES, 1,
                    2000000);
}

static void stall_recovery_and_silence(void **state)
{
    int ends[2];

    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    open_stream(&client, &server, ends);
    pass_ms(2000, 100);
    client.mtu = 0;
    assert_int_equal(write(ends[0], "x", 1), 1);
    while (facts_of(&client).unacked_ms == 0) {
        streamlab_turn();
        pass_ms(1, 1);
    }
    pass_ms(PATH_STALL_MS - 200, 100);
    assert_false(facts_of(&client).is_stalled);
    pass_ms(300, 100);
    assert_true(facts_of(&client).is_stalled);
    client.mtu = 1472;
    pass_ms(2000, 100);
    assert_false(facts_of(&client).is_stalled);
    assert_int_equal(read(ends[1], (char[1]){0}, 1), 1);

    server.mtu = 0;
    pass_ms(PATH_KEEP_ALIVE_MS + PATH_STALL_MS + 2000, 100);
    assert_true(facts_of(&client).is_stalled);
    pass_ms(PATH_IDLE_MS, 1000);
    assert_int_equal(facts_of(&client).state, QUIC_SILENT);
    assert_true(streamlab_has_ended(ends[0]));
    close(ends[0]);
    close(ends[1]);
}

static void stall_after_the_first_silence(void **state)
{
    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    pass_ms(5000, 100);
    client.mtu = server.mtu = 0;
    pass_ms(PATH_KEEP_ALIVE_MS + PATH_STALL_MS + 2000, 100);
    assert_true(facts_of(&server).is_forgotten);
}

static void stall_after_a_later_silence(void **state)
{
    (void)state;
    connect_both(QUIC_KEY_PACKETS);
    pass_ms(PATH_KEEP_ALIVE_MS + 5000, 100);
    client.mtu = server.mtu = 0;
    pass_ms(PATH_KEEP_ALIVE_MS + PATH_STALL_MS + 2000, 100);
    assert_true(facts_of(&server).is_stalled);
    assert_false(facts_of(&server).is_forgotten);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(receive_with_other_secrets),
        TEST(streams_with_loss),
        TEST(speed_when_latency_rises),
        TEST(paced_speed_when_latency_rises),
        TEST(speed_when_the_rate_varies),
        TEST(paced_speed_when_the_rate_varies),
        TEST(speed_after_an_early_end_of_slow_start),
        TEST(speed_on_a_busy_computer),
        TEST(speed_with_reordering),
        TEST(fast_link_survives_reordering),
        TEST(one_way_reordering_is_no_random_loss),
        TEST(speed_with_random_loss),
        TEST(speed_with_loss_when_latency_rises),
        TEST(long_lossy_path_is_no_queue),
        TEST(batches_grow_with_the_rate),
        TEST(progress_counts_acknowledged_bytes),
        TEST(streams_half_closed),
        TEST(streams_closed_with_data_on_its_way),
        TEST(streams_reader_who_stops),
        TEST(open_stream_at_the_limit),
        TEST(keys_are_updated),
        TEST(packet_size_is_found),
        TEST(packet_size_follows_the_path),
        TEST(idle_costs_little),
        TEST(stall_recovery_and_silence),
        TEST(stall_after_the_first_silence),
        TEST(stall_after_a_later_silence),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
