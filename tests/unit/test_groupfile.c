/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/profile/groupfile.h"
#include "lib/people.h"
#include "lib/sample.h"
#include "trust/history.h"
#include "util/fd.h"
#include "util/mem.h"

enum { ENTRIES = 4 };

/* The last entry of `whole` removes bob; `older` is what he has. */
static struct history *whole, *older;
static char *dir, *path, *end_path;
static uint8_t *data;
static size_t size, starts[ENTRIES + 1];
static struct groupfile_check check;

static void put(const void *bytes, size_t count)
{
    (void)unlink(path);
    assert_int_equal(fd_create_file(path, bytes, count, 0600), 0);
}

static uint32_t load(bool must_exist)
{
    history_free(groupfile_load_history(dir, must_exist, &check));
    return check.intact;
}

static void assert_damaged(bool must_exist)
{
    load(must_exist);
    assert_int_equal(check.damage.code, P2P_EIO);
    assert_int_equal(groupfile_covered(&check, older, false), 0);
    assert_int_equal(groupfile_covered(&check, whole, true), ENTRIES);
}

static int set_up(void **state)
{
    struct person *olga = person_new("olga"), *bob = person_new("bob");

    (void)state;
    whole = history_new();
    older = history_new();
    people_create(whole, olga);
    people_add(whole, olga->key, bob, "member");
    people_act(whole, olga->key, ENTRY_ROLE, bob->card.id, "admin", NULL);
    people_act(whole, olga->key, ENTRY_REMOVE, bob->card.id, NULL);
    for (int i = 0; i < ENTRIES; i++) {
        const struct entry *entry = whole->entries[i];

        starts[i + 1] =
            starts[i] + strlen(entry->signature) + 1 + strlen(entry->text);
        if (i < ENTRIES - 1) {
            history_read(older, entry->text, entry->signature, NULL);
        }
    }
    dir = sample_directory();
    path = mem_printf("%s/history", dir);
    end_path = mem_printf("%s/end", dir);
    assert_int_equal(groupfile_save_history(dir, whole, 0, NULL), 0);
    assert_int_equal(fd_read_file(path, 1 << 20, &data, &size), 0);
    person_free(olga);
    person_free(bob);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    history_free(whole);
    history_free(older);
    sample_remove(dir);
    free(path);
    free(end_path);
    free(data);
    return 0;
}

static void flip_bit(size_t at, unsigned bit)
{
    data[at] ^= (uint8_t)(1U << bit);
    put(data, size);
    data[at] ^= (uint8_t)(1U << bit);
    assert_damaged(false);
    assert_true(starts[check.intact] <= at && at < starts[check.intact + 1]);
    assert_int_equal(groupfile_covered(&check, older, true), 0);
    assert_int_equal(groupfile_covered(&check, whole, false), ENTRIES);
}

/* One bit of each byte, and all bits of the separators. */
static void flip_bits(void)
{
    for (size_t at = 0; at < size; at++) {
        for (unsigned bit = 0; bit < 8; bit++) {
            if (bit == at % 8 || data[at] < ' ') {
                flip_bit(at, bit);
            }
        }
    }
}

static void load_history_finds_a_flipped_bit(void **state)
{
    (void)state;
    flip_bits();
}

static void load_history_finds_a_flipped_bit_in_a_file_of_0_1(void **state)
{
    (void)state;
    unlink(end_path);
    assert_int_equal(load(true), ENTRIES);
    assert_false(check.damage.code < 0 || check.is_sealed);
    flip_bits();
}

static void load_history_finds_lost_lines(void **state)
{
    (void)state;
    for (int i = 0; i < ENTRIES; i++) {
        put(data, starts[i]);
        assert_damaged(false);
        put(data, starts[i + 1] - 9);
        assert_damaged(false);
    }
    unlink(path);
    assert_damaged(false);
    assert_int_equal(mkdir(path, 0700), 0); /* cannot be read */
    assert_damaged(false);
    assert_int_equal(rmdir(path), 0);
}

static void load_history_finds_lost_lines_in_a_file_of_0_1(void **state)
{
    (void)state;
    unlink(end_path);
    memmove(data + starts[1], data + starts[2], size - starts[2]);
    put(data, size - (starts[2] - starts[1]));
    assert_damaged(false);
    put("", 0);
    assert_damaged(true);
    unlink(path);
    assert_damaged(true);
    assert_int_equal(load(false), 0);
    assert_int_equal(check.damage.code, 0);
}

static void load_history_drops_a_torn_end(void **state)
{
    (void)state;
    assert_int_equal(groupfile_save_history(dir, older, 0, NULL), 0);
    for (size_t cut = starts[ENTRIES - 1]; cut < size; cut++) {
        put(data, cut);
        assert_int_equal(load(true), ENTRIES - 1);
        assert_int_equal(check.damage.code, 0);
    }
    put(data, size); /* only "end" was not written */
    assert_int_equal(load(true), ENTRIES);
    assert_false(check.damage.code < 0 || check.is_sealed);
}

static void load_history_needs_no_damaged_end_file(void **state)
{
    uint8_t *end;
    size_t length;

    (void)state;
    assert_int_equal(fd_read_file(end_path, 1000, &end, &length), 0);
    for (size_t at = 0; at < length; at++) {
        end[at] ^= 1;
        unlink(end_path);
        assert_int_equal(fd_create_file(end_path, end, length, 0600), 0);
        end[at] ^= 1;
        assert_int_equal(load(true), ENTRIES);
        assert_false(check.damage.code < 0 || check.is_sealed);
    }
    free(end);
}

#define WITH_FILE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH_FILE(load_history_finds_a_flipped_bit),
        WITH_FILE(load_history_finds_a_flipped_bit_in_a_file_of_0_1),
        WITH_FILE(load_history_finds_lost_lines),
        WITH_FILE(load_history_finds_lost_lines_in_a_file_of_0_1),
        WITH_FILE(load_history_drops_a_torn_end),
        WITH_FILE(load_history_needs_no_damaged_end_file),
    };

    return cmocka_run_group_tests_name("engine/groupfile", tests, NULL, NULL);
}
