/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/group/history/group.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_admit.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "lib/itemlab.h"
#include "lib/sample.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

static void ignore_timer(void *arg)
{
    (void)arg;
}

static void on_admitted(void *code, const struct err *e, const char *directory,
                        const char *file_name)
{
    (void)directory;
    (void)file_name;
    *(int *)code = e->code;
}

/* Admits a file whose place is taken. The worker then asks for the group's list
 * of files, to learn whether the obstacle is a withdrawn download. */
static int admit_over_obstacle(bool logs_out)
{
    const struct listing l = club_listing(the_club.bob, "a", 1);
    struct manifest *m = sample_single("a", 1, CLUB_PIECE);
    char *top = sample_directory();
    struct follows all = {.core = &lab.core,
                          .soon = timer_new(lab.core.loop, ignore_timer, NULL)};
    struct follow_rule *r;
    struct follow_item *i;
    int code = 1;

    TAILQ_INIT(&all.rules);
    follow_waits_open(&all.waits, profile_db(lab.core.profile));
    r = follow_rule_new(&all, group_key(group_find(&lab.core, "club")), "club",
                        NULL, NULL);
    r->directory = mem_strdup(top);
    i = follow_rule_item(r, l.by, l.name, true);
    sample_write(top, "a", 2);

    follow_admit_follower.admit(i,
                                &(struct pending_admission){.listing = &l,
                                                            .manifest = m,
                                                            .directory = top},
                                on_admitted, &code);
    the_club.is_forgotten = logs_out;
    itemlab_settle();

    follow_rule_free(r);
    follow_waits_close(&all.waits);
    timer_free(all.soon);
    sample_remove(top);
    manifest_free(m);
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
