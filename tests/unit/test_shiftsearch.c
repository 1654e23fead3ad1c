/* SPDX-License-Identifier: MIT */
/* Tests of store/shiftsearch, with shiftmap and util/rollsum. */
#include "config.h"

#include "engine/local/store/shiftsearch.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "engine/local/store/shiftmap.h"
#include "util/mem.h"
#include "util/rollsum.h"

enum { BLOCK = ROLLSUM_WINDOW, SIZE = 6 << 20, ROOM = 2 * SIZE, EDITS = 5 };

struct file {
    uint8_t data[ROOM];
    size_t size;
};

static struct file before, after;
static size_t bytes_read;
static uint64_t seed = 1;

static size_t draw(size_t below)
{
    seed = seed * UINT64_C(6364136223846793005) + 1;
    return (size_t)(seed >> 33) % below;
}

static void fill(uint8_t *data, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        data[i] = (uint8_t)draw(256);
    }
}

static void make_files(size_t period)
{
    fill(before.data, period);
    for (size_t i = period; i < SIZE; i++) {
        before.data[i] = before.data[i - period];
    }
    before.size = SIZE;
    after = before;
}

static void edit(size_t at, size_t cut, size_t added)
{
    memmove(after.data + at + added, after.data + at + cut,
            after.size - at - cut);
    fill(after.data + at, added);
    after.size = after.size - cut + added;
}

static void edit_in_several_places(void)
{
    for (size_t i = EDITS; i > 0; i--) {
        edit(i * (SIZE / (EDITS + 1)) + draw(SIZE / 16), draw(2) * draw(200000),
             draw(3000));
    }
}

static bool read_old(void *arg, uint8_t *out, size_t size, uint64_t offset)
{
    (void)arg;
    assert_true(offset + size <= before.size);
    memcpy(out, before.data + offset, size);
    bytes_read += size;
    return true;
}

static uint64_t sum_at(const struct file *f, size_t offset)
{
    return rollsum_value(rollsum_start(f->data + offset));
}

static struct shiftmap *true_sums(void)
{
    struct shiftmap *map = shiftmap_new(after.size);

    for (uint32_t i = 0; i < map->count; i++) {
        shiftmap_set_sum(map, i,
                         sum_at(&after, (size_t)i * map->stride * BLOCK));
    }
    return map;
}

static bool is_found(const struct shiftmap *map, size_t block,
                     enum shiftmap_side side)
{
    const int64_t change = (int64_t)before.size - (int64_t)after.size;
    const int64_t at =
        (int64_t)(block * BLOCK) +
        shiftmap_near(map, block, side, side == SHIFTMAP_AFTER ? change : 0);

    return at >= 0 && at + BLOCK <= (int64_t)before.size &&
           memcmp(before.data + at, after.data + block * BLOCK, BLOCK) == 0;
}

/* Frees `map`. Returns how many full blocks would have to be downloaded. */
static size_t search(struct shiftmap *map)
{
    struct shiftsearch *k = shiftsearch_new(map, before.size, false);
    size_t missing = 0;
    bool is_over = false;

    bytes_read = 0;
    while (!is_over) {
        is_over = shiftsearch_step(k, read_old, NULL);
    }
    for (size_t i = 0; i < after.size / BLOCK; i++) {
        missing += !is_found(map, i, SHIFTMAP_BEFORE) &&
                   !is_found(map, i, SHIFTMAP_AFTER);
    }
    shiftsearch_free(k);
    free(map);
    return missing;
}

static void rollsum_roll_agrees_with_start(void **unused)
{
    uint64_t state;

    (void)unused;
    make_files(SIZE);
    state = rollsum_start(before.data);
    for (size_t i = 0; i < 100; i++) {
        state = rollsum_roll(state, before.data[i], before.data[i + BLOCK]);
        assert_int_equal(state, rollsum_start(before.data + i + 1));
    }
}

