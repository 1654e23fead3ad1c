/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "tracker/online/place.h"
#include "util/err.h"

/* What a member on port 7 says of itself, from where the tracker sees it, and
 * what a reader elsewhere is told. Addresses are separated by blanks. */
struct row {
    const char *seen;
    const char *local;
    const char *reader;
    const char *tracker; /* where the reader reaches it, or NULL */
    const char *told;
};

static const struct row rows[] = {
    /* On the internet: only what was seen. */
    {"198.51.100.1", "192.168.1.5:7000", "203.0.113.1", NULL,
     "198.51.100.1:7000"},
    {"2001:db8:1:1::5", "[fd00::5]:7000", "2001:db8:1:2::6", NULL,
     "[2001:db8:1:1::5]:7000"},
    /* Behind one address, or in one /64: the private ones first. */
    {"198.51.100.1", "192.168.1.5:7000 10.0.0.5:8", "198.51.100.1", NULL,
     "192.168.1.5:7000 10.0.0.5:8 198.51.100.1:7000"},
    {"2001:db8:1:1::5", "192.168.1.5:7000 [fd00::5]:7000", "2001:db8:1:1::6",
     NULL, "192.168.1.5:7000 [fd00::5]:7000 [2001:db8:1:1::5]:7000"},
    {"198.51.100.1", "100.64.0.5:7000", "198.51.100.1", NULL,
     "100.64.0.5:7000 198.51.100.1:7000"},
    {"198.51.100.1", "192.168.1.5:7000", "198.51.100.2", NULL,
     "198.51.100.1:7000"},
    /* One family says nothing about the other. */
    {"198.51.100.1", "192.168.1.5:7000", "2001:db8:1:1::6", NULL,
     "198.51.100.1:7000"},
    /* IPv4 in IPv6 is IPv4, wherever it stands. */
    {"::ffff:198.51.100.1", "[::ffff:192.168.1.5]:7000", "198.51.100.1", NULL,
     "192.168.1.5:7000 198.51.100.1:7000"},
    {"198.51.100.1", "192.168.1.5:7000", "::ffff:198.51.100.1", NULL,
     "192.168.1.5:7000 198.51.100.1:7000"},
    /* A third machine is never named, to nobody. */
    {"198.51.100.1", "203.0.113.9:8080 [2001:db8:9::9]:8080", "198.51.100.1",
     NULL, "198.51.100.1:7000"},
    {"198.51.100.1", "203.0.113.9:8080 [2001:db8:9::9]:8080", "203.0.113.1",
     "203.0.113.5:1", "198.51.100.1:7000"},
    {"2001:db8:1:1::5", "[2001:db8:1:2::9]:8080 198.51.100.9:8080",
     "203.0.113.1", NULL, "[2001:db8:1:1::5]:7000"},
    {"198.51.100.1", "127.0.0.1:22 [::1]:22 169.254.1.1:7 [fe80::1]:7",
     "198.51.100.1", NULL, "198.51.100.1:7000"},
    {"198.51.100.1",
     "0.0.0.0:7 224.0.0.1:7 255.255.255.255:7 [::]:7 [ff02::1]:7"
     " [::127.0.0.1]:7 [64:ff9b::7f00:1]:7",
     "198.51.100.1", NULL, "198.51.100.1:7000"},
    /* Other addresses of its own: another port, another one of the /64. */
    {"198.51.100.1", "198.51.100.1:9 198.51.100.1:7000", "203.0.113.1", NULL,
     "198.51.100.1:7000 198.51.100.1:9"},
    {"2001:db8:1:1::5", "[2001:db8:1:1::77]:7000", "203.0.113.1", NULL,
     "[2001:db8:1:1::5]:7000 [2001:db8:1:1::77]:7000"},
    /* In the tracker's network. */
    {"192.168.1.5", "192.168.1.5:7000 10.8.0.5:7000", "192.168.1.6",
     "192.168.1.2:1", "192.168.1.5:7000 10.8.0.5:7000"},
    {"192.168.1.5", "192.168.1.5:7000", "127.0.0.1", "127.0.0.1:1",
     "192.168.1.5:7000"},
    {"100.64.0.5", "", "10.0.0.1", NULL, "100.64.0.5:7000"},
    {"127.0.0.1", "192.168.1.2:7000", "192.168.1.6", NULL, "192.168.1.2:7000"},
    {"127.0.0.1", "192.168.1.2:7000", "127.0.0.1", NULL,
     "127.0.0.1:7000 192.168.1.2:7000"},
    {"::1", "", "127.0.0.1", NULL, "[::1]:7000"},
    {"127.0.0.1", "", "192.168.1.6", NULL, ""},
    {"fe80::5", "192.168.1.5:7000", "192.168.1.6", NULL, "192.168.1.5:7000"},
    /* The same, for those outside: never what was seen, but where they reach
     * the tracker. Also for a neighbour who comes from outside again. */
    {"192.168.1.5", "192.168.1.5:7000", "203.0.113.1", "198.51.100.1:16666",
     "198.51.100.1:7000"},
    {"127.0.0.1", "192.168.1.2:7000", "203.0.113.1", "[2001:db8::2]:16666",
     "[2001:db8::2]:7000"},
    {"192.168.1.5", "192.168.1.5:7000", "192.168.1.1", "198.51.100.1:16666",
     "192.168.1.5:7000 198.51.100.1:7000"},
    {"192.168.1.5", "", "203.0.113.1", NULL, ""},
    {"192.168.1.5", "", "203.0.113.1", "192.168.1.2:16666", ""},
    {"192.168.1.5", "", "203.0.113.1", "tracker.example:16666", ""},
    /* Behind a proxy everybody is inside, and still nobody names a stranger. */
    {"172.17.0.1", "203.0.113.9:8080 [2001:db8:9::9]:8080", "172.17.0.1", NULL,
     "172.17.0.1:7000"},
    {"172.17.0.1", "203.0.113.9:8080", "172.17.0.1", "198.51.100.1:16666",
     "172.17.0.1:7000 198.51.100.1:7000"},
    {"127.0.0.1", "203.0.113.9:8080", "203.0.113.1", "198.51.100.1:16666",
     "198.51.100.1:7000"},
    /* Outside, and the reader in the tracker's network. */
    {"198.51.100.1", "192.168.1.5:7000", "192.168.1.6", "192.168.1.2:1",
     "198.51.100.1:7000"},
    /* Not an address at all: near nobody, not even its like. */
    {"?", "192.168.1.5:7000", "?", "198.51.100.1:16666", ""},
};

