/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "engine/peers/server/ferry.h"
#include "engine/peers/trunk/trunk.h"
#include "lib/swarmlab.h"
#include "lib/tcppair.h"
#include "net/conn.h"
#include "net/timeout.h"
#include "util/err.h"
#include "util/mem.h"

enum { LIMIT_MS = 20000, RUN = 65536, RUNS = 100, CALLER = 0, CALLED = 1 };

struct end {
    struct pair *pair;
    struct conn *conn;
    size_t got;
    size_t all_then; /* of all channels, when it last got something */
    uint8_t last;
    int code;
};

struct pair {
    struct lab *lab;
    struct conn *carriers[2];
    struct trunk *trunks[2];
    struct end ends[2][TRUNK_CHANNELS + 1];
    size_t count[2], opened, closed, ended, changes, released, all;
};

static const uint8_t zeros[RUN];

static void on_readable(void *arg)
{
    struct end *e = arg;
    uint8_t bytes[5000];
    ssize_t n;

    while ((n = conn_read(e->conn, bytes, sizeof bytes)) > 0) {
        e->got += (size_t)n;
        e->last = bytes[n - 1];
        e->pair->all += (size_t)n;
        e->all_then = e->pair->all;
    }
}

static void on_close(void *arg, int code, const char *why)
{
    struct end *e = arg;

    (void)why;
    e->code = code;
    e->pair->ended++;
}

static struct conn *add_end(struct pair *p, int side, struct conn *c)
{
    static const struct conn_ops ops = {.on_readable = on_readable,
                                        .on_close = on_close};
    struct end *e = &p->ends[side][p->count[side]++];

    *e = (struct end){.pair = p, .conn = c};
    conn_set_ops(c, &ops, e);
    return c;
}

static void on_channel(void *arg, struct conn *c,
                       const uint8_t greeting[TRUNK_GREETING])
{
    assert_memory_equal(greeting, zeros, TRUNK_GREETING);
    (void)add_end(arg, CALLED, c);
}

static void on_change(void *arg)
{
    ((struct pair *)arg)->changes++;
}

static void on_closed(void *arg)
{
    ((struct pair *)arg)->closed++;
}

static void count_up(void *counter)
{
    (*(size_t *)counter)++;
}

struct goal {
    const size_t *counter;
    size_t value;
};

static bool is_reached(void *arg)
{
    const struct goal *g = arg;

    return *g->counter >= g->value;
}

static void await(struct pair *p, const size_t *counter, size_t value)
{
    assert_true(
        lab_run(p->lab, is_reached, &(struct goal){counter, value}, LIMIT_MS));
    assert_int_equal(*counter, value);
}

static void open_channel(struct pair *p)
{
    conn_write(add_end(p, CALLER, trunk_open(p->trunks[CALLER])), zeros,
               TRUNK_GREETING);
}

static struct pair *pair_new(size_t channels)
{
    static const struct conn_ops opening = {.on_open = count_up};
    static const struct trunk_ops ops = {on_channel, on_change, on_closed};
    struct pair *p = mem_calloc(1, sizeof *p);
    int fds[2];

    p->lab = lab_new();
    tcppair_make(fds);
    for (int i = 0; i < 2; i++) {
        p->carriers[i] = conn_new(&(struct conn_setup){.loop = p->lab->loop,
                                                       .fd = fds[i],
                                                       .ops = &opening,
                                                       .arg = &p->opened});
    }
    await(p, &p->opened, 2);
    conn_set_way(p->carriers[CALLER], &(struct way){WAY_RELAY, "carol"});
    for (int i = 0; i < 2; i++) {
        p->trunks[i] = trunk_new(&(struct trunk_setup){
            p->lab->loop, p->carriers[i], i == CALLER, zeros, &ops, p});
    }
    for (size_t i = 0; i < channels; i++) {
        open_channel(p);
    }
    await(p, &p->count[CALLED], channels);
    await(p, &p->changes, 1);
    return p;
}

static void pair_free(struct pair *p)
{
    for (int side = 0; side < 2; side++) {
        trunk_free(p->trunks[side]);
        for (size_t i = 0; i < p->count[side]; i++) {
            conn_free(p->ends[side][i].conn);
        }
    }
    lab_free(p->lab);
    free(p);
}

static void give(struct pair *p, size_t channel, size_t runs)
{
    for (size_t i = 0; i < runs; i++) {
        conn_write_take(p->ends[CALLED][channel].conn, zeros, RUN, count_up,
                        &p->released);
    }
}