/* Also when the file repeats one block, or one byte. */
static void shiftsearch_step_edits_cost_two_blocks_each(void **unused)
{
    static const size_t periods[] = {SIZE, SIZE, SIZE, BLOCK, 5000, 1};

    (void)unused;
    for (size_t i = 0; i < sizeof periods / sizeof periods[0]; i++) {
        make_files(periods[i]);
        edit_in_several_places();
        assert_in_range(search(true_sums()), 0, 2 * EDITS);
        assert_in_range(bytes_read, 1, 2 * SIZE);
    }
}

static void shiftsearch_step_after_a_long_cut(void **unused)
{
    (void)unused;
    make_files(SIZE);
    edit(SIZE - 9, 0, 5000);
    edit(0, SIZE / 5 * 4, 0);
    assert_in_range(search(true_sums()), 0, 1);
}

static void shiftsearch_step_swapped_halves(void **unused)
{
    const size_t half = SIZE / 2 + 77;

    (void)unused;
    make_files(SIZE);
    memcpy(after.data, before.data + half, SIZE - half);
    memcpy(after.data + SIZE - half, before.data, half);
    assert_in_range(search(true_sums()), 0, 1);
}

static void insert_copy(size_t at, size_t from, size_t size)
{
    edit(at, 0, size);
    memcpy(after.data + at, before.data + from, size);
}

/* As in an archive after one of its directories was copied twice. */
static void shiftsearch_step_copied_stretches(void **unused)
{
    (void)unused;
    make_files(SIZE);
    insert_copy(SIZE / 4 * 3, SIZE / 8, SIZE / 4 + 5);
    insert_copy(SIZE / 2, SIZE / 8, SIZE / 4 + 5);
    assert_in_range(search(true_sums()), 0, 4);
    assert_in_range(bytes_read, 1, 2 * SIZE);
}

/* Only the appended samples have sums; their data lies far from the end. */
static void shiftsearch_step_appended_copy(void **unused)
{
    struct shiftmap *map;

    (void)unused;
    make_files(SIZE);
    insert_copy(SIZE, 77, SIZE / 4);
    map = true_sums();
    for (uint32_t i = shiftmap_count_before(after.size, map->stride, SIZE);
         i > 0; i--) {
        map->samples[i - 1].state = SHIFTMAP_NO_SUM;
    }
    assert_int_equal(search(map), 0);
}

static void shiftsearch_step_unrelated_file_is_hardly_read(void **unused)
{
    (void)unused;
    make_files(SIZE);
    edit(0, SIZE, SIZE);
    assert_int_equal(search(true_sums()), SIZE / BLOCK);
    assert_in_range(bytes_read, 1, SIZE / 3);
}

/* Sums that match as often as they can, in the wrong order. */
static void shiftsearch_step_lies_cost_linear_work(void **unused)
{
    struct shiftmap *map = shiftmap_new(SIZE);

    (void)unused;
    make_files(SIZE);
    for (uint32_t i = 0; i < map->count; i++) {
        shiftmap_set_sum(
            map, i, sum_at(&before, (map->count - i) * (size_t)(BLOCK + 1)));
    }
    assert_true(search(map) > 0);
    assert_in_range(bytes_read, 1, 4 * SIZE);
}

static void shiftsearch_step_old_file_shorter_than_a_block(void **unused)
{
    (void)unused;
    make_files(SIZE);
    before.size = BLOCK - 1;
    assert_int_equal(search(true_sums()), SIZE / BLOCK);
    assert_int_equal(bytes_read, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rollsum_roll_agrees_with_start),
        cmocka_unit_test(shiftsearch_step_edits_cost_two_blocks_each),
        cmocka_unit_test(shiftsearch_step_after_a_long_cut),
        cmocka_unit_test(shiftsearch_step_swapped_halves),
        cmocka_unit_test(shiftsearch_step_copied_stretches),
        cmocka_unit_test(shiftsearch_step_appended_copy),
        cmocka_unit_test(shiftsearch_step_unrelated_file_is_hardly_read),
        cmocka_unit_test(shiftsearch_step_lies_cost_linear_work),
        cmocka_unit_test(shiftsearch_step_old_file_shorter_than_a_block),
    };
    return cmocka_run_group_tests_name("shiftsearch", tests, NULL, NULL);
}
