/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "engine/core/session/uplink.h"
#include "engine/local/index/index.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/server/server.h"
#include "engine/sync/transfer/announce.h"
#include "lib/corelab.h"
#include "net/loop.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"

enum { PORT = 4711, ELSEWHERE = 1000000 };

static const struct contact first_address = {.host = "localhost", .port = 1};
static struct corelab lab;
static struct announce *announce;

/* The items: their hash is a number. */
static unsigned items;
static char added[ENDPOINT_ADDRESSES][64], dropped[ENDPOINT_KEY];
static unsigned added_count, added_peers;

uint16_t server_port(const struct server *s)
{
    (void)s;
    return PORT;
}

const char *server_host(const struct server *s)
{
    (void)s;
    return "127.0.0.1";
}

static bool describe(void *arg, const struct index_row *row,
                     struct announce_item *out)
{
    unsigned item;

    (void)arg;
    memcpy(&item, row->hash, sizeof item);
    out->pin = item == ELSEWHERE ? "other" : CORELAB_PIN;
    out->have = item;
    out->left = row->is_offered ? 0 : 7;
    return item < items || item == ELSEWHERE;
}

static void add_peer(void *arg, const uint8_t hash[32],
                     const struct endpoint *p)
{
    (void)arg;
    (void)hash;
    added_peers++;
    added_count = (unsigned)p->count;
    for (size_t i = 0; i < p->count; i++) {
        (void)snprintf(added[i], sizeof added[i], "%s", p->addresses[i]);
    }
}

static void drop_peer(void *arg, const uint8_t hash[32], const char *key)
{
    (void)arg;
    (void)hash;
    (void)snprintf(dropped, sizeof dropped, "%s", key);
}

static void end_loop(struct corelab *l)
{
    loop_stop(l->core.loop);
}

static int set_up(void **state)
{
    static const struct announce_ops ops = {
        .describe = describe, .add_peer = add_peer, .drop_peer = drop_peer};

    (void)state;
    corelab_init(&lab);
    announce = announce_new(&lab.core, &ops, NULL);
    items = 0;
    added_peers = 0;
    dropped[0] = '\0';
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    announce_free(announce);
    corelab_close(&lab);
    return 0;
}

static void hash_of(unsigned item, uint8_t hash[32])
{
    memset(hash, 0, 32);
    memcpy(hash, &item, sizeof item);
}

static struct index_row *row_of(unsigned item)
{
    struct index_row row = {.group = "",
                            .group_id = "",
                            .by = "",
                            .name = "",
                            .publisher = "",
                            .directory = "",
                            .file_name = ""};

    hash_of(item, row.hash);
    return index_put(lab.core.index, &row);
}

static void tell(unsigned item, const char *event)
{
    announce_item(announce, row_of(item)->hash, event);
}

/* Run until the tracker is told of items; those of that call. */
static json_t *next_call(void)
{
    json_t *list;

    lab.on_call = end_loop;
    loop_run(lab.core.loop, "test");
    lab.on_call = NULL;
    list =
        json_object_get(corelab_call(&lab, "swarm.announce")->params, "items");
    if (json_array_size(list) == 0) { /* where this computer is */
        corelab_answer(&lab, "swarm.announce", 0, NULL);
        return next_call();
    }
    return list;
}

/* What changes together is told together, each item once. */
static void announce_gathers_items(void **state)
{
    const json_t *params;
    json_t *list;

    (void)state;
    items = 2;
    tell(0, "started");
    tell(1, "completed");
    tell(0, NULL);
    tell(5, NULL); /* nobody has it any more */
    list = next_call();
    params = corelab_call(&lab, "swarm.announce")->params;
    assert_int_equal(json_array_size(list), 2);
    assert_int_equal(json_integer_value(json_object_get(params, "port")), PORT);
    for (size_t i = 0; i < 2; i++) {
        const json_t *one = json_array_get(list, i);
        bool is_first = json_integer_value(json_object_get(one, "have")) == 0;

        assert_string_equal(json_string_value(json_object_get(one, "event")),
                            is_first ? "started" : "completed");
    }
    corelab_answer(&lab, "swarm.announce", 0, NULL);
    tell(0, NULL);
    assert_null(json_object_get(json_array_get(next_call(), 0), "event"));
}

static void announce_many_in_batches(void **state)
{
    size_t told = 0;

    (void)state;
    items = ANNOUNCE_BATCH + 1;
    for (unsigned i = 0; i < items; i++) {
        tell(i, NULL);
    }
    (void)next_call();
    assert_true(lab.call_count > 1);
    while (lab.call_count > 0) {
        const json_t *params = corelab_call(&lab, "swarm.announce")->params;
        size_t count = json_array_size(json_object_get(params, "items"));

        assert_true(count <= ANNOUNCE_BATCH);
        told += count;
        corelab_answer(&lab, "swarm.announce", 0, NULL);
    }
    assert_int_equal(told, items);
}

/* Answer until all `items` are told, with few calls open at a time. */
static void offer_all(json_t *result)
{
    size_t told = 0;

    for (unsigned i = 0; i < items; i++) {
        index_set_offered(lab.core.index, row_of(i), true);
        announce_row(announce, row_of(i));
    }
    while (told < items) {
        (void)next_call();
        assert_true(lab.call_count <= ANNOUNCE_WINDOW + 1);
        while (lab.call_count > 0) {
            told += json_array_size(json_object_get(
                corelab_call(&lab, "swarm.announce")->params, "items"));
            corelab_answer(&lab, "swarm.announce", 0, json_incref(result));
        }
    }
    assert_int_equal(told, items);
    json_decref(result);
}

