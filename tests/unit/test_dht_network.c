/* SPDX-License-Identifier: MIT */
/* The DHT client in unkind networks (tests/lib/dhtsim.h). DHT_TRIALS sets the
 * number of look-ups of each kind. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/lib/dhtsim.h"

enum { CALLERS = 20, TRIALS_MAX = 10000 };

struct person {
    struct dhtsim_client *client;
    struct ed25519_key key;
    struct dht_result result;
    int64_t found_at, done_at; /* 0: not yet */
    struct dht_item item;
    size_t stored, packets; /* both ways, until the item was found */
    uint8_t mark;
};

struct figures {
    size_t trials, found, most_packets, sent, received, holders;
    int64_t found_ms[TRIALS_MAX], done_ms[TRIALS_MAX];
};

static void on_found(void *user, const struct dht_item *item)
{
    struct person *p = user;

    p->item = *item;
    if (p->found_at == 0) {
        p->found_at = p->client->sim->now;
        p->packets = p->client->sent + p->client->received;
    }
}

static void on_result(void *user, const struct dht_result *result)
{
    struct person *p = user;

    p->result = *result;
    p->done_at = p->client->sim->now;
}

static void on_status(void *user, const struct dht_address *node,
                      enum dht_status status, const struct dht_item *item)
{
    struct person *p = user;

    (void)node;
    if (status == DHT_OK && item != NULL) {
        p->stored++;
        p->item = *item;
        p->done_at = p->client->sim->now;
    }
}

static void look_up(struct dhtsim *s, struct person *p)
{
    uint8_t seed[ED25519_SEED_SIZE] = {0};

    *p = (struct person){.client = dhtsim_client(s)};
    memcpy(seed, &s->shape.seed, sizeof s->shape.seed);
    ed25519_from_seed(seed, &p->key);
    (void)dht_lookup(p->client->dht, p->key.public_key, on_found, on_result, p);
}

/* A founder publishes; nodes come and go; a stranger looks the item up. */
static void try_once(const struct dhtsim_shape *shape, int churn,
                     struct figures *f)
{
    static const struct dht_item item = {7, 5, "hello"};
    struct dhtsim *s = dhtsim_new(shape);
    struct person founder, friend;
    int64_t start;

    look_up(s, &founder);
    dhtsim_run(s);
    for (size_t i = 0; i < founder.result.count && i < DHT_REPLICAS; i++) {
        (void)dht_put(founder.client->dht, &founder.result.nearest[i],
                      &founder.key, &item, on_status, &founder);
    }
    dhtsim_run(s);
    s->churn = churn;
    start = s->now;
    look_up(s, &friend);
    dhtsim_run(s);
    if (friend.found_at != 0) {
        assert_int_equal(friend.item.seq, item.seq);
        assert_memory_equal(friend.item.value, item.value, item.size);
        f->found += friend.packets < 200;
    }
    assert_int_equal(friend.client->to_private, 0);
    assert_in_range(friend.client->to_victim, 0, 2);
    assert_int_equal(s->floods, 0);
    f->found_ms[f->trials] =
        (friend.found_at != 0 ? friend.found_at : friend.done_at) - start;
    f->done_ms[f->trials++] = friend.done_at - start;
    f->sent += friend.client->sent;
    f->received += friend.client->received;
    f->holders += founder.stored;
    if (friend.client->sent > f->most_packets) {
        f->most_packets = friend.client->sent;
    }
    dhtsim_free(s);
}

static int compare_times(const void *a, const void *b)
{
    return (int)(*(const int64_t *)a - *(const int64_t *)b);
}

static const struct figures *try_many(struct dhtsim_shape shape, int churn,
                                      size_t trials)
{
    static struct figures f;
    const char *wanted = getenv("DHT_TRIALS");
    size_t n = wanted != NULL ? strtoul(wanted, NULL, 10) : trials;

    if (n == 0 || n > TRIALS_MAX) {
        n = trials;
    }
    memset(&f, 0, sizeof f);
    for (shape.seed = 1; shape.seed <= n; shape.seed++) {
        try_once(&shape, churn, &f);
    }
    qsort(f.found_ms, n, sizeof f.found_ms[0], compare_times);
    qsort(f.done_ms, n, sizeof f.done_ms[0], compare_times);
    print_message(
        "%zu of %zu found at %.1f holders; %zu queries (at most %zu), "
        "%zu replies; found after %d ms (%d), ended after %d ms (%d)\n",
        f.found, n, (double)f.holders / (double)n, f.sent / n, f.most_packets,
        f.received / n, (int)f.found_ms[n / 2], (int)f.found_ms[n - 1],
        (int)f.done_ms[n / 2], (int)f.done_ms[n - 1]);
    return &f;
}

