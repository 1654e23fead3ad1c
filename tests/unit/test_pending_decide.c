/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/local/index/indexrow.h"
#include "engine/sync/pending/pending_decide.h"
#include "trust/listing.h"

static const struct listing listed;
static const struct index_row held = {.directory = "/a", .file_name = "song"};
static const struct index_row original = {
    .directory = "/a", .file_name = "song", .is_original = true};

static const struct {
    struct pending_facts facts;
    enum pending_verdict verdict;
} cases[] = {
    {{&listed, NULL, PLACE_HERE, NULL, .file_name = NULL}, PENDING_DOWNLOAD},
    {{NULL, NULL, PLACE_HERE, "/a", .file_name = NULL}, PENDING_REFUSE},
    {{&listed, &held, PLACE_HERE, NULL, .file_name = "other"}, PENDING_LEAVE},
    {{NULL, &held, PLACE_HERE, "/a", .file_name = "song"}, PENDING_LEAVE},
    {{&listed, &held, PLACE_HERE, "/a", .file_name = NULL}, PENDING_LEAVE},
    {{&listed, &held, PLACE_HERE, "/a", .file_name = "other"}, PENDING_COPY},
    {{NULL, &held, PLACE_HERE, "/b", .file_name = "song"}, PENDING_COPY},
    {{&listed, &held, PLACE_MISSING, NULL, .file_name = NULL},
     PENDING_DOWNLOAD},
    {{&listed, &held, PLACE_MISSING, "/a", .file_name = "song"},
     PENDING_DOWNLOAD},
    {{NULL, &held, PLACE_MISSING, "/b", .file_name = "song"}, PENDING_REFUSE},
    {{&listed, &held, PLACE_UNMOUNTED, NULL, .file_name = NULL}, PENDING_LEAVE},
    {{&listed, &held, PLACE_UNMOUNTED, "/a", .file_name = "song"},
     PENDING_LEAVE},
    {{&listed, &held, PLACE_UNMOUNTED, "/b", .file_name = "song"},
     PENDING_TAKE_OVER},
    {{NULL, &held, PLACE_UNMOUNTED, "/b", .file_name = "song"}, PENDING_REFUSE},
    {{&listed, &held, PLACE_HERE, "/b", .file_name = "song",
      .is_changed = true},
     PENDING_COPY},
    {{&listed, &held, PLACE_HERE, "/b", .file_name = "song", .is_changed = true,
      .is_on_same_disk = true},
     PENDING_TAKE_OVER},
    {{&listed, &held, PLACE_HERE, "/b", .file_name = "song",
      .is_on_same_disk = true},
     PENDING_COPY},
    {{&listed, &held, PLACE_HERE, "/a", .file_name = "song",
      .is_changed = true},
     PENDING_LEAVE},
    {{&listed, &held, PLACE_HERE, "/a", .file_name = "song", .is_changed = true,
      .is_older = true},
     PENDING_UPDATE},
    {{&listed, &held, PLACE_UNMOUNTED, NULL, .file_name = NULL,
      .is_older = true, .is_followed = true},
     PENDING_UPDATE},
    {{&listed, &held, PLACE_MISSING, NULL, .file_name = NULL, .is_older = true},
     PENDING_DOWNLOAD},
    {{&listed, &held, PLACE_MISSING, NULL, .file_name = NULL, .is_older = true,
      .is_followed = true},
     PENDING_REFUSE},
    /* It may not be read. */
    {{&listed, &held, PLACE_MISSING, "/a", .file_name = NULL,
      .is_forbidden = true},
     PENDING_REFUSE},
    {{&listed, &held, PLACE_MISSING, "/b", .file_name = NULL,
      .is_forbidden = true},
     PENDING_DOWNLOAD},
    /* --adopt */
    {{&listed, &held, PLACE_HERE, "/a", .file_name = "song", .is_changed = true,
      .adopts = true},
     PENDING_DOWNLOAD},
    {{&listed, &held, PLACE_HERE, "/a", .file_name = "song", .is_older = true,
      .adopts = true},
     PENDING_UPDATE},
    {{NULL, &held, PLACE_HERE, "/a", .file_name = "song", .is_changed = true,
      .adopts = true},
     PENDING_LEAVE},
    {{&listed, &held, PLACE_UNMOUNTED, "/a", .file_name = "song",
      .adopts = true},
     PENDING_LEAVE},
    {{&listed, &held, PLACE_HERE, "/a", .file_name = "song", .is_older = true,
      .adopts = true, .is_followed = true},
     PENDING_UPDATE},
    {{&listed, &original, PLACE_HERE, "/a", .file_name = "song",
      .is_changed = true, .adopts = true},
     PENDING_LEAVE},
    {{&listed, &original, PLACE_HERE, "/a", .file_name = "song",
      .is_older = true, .adopts = true},
     PENDING_REFUSE},
    /* Its author asks for it. */
    {{&listed, &original, PLACE_HERE, "/a", .file_name = "song",
      .is_older = true, .updates_original = true},
     PENDING_UPDATE},
};

static void pending_decide_table(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (pending_decide(&cases[i].facts) != cases[i].verdict) {
            fail_msg("case %zu", i);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(pending_decide_table)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
