/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/pubkey.h"
#include "trust/invitation.h"
#include "util/err.h"

static struct invitation sample(void)
{
    struct invitation i = {.tracker_count = 1};
    int n;

    snprintf(i.trackers[0].host, sizeof i.trackers[0].host, "t1.lab");
    i.trackers[0].port = CONTACT_TRACKER_PORT;
    for (n = 0; n < INVITATION_HALF; n++) {
        i.pin[n] = (uint8_t)(n * 17);
        i.entry[n] = (uint8_t)(n * 31 + 5);
        i.secret[n] = (uint8_t)(255 - n);
    }
    return i;
}

static void same(const struct invitation *a, const struct invitation *b)
{
    int i;

    assert_int_equal(a->tracker_count, b->tracker_count);
    for (i = 0; i < a->tracker_count; i++) {
        assert_string_equal(a->trackers[i].host, b->trackers[i].host);
        assert_int_equal(a->trackers[i].port, b->trackers[i].port);
    }
    assert_memory_equal(a->pin, b->pin, INVITATION_HALF);
    assert_memory_equal(a->entry, b->entry, INVITATION_HALF);
    assert_memory_equal(a->secret, b->secret, INVITATION_HALF);
}

static void invitation_is_found_in_a_message(void **state)
{
    struct invitation i = sample(), out;
    char line[INVITATION_MAX], text[2 * INVITATION_MAX];
    struct err e;
    size_t cut;

    (void)state;
    invitation_write(&i, line);
    assert_int_equal(strlen(line), strlen("p2p:t1.lab/") + 80);
    snprintf(text, sizeof text, "Hi! \"%s\" alice invites you to lab.", line);
    assert_int_equal(invitation_find(text, &out, &e), 0);
    same(&i, &out);
    snprintf(text, sizeof text, "Come to my group p2p: %s", line);
    assert_int_equal(invitation_find(text, &out, &e), 0);
    same(&i, &out);
    for (cut = 5; cut < strlen(line); cut += 7) { /* mail breaks lines */
        snprintf(text, sizeof text, "> %.*s │\r\n│ > %s\n> alice invites you",
                 (int)cut, line, line + cut);
        assert_int_equal(invitation_find(text, &out, &e), 0);
        same(&i, &out);
    }
}

static void invitation_names_several_places(void **state)
{
    struct invitation i = sample(), out;
    char line[INVITATION_MAX];

    (void)state;
    i.tracker_count = 3;
    snprintf(i.trackers[1].host, sizeof i.trackers[1].host, "2001:db8::1");
    i.trackers[1].port = CONTACT_TRACKER_PORT;
    snprintf(i.trackers[2].host, sizeof i.trackers[2].host, "203.0.113.7");
    i.trackers[2].port = 4711;
    invitation_write(&i, line);
    assert_non_null(strstr(line, "p2p:t1.lab,[2001:db8::1],203.0.113.7:4711/"));
    assert_int_equal(invitation_find(line, &out, NULL), 0);
    same(&i, &out);
}

static void invitation_that_is_not_complete_is_told(void **state)
{
    struct invitation i = sample(), out;
    char line[INVITATION_MAX];

    (void)state;
    invitation_write(&i, line);
    line[strlen(line) - 1] = '\0';
    assert_int_equal(invitation_find(line, &out, NULL), P2P_EVERIFY);
    invitation_write(&i, line);
    line[40] = line[40] == 'a' ? 'b' : 'a';
    assert_int_equal(invitation_find(line, &out, NULL), P2P_EVERIFY);
    assert_int_equal(invitation_find("p2p:", &out, NULL), P2P_EVERIFY);
    assert_int_equal(invitation_find("p2p:/", &out, NULL), P2P_EVERIFY);
    assert_int_equal(invitation_find("hello", &out, NULL), P2P_ENOENT);
}

static void invitation_may_name_a_tracker_alone(void **state)
{
    struct invitation i = sample(), out;
    char line[INVITATION_MAX], text[2 * INVITATION_MAX];

    (void)state;
    i.is_tracker = true;
    invitation_write(&i, line);
    snprintf(text, sizeof text, "%s is our tracker", line);
    assert_int_equal(invitation_find(text, &out, NULL), 0);
    assert_true(out.is_tracker);
    assert_memory_equal(i.pin, out.pin, INVITATION_HALF);
}

/* Who has the secret has the key that the group's history names. */
static void invitation_key_comes_from_its_secret(void **state)
{
    struct invitation i = sample(), other = sample();
    char first[PUBKEY_SIZE], again[PUBKEY_SIZE], second[PUBKEY_SIZE];
    struct key *k = invitation_key(i.secret);

    (void)state;
    pubkey_of(k, first);
    key_free(k);
    k = invitation_key(i.secret);
    pubkey_of(k, again);
    key_free(k);
    other.secret[0] ^= 1;
    k = invitation_key(other.secret);
    pubkey_of(k, second);
    key_free(k);
    assert_string_equal(first, again);
    assert_string_not_equal(first, second);
}

static void invitation_add_name_stays_within_four_addresses(void **state)
{
    struct invitation i = sample();
    char line[INVITATION_MAX];

    (void)state;
    i.trackers[1].port = 7;
    invitation_add_name(&i, "n.dht.invalid");
    invitation_write(&i, line);
    assert_non_null(strstr(line, "p2p:t1.lab,n.dht.invalid/"));

    i.trackers[1] = i.trackers[2] = i.trackers[3] = i.trackers[0];
    i.tracker_count = INVITATION_HOSTS;
    invitation_add_name(&i, "n.dht.invalid");
    invitation_write(&i, line);
    assert_non_null(strstr(line, "p2p:t1.lab,t1.lab,t1.lab,n.dht.invalid/"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(invitation_is_found_in_a_message),
        cmocka_unit_test(invitation_names_several_places),
        cmocka_unit_test(invitation_that_is_not_complete_is_told),
        cmocka_unit_test(invitation_may_name_a_tracker_alone),
        cmocka_unit_test(invitation_add_name_stays_within_four_addresses),
        cmocka_unit_test(invitation_key_comes_from_its_secret),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
