/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "nat/record.h"

enum { DAY = 20000 };

static const uint8_t secret[TUNNEL_SECRET_SIZE] = {7};
static const struct address_record sample = {
    .time = (int64_t)DAY * RECORD_DAY_S + 5,
    .epoch = 0x01020304,
    .addresses = {{11, 1, 2, 3}, 4000, {0x2a, 1, [15] = 1}, 4001},
    .mailbox_count = 2,
    .mailboxes = {{{11, 0, 1, 1}, 6881}, {{11, 0, 2, 1}, 6881}},
};

static struct record_keys keys_of(int64_t day)
{
    struct record_keys keys;

    record_keys(secret, day, &keys);
    return keys;
}

static struct record_call call_of(uint8_t n)
{
    return (struct record_call){1, {n}, {.ip4 = {11, 1, 1, n}, .port4 = 4000}};
}

static void read_address_as_written(void **state)
{
    const struct record_keys keys = keys_of(DAY);
    struct address_record read;
    struct dht_item item, bare;

    (void)state;
    record_write_address(&keys, &sample, &item);
    assert_true(record_read_address(&keys, &item, &read));
    assert_int_equal(read.time, sample.time);
    assert_int_equal(item.seq, sample.time);
    assert_int_equal(read.epoch, sample.epoch);
    assert_true(record_same_addresses(&read.addresses, &sample.addresses));
    assert_int_equal(read.mailbox_count, 2);
    assert_true(dht_address_is_equal(&read.mailboxes[1], &sample.mailboxes[1]));

    record_write_address(&keys, &(struct address_record){0}, &bare);
    assert_int_equal(bare.size, item.size);
    assert_null(memmem(item.value, item.size, sample.addresses.ip4, 4));
}

static void read_address_of_another_day_time_or_kind(void **state)
{
    const struct record_keys keys = keys_of(DAY), next = keys_of(DAY + 1);
    struct address_record read = sample;
    struct dht_item item;

    (void)state;
    assert_memory_not_equal(keys.address.public_key, next.address.public_key,
                            ED25519_PUBLIC_SIZE);
    assert_memory_not_equal(keys.address.public_key, keys.calls.public_key,
                            ED25519_PUBLIC_SIZE);
    read.time = INT64_MAX;
    record_write_address(&keys, &read, &item);
    assert_false(record_read_address(&keys, &item, &read));
    record_write_address(&keys, &sample, &item);
    assert_false(record_read_address(&next, &item, &read));
    item.seq++;
    assert_false(record_read_address(&keys, &item, &read));
    record_write_calls(&keys, &(struct call_record){0}, &item);
    assert_false(record_read_address(&keys, &item, &read));
}

static void read_leaves_out_what_is_not_public(void **state)
{
    static const struct path_addresses aims[] = {
        {{127, 0, 0, 1}, 4000, {[15] = 1}, 4000},
        {{192, 168, 1, 1}, 4000, {0xfd, [15] = 1}, 4000},
        {{100, 64, 0, 1}, 0, {0xfe, 0x80, [15] = 1}, 4000},
        {{169, 254, 0, 7}, 4000, {[10] = 0xff, 0xff, 10, 0, 0, 1}, 4000},
        {{224, 0, 0, 1}, 4000, {0xff, 2, [15] = 1}, 4000},
        {{11, 1, 2, 3}, 53, {0x2a, 1, [15] = 1}, 53},
    };
    const struct record_keys keys = keys_of(DAY);
    const struct path_addresses none = {0};

    (void)state;
    for (size_t i = 0; i < sizeof aims / sizeof *aims; i++) {
        struct address_record r = sample;
        struct call_record calls = {2, {{.addresses = aims[i]}, call_of(1)}};
        struct dht_item item;

        r.addresses = aims[i];
        memcpy(r.mailboxes[0].ip, aims[i].ip4, sizeof aims[i].ip4);
        r.mailboxes[0].port = aims[i].port4;
        record_write_address(&keys, &r, &item);
        assert_true(record_read_address(&keys, &item, &r));
        assert_true(record_same_addresses(&r.addresses, &none));
        assert_int_equal(r.mailbox_count, 1);

        record_write_calls(&keys, &calls, &item);
        record_read_calls(&keys, &item, &calls);
        assert_int_equal(calls.count, 1);
        assert_int_equal(calls.calls[0].nonce[0], 1);
    }
}

static void add_call_drops_the_oldest(void **state)
{
    const struct record_keys keys = keys_of(DAY);
    struct call_record r = {0};
    struct dht_item item;

    (void)state;
    for (int n = 1; n <= RECORD_CALLS_MAX + 1; n++) {
        const struct record_call call = call_of((uint8_t)n);

        assert_true(record_add_call(&r, &call));
        assert_false(record_add_call(&r, &call));
        record_write_calls(&keys, &r, &item);
        assert_int_equal(item.size, 892);
        record_read_calls(&keys, &item, &r);
    }
    assert_int_equal(r.count, RECORD_CALLS_MAX);
    assert_int_equal(r.calls[0].nonce[0], 2);
}

static void add_call_replaces_one_of_the_same_socket(void **state)
{
    struct record_call call = call_of(1);
    struct call_record r = {1, {call}};

    (void)state;
    call.nonce[1] = 1;
    assert_true(record_add_call(&r, &call));
    call.epoch++;
    assert_true(record_add_call(&r, &call));
    assert_int_equal(r.count, 1);

    call.addresses.port4 = 0;
    for (uint8_t n = 2; n < 4; n++) {
        call.nonce[1] = n;
        assert_true(record_add_call(&r, &call));
    }
    assert_int_equal(r.count, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(read_address_as_written),
        cmocka_unit_test(read_address_of_another_day_time_or_kind),
        cmocka_unit_test(read_leaves_out_what_is_not_public),
        cmocka_unit_test(add_call_drops_the_oldest),
        cmocka_unit_test(add_call_replaces_one_of_the_same_socket),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
