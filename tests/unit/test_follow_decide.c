/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/local/index/indexrow.h"
#include "engine/sync/follow/follow_decide.h"

static const struct index_row whole = {.state = INDEX_COMPLETE};
static const struct index_row half = {.state = INDEX_INCOMPLETE};
static const struct index_row changed = {.state = INDEX_DAMAGED};
static const struct index_row paused = {.state = INDEX_INCOMPLETE,
                                        .is_paused = true};
static const struct index_row replaced = {
    .state = INDEX_INCOMPLETE, .is_paused = true, .is_withdrawn = true};
static const struct index_row original = {.is_original = true};
static const struct index_row lost_original = {.is_original = true,
                                               .is_away = true};
static const struct index_row deleted = {.is_away = true};
static const struct index_row unplugged = {.is_away = true,
                                           .is_unmounted = true};

static void follow_decide_table(void **state)
{
    static const struct {
        struct follow_facts facts;
        enum follow_state state;
    } cases[] = {
        {{.cost = 5, .room = 5}, FOLLOW_WANTED},
        {{.cost = 6, .room = 5}, FOLLOW_NO_ROOM},
        {{.is_ordered = true, .cost = 1}, FOLLOW_COMING},
        {{.is_declined = true}, FOLLOW_REMOVED},
        {{.goal = 3, .copies = 2}, FOLLOW_WANTED},
        {{.goal = 3, .copies = 3}, FOLLOW_DONE},
        {{.held = &whole, .goal = 3, .copies = 3}, FOLLOW_WANTED},
        {{.held = &whole, .is_declined = true}, FOLLOW_WANTED},
        {{.held = &whole, .is_newest = true}, FOLLOW_DONE},
        {{.held = &changed, .is_newest = true}, FOLLOW_DONE},
        {{.held = &half, .is_newest = true}, FOLLOW_COMING},
        {{.held = &half}, FOLLOW_WANTED},
        {{.held = &paused, .is_newest = true}, FOLLOW_COMING},
        {{.held = &paused}, FOLLOW_WANTED},
        {{.held = &replaced}, FOLLOW_WANTED},
        {{.held = &changed, .is_newest = true, .is_damaged = true},
         FOLLOW_DAMAGED},
        {{.held = &whole, .is_newest = true, .is_checking = true},
         FOLLOW_COMING},
        {{.held = &original, .is_own = true}, FOLLOW_DONE},
        {{.held = &original}, FOLLOW_ORIGINAL},
        {{.held = &lost_original, .is_newest = true}, FOLLOW_DONE},
        {{.held = &lost_original}, FOLLOW_REMOVED},
        {{.held = &deleted}, FOLLOW_REMOVED},
        {{.held = &unplugged, .is_newest = true}, FOLLOW_AWAY},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (follow_decide(&cases[i].facts) != cases[i].state) {
            fail_msg("case %zu", i);
        }
    }
}

static void follow_delay_lets_only_the_missing_begin(void **state)
{
    enum { MEMBERS = 6 };

    (void)state;
    for (uint32_t missing = 1; missing <= MEMBERS; missing++) {
        unsigned turns[MEMBERS] = {0};

        for (uint64_t n = 0; n < MEMBERS; n++) {
            unsigned first = 0;

            for (uint32_t who = 0; who < MEMBERS; who++) {
                bool is_first =
                    follow_delay_ms(who, MEMBERS, missing, UINT64_MAX - n,
                                    n * 7919) < FOLLOW_SLOT_MS;

                first += is_first;
                turns[who] += is_first;
            }
            assert_int_equal(first, missing);
        }
        for (uint32_t who = 0; who < MEMBERS; who++) {
            assert_int_equal(turns[who], missing);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(follow_decide_table),
        cmocka_unit_test(follow_delay_lets_only_the_missing_begin)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
