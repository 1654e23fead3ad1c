/* SPDX-License-Identifier: MIT */
/* Tests of the DHT client's rules, among simulated nodes. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "dht/dht_internal.h"
#include "tests/lib/dhtsim.h"

static struct dhtsim *sim;
static struct dhtsim_client *me;
static struct ed25519_key key;
static struct dht_address node;

/* What the callbacks were told. */
static struct {
    size_t calls;
    struct dht_result result;
    enum dht_status status;
    int64_t seq;
    bool has_item;
} told;

static void on_result(void *user, const struct dht_result *result)
{
    (void)user;
    told.calls++;
    told.result = *result;
}

static void on_status(void *user, const struct dht_address *at,
                      enum dht_status status, const struct dht_item *item)
{
    (void)user;
    assert_true(dht_address_is_equal(at, &node));
    told.calls++;
    told.status = status;
    told.has_item = item != NULL;
    told.seq = item != NULL ? item->seq : DHT_NO_SEQ;
}

static int set_up(void **state)
{
    const uint8_t seed[ED25519_SEED_SIZE] = {1};

    (void)state;
    sim = dhtsim_new(
        &(struct dhtsim_shape){.seed = 1, .bits = 12, .round_trip = 100});
    me = dhtsim_client(sim);
    node = dhtsim_address(sim, 5);
    ed25519_from_seed(seed, &key);
    memset(&told, 0, sizeof told);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    dhtsim_free(sim);
    return 0;
}

static size_t locate(void)
{
    (void)dht_locate(me->dht, on_result, NULL);
    dhtsim_run(sim);
    return told.result.answered;
}

static size_t look_up(void)
{
    (void)dht_lookup(me->dht, key.public_key, NULL, on_result, NULL);
    dhtsim_run(sim);
    return told.result.count;
}

static enum dht_status put(int64_t seq, uint8_t value)
{
    (void)dht_put(me->dht, &node, &key, &(struct dht_item){seq, 1, {value}},
                  on_status, NULL);
    dhtsim_run(sim);
    return told.status;
}

static enum dht_status get(int64_t known_seq)
{
    (void)dht_get(me->dht, &node, key.public_key, known_seq, on_status, NULL);
    dhtsim_run(sim);
    return told.status;
}

static void dht_locate_learns_the_address_and_takes_a_valid_id(void **state)
{
    struct dht_outside outside;

    (void)state;
    assert_in_range(locate(), DHT_QUORUM, 8);
    assert_in_range(sim->now, 1, 400);
    outside = dht_outside(me->dht);
    assert_true(outside.known && !outside.random_ports);
    assert_true(dht_address_is_equal(&outside.address, &me->outside));
    assert_int_equal(put(1, 'a'), DHT_OK);
    assert_true(nodeid_is_secure(&me->id, me->outside.ip));
    assert_int_equal(me->outside_changes, 1);

    me->outside.ip[3]++;
    me->random_ports = true;
    (void)look_up();
    outside = dht_outside(me->dht);
    assert_true(outside.random_ports && outside.address.port == 0);
    assert_memory_equal(outside.address.ip, me->outside.ip, 4);
    assert_true(nodeid_is_secure(&me->id, me->outside.ip));
    assert_int_equal(me->outside_changes, 2);
    dht_forget_outside(me->dht);
    assert_false(dht_outside(me->dht).known);
}

static bool vote(struct dht_votes *v, uint8_t network, uint8_t host,
                 uint8_t seen, uint16_t port)
{
    return dht_vote(v, &(struct dht_address){{9, 9, network, host}, 6881},
                    &(struct dht_address){{8, 8, 8, seen}, port});
}

static void dht_vote_needs_three_networks_and_resists_a_few(void **state)
{
    struct dht_votes v = {0};

    (void)state;
    for (uint8_t host = 1; host < 20; host++) {
        assert_false(vote(&v, host % 2, host, 1, 2000));
    }
    assert_false(vote(&v, 2, 1, 1, 2001)); /* neither fixed nor random yet */
    assert_true(vote(&v, 3, 1, 1, 2000));
    assert_int_equal(v.agreed.address.port, 2000);
    for (uint8_t network = 10; network < 15; network++) {
        assert_false(vote(&v, network, 1, 2, 3000));
    }
    assert_true(vote(&v, 15, 1, 2, 3000));
    for (uint8_t network = 20; network < 25; network++) {
        assert_false(vote(&v, network, 1, 2, 4000));
    }
    assert_true(vote(&v, 25, 1, 2, 4000));
    assert_int_equal(v.agreed.address.port, 4000);
}