/* A small item and a message do not wait for all of a large one. */
static void trunk_takes_turns(void **state)
{
    struct pair *p = pair_new(3);
    const struct end *givers = p->ends[CALLED], *takers = p->ends[CALLER];

    (void)state;
    assert_string_equal(conn_way(givers[0].conn)->via, "carol");
    give(p, 0, RUNS);
    conn_write(givers[0].conn, "z", 1);
    give(p, 1, 1);
    conn_write(givers[2].conn, "m", 1);
    assert_int_equal(conn_queued(givers[0].conn), RUNS * RUN + 1);
    assert_int_equal(conn_queued(givers[2].conn), 1);
    await(p, &takers[0].got, RUNS * RUN + 1);
    assert_int_equal(takers[0].last, 'z');
    assert_int_equal(takers[2].all_then, 2 * RUN + 1);
    assert_int_equal(takers[1].all_then, 3 * RUN + 1);
    assert_int_equal(p->released, RUNS + 1);
    assert_int_equal(conn_queued(givers[0].conn), 0);
    pair_free(p);
}

static void trunk_shares_by_bytes(void **state)
{
    struct pair *p = pair_new(2);

    (void)state;
    give(p, 0, RUNS);
    for (int i = 0; i < 4 * RUNS; i++) {
        conn_write_take(p->ends[CALLED][1].conn, zeros, RUN / 4, count_up,
                        &p->released);
    }
    await(p, &p->all, 2 * RUNS * RUN);
    assert_true(p->ends[CALLER][0].all_then > p->all - 4 * RUN);
    assert_true(p->ends[CALLER][1].all_then > p->all - 4 * RUN);
    pair_free(p);
}

static bool is_backed_up(void *arg)
{
    const struct pair *p = arg;

    return conn_unacked(p->carriers[CALLED]) > RUN / 2;
}

static void trunk_counts_unacked_bytes_once(void **state)
{
    enum { CHANNELS = 4 };
    struct pair *p = pair_new(CHANNELS);
    size_t before, sum = 0;

    (void)state;
    conn_pause(p->carriers[CALLER]);
    for (int i = 0; i < 2000; i++) {
        conn_write_take(p->ends[CALLED][i % CHANNELS].conn, zeros, RUN / 16,
                        count_up, &p->released);
    }
    assert_true(lab_run(p->lab, is_backed_up, p, LIMIT_MS));
    before = conn_unacked(p->carriers[CALLED]);
    for (int i = 0; i < CHANNELS; i++) {
        sum += conn_unacked(p->ends[CALLED][i].conn);
    }
    assert_in_range(sum, conn_unacked(p->carriers[CALLED]) * 3 / 4,
                    before * 5 / 4);
    pair_free(p);
}

static void trunk_outlives_channel(void **state)
{
    struct pair *p = pair_new(2);

    (void)state;
    give(p, 0, RUNS);
    give(p, 1, RUNS);
    conn_close(p->ends[CALLER][0].conn);
    await(p, &p->all, RUNS * RUN);
    await(p, &p->ended, 1);
    assert_int_equal(p->ends[CALLED][0].code, P2P_ECLOSED);
    conn_close(p->ends[CALLED][0].conn);
    assert_int_equal(p->released, 2 * RUNS);
    assert_int_equal(p->closed, 0);
    pair_free(p);
}

/* Who is removed gets no more of any item. */
static void trunk_cut_with_channel(void **state)
{
    struct pair *p = pair_new(2);

    (void)state;
    give(p, 1, RUNS);
    conn_cut(p->ends[CALLED][0].conn);
    await(p, &p->closed, 2);
    await(p, &p->ended, 3);
    assert_int_equal(p->all, 0);
    pair_free(p);
}

static void trunk_bounds_channels(void **state)
{
    const uint8_t more[8 + TRUNK_GREETING] = {1, 0, 0, TRUNK_GREETING, 9};
    struct pair *p = pair_new(TRUNK_CHANNELS);

    (void)state;
    assert_null(trunk_open(p->trunks[CALLER]));
    conn_close(p->ends[CALLER][0].conn);
    assert_int_equal(p->changes, 2);
    open_channel(p);
    await(p, &p->count[CALLED], TRUNK_CHANNELS + 1);
    conn_write(p->carriers[CALLER], more, sizeof more);
    await(p, &p->ended, TRUNK_CHANNELS + 1);
    assert_int_equal(p->ends[CALLED][1].code, P2P_EPROTO);
    pair_free(p);
}

static void trunk_bounds_backlog(void **state)
{
    struct pair *p = pair_new(2);

    (void)state;
    give(p, 0, 3);
    for (size_t i = 0; i < TRUNK_BACKLOG / RUN; i++) {
        conn_write(p->ends[CALLED][i % 2].conn, zeros, RUN);
    }
    await(p, &p->ended, 2);
    assert_int_equal(p->ends[CALLED][0].code, P2P_EFULL);
    pair_free(p);
}

