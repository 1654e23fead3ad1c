/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/local/index/indexrow.h"
#include "engine/sync/order/order_decide.h"
#include "trust/listing.h"

static const struct listing listed;
static const struct index_row held = {.directory = "/a", .file_name = "song"};
static const struct index_row original = {
    .directory = "/a", .file_name = "song", .is_original = true};

static void order_decide_table(void **state)
{
    static const struct {
        struct order_facts facts;
        enum order_verdict verdict;
    } cases[] = {
        {{&listed, NULL, PLACE_HERE, NULL, NULL, false, false, false, false,
          false},
         ORDER_DOWNLOAD},
        {{NULL, NULL, PLACE_HERE, "/a", NULL, false, false, false, false,
          false},
         ORDER_REFUSE},
        {{&listed, &held, PLACE_HERE, NULL, "other", false, false, false, false,
          false},
         ORDER_LEAVE},
        {{NULL, &held, PLACE_HERE, "/a", "song", false, false, false, false,
          false},
         ORDER_LEAVE},
        {{&listed, &held, PLACE_HERE, "/a", NULL, false, false, false, false,
          false},
         ORDER_LEAVE},
        {{&listed, &held, PLACE_HERE, "/a", "other", false, false, false, false,
          false},
         ORDER_COPY},
        {{NULL, &held, PLACE_HERE, "/b", "song", false, false, false, false,
          false},
         ORDER_COPY},
        {{&listed, &held, PLACE_MISSING, NULL, NULL, false, false, false, false,
          false},
         ORDER_DOWNLOAD},
        {{&listed, &held, PLACE_MISSING, "/a", "song", false, false, false,
          false, false},
         ORDER_DOWNLOAD},
        {{NULL, &held, PLACE_MISSING, "/b", "song", false, false, false, false,
          false},
         ORDER_REFUSE},
        {{&listed, &held, PLACE_UNMOUNTED, NULL, NULL, false, false, false,
          false, false},
         ORDER_LEAVE},
        {{&listed, &held, PLACE_UNMOUNTED, "/a", "song", false, false, false,
          false, false},
         ORDER_LEAVE},
        {{&listed, &held, PLACE_UNMOUNTED, "/b", "song", false, false, false,
          false, false},
         ORDER_DOWNLOAD},
        {{NULL, &held, PLACE_UNMOUNTED, "/b", "song", false, false, false,
          false, false},
         ORDER_REFUSE},
        {{&listed, &held, PLACE_HERE, "/b", "song", true, false, false, false,
          false},
         ORDER_DOWNLOAD},
        {{&listed, &held, PLACE_HERE, "/a", "song", true, false, false, false,
          false},
         ORDER_LEAVE},
        {{&listed, &held, PLACE_HERE, "/a", "song", true, true, false, false,
          false},
         ORDER_UPDATE},
        {{&listed, &held, PLACE_UNMOUNTED, NULL, NULL, false, true, false, true,
          false},
         ORDER_UPDATE},
        {{&listed, &held, PLACE_MISSING, NULL, NULL, false, true, false, false,
          false},
         ORDER_DOWNLOAD},
        {{&listed, &held, PLACE_MISSING, NULL, NULL, false, true, false, true,
          false},
         ORDER_REFUSE},
        /* It may not be read. */
        {{&listed, &held, PLACE_MISSING, "/a", NULL, false, false, false, false,
          true},
         ORDER_REFUSE},
        {{&listed, &held, PLACE_MISSING, "/b", NULL, false, false, false, false,
          true},
         ORDER_DOWNLOAD},
        /* --adopt */
        {{&listed, &held, PLACE_HERE, "/a", "song", true, false, true, false,
          false},
         ORDER_DOWNLOAD},
        {{&listed, &held, PLACE_HERE, "/a", "song", false, true, true, false,
          false},
         ORDER_UPDATE},
        {{NULL, &held, PLACE_HERE, "/a", "song", true, false, true, false,
          false},
         ORDER_LEAVE},
        {{&listed, &held, PLACE_UNMOUNTED, "/a", "song", false, false, true,
          false, false},
         ORDER_LEAVE},
        {{&listed, &held, PLACE_HERE, "/a", "song", false, true, true, true,
          false},
         ORDER_UPDATE},
        {{&listed, &original, PLACE_HERE, "/a", "song", true, false, true,
          false, false},
         ORDER_LEAVE},
        {{&listed, &original, PLACE_HERE, "/a", "song", false, true, true,
          false, false},
         ORDER_REFUSE},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (order_decide(&cases[i].facts) != cases[i].verdict) {
            fail_msg("case %zu", i);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(order_decide_table)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