static void announce_very_many_with_few_calls_open(void **state)
{
    (void)state;
    items = 20001;
    offer_all(json_object());
    assert_null(announce_refusal(announce, row_of(0)));
}

static void announce_passes_a_refusal_on(void **state)
{
    (void)state;
    items = 3;
    offer_all(json_pack("{s:{s:i,s:s}}", "refused", "count", 1, "message",
                        "at most 2"));
    assert_non_null(strstr(announce_refusal(announce, row_of(0)), "at most 2"));
}

static void announce_leaves_together(void **state)
{
    (void)state;
    items = 100;
    offer_all(json_object());
    for (unsigned i = 0; i < items; i++) {
        announce_leave(announce, row_of(i)->hash);
    }
    assert_int_equal(lab.call_count, 1);
    corelab_answer(&lab, "swarm.leave", 0, NULL);
    assert_int_equal(
        json_array_size(json_object_get(
            corelab_call(&lab, "swarm.announce")->params, "items")),
        99);
}

static void announce_waits_for_login(void **state)
{
    (void)state;
    items = 1;
    lab.is_logged_in = false;
    tell(0, NULL);
    announce_all_to(announce, CORELAB_PIN, &first_address); /* the login */
    assert_int_equal(lab.call_count, 1);
    corelab_answer(&lab, "swarm.announce", 0, NULL);
}

static void announce_all_to_removed_address(void **state)
{
    const struct contact second_address = {.host = "localhost", .port = 2};

    (void)state;
    items = (ANNOUNCE_WINDOW + 1) * ANNOUNCE_BATCH;
    for (unsigned i = 0; i < items; i++) {
        index_set_offered(lab.core.index, row_of(i), true);
    }
    lab.addresses = 2;
    announce_all_to(announce, CORELAB_PIN, &second_address);
    assert_int_equal(lab.call_count, ANNOUNCE_WINDOW);
    lab.addresses = 1;
    while (lab.call_count > 0) {
        corelab_answer(&lab, "swarm.announce", 0, NULL);
    }
    tell(0, NULL); /* the rest of the pass would follow this call */
    assert_int_equal(json_array_size(next_call()), 1);
    while (announce_is_busy(announce)) {
        corelab_answer(&lab, "swarm.announce", 0, NULL);
    }
}

static void announce_leave_tells_it(void **state)
{
    uint8_t hash[32];
    char hex[65];

    (void)state;
    items = 1;
    tell(0, NULL);
    (void)next_call();
    corelab_answer(&lab, "swarm.announce", 0, NULL);
    hash_of(0, hash);
    hex_encode(hash, sizeof hash, hex);
    announce_leave(announce, hash);
    assert_string_equal(json_string_value(json_object_get(
                            corelab_call(&lab, "swarm.leave")->params, "hash")),
                        hex);
    corelab_answer(&lab, "swarm.leave", 0, NULL);
    items = 0;
    announce_all_to(announce, CORELAB_PIN, &first_address);
    assert_int_equal(lab.call_count, 0); /* nothing is left */
}

/* Peers come with the answer and with pushes; not we ourselves, nor what is a
 * service at home rather than a member. */
static void announce_brings_peers(void **state)
{
    uint8_t hash[32];
    char hex[65], own[ENDPOINT_ID], key[ENDPOINT_KEY];

    (void)state;
    items = 1;
    tell(0, NULL);
    (void)next_call();
    hash_of(0, hash);
    hex_encode(hash, sizeof hash, hex);
    endpoint_id(lab.core.peer_id, own);
    corelab_answer(&lab, "swarm.announce", 0,
                   json_pack("{s:{s:{s:[{s:s,s:s,s:[s,s]},{s:s,s:s,s:[s]}]}}}",
                             "swarms", hex, "peers", "user_id", "user-2", "id",
                             "ff", "addresses", "192.0.2.1:5000",
                             "192.168.1.1:80", "user_id", "user-1", "id", own,
                             "addresses", "192.0.2.2:5000"));
    assert_int_equal(added_peers, 1);
    assert_int_equal(added_count, 1);
    assert_string_equal(added[0], "192.0.2.1:5000");
    {
        json_t *push = json_pack("{s:s,s:[{s:s,s:s}]}", "hash", hex, "left",
                                 "user_id", "user-2", "id", "ff");

        announce_push(announce, push);
        json_decref(push);
    }
    assert_true(endpoint_key("user-2", "ff", key));
    assert_string_equal(dropped, key);
}

static void check_tracker(struct corelab *l)
{
    json_t *list = json_object_get(l->calls[l->call_count - 1].params, "items");
    int64_t item = core_json_integer(json_array_get(list, 0), "have");

    assert_int_equal(json_array_size(list), 1);
    assert_string_equal(l->pin, item == ELSEWHERE ? "other" : CORELAB_PIN);
    end_loop(l);
}

/* No tracker hears what is held in the groups of another. */
static void announce_keeps_trackers_apart(void **state)
{
    uint8_t hash[32] = {0};
    const unsigned other = ELSEWHERE;

    (void)state;
    items = 1;
    tell(0, NULL);
    tell(other, NULL);
    hash_of(other, hash);
    lab.on_call = check_tracker;
    while (lab.call_count < 2) {
        loop_run(lab.core.loop, NULL);
    }
    lab.on_call = NULL;
    announce_leave(announce, hash);
    assert_string_equal(lab.pin, "other");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(announce_gathers_items),
        TEST(announce_many_in_batches),
        TEST(announce_waits_for_login),
        TEST(announce_all_to_removed_address),
        TEST(announce_leave_tells_it),
        TEST(announce_keeps_trackers_apart),
        TEST(announce_brings_peers),
        TEST(announce_very_many_with_few_calls_open),
        TEST(announce_passes_a_refusal_on),
        TEST(announce_leaves_together),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
