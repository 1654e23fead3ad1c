/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/group/history/presence.h"

static void assert_list(json_t *list, const char *expected)
{
    json_t *other = json_loads(expected, 0, NULL);

    assert_non_null(other);
    assert_true(json_equal(list, other));
    json_decref(other);
    json_decref(list);
}

/* Who came is online, who left was seen then, all others stay as they are. */
static void presence_in_members_who_came_and_left(void **state)
{
    json_t *list =
        json_loads("{\"members\":[{\"user\":\"a\",\"online\":false,\"seen\":5},"
                   "{\"user\":\"b\",\"online\":true},"
                   "{\"user\":\"c\",\"online\":false,\"seen\":6}]}",
                   0, NULL);
    json_t *notice = json_loads("{\"group\":\"g\",\"online\":1,\"time\":9,"
                                "\"came\":[\"a\",\"x\",7],\"left\":[\"b\"]}",
                                0, NULL);

    (void)state;
    assert_true(presence_in_members(list, notice));
    assert_list(list, "{\"members\":[{\"user\":\"a\",\"online\":true},"
                      "{\"user\":\"b\",\"online\":false,\"seen\":9},"
                      "{\"user\":\"c\",\"online\":false,\"seen\":6}]}");
    json_decref(notice);
}

static void presence_in_groups_sets_the_numbers(void **state)
{
    json_t *list =
        json_loads("{\"groups\":[{\"group\":\"f\",\"online\":4},"
                   "{\"group\":\"g\",\"role\":\"admin\",\"online\":2}]}",
                   0, NULL);
    json_t *notice = json_loads("{\"group\":\"g\",\"online\":3}", 0, NULL);

    (void)state;
    assert_true(presence_in_groups(list, notice));
    assert_list(list, "{\"groups\":[{\"group\":\"f\",\"online\":4},"
                      "{\"group\":\"g\",\"role\":\"admin\",\"online\":3}]}");
    json_decref(notice);
}

/* A tracker may send anything, and before any list. */
static void presence_of_strangers_changes_nothing(void **state)
{
    static const char *const notices[] = {
        "{}", "[]", "{\"changed\":{},\"gone\":7}",
        "{\"group\":1,\"came\":1,\"left\":{}}",
        "{\"group\":\"x\",\"online\":1,\"came\":[\"x\"],\"left\":[null]}"};
    size_t i;

    (void)state;
    for (i = 0; i < sizeof notices / sizeof notices[0]; i++) {
        json_t *list = json_loads("{\"groups\":[{\"group\":\"g\"},3],"
                                  "\"members\":[{\"user\":\"a\"},3]}",
                                  0, NULL);
        json_t *notice = json_loads(notices[i], 0, NULL);

        assert_non_null(notice);
        assert_false(presence_in_groups(list, notice));
        assert_false(presence_in_members(list, notice));
        assert_false(presence_in_groups(NULL, notice));
        assert_false(presence_in_members(NULL, notice));
        json_decref(notice);
        json_decref(list);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(presence_in_members_who_came_and_left),
        cmocka_unit_test(presence_in_groups_sets_the_numbers),
        cmocka_unit_test(presence_of_strangers_changes_nothing),
    };
    return cmocka_run_group_tests_name("engine/presence", tests, NULL, NULL);
}
