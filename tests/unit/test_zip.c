/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/mem.h"
#include "wire/zip.h"

enum { BLOCK = 0xffff, CONTENT_MAX = 3 * BLOCK };

static uint8_t content[CONTENT_MAX];
static uint32_t seed = 1;

static uint32_t draw(uint32_t below)
{
    seed = seed * 1103515245 + 12345;
    return (seed >> 8) % below;
}

static void describe(void *arg, size_t index, struct zip_entry *out)
{
    *out = ((const struct zip_entry *)arg)[index];
}

static uint64_t number(const uint8_t *at, size_t size)
{
    uint64_t value = 0;

    while (size-- > 0) {
        value = value << 8 | at[size];
    }
    return value;
}

static uint32_t crc_by_bits(const uint8_t *data, size_t size)
{
    uint32_t crc = UINT32_MAX;

    for (size_t i = 0; i < 8 * size; i++) {
        crc = crc >> 1 ^ ((crc ^ data[i / 8] >> i % 8) & 1 ? 0xedb88320 : 0);
    }
    return ~crc;
}

/* Each file is the start of `content`, shown in pieces of any size. */
static void write_zip(struct zip_entry *entries, size_t count, struct buf *all)
{
    struct zip *z = zip_new(count, describe, entries);
    enum zip_step step;
    struct buf out;

    buf_init(all, SIZE_MAX / 2);
    buf_init(&out, ZIP_STEP_MAX);
    do {
        size_t index = 0, at = 0;

        step = zip_next(z, &out, &index);
        buf_append(all, buf_head(&out), buf_length(&out));
        buf_clear(&out);
        while (step == ZIP_CONTENT && at < entries[index].size) {
            size_t size = 1 + draw((uint32_t)(entries[index].size - at));
            size_t sent = size;
            void *blocks = zip_content(z, content + at, &sent);

            buf_append(all, blocks, sent);
            free(blocks);
            at += size;
        }
    } while (step != ZIP_END);
    assert_int_equal(buf_length(all), zip_size(z));
    buf_close(&out);
    zip_free(z);
}

/* Follow deflate blocks to the last one; returns what comes after it. */
static const uint8_t *check_blocks(const uint8_t *at, uint64_t size)
{
    size_t done = 0;

    for (bool is_last = size == 0; !is_last;) {
        size_t length = number(at + 1, 2);

        assert_in_range(at[0], 0, 1);
        assert_int_equal(number(at + 3, 2), length ^ 0xffff);
        assert_in_range(length, 1, size - done);
        assert_memory_equal(at + 5, content + done, length);
        is_last = at[0] == 1;
        done += length;
        at += 5 + length;
    }
    assert_int_equal(done, size);
    return at;
}

/* Check one central header and what it points to; returns the next one. */
static const uint8_t *check_entry(const uint8_t *zip, const uint8_t *central,
                                  const struct zip_entry *e)
{
    const uint8_t *local = zip + number(central + 42, 4);
    size_t length = number(central + 28, 2);
    const uint8_t *data = local + 30 + length + number(local + 28, 2);
    const uint8_t *end = check_blocks(data, e->size);
    char *name = mem_printf("top/%s%s", e->path, e->is_directory ? "/" : "");

    assert_memory_equal(central, "PK\1\2", 4);
    assert_memory_equal(local, "PK\3\4", 4);
    assert_memory_equal(local + 4, central + 6, 10);
    assert_int_equal(number(local + 6, 2), e->size > 0 ? 0x808 : 0x800);
    assert_int_equal(number(local + 8, 2), e->size > 0 ? 8 : 0);
    assert_int_equal(length, strlen(name));
    assert_memory_equal(central + 46, name, length);
    assert_memory_equal(local + 30, name, length);
    assert_int_equal(number(central + 40, 2), e->is_directory    ? 040755
                                              : e->is_executable ? 0100755
                                                                 : 0100644);
    assert_int_equal(number(central + 16, 4), crc_by_bits(content, e->size));
    assert_int_equal(number(central + 20, 4), end - data);
    assert_int_equal(number(central + 24, 4), e->size);
    if (e->size > 0) {
        assert_memory_equal(end, "PK\7\10", 4);
        assert_memory_equal(end + 4, central + 16, 12);
    }
    free(name);
    return central + 46 + length + number(central + 30, 2);
}

