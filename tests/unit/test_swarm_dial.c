/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "engine/peers/swarm/swarm.h"
#include "lib/swarmlab.h"
#include "wire/manifest.h"

enum { KIB = 1024, LIMIT_MS = 20000 };

static struct lab *open_lab(void)
{
    const struct lab_file files[] = {{"data.bin", 1024 * KIB}, {NULL, 0}};
    struct lab *l = lab_new();

    lab_item(l, files, false, 64 * KIB);
    return l;
}

static bool never(void *arg)
{
    (void)arg;
    return false;
}

static bool is_unreached(void *node)
{
    return lab_stats(node).reason == SWARM_REASON_UNREACHED;
}

static void swarm_drop_peer_who_refuses(void **state)
{
    struct lab *l = open_lab();
    struct lab_node *lena = lab_loader(l, "lena", NULL);
    struct endpoint p = {.key = "u/1", .id = "1", .has_all = true, .count = 1};

    (void)state;
    (void)snprintf(p.addresses[0], sizeof p.addresses[0], "127.0.0.1:1");
    swarm_add_peer(lena->swarm, &p);
    assert_true(lab_run(l, is_unreached, lena, LIMIT_MS));
    swarm_drop_peer(lena->swarm, "u/1");
    assert_int_equal(lab_stats(lena).reason, SWARM_REASON_NO_HOLDER);
    lab_free(l);
}

static bool has_some(void *node)
{
    return ((struct lab_node *)node)->pieces > 0;
}

static bool has_reason(void *node)
{
    return lab_stats(node).reason != SWARM_REASON_NONE;
}

/* A holder vanishes in the middle, and the tracker still names it. It could be
 * reached, so nobody is told to open a port. */
static void swarm_loses_holder_that_was_reached(void **state)
{
    const struct lab_file files[] = {{"data.bin", 64 * KIB * KIB}, {NULL, 0}};
    struct lab *l = lab_new();
    struct lab_node *lena, *sara;
    struct endpoint p;

    (void)state;
    lab_item(l, files, false, 256 * KIB);
    lena = lab_loader(l, "lena", NULL);
    sara = lab_seeder(l, "sara", NULL);
    p = lab_endpoint(sara);
    swarm_add_peer(lena->swarm, &p);
    assert_true(lab_run_to_piece(l, has_some, lena, LIMIT_MS));
    lab_stop(sara);
    assert_true(lab_run(l, has_reason, lena, LIMIT_MS));
    assert_int_equal(lena->completed, 0);
    assert_int_equal(lab_stats(lena).reason, SWARM_REASON_NO_HOLDER);
    lab_free(l);
}

/* Our line was down while it was called: what the tracker names then is new,
 * and nobody is told yet that it cannot be reached. */
static void swarm_add_peer_while_calling(void **state)
{
    struct lab *l = open_lab();
    struct lab_node *lena = lab_loader(l, "lena", NULL);
    struct endpoint p = {.key = "u/1", .id = "1", .has_all = true, .count = 1};

    (void)state;
    (void)snprintf(p.addresses[0], sizeof p.addresses[0], "127.0.0.1:1");
    swarm_add_peer(lena->swarm, &p);
    assert_true(lab_run(l, is_unreached, lena, LIMIT_MS));
    swarm_hurry(lena->swarm);
    assert_int_equal(lab_stats(lena).reason, SWARM_REASON_UNREACHED);
    swarm_add_peer(lena->swarm, &p);
    assert_int_equal(lab_stats(lena).reason, SWARM_REASON_NONE);
    lab_free(l);
}

/* An address of a computer leads to its neighbour; the next one is right. */
static void swarm_finds_right_address(void **state)
{
    struct lab *l = open_lab();
    struct lab_node *lena = lab_loader(l, "lena", NULL);
    struct lab_node *bert = lab_loader(l, "bert", NULL);
    struct lab_node *sara = lab_seeder(l, "sara", NULL);
    struct endpoint p = lab_endpoint(sara);

    (void)state;
    memcpy(p.addresses[1], p.addresses[0], sizeof p.addresses[0]);
    memcpy(p.addresses[0], bert->address, sizeof bert->address);
    p.count = 2;
    swarm_add_peer(lena->swarm, &p);
    assert_true(lab_run(l, lab_is_complete, lena, LIMIT_MS));
    assert_int_equal(lab_stats(lena).known, 1);
    assert_int_equal(bert->pieces, 0);
    lab_free(l);
}

static bool are_settled(void *lab)
{
    const struct lab *l = lab;
    struct swarm_stats a = lab_stats(&l->nodes[0]);
    struct swarm_stats b = lab_stats(&l->nodes[1]);

    return a.peers == 1 && b.peers == 1 && a.dialing == 0 && b.dialing == 0;
}

static bool is_turn(void *turns)
{
    unsigned *left = turns;

    return (*left)-- == 0;
}

/* Two that call each other, a little later or at once, know afterwards that
 * they are connected, and do not call again. */
static void swarm_calls_nobody_who_is_connected(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 16; i++) {
        struct lab *l = open_lab();
        struct lab_node *a = lab_loader(l, "anna", NULL);
        struct lab_node *b = lab_loader(l, "bert", NULL);
        struct endpoint at_a = lab_endpoint(a), at_b = lab_endpoint(b);
        unsigned turns = i / 2;

        swarm_add_peer(i % 2 == 0 ? a->swarm : b->swarm,
                       i % 2 == 0 ? &at_b : &at_a);
        (void)lab_run(l, is_turn, &turns, LIMIT_MS);
        swarm_add_peer(i % 2 == 0 ? b->swarm : a->swarm,
                       i % 2 == 0 ? &at_a : &at_b);
        assert_true(lab_run(l, are_settled, l, LIMIT_MS));
        (void)lab_run(l, never, NULL, 50); /* the second call ends */
        assert_true(lab_run(l, are_settled, l, LIMIT_MS));
        swarm_hurry(a->swarm);
        swarm_hurry(b->swarm);
        assert_true(are_settled(l));
        lab_free(l);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(swarm_drop_peer_who_refuses),
        cmocka_unit_test(swarm_loses_holder_that_was_reached),
        cmocka_unit_test(swarm_add_peer_while_calling),
        cmocka_unit_test(swarm_finds_right_address),
        cmocka_unit_test(swarm_calls_nobody_who_is_connected),
    };

    return cmocka_run_group_tests_name("engine/swarm_dial", tests, NULL, NULL);
}