/* Read a list of addresses that are separated by blanks. */
static void put_local(struct place *p, const char *list)
{
    char text[256];
    char *rest = text;
    char *one;

    assert_true(strlen(list) < sizeof(text));
    memcpy(text, list, strlen(list) + 1);
    while ((one = strsep(&rest, " ")) != NULL) {
        if (*one != '\0') {
            assert_true(p->local_count < PLACE_LOCAL_MAX);
            assert_int_equal(place_parse(one, &p->local[p->local_count++]), 0);
        }
    }
}

static void place_addresses_by_reader(void **state)
{
    size_t i;

    (void)state;
    for (i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        const struct row *r = &rows[i];
        char list[PLACE_ADDRESSES_MAX][PLACE_TEXT_MAX];
        char told[(PLACE_ADDRESSES_MAX + 1) * PLACE_TEXT_MAX] = "";
        char last[PLACE_TEXT_MAX];
        struct place of;
        struct place_reader reader;
        size_t count;

        place_init(&of, r->seen, 7000);
        place_reader_init(&reader, r->reader);
        if (r->tracker != NULL) {
            place_reader_set_tracker(&reader, r->tracker);
        }
        put_local(&of, r->local);
        count = place_addresses(&of, place_view(&of, &reader), list);
        for (size_t k = 0; k < count; k++) {
            strcat(told, k == 0 ? "" : " ");
            strcat(told, list[k]);
        }
        if (place_at_tracker(&of, &reader, last)) {
            strcat(told, count == 0 ? "" : " ");
            strcat(told, last);
        }
        if (strcmp(told, r->told) != 0) {
            fail_msg("%s for %s: \"%s\", not \"%s\"", r->seen, r->reader, told,
                     r->told);
        }
    }
}

