/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <sys/stat.h>

#include "../lib/faultyread.h"
#include "../lib/sample.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/path_check/path_search.h"
#include "util/err.h"
#include "util/mem.h"

/* Searches for an unfinished download, which is known by its staging alone. */
static bool is_kept_unknown(bool do_reads_fail)
{
    const struct index_row row = {.directory = "/gone",
                                  .file_name = "album",
                                  .group_id = "1",
                                  .by = "2",
                                  .name = "album"};
    char *state_dir = sample_directory(), *top = sample_directory(), *staging;
    struct path_search s;
    struct profile *p;
    bool is_unknown;

    path_search_init(&s, &row);
    staging = mem_join(top, s.staging);
    assert_int_equal(mkdir(staging, 0700), 0);
    /* After a reopening, no row is cached. */
    assert_int_equal(profile_open(state_dir, &p, &(struct err){0}), 0);
    profile_close(p);
    assert_int_equal(profile_open(state_dir, &p, &(struct err){0}), 0);
    if (do_reads_fail) {
        faultyread_all_after(0);
    }
    path_search_run(&s, profile_db(p), top, false);
    (void)faultyread_stop();
    assert_string_equal(s.found, top);
    is_unknown = s.is_kept_unknown;
    path_search_close(&s);
    profile_close(p);
    free(staging);
    sample_remove(top);
    sample_remove(state_dir);
    return is_unknown;
}

static void unreadable_kept_files_are_not_none(void **state)
{
    (void)state;
    assert_false(is_kept_unknown(false));
    assert_true(is_kept_unknown(true));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(unreadable_kept_files_are_not_none),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
