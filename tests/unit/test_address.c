/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

#include "net/address.h"

static struct sockaddr_storage read_ip(const char *text)
{
    struct sockaddr_storage a = {.ss_family = AF_INET};
    struct sockaddr_in four = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};

    if (inet_pton(AF_INET, text, &four.sin_addr) == 1) {
        memcpy(&a, &four, sizeof(four));
    } else {
        assert_int_equal(inet_pton(AF_INET6, text, &six.sin6_addr), 1);
        memcpy(&a, &six, sizeof(six));
    }
    return a;
}

static enum ipscope scope(const char *text)
{
    struct sockaddr_storage a = read_ip(text);

    return address_scope((const struct sockaddr *)&a);
}

static void address_scope_of_each_range(void **state)
{
    (void)state;
    assert_int_equal(scope("127.9.9.9"), IPSCOPE_SELF);
    assert_int_equal(scope("::1"), IPSCOPE_SELF);
    assert_int_equal(scope("169.254.1.1"), IPSCOPE_LINK);
    assert_int_equal(scope("fe80::1"), IPSCOPE_LINK);
    assert_int_equal(scope("10.0.0.1"), IPSCOPE_HOME);
    assert_int_equal(scope("172.16.0.1"), IPSCOPE_HOME);
    assert_int_equal(scope("172.32.0.1"), IPSCOPE_FAR);
    assert_int_equal(scope("192.168.1.1"), IPSCOPE_HOME);
    assert_int_equal(scope("100.64.0.1"), IPSCOPE_HOME);
    assert_int_equal(scope("100.128.0.1"), IPSCOPE_FAR);
    assert_int_equal(scope("192.0.0.2"), IPSCOPE_HOME);
    assert_int_equal(scope("192.0.0.7"), IPSCOPE_HOME);
    assert_int_equal(scope("192.0.0.9"), IPSCOPE_FAR);
    assert_int_equal(scope("fd00::1"), IPSCOPE_HOME);
    assert_int_equal(scope("2001:db8::1"), IPSCOPE_FAR);
    assert_int_equal(scope("::ffff:10.0.0.1"), IPSCOPE_HOME);
    assert_int_equal(scope("0.0.0.0"), IPSCOPE_NONE);
    assert_int_equal(scope("224.0.0.1"), IPSCOPE_NONE);
    assert_int_equal(scope("255.255.255.255"), IPSCOPE_NONE);
    assert_int_equal(scope("::"), IPSCOPE_NONE);
    assert_int_equal(scope("ff02::1"), IPSCOPE_NONE);
}

static bool can_call(const char *from, const char *to)
{
    struct sockaddr_storage a = read_ip(from), b = read_ip(to);

    return address_can_call((const struct sockaddr *)&a,
                            (const struct sockaddr *)&b);
}

/* From the loopback only the loopback answers; families do not mix. */
static void address_can_call_where_answers_come_back(void **state)
{
    (void)state;
    assert_true(can_call("127.0.0.1", "127.0.0.2"));
    assert_false(can_call("127.0.0.1", "192.0.2.1"));
    assert_false(can_call("127.0.0.1", "192.168.1.1"));
    assert_true(can_call("192.168.1.2", "192.0.2.1"));
    assert_true(can_call("192.168.1.2", "127.0.0.1"));
    assert_false(can_call("192.168.1.2", "2001:db8::1"));
    assert_true(can_call("2001:db8::2", "2001:db8::1"));
    assert_false(can_call("fe80::2", "2001:db8::1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(address_scope_of_each_range),
        cmocka_unit_test(address_can_call_where_answers_come_back),
    };

    return cmocka_run_group_tests_name("net/address", tests, NULL, NULL);
}
