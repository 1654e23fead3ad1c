/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>

#include "../lib/sample.h"
#include "engine/front/command/lookjob.h"
#include "engine/local/selection/selection.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

enum { PIECE = 16384 };

/* Pieces come and go in any order, some of them of files that are not chosen.
 */
static void choice_tally_equals_a_full_count(void **state)
{
    static const struct sample_file files[] = {
        {"a", 9 * PIECE + 7}, {"b", 0},         {"c", 100},
        {"d", 3 * PIECE},     {"e", PIECE + 1}, {"f", 2 * PIECE}};
    struct manifest *m = sample_manifest("stuff", true, PIECE, files, 6);
    struct bitfield *chosen = bitfield_new(6);
    struct bitfield *have = bitfield_new(m->piece_count);
    struct choice_tally *t = choice_tally_new();
    unsigned seed = 1;

    (void)state;
    bitfield_set_all(chosen);
    bitfield_clear(chosen, 3);
    for (int round = 0; round < 2000; round++) {
        bool is_full, loses = rand_r(&seed) % 6 == 0;
        struct choice_sum kept, counted;

        for (int n = rand_r(&seed) % 5; n > 0; n--) {
            uint32_t piece = (uint32_t)rand_r(&seed) % m->piece_count;

            if (loses) {
                bitfield_clear(have, piece);
            } else {
                bitfield_set(have, piece);
            }
        }
        is_full = bitfield_is_full(have);
        kept = choice_tally(t, m, chosen, have, is_full);
        counted = choice_tally(NULL, m, chosen, have, is_full);
        assert_memory_equal(&kept, &counted, sizeof kept);
        assert_int_equal(kept.files, 5);
    }
    choice_tally_free(t);
    bitfield_free(have);
    bitfield_free(chosen);
    manifest_free(m);
}

/* A preview follows the cursor, so its work must not grow with the folder. */
static void preview_counts_a_subfolder_without_summing_it(void **state)
{
    static const struct sample_file files[] = {
        {"a", 7}, {"raw/b", 100}, {"raw/c", 200}};

    (void)state;
    for (size_t most = 0; most <= 2; most += 2) {
        struct lookjob j = {.m =
                                sample_manifest("stuff", true, PIECE, files, 3),
                            .most_rows = most};

        assert_int_equal(lookjob_find(&j, NULL), 0);
        lookjob_list(&j);
        assert_int_equal(j.rows.count, 2);
        assert_int_equal(j.rows.files[0].size, 7);
        assert_int_equal(j.rows.files[1].files, 2);
        assert_int_equal(j.rows.files[1].size, most == 0 ? 300 : 0);
        lookjob_close(&j);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(choice_tally_equals_a_full_count),
        cmocka_unit_test(preview_counts_a_subfolder_without_summing_it),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