static void dht_lookup_in_silence_ends_within_8_s(void **state)
{
    (void)state;
    sim->forced = DHTSIM_SILENT;
    assert_int_equal(look_up(), 0);
    assert_int_equal(told.result.answered, 0);
    assert_in_range(sim->now, 5000, 8000);
    assert_in_range(me->sent, 4, 8);
    sim->now += 1000;
    assert_int_equal(locate(), 0);
    assert_in_range(sim->now, 10000, 17000);
}

static void dht_lookup_gives_the_nearest_nodes(void **state)
{
    struct nodeid target = krpc_target(key.public_key);
    uint32_t goal = (uint32_t)(target.bytes[0] << 4 | target.bytes[1] >> 4);

    (void)state;
    assert_in_range(look_up(), DHT_REPLICAS, DHT_NEAREST_MAX);
    for (uint32_t i = 0; i < DHT_REPLICAS; i++) {
        node = dhtsim_address(sim, goal ^ i);
        assert_true(dht_address_is_equal(&told.result.nearest[i], &node));
    }
}

static void dht_lookup_finds_no_holder_without_bep44(void **state)
{
    static const int kinds[] = {DHTSIM_ERROR, DHTSIM_NODES_ONLY, DHTSIM_NOTHING,
                                DHTSIM_FORGER};

    (void)state;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        sim->forced = kinds[i];
        assert_int_equal(look_up(), 0);
        assert_int_not_equal(told.result.answered, 0);
    }
}

static void dht_lookup_is_not_aimed_by_liars(void **state)
{
    (void)state;
    sim->forced = DHTSIM_AIMER;
    (void)look_up();
    assert_int_equal(me->to_private, 0);
    assert_in_range(me->to_victim, 1, 2);
}

static void dht_lookup_spares_built_in_nodes_if_stored_ones_do(void **state)
{
    struct dht_address good[8];
    size_t count;

    (void)state;
    (void)locate();
    (void)look_up();
    count = dht_good_nodes(me->dht, good, 8);
    assert_int_equal(count, 8);
    me = dhtsim_client(sim);
    for (size_t i = 0; i < count; i++) {
        dht_add_first_node(me->dht, &good[i], DHT_STORED);
    }
    assert_in_range(look_up(), DHT_REPLICAS, DHT_NEAREST_MAX);
    assert_int_equal(me->to_first, 0);

    me = dhtsim_client(sim);
    for (size_t i = 0; i < count; i++) {
        good[i].port += 100;
        dht_add_first_node(me->dht, &good[i], DHT_STORED);
    }
    assert_in_range(look_up(), DHT_REPLICAS, DHT_NEAREST_MAX);
    assert_int_not_equal(me->to_first, 0);
}

static void dht_get_at_a_private_address_only_if_named(void **state)
{
    (void)state;
    node = (struct dht_address){{192, 168, 1, 9}, 6881};
    dht_add_first_node(me->dht, &node, DHT_STORED);
    dht_add_first_node(me->dht, &node, DHT_BUILT_IN);
    assert_int_equal(get(DHT_NO_SEQ), DHT_REFUSED);
    assert_int_equal(put(1, 'a'), DHT_REFUSED);
    (void)locate();
    assert_int_equal(me->to_private, 0);
    dht_add_first_node(me->dht, &node, DHT_NAMED);
    assert_int_equal(get(DHT_NO_SEQ), DHT_SILENT);
    assert_int_equal(me->to_private, 1);
}

static void dht_put_tells_what_the_node_holds(void **state)
{
    (void)state;
    assert_int_equal(put(5, 'a'), DHT_OK);
    assert_int_equal(me->sent, 3);
    assert_int_equal(put(5, 'a'), DHT_OK);
    assert_int_equal(me->puts, 2);
    assert_int_equal(put(5, 'b'), DHT_CONFLICT);
    assert_int_equal(put(4, 'b'), DHT_CONFLICT);
    assert_int_equal(told.seq, 5);
    assert_int_equal(put(6, 'b'), DHT_OK);
}

static void dht_put_at_bad_nodes_fails(void **state)
{
    (void)state;
    for (sim->forced = DHTSIM_SILENT; sim->forced <= DHTSIM_AIMER;
         sim->forced++) {
        bool silent =
            sim->forced == DHTSIM_SILENT || sim->forced == DHTSIM_NOTHING;

        assert_int_equal(put(1, 'a'), silent ? DHT_SILENT : DHT_REFUSED);
        assert_int_equal(told.seq, DHT_NO_SEQ);
    }
}

static void dht_lookup_gives_no_place_to_a_spy(void **state)
{
    (void)state;
    sim->forced = DHTSIM_ACCOMPLICE;
    assert_int_equal(look_up(), 0);
    assert_true(told.result.answered >= 8);
}

static void ignore_result(void *user, const struct dht_result *result)
{
    (void)user, (void)result;
}

