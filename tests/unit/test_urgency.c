/* SPDX-License-Identifier: MIT */
/* One urgent peer and several others on a simulated uplink, in virtual time. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/urgency.h"

enum {
    BLOCK = 16384,
    PEERS = 9,     /* the first is urgent */
    BLOCK_MS = 10, /* the uplink's time for one block */
    POLL_MS = 100,
    RUN_MS = 120000,
    CAPACITY = RUN_MS / BLOCK_MS, /* blocks */
    NEVER_MS = 2 * RUN_MS,
};

struct uplink {
    bool is_limited;    /* by our limiter; otherwise by the network */
    int urgent_each_ms; /* the urgent peer's downlink needs this for a block */
    int64_t others_from_ms;
    struct urgency_ledger ledger;
    struct urgency_trial trial;
    struct urgency_peer peers[PEERS];
    int64_t ready_ms[PEERS], served_ms[PEERS];
    int blocks[PEERS], total;
};

static bool may_send(struct uplink *u, int peer, int64_t now)
{
    const bool is_other = peer != 0;

    if (now < u->ready_ms[peer] || (is_other && now < u->others_from_ms)) {
        return false;
    }
    if (is_other) {
        u->ready_ms[peer] =
            now + urgency_delay_ms(&u->ledger, &u->peers[peer], now);
    }
    return u->ready_ms[peer] <= now;
}

/* Of those that may send, the uplink serves whom it served longest ago. */
static void send_block(struct uplink *u, int64_t now)
{
    int next = -1;

    for (int peer = 0; peer < PEERS; peer++) {
        if (may_send(u, peer, now) &&
            (next < 0 || u->served_ms[peer] < u->served_ms[next])) {
            next = peer;
        }
    }
    if (next < 0) {
        return;
    }
    urgency_sent(&u->ledger, &u->peers[next], next == 0, BLOCK);
    urgency_acked(&u->ledger, next == 0, BLOCK);
    u->ready_ms[next] = now + (next == 0 ? u->urgent_each_ms : 0);
    u->served_ms[next] = now;
    u->blocks[next]++;
    u->total++;
}

static void run(struct uplink *u)
{
    for (int64_t now = BLOCK_MS; now <= RUN_MS; now += BLOCK_MS) {
        urgency_set_refused(&u->ledger, &u->peers[0],
                            u->is_limited && now >= u->ready_ms[0]);
        send_block(u, now);
        if (now % POLL_MS == 0) {
            urgency_poll(&u->trial, &u->ledger, now);
        }
    }
}

static void assert_others_share(const struct uplink *u, int percent)
{
    for (int peer = 1; peer < PEERS; peer++) {
        assert_in_range(u->blocks[peer], CAPACITY * percent / 100 / (PEERS - 1),
                        CAPACITY);
    }
}

static void delay_under_a_limit(void **state)
{
    struct uplink u = {.is_limited = true};

    (void)state;
    run(&u);
    assert_in_range(100 * u.blocks[0] / CAPACITY, 73, 76);
    assert_int_equal(u.total, CAPACITY);
    assert_others_share(&u, 22);
}

static void poll_on_a_full_link(void **state)
{
    struct uplink u = {0};

    (void)state;
    run(&u);
    assert_in_range(100 * u.blocks[0] / CAPACITY, 65, 76);
    assert_int_equal(u.total, CAPACITY);
    assert_others_share(&u, 22);
}

/* The slowest of these claims urgency and takes nothing after one block. */
static void poll_with_a_slow_receiver(void **state)
{
    static const int each_ms[] = {20, 30, 100, 1000, NEVER_MS};

    (void)state;
    for (size_t i = 0; i < 2 * sizeof each_ms / sizeof *each_ms; i++) {
        struct uplink u = {.is_limited = i % 2 == 1,
                           .urgent_each_ms = each_ms[i / 2]};

        run(&u);
        assert_in_range(100 * u.total / CAPACITY, 96, 100);
        assert_others_share(&u, 45);
    }
}

/* The rate of a slow receiver alone must not pass for the link's. */
static void poll_before_others_come(void **state)
{
    struct uplink u = {.urgent_each_ms = 200, .others_from_ms = RUN_MS / 2};

    (void)state;
    run(&u);
    assert_in_range(100 * u.total / CAPACITY, 50, 100);
}

static void poll_stops_and_hold_ends(void **state)
{
    struct uplink u = {0};

    (void)state;
    run(&u);
    assert_true(u.trial.is_holding);
    for (int peer = 1; peer < PEERS; peer++) {
        assert_int_equal(
            urgency_delay_ms(&u.ledger, &u.peers[peer], RUN_MS + 1000), 0);
    }
}

/* Otherwise a peer that reconnects could push everybody's turns far back. */
static void leave_gives_back_the_turn(void **state)
{
    struct urgency_ledger l = {0};
    struct urgency_peer urgent = {0}, honest = {0};

    (void)state;
    urgency_set_refused(&l, &urgent, true);
    for (int i = 0; i < 1000; i++) {
        struct urgency_peer passing = {0};

        (void)urgency_delay_ms(&l, &passing, 0);
        urgency_leave(&l, &passing);
    }
    assert_int_equal(urgency_delay_ms(&l, &honest, 0), 0);
    urgency_sent(&l, &honest, false, BLOCK);
    assert_int_not_equal(urgency_delay_ms(&l, &honest, 0), 0);
    urgency_leave(&l, &urgent);
    assert_int_equal(urgency_delay_ms(&l, &honest, 0), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(delay_under_a_limit),
        cmocka_unit_test(poll_on_a_full_link),
        cmocka_unit_test(poll_with_a_slow_receiver),
        cmocka_unit_test(poll_before_others_come),
        cmocka_unit_test(poll_stops_and_hold_ends),
        cmocka_unit_test(leave_gives_back_the_turn),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
