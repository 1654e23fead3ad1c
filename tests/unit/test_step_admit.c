/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/group/history/group.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/local_copies/step_admit.h"
#include "lib/itemlab.h"
#include "lib/sample.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

static void on_result(void *code, struct request_result result)
{
    *(int *)code = result.code;
}

static void on_admitted(struct open_request *o, const struct group *ready)
{
    (void)ready;
    request_queue_answer_rule(o, (struct request_result){0});
    request_store_drop(o);
}

/* Admits a file whose place is taken. The worker then asks for the group's list
 * of files, to learn whether the obstacle is a withdrawn download. */
static int admit_over_obstacle(bool logs_out)
{
    const struct listing l = club_listing(the_club.bob, "a", 1);
    char *top = sample_directory();
    char group[] = "club";
    struct rule_terms terms = {.traits = request_source_traits(SOURCE_RULE),
                               .group = group,
                               .directory = top};
    struct open_request *o =
        request_queue_new(lab.core.local_copies, group, l.name, top);
    int code = 1;

    request_store_bind(o, &l);
    request_attempt_begin(o);
    o->rule = (struct rule_demand){
        .terms = &terms, .on_result = on_result, .owner = &code};
    o->attempt->listing = l;
    o->attempt->manifest = sample_single("a", 1, CLUB_PIECE);
    o->attempt->on_answer = on_admitted;
    sample_write(top, "a", 2);

    step_admit(o, NULL);
    the_club.is_forgotten = logs_out;
    itemlab_settle();

    rule_terms_expire(&terms, INT64_MAX);
    sample_remove(top);
    return code;
}

static void admit_logout_meanwhile(void **state)
{
    (void)state;
    assert_int_equal(admit_over_obstacle(false), 0);
    assert_int_equal(admit_over_obstacle(true), P2P_ECANCELED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(admit_logout_meanwhile, itemlab_set_up,
                                        itemlab_tear_down),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