static void dht_lookup_takes_the_nodes_that_another_job_found(void **state)
{
    enum { AFTER_THE_LAST_TRY_MS = 5000 };

    (void)state;
    sim->forced = DHTSIM_SILENT;
    (void)dht_lookup(me->dht, key.public_key, NULL, on_result, NULL);
    while (sim->now < AFTER_THE_LAST_TRY_MS) {
        (void)dhtsim_step(sim, AFTER_THE_LAST_TRY_MS);
    }
    sim->forced = -1;
    (void)dht_locate(me->dht, ignore_result, NULL);
    dhtsim_run(sim);
    assert_true(told.result.count >= DHT_REPLICAS);
}

static void dht_get_shows_only_news(void **state)
{
    (void)state;
    assert_true(get(DHT_NO_SEQ) == DHT_OK && told.seq == DHT_NO_SEQ);
    assert_int_equal(put(5, 'a'), DHT_OK);
    assert_true(get(4) == DHT_OK && told.seq == 5);
    assert_true(get(5) == DHT_OK && !told.has_item);
    assert_int_equal(me->sent, 6);
    dhtsim_forget(sim);
    assert_true(get(5) == DHT_OK && told.has_item && told.seq == DHT_NO_SEQ);
    assert_int_equal(put(1, 'b'), DHT_OK);
    assert_true(get(5) == DHT_OK && told.seq == 1);
    sim->forced = DHTSIM_FORGER;
    assert_true(get(1) == DHT_REFUSED && told.seq == DHT_NO_SEQ);
}

static void dht_get_many_times_floods_no_node(void **state)
{
    (void)state;
    for (int i = 0; i < 70; i++) {
        (void)dht_get(me->dht, &node, key.public_key, 1, on_status, NULL);
    }
    dhtsim_run(sim);
    assert_int_equal(me->received, 70);
    assert_int_equal(told.calls, 70);
    assert_int_equal(sim->floods, 0);
}

static void cancel_job(void *user, const struct dht_item *item)
{
    (void)item;
    dht_cancel(*(struct dht_job **)user);
}

static void dht_cancel_inside_a_callback(void **state)
{
    struct dht_job *job;

    (void)state;
    (void)look_up();
    node = told.result.nearest[0];
    assert_int_equal(put(1, 'a'), DHT_OK);
    told.calls = 0;
    job = dht_lookup(me->dht, key.public_key, cancel_job, on_result, &job);
    dhtsim_run(sim);
    assert_int_equal(told.calls, 0);
}

static bool receive(enum dht_socket socket, struct dht_address from,
                    uint8_t flip)
{
    uint8_t packet[] = "d1:rd2:id20:abcdefghij01234567895:token1:te1:t4:...."
                       "1:y1:re";
    uint8_t *id = (uint8_t *)strchr((char *)packet, '.');

    memcpy(id, me->dht->ring[0].id, KRPC_TRANSACTION_SIZE);
    id[3] ^= flip;
    return dht_receive(me->dht, socket, &from, packet, sizeof packet - 1, 1);
}

static void dht_receive_matches_socket_address_and_transaction(void **state)
{
    struct dht_address other_port = node, other_host = node;

    (void)state;
    other_port.port++;
    other_host.ip[3]++;
    (void)dht_get(me->dht, &node, key.public_key, 1, on_status, NULL);
    (void)dht_run(me->dht, 0);
    assert_false(receive(DHT_SOCKET_PUT, node, 0));
    assert_false(receive(DHT_SOCKET_QUERY, other_port, 0));
    assert_false(receive(DHT_SOCKET_QUERY, other_host, 0));
    assert_false(receive(DHT_SOCKET_QUERY, node, 1));
    assert_int_equal(told.calls, 0);
    assert_true(receive(DHT_SOCKET_QUERY, node, 0));
    assert_false(receive(DHT_SOCKET_QUERY, node, 0));
    assert_int_equal(told.calls, 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(dht_locate_learns_the_address_and_takes_a_valid_id),
        TEST(dht_vote_needs_three_networks_and_resists_a_few),
        TEST(dht_lookup_in_silence_ends_within_8_s),
        TEST(dht_lookup_gives_the_nearest_nodes),
        TEST(dht_lookup_finds_no_holder_without_bep44),
        TEST(dht_lookup_is_not_aimed_by_liars),
        TEST(dht_lookup_spares_built_in_nodes_if_stored_ones_do),
        TEST(dht_get_at_a_private_address_only_if_named),
        TEST(dht_put_tells_what_the_node_holds),
        TEST(dht_put_at_bad_nodes_fails),
        TEST(dht_lookup_takes_the_nodes_that_another_job_found),
        TEST(dht_lookup_gives_no_place_to_a_spy),
        TEST(dht_get_shows_only_news),
        TEST(dht_get_many_times_floods_no_node),
        TEST(dht_cancel_inside_a_callback),
        TEST(dht_receive_matches_socket_address_and_transaction),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