/* At the tracker's address no member makes others call its operator's services.
 */
static void place_at_tracker_no_low_port(void **state)
{
    char text[PLACE_TEXT_MAX];
    struct place_reader reader;
    struct place of;

    (void)state;
    place_reader_init(&reader, "203.0.113.1");
    place_reader_set_tracker(&reader, "198.51.100.1:16666");
    place_init(&of, "172.17.0.1", 25);
    assert_false(place_at_tracker(&of, &reader, text));
    place_init(&of, "172.17.0.1", PLACE_PORT_MIN);
    assert_true(place_at_tracker(&of, &reader, text));
    assert_string_equal(text, "198.51.100.1:1024");
}

/* All that a member may name fits, whatever it is. */
static void place_addresses_most(void **state)
{
    char list[PLACE_ADDRESSES_MAX][PLACE_TEXT_MAX];
    struct place p;

    (void)state;
    place_init(&p, "10.0.0.1", 1);
    put_local(&p, "10.0.0.2:1 10.0.0.3:1 10.0.0.4:1 10.0.0.5:1 10.0.0.6:1 "
                  "10.0.0.7:1 10.0.0.8:1 "
                  "[fd00:1111:2222:3333:4444:5555:6666:7777]:65535");
    assert_int_equal(place_addresses(&p, PLACE_NEAR, list),
                     PLACE_ADDRESSES_MAX);
    assert_string_equal(list[8],
                        "[fd00:1111:2222:3333:4444:5555:6666:7777]:65535");
}

static void place_parse_refuses(void **state)
{
    static const char *const wrong[] = {
        "",
        "1.2.3.4",
        "1.2.3.4:",
        "1.2.3.4:0",
        "1.2.3.4:x",
        "1.2.3.4:+1",
        "1.2.3.4:1x",
        "1.2.3.4:65536",
        "1.2.3:4",
        "host:1",
        "[1.2.3.4]:1",
        "::1:1",
        "[::1]",
        "[::1:1",
        "[]:1",
        "[::1]x:1",
        ":1",
        "[",
        "[fe80::1%lo]:1",
        "1.2.3.4:99999999999999999",
    };
    struct place_address a;

    (void)state;
    for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
        if (place_parse(wrong[i], &a) != P2P_EINVAL) {
            fail_msg("\"%s\" was taken", wrong[i]);
        }
    }
}

static void place_addresses_port_of_the_router(void **state)
{
    char out[PLACE_ADDRESSES_MAX][PLACE_TEXT_MAX];
    struct place p, before;

    (void)state;
    place_init(&before, "198.51.100.1", 7000);
    p = before;
    p.outside = 7001;
    assert_false(place_is_equal(&p, &before));
    assert_int_equal(place_addresses(&p, PLACE_FAR, out), 1);
    assert_string_equal(out[0], "198.51.100.1:7001");
    place_init(&p, "192.168.1.5", 7000);
    p.outside = 7001;
    assert_int_equal(place_addresses(&p, PLACE_NEAR, out), 1);
    assert_string_equal(out[0], "192.168.1.5:7000");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(place_addresses_by_reader),
        cmocka_unit_test(place_at_tracker_no_low_port),
        cmocka_unit_test(place_addresses_port_of_the_router),
        cmocka_unit_test(place_addresses_most),
        cmocka_unit_test(place_parse_refuses),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