static bool has_junk_come(void *arg)
{
    static const uint8_t junk[9] = {2, 0, 0, 1};
    struct pair *p = arg;

    conn_write(p->carriers[CALLED], junk, sizeof junk);
    return conn_bytes_in(p->carriers[CALLER]) > 20 * sizeof junk;
}

/* Else who is called could keep ever more of our descriptors. */
static void trunk_is_not_kept_by_junk(void **state)
{
    struct pair *p = pair_new(0);
    int64_t heard_ms = trunk_heard_ms(p->trunks[CALLER]);

    (void)state;
    assert_true(lab_run(p->lab, has_junk_come, p, LIMIT_MS));
    assert_int_equal(trunk_heard_ms(p->trunks[CALLER]), heard_ms);
    pair_free(p);
}

/* Else every new try would get a channel to a computer that is gone. */
static void trunk_ends_without_answer(void **state)
{
    struct pair *p = pair_new(0);

    (void)state;
    timeout_set(TIMEOUT_CONNECT, 1);
    conn_pause(p->carriers[CALLED]);
    open_channel(p);
    await(p, &p->ended, 1);
    assert_int_equal(p->ends[CALLER][0].code, P2P_ETIMEDOUT);
    pair_free(p);
}

/* Both ferries on one loop; messages to the landing wait while it stands. */
struct crossing {
    struct pair *pair;
    struct ferry *pier, *landing;
    void *waiting[4096];
    size_t count;
    bool stands;
};

static void to_landing(void *arg, void *message)
{
    struct crossing *x = arg;

    if (x->stands) {
        assert_true(x->count < sizeof x->waiting / sizeof *x->waiting);
        x->waiting[x->count++] = message;
    } else {
        ferry_receive(x->landing, message);
    }
}

static void to_pier(void *arg, void *message)
{
    ferry_receive(((struct crossing *)arg)->pier, message);
}

static void on_ferried(void *arg, const uint8_t hash[32], struct conn *c,
                       const uint8_t greeting[TRUNK_GREETING])
{
    (void)hash;
    on_channel(((struct crossing *)arg)->pair, c, greeting);
}

static bool is_ferry_full(void *pair)
{
    return conn_bytes_in(((struct pair *)pair)->carriers[CALLED]) >
           FERRY_BYTES - 2 * RUN;
}

static bool is_ferry_overfull(void *pair)
{
    return conn_bytes_in(((struct pair *)pair)->carriers[CALLED]) >
           FERRY_BYTES + 2 * RUN;
}

static void ferry_bounds_what_is_unread(void **state)
{
    struct pair *p = pair_new(1);
    struct crossing x = {.pair = p, .stands = true};

    (void)state;
    x.pier = ferry_new(p->lab->loop, to_landing, NULL, &x);
    x.landing = ferry_new(p->lab->loop, to_pier, on_ferried, &x);
    ferry_take(x.pier, zeros, p->ends[CALLED][--p->count[CALLED]].conn, zeros);
    for (int i = 0; i < RUNS; i++) {
        conn_write_take(p->ends[CALLER][0].conn, zeros, RUN, NULL, NULL);
    }
    assert_true(lab_run(p->lab, is_ferry_full, p, LIMIT_MS));
    assert_false(lab_run(p->lab, is_ferry_overfull, p, 200));
    x.stands = false;
    for (size_t i = 0; i < x.count; i++) {
        ferry_receive(x.landing, x.waiting[i]);
    }
    await(p, &p->all, RUNS * RUN);
    assert_true(conn_shared_heard_ms(p->ends[CALLED][0].conn) > 0);
    ferry_free(x.landing);
    x.stands = true;
    x.count = 0;
    ferry_free(x.pier);
    ferry_drop(x.count > 0 ? x.waiting[0] : NULL);
    pair_free(p);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(trunk_takes_turns),
        cmocka_unit_test(trunk_shares_by_bytes),
        cmocka_unit_test(trunk_counts_unacked_bytes_once),
        cmocka_unit_test(trunk_outlives_channel),
        cmocka_unit_test(trunk_cut_with_channel),
        cmocka_unit_test(trunk_bounds_channels),
        cmocka_unit_test(trunk_bounds_backlog),
        cmocka_unit_test(trunk_is_not_kept_by_junk),
        cmocka_unit_test(ferry_bounds_what_is_unread),
        cmocka_unit_test(trunk_ends_without_answer),
    };

    return cmocka_run_group_tests_name("engine/trunk", tests, NULL, NULL);
}