static void check_random_zip(size_t count, uint32_t size_max)
{
    static const char *const paths[] = {"a", "Grüße/照片.jpg", "x y/z"};
    struct zip_entry *entries = mem_calloc(count, sizeof *entries);
    const uint8_t *zip, *end, *first, *at;
    bool is_64 = count >= 0xffff;
    struct buf all;

    for (size_t i = 0; i < count; i++) {
        entries[i] =
            (struct zip_entry){.folder = "top", .path = paths[draw(3)]};
        entries[i].is_directory = draw(5) == 0;
        entries[i].is_executable = draw(2) == 0;
        entries[i].size = entries[i].is_directory ? 0 : draw(size_max);
    }
    write_zip(entries, count, &all);
    zip = buf_head(&all);
    end = zip + buf_length(&all) - 22;
    assert_memory_equal(end, "PK\5\6", 4);
    if (is_64) {
        assert_memory_equal(end - 20, "PK\6\7", 4);
        end = zip + number(end - 12, 8);
        assert_memory_equal(end, "PK\6\6", 4);
    }
    assert_int_equal(is_64 ? number(end + 32, 8) : number(end + 10, 2), count);
    at = first = zip + (is_64 ? number(end + 48, 8) : number(end + 16, 4));
    for (size_t i = 0; i < count; i++) {
        at = check_entry(zip, at, &entries[i]);
    }
    assert_ptr_equal(at, end);
    assert_int_equal(is_64 ? number(end + 40, 8) : number(end + 12, 4),
                     end - first);
    buf_close(&all);
    free(entries);
}

static void zip_next_random_entries(void **state)
{
    (void)state;
    assert_int_equal(crc_by_bits((const uint8_t *)"123456789", 9), 0xcbf43926);
    for (size_t i = 0; i < CONTENT_MAX; i++) {
        content[i] = (uint8_t)draw(256);
    }
    for (size_t count = 0; count < 50; count++) {
        check_random_zip(count, 300);
    }
    check_random_zip(8, CONTENT_MAX);
}

static void zip_content_ends_of_blocks(void **state)
{
    static const uint64_t sizes[] = {BLOCK - 1, BLOCK, BLOCK + 1, CONTENT_MAX};

    (void)state;
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        struct zip_entry entry = {.path = "a", .size = sizes[i]};
        struct buf all;

        write_zip(&entry, 1, &all);
        assert_memory_equal(check_blocks(buf_head(&all) + 40, sizes[i]),
                            "PK\7\10", 4);
        buf_close(&all);
    }
}

static void zip_next_many_entries(void **state)
{
    (void)state;
    check_random_zip(0xfffe, 1);
    check_random_zip(0xffff, 3);
}

static void zip_next_drive_letter(void **state)
{
    struct zip_entry entry = {.folder = "C:", .path = "a"};
    struct buf all;

    (void)state;
    write_zip(&entry, 1, &all);
    assert_memory_equal(buf_head(&all) + 30, "C%3A/a", 6);
    buf_close(&all);
}

static void zip_next_dates(void **state)
{
    static const int64_t cases[][3] = {
        /* time; the year of DOS; the extended timestamp */
        {1720000000, 2024, 1720000000},
        {INT64_MIN, 1980, 0},
        {INT64_MAX, 2107, UINT32_MAX},
    };

    (void)state;
    for (size_t i = 0; i < 3; i++) {
        struct zip_entry entry = {.path = "a", .mtime = cases[i][0]};
        struct buf all;

        write_zip(&entry, 1, &all);
        assert_int_equal(1980 + (buf_head(&all)[13] >> 1), cases[i][1]);
        assert_int_equal(number(buf_head(&all) + 36, 4), cases[i][2]);
        buf_close(&all);
    }
}

/* In the central directory, 0xffffffff itself means "see the ZIP64 field". */
static void zip_next_large_file(void **state)
{
    static const uint64_t cases[][4] = {
        /* with block headers; version; first local extra field; records */
        {0xfffffffe, 20, 0x5455, 210},
        {0xffffffff, 45, 0x5455, 238},
        {0x100000000, 45, 1, 266},
    };

    (void)state;
    for (size_t i = 0; i < 3; i++) {
        struct zip_entry entry = {.path = "a",
                                  .size = cases[i][0] - UINT64_C(5) * 65533};
        struct zip *z = zip_new(1, describe, &entry);
        struct buf out;
        size_t index = 1;

        buf_init(&out, ZIP_STEP_MAX);
        assert_int_equal(zip_next(z, &out, &index), ZIP_CONTENT);
        assert_int_equal(number(buf_head(&out) + 4, 2), cases[i][1]);
        assert_int_equal(number(buf_head(&out) + 31, 2), cases[i][2]);
        assert_int_equal(zip_size(z) - cases[i][0], cases[i][3]);
        buf_close(&out);
        zip_free(z);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(zip_next_random_entries),
        cmocka_unit_test(zip_content_ends_of_blocks),
        cmocka_unit_test(zip_next_many_entries),
        cmocka_unit_test(zip_next_drive_letter),
        cmocka_unit_test(zip_next_dates),
        cmocka_unit_test(zip_next_large_file),
    };
    return cmocka_run_group_tests_name("wire/zip", tests, NULL, NULL);
}
