/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>

#include "wire/filetype.h"

#define BYTES(literal) (const uint8_t *)(literal), sizeof(literal) - 1

static void filetype_is_text_in_common_encodings(void **state)
{
    (void)state;
    assert_true(filetype_is_text(BYTES("x")));
    assert_true(filetype_is_text(BYTES("one\ntwo\n")));
    assert_true(filetype_is_text(BYTES("1700000000000000000\r\n-2\r\n")));
    assert_true(filetype_is_text(BYTES("\x1b[1mlog\x1b[0m\tline\n")));
    assert_true(filetype_is_text(BYTES("\xe8\xaa\x9e\xe8\xaa\x9e")));
    assert_true(filetype_is_text(BYTES("Viele Gr\xfc\xdf\x65 aus K\xf6ln\n")));
    assert_true(filetype_is_text(BYTES("\xff\xfe\x1f\x04\x40\x04\n\0")));
    assert_true(filetype_is_text(BYTES("\0a\0,\0b\0\n")));
    assert_true(filetype_is_text(BYTES(">gene\nACGTACGTACGTACGTACGT\n")));
}

static void filetype_is_text_refuses_encoded_and_blank(void **state)
{
    (void)state;
    assert_false(filetype_is_text(BYTES("")));
    assert_false(filetype_is_text(BYTES("\0")));
    assert_false(filetype_is_text(BYTES("\0\0\0\0\0\0\0\0")));
    assert_false(
        filetype_is_text(BYTES("U2FsdGVkX1+q83vASNFZ4k/+\r\nAA==\r\n")));
    assert_false(filetype_is_text(BYTES("9f86d081884c7d659a2feaa0c55ad015")));
    assert_false(
        filetype_is_text(BYTES("-----BEGIN PGP MESSAGE-----\n\njA0E\n")));
}

static void filetype_is_known_by_magic(void **state)
{
    (void)state;
    assert_true(filetype_is_known(BYTES("\x28\xb5\x2f\xfd")));
    assert_true(filetype_is_known(BYTES("7z\xbc\xaf\x27\x1c")));
    assert_true(filetype_is_known(BYTES("RIFF\0\0\0\0WEBP")));
    assert_true(filetype_is_known(BYTES("PAR1\x15\x04")));
    assert_true(filetype_is_known(BYTES("\xff\xfb\x90\x64")));
    assert_true(filetype_is_known(BYTES("PK\3\4\x14\0\0\0")));
    assert_false(filetype_is_known(BYTES("PK\3\4\x14\0\1\0")));
    assert_false(filetype_is_known(BYTES("Salted__\x8f\x01")));
    assert_false(filetype_is_known(BYTES("\0\0\0\0")));
}

static void noise_is_rarely_either(void **state)
{
    uint8_t noise[2 * FILETYPE_SAMPLE];
    uint64_t seed = 1;
    unsigned taken = 0;

    (void)state;
    for (size_t size = 32; size < sizeof noise; size += 8) {
        for (size_t i = 0; i < size; i++) {
            seed = seed * UINT64_C(6364136223846793005) + 1;
            noise[i] = (uint8_t)(seed >> 56);
        }
        taken +=
            filetype_is_known(noise, size) || filetype_is_text(noise, size);
    }
    assert_in_range(taken, 0, 5);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(filetype_is_text_in_common_encodings),
        cmocka_unit_test(filetype_is_text_refuses_encoded_and_blank),
        cmocka_unit_test(filetype_is_known_by_magic),
        cmocka_unit_test(noise_is_rarely_either),
    };

    return cmocka_run_group_tests_name("wire/filetype", tests, NULL, NULL);
}
