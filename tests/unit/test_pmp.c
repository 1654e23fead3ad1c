/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "util/err.h"
#include "wire/pmp.h"

static void pmp_write_taking_back_wishes_no_port(void **state)
{
    struct pmp_request r = {
        .kind = PMP_MAP, .port = 258, .wish = 259, .seconds = 3600};
    uint8_t data[PMP_SIZE_MAX];

    (void)state;
    assert_int_equal(pmp_write(&r, data), 12);
    assert_memory_equal(data, "\0\2\0\0\1\2\1\3\0\0\x0e\x10", 12);
    r.seconds = 0;
    pmp_write(&r, data);
    assert_memory_equal(data, "\0\2\0\0\1\2\0\0\0\0\0\0", 12);
}

static void pmp_read_only_the_whole_answer_to_us(void **state)
{
    /* Version, operation, nonce, protocol, our port, family. */
    static const size_t checked[] = {0, 1, 24, 35, 36, 41, 55};
    struct pmp_request r = {
        .kind = PMP_PCP_MAP, .port = 258, .wish = 259, .seconds = 120};
    uint8_t data[PMP_SIZE_MAX];
    struct pmp_answer a;
    size_t size = pmp_write(&r, data);

    (void)state;
    data[1] |= 0x80; /* an answer has the form of its request */
    assert_int_equal(pmp_read(&r, data, size, &a), 0);
    assert_int_equal(a.port, 259);
    assert_int_equal(a.seconds, 120);
    for (size_t n = 0; n < size; n++) {
        assert_int_equal(pmp_read(&r, data, n, &a), P2P_EPROTO);
    }
    for (size_t i = 0; i < sizeof checked / sizeof checked[0]; i++) {
        data[checked[i]] ^= 1;
        assert_int_equal(pmp_read(&r, data, size, &a), P2P_EPROTO);
        data[checked[i]] ^= 1;
    }
    data[3] = 1;
    assert_int_equal(pmp_read(&r, data, size, &a), P2P_ENOTSUP);
    data[3] = 2;
    assert_int_equal(pmp_read(&r, data, size, &a), P2P_EACCES);
    data[3] = 3; /* in PCP a malformed request */
    assert_int_equal(pmp_read(&r, data, size, &a),
                     data[0] == 0 ? P2P_ECONNECT : P2P_EACCES);
    data[3] = 7;
    assert_int_equal(pmp_read(&r, data, size, &a),
                     data[0] == 0 ? P2P_EACCES : P2P_ECONNECT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pmp_write_taking_back_wishes_no_port),
        cmocka_unit_test(pmp_read_only_the_whole_answer_to_us),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
