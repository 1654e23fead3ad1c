/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/disk.h"
#include "engine/peers/server/doorway.h"
#include "engine/peers/swarm/peercache.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/peers/trunk/lobby.h"
#include "lib/swarmlab.h"
#include "util/fd.h"
#include "wire/manifest.h"

enum { KIB = 1024, LIMIT_MS = 20000 };

static struct lab *open_lab(void)
{
    const struct lab_file files[] = {{"data.bin", 64 * 1024 * KIB}, {NULL, 0}};
    struct lab *l = lab_new();

    l->keeps_profiles = true;
    lab_item(l, files, false, 256 * KIB);
    return l;
}

static bool has_two_peers(void *node)
{
    return lab_stats(node).peers == 2;
}

static bool has_a_peer(void *node)
{
    return lab_stats(node).peers == 1;
}

/* Anna knows bert, bert knows cleo, there is no tracker: anna and
 * cleo find each other. Then whoever comes to one of them is known to all. */
static void meet_members_introduce_members(void **state)
{
    struct lab *l = open_lab();
    struct lab_node *anna = lab_loader(l, "anna", NULL);
    struct lab_node *bert = lab_loader(l, "bert", NULL);
    struct lab_node *cleo = lab_loader(l, "cleo", NULL);

    (void)state;
    lab_connect(bert, cleo);
    assert_true(lab_run(l, has_a_peer, bert, LIMIT_MS));
    lab_connect(anna, bert);
    assert_true(lab_run(l, has_two_peers, anna, LIMIT_MS));
    assert_true(lab_run(l, has_two_peers, cleo, LIMIT_MS));
    lab_stop(bert); /* what follows passes between the two */
    lab_connect(cleo, lab_seeder(l, "sara", NULL));
    assert_true(lab_run(l, lab_is_complete, anna, LIMIT_MS));
    assert_true(lab_is_same(anna));
    lab_free(l);
}

static bool is_half_way(void *node)
{
    const struct lab_node *n = node;

    return n->pieces > 0;
}

/* Begin a load from a seeder and stop it in the middle. */
static struct lab_node *half_loaded(struct lab *l, struct lab_node **from)
{
    struct lab_node *n = lab_loader(l, "lena", NULL);

    *from = lab_seeder(l, "sara", NULL);
    lab_connect(n, *from);
    assert_true(lab_run_to_piece(l, is_half_way, n, LIMIT_MS));
    lab_stop(n);
    assert_int_equal(n->completed, 0);
    n->stopped = 0;
    return n;
}

/* What is started again without a tracker calls whom it met before, and
 * completes. */
static void meet_cache_leads_back(void **state)
{
    struct lab *l = open_lab();
    struct lab_node *sara, *lena = half_loaded(l, &sara);
    struct peercache cache;

    (void)state;
    peercache_load(lena->db, "lab", &cache);
    assert_int_equal(cache.count, 1);
    assert_string_equal(cache.list[0], sara->address);
    lab_start(lena, true);
    assert_true(lab_run(l, lab_is_complete, lena, LIMIT_MS));
    assert_true(lab_is_same(lena));
    lab_free(l);
}

/* A stop that takes too long ends the workers, then the swarm. */
static void end_hastily(struct lab_node *n)
{
    struct lab *l = n->lab;

    disk_port_free(l->port);
    disk_free(l->disk);
    l->port = NULL;
    l->disk = NULL;
    doorway_free(n->doorway);
    lobby_free(n->lobby);
    swarm_free(n->swarm);
    n->swarm = NULL;
    lab_free(l);
}

/* The workers drop the job that still reads the cache. (A sanitizer sees what
 * was wrong with it.) */
static void meet_outlives_the_workers(void **state)
{
    struct lab_node *sara, *lena = half_loaded(open_lab(), &sara);

    (void)state;
    lab_stop(sara);
    lab_start(lena, true);
    end_hastily(lena);
}

/* And the one that closes the journal. */
static void swarm_outlives_the_workers(void **state)
{
    struct lab *l = open_lab();
    struct lab_node *lena = lab_loader(l, "lena", NULL);
    struct lab_node *sara = lab_seeder(l, "sara", NULL);

    (void)state;
    lab_connect(lena, sara);
    assert_true(lab_run_to_piece(l, is_half_way, lena, LIMIT_MS));
    lab_stop(sara);
    swarm_stop(lena->swarm);
    end_hastily(lena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(meet_members_introduce_members),
        cmocka_unit_test(meet_outlives_the_workers),
        cmocka_unit_test(swarm_outlives_the_workers),
        cmocka_unit_test(meet_cache_leads_back),
    };

    return cmocka_run_group_tests_name("engine/meet", tests, NULL, NULL);
}