static void dht_lookup_among_a_million_with_liars_and_churn(void **state)
{
    const struct figures *f = try_many((struct dhtsim_shape){.bits = 20,
                                                             .silent = 50,
                                                             .lying = 10,
                                                             .legacy = 10,
                                                             .insecure = 25,
                                                             .loss = 2,
                                                             .round_trip = 100},
                                       20, 100);

    (void)state;
    assert_true(100 * f->found >= 99 * f->trials);
    assert_in_range(f->most_packets, 1, 199);
    assert_true(f->holders >= 12 * f->trials);
    assert_in_range(f->found_ms[f->trials / 2], 1, 2000);
}

static void dht_lookup_in_a_small_network_is_quick(void **state)
{
    const struct figures *f = try_many((struct dhtsim_shape){.bits = 6,
                                                             .silent = 40,
                                                             .legacy = 15,
                                                             .insecure = 100,
                                                             .round_trip = 100},
                                       0, 20);

    (void)state;
    assert_int_equal(f->found, f->trials);
    assert_true(f->holders >= 14 * f->trials);
    assert_in_range(f->found_ms[f->trials / 2], 1, 500);
    assert_in_range(f->done_ms[f->trials / 2], 1, 2500);
}

static void dht_lookup_over_a_slow_line(void **state)
{
    const struct figures *f = try_many(
        (struct dhtsim_shape){.bits = 20, .silent = 40, .round_trip = 700}, 0,
        5);

    (void)state;
    assert_int_equal(f->found, f->trials);
}

static bool add_mark(void *user, const struct dht_item *stored,
                     struct dht_item *next)
{
    const struct person *p = user;
    size_t size = stored != NULL ? stored->size : 0;

    if (stored != NULL) {
        if (memchr(stored->value, p->mark, size) != NULL) {
            return false;
        }
        memcpy(next->value, stored->value, size);
    }
    next->value[size] = p->mark;
    next->size = size + 1;
    return true;
}

/* Each caller writes to three of four nodes, so no two nodes ever agree. */
static void dht_update_by_twenty_at_once_loses_nobody(void **state)
{
    enum { NODES = 4 };
    struct dhtsim *s = dhtsim_new(&(struct dhtsim_shape){
        .seed = 1, .bits = 6, .loss = 2, .round_trip = 100});
    struct person callers[CALLERS], reader = {.client = dhtsim_client(s)};
    const uint8_t seed[ED25519_SEED_SIZE] = {1};

    (void)state;
    ed25519_from_seed(seed, &reader.key);
    for (uint32_t i = 0; i < CALLERS; i++) {
        struct person *p = &callers[i];

        *p = (struct person){.client = dhtsim_client(s), .mark = (uint8_t)i};
        for (uint32_t k = 1; k < NODES; k++) {
            struct dht_address node = dhtsim_address(s, (i + k) % NODES);

            (void)dht_update(p->client->dht, &node, &reader.key, add_mark,
                             on_status, p);
        }
    }
    dhtsim_run(s);
    print_message("all are written after %d ms\n", (int)s->now);
    assert_in_range(s->now, 1, 10000);
    assert_int_equal(s->floods, 0);
    s->shape.loss = 0;
    for (uint32_t k = 0; k < NODES; k++) {
        struct dht_address node = dhtsim_address(s, k);

        reader.item.size = 0;
        (void)dht_get(reader.client->dht, &node, reader.key.public_key,
                      DHT_NO_SEQ, on_status, &reader);
        dhtsim_run(s);
        assert_int_equal(reader.item.size, CALLERS / NODES * (NODES - 1));
    }
    for (size_t i = 0; i < CALLERS; i++) {
        assert_int_equal(callers[i].stored, NODES - 1);
    }
    dhtsim_free(s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(dht_lookup_among_a_million_with_liars_and_churn),
        cmocka_unit_test(dht_lookup_in_a_small_network_is_quick),
        cmocka_unit_test(dht_lookup_over_a_slow_line),
        cmocka_unit_test(dht_update_by_twenty_at_once_loses_nobody),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
