/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/local/index/kept.h"
#include "engine/local/store/provenance.h"

static const struct kept_file kept, leftover = {.leftover.is_set = true};

static void check(const struct kept_file *listed, bool is_selected,
                  enum file_owner unmodified, enum file_owner modified)
{
    assert_int_equal(provenance_owner(is_selected, listed, true), unmodified);
    assert_int_equal(provenance_owner(is_selected, listed, false), modified);
}

static void provenance_owner_ignores_the_list_at_a_selected_path(void **state)
{
    (void)state;
    check(NULL, true, OWNER_AUTHOR, OWNER_USER);
    check(&kept, true, OWNER_AUTHOR, OWNER_USER);
    check(&leftover, true, OWNER_AUTHOR, OWNER_USER);
}

static void provenance_owner_leaves_an_edited_kept_file_kept(void **state)
{
    (void)state;
    check(&kept, false, OWNER_KEPT, OWNER_KEPT);
}

static void provenance_owner_gives_an_edited_leftover_to_the_user(void **state)
{
    (void)state;
    check(&leftover, false, OWNER_LEFTOVER, OWNER_USER);
}

static void provenance_owner_knows_an_unlisted_leftover(void **state)
{
    (void)state;
    check(NULL, false, OWNER_LEFTOVER, OWNER_USER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(provenance_owner_ignores_the_list_at_a_selected_path),
        cmocka_unit_test(provenance_owner_leaves_an_edited_kept_file_kept),
        cmocka_unit_test(provenance_owner_gives_an_edited_leftover_to_the_user),
        cmocka_unit_test(provenance_owner_knows_an_unlisted_leftover),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
