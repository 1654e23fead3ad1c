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
    {{&listed, NULL, PATH_HERE, NULL, .file_name = NULL}, PENDING_DOWNLOAD},
    {{NULL, NULL, PATH_HERE, "/a", .file_name = NULL}, PENDING_REFUSE},
    {{&listed, &held, PATH_HERE, NULL, .file_name = "other"}, PENDING_LEAVE},
    {{NULL, &held, PATH_HERE, "/a", .file_name = "song"}, PENDING_LEAVE},
    {{&listed, &held, PATH_HERE, "/a", .file_name = NULL}, PENDING_LEAVE},
    {{&listed, &held, PATH_HERE, "/a", .file_name = "other"}, PENDING_COPY},
    {{NULL, &held, PATH_HERE, "/b", .file_name = "song"}, PENDING_COPY},
    {{&listed, &held, PATH_DELETED, NULL, .file_name = NULL}, PENDING_DOWNLOAD},
    {{&listed, &held, PATH_DELETED, "/a", .file_name = "song"},
     PENDING_DOWNLOAD},
    {{NULL, &held, PATH_DELETED, "/b", .file_name = "song"}, PENDING_REFUSE},
    {{&listed, &held, PATH_DISK_ABSENT, NULL, .file_name = NULL},
     PENDING_LEAVE},
    {{&listed, &held, PATH_DISK_ABSENT, "/a", .file_name = "song"},
     PENDING_LEAVE},
    {{&listed, &held, PATH_DISK_ABSENT, "/b", .file_name = "song"},
     PENDING_TAKE_OVER},
    {{NULL, &held, PATH_DISK_ABSENT, "/b", .file_name = "song"},
     PENDING_REFUSE},
    {{&listed, &held, PATH_HERE, "/b", .file_name = "song", .is_changed = true},
     PENDING_COPY},
    {{&listed, &held, PATH_HERE, "/b", .file_name = "song", .is_changed = true,
      .is_on_same_disk = true},
     PENDING_TAKE_OVER},
    {{&listed, &held, PATH_HERE, "/b", .file_name = "song",
      .is_on_same_disk = true},
     PENDING_COPY},
    {{&listed, &held, PATH_HERE, "/a", .file_name = "song", .is_changed = true},
     PENDING_LEAVE},
    {{&listed, &held, PATH_HERE, "/a", .file_name = "song", .is_changed = true,
      .is_older = true},
     PENDING_UPDATE},
    {{&listed, &held, PATH_DISK_ABSENT, NULL, .file_name = NULL,
      .is_older = true, .is_followed = true},
     PENDING_UPDATE},
    {{&listed, &held, PATH_DELETED, NULL, .file_name = NULL, .is_older = true},
     PENDING_DOWNLOAD},
    {{&listed, &held, PATH_DELETED, NULL, .file_name = NULL, .is_older = true,
      .is_followed = true},
     PENDING_REFUSE},
    /* It may not be read. */
    {{&listed, &held, PATH_DELETED, "/a", .file_name = NULL,
      .is_forbidden = true},
     PENDING_REFUSE},
    {{&listed, &held, PATH_DELETED, "/b", .file_name = NULL,
      .is_forbidden = true},
     PENDING_DOWNLOAD},
    /* --adopt */
    {{&listed, &held, PATH_HERE, "/a", .file_name = "song", .is_changed = true,
      .adopts = true},
     PENDING_DOWNLOAD},
    {{&listed, &held, PATH_HERE, "/a", .file_name = "song", .is_older = true,
      .adopts = true},
     PENDING_UPDATE},
    {{NULL, &held, PATH_HERE, "/a", .file_name = "song", .is_changed = true,
      .adopts = true},
     PENDING_LEAVE},
    {{&listed, &held, PATH_DISK_ABSENT, "/a", .file_name = "song",
      .adopts = true},
     PENDING_LEAVE},
    {{&listed, &held, PATH_HERE, "/a", .file_name = "song", .is_older = true,
      .adopts = true, .is_followed = true},
     PENDING_UPDATE},
    {{&listed, &original, PATH_HERE, "/a", .file_name = "song",
      .is_changed = true, .adopts = true},
     PENDING_LEAVE},
    {{&listed, &original, PATH_HERE, "/a", .file_name = "song",
      .is_older = true, .adopts = true},
     PENDING_REFUSE},
    /* Its author asks for it. */
    {{&listed, &original, PATH_HERE, "/a", .file_name = "song",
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
