/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/sync/local_copies/plan_merge.h"
#include "engine/sync/local_copies/plan_result.h"
#include "engine/sync/local_copies/plan_rule.h"

enum { STATES = 300000, STEPS_MAX = 12 };

#define DOWNLOAD .exists = true, .is_main = true
#define NEWEST DOWNLOAD, .is_newest = true
#define ORIGINAL DOWNLOAD, .is_original = true

static void assert_outcome(struct rule_facts facts, enum request_source source,
                           enum obstacle expected, size_t number)
{
    struct rule_step step;
    enum obstacle found;

    facts.traits = request_source_traits(source);
    facts.listed.is_by_author = facts.listed.has_seeder = true;
    facts.listed.has_turn = facts.knows_absence = true;
    step = plan_rule(&facts);
    found = step.kind == RULE_DOWNLOAD ? OBSTACLE_IN_PROGRESS : step.obstacle;
    assert_true(step.kind == RULE_WAIT || step.kind == RULE_FINISH ||
                step.kind == RULE_DOWNLOAD);
    if (found != expected) {
        fail_msg("case %zu has obstacle %d", number, found);
    }
}

/* OBSTACLE_IN_PROGRESS stands for a download that begins. */
static void plan_rule_stored(void **state)
{
    static const struct {
        struct rule_facts facts;
        enum obstacle expected;
    } cases[] = {
        {{.cost = 5, .room = 5}, OBSTACLE_IN_PROGRESS},
        {{.cost = 6, .room = 5}, OBSTACLE_OVER_MAX},
        {{.is_pending = true, .cost = 1}, OBSTACLE_DOWNLOAD},
        {{.is_declined = true}, OBSTACLE_REMOVED},
        {{.is_declined = true, .is_canceled = true}, OBSTACLE_NONE},
        {{.is_declined = true, .has_successor = true}, OBSTACLE_NONE},
        {{.has_successor = true}, OBSTACLE_IN_PROGRESS},
        {{.listed = {.goal = 3, .copies = 2}}, OBSTACLE_IN_PROGRESS},
        {{.listed = {.goal = 3, .copies = 3}}, OBSTACLE_NONE},
        {{.copy = {DOWNLOAD}, .listed = {.goal = 3, .copies = 3}},
         OBSTACLE_IN_PROGRESS},
        {{.copy = {NEWEST}}, OBSTACLE_NONE},
        {{.copy = {NEWEST, .is_incomplete = true}}, OBSTACLE_DOWNLOAD},
        {{.copy = {DOWNLOAD, .is_incomplete = true}}, OBSTACLE_IN_PROGRESS},
        {{.copy = {NEWEST, .is_incomplete = true, .is_paused = true}},
         OBSTACLE_DOWNLOAD},
        {{.copy = {DOWNLOAD, .is_incomplete = true, .is_paused = true}},
         OBSTACLE_IN_PROGRESS},
        {{.copy = {NEWEST, .flaw = FLAW_FILES}}, OBSTACLE_DAMAGED},
        {{.copy = {NEWEST, .is_checking = true}}, OBSTACLE_DOWNLOAD},
        {{.needs_consent = true}, OBSTACLE_HIDDEN},
        {{.copy = {DOWNLOAD, .lacks_hidden = true}}, OBSTACLE_IN_PROGRESS},
        {{.copy = {NEWEST, .lacks_hidden = true}}, OBSTACLE_HIDDEN},
        {{.copy = {NEWEST, .lacks_hidden = true, .flaw = FLAW_FILES},
          .takes_hidden = true},
         OBSTACLE_IN_PROGRESS},
        {{.copy = {NEWEST, .lacks_hidden = true, .is_paused = true},
          .takes_hidden = true},
         OBSTACLE_PAUSED},
        {{.copy = {ORIGINAL}, .listed.is_own = true}, OBSTACLE_NONE},
        {{.copy = {ORIGINAL}}, OBSTACLE_ORIGINAL},
        {{.copy = {ORIGINAL, .is_away = true, .is_newest = true}},
         OBSTACLE_NONE},
        {{.copy = {ORIGINAL, .is_away = true}}, OBSTACLE_REMOVED},
        {{.copy = {DOWNLOAD, .is_away = true}}, OBSTACLE_REMOVED},
        {{.copy = {NEWEST, .is_away = true, .is_unmounted = true}},
         OBSTACLE_AWAY},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_outcome(cases[i].facts, SOURCE_RULE, cases[i].expected, i);
    }
}

static void plan_rule_job(void **state)
{
    static const struct {
        struct rule_facts facts;
        enum obstacle expected;
    } cases[] = {
        {{.copy = {ORIGINAL}, .listed.is_own = true}, OBSTACLE_ORIGINAL},
        {{.copy = {ORIGINAL, .is_away = true, .is_newest = true}},
         OBSTACLE_DAMAGED},
        {{.copy = {NEWEST, .is_away = true, .is_folder = true}},
         OBSTACLE_REMOVED},
        {{.copy = {DOWNLOAD, .is_away = true, .is_folder = true}},
         OBSTACLE_DAMAGED},
        {{.copy = {.exists = true, .is_newest = true, .is_incomplete = true}},
         OBSTACLE_IN_PROGRESS},
        {{.copy = {NEWEST, .is_folder = true, .is_open = true},
          .selection = {.lacks_files = true}},
         OBSTACLE_NONE},
        {{.copy = {NEWEST, .is_folder = true, .is_open = true},
          .selection = {.lacks_files = true, .may_widen = true}},
         OBSTACLE_IN_PROGRESS},
        {{.copy = {NEWEST, .is_folder = true, .is_open = true},
          .selection = {.lacks_files = true, .was_narrowed = true}},
         OBSTACLE_DAMAGED},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_outcome(cases[i].facts, SOURCE_JOB, cases[i].expected, i);
    }
}

static void plan_rule_new_disk_table(void **state)
{
    static const struct {
        struct new_disk_facts facts;
        enum new_disk_step step;
    } cases[] = {
        {{.verdict = PATH_HERE}, NEW_DISK_DONE},
        {{.verdict = PATH_DISK_ABSENT}, NEW_DISK_DONE},
        {{.verdict = PATH_DELETED}, NEW_DISK_FORGET},
        {{PATH_LACKS_FILES, .was_partial = true}, NEW_DISK_DONE},
        {{PATH_LACKS_FILES, .has_pieces = true}, NEW_DISK_WAIT},
        {{PATH_LACKS_FILES, .is_settled = true}, NEW_DISK_FORGET},
        {{PATH_LACKS_FILES, .is_settled = true, .has_pieces = true},
         NEW_DISK_RESTORE},
        {{PATH_LACKS_FILES, .is_restored = true}, NEW_DISK_WAIT},
        {{PATH_LACKS_FILES, .is_restored = true, .is_settled = true},
         NEW_DISK_DONE},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (plan_rule_new_disk(&cases[i].facts) != cases[i].step) {
            fail_msg("case %zu", i);
        }
    }
}

/* ---- Seeded states ------------------------------------------------------ */

static uint64_t seed = 1;

static bool chance(unsigned percent)
{
    seed = seed * UINT64_C(6364136223846793005) + 1;
    return (seed >> 33) % 100 < percent;
}

static struct followed_copy draw_copy(void)
{
    struct followed_copy copy = {.exists = true};

    copy.is_newest = chance(60);
    copy.is_main = chance(70);
    copy.is_original = chance(20);
    copy.is_folder = chance(70);
    copy.is_incomplete = chance(30);
    copy.is_paused = chance(20);
    copy.is_away = chance(40);
    copy.is_unmounted = copy.is_away && chance(30);
    copy.is_open = chance(50);
    copy.is_opening = copy.is_open && chance(20);
    copy.is_going = copy.is_open && chance(10);
    copy.is_awaited = copy.is_open && chance(20);
    copy.is_elsewhere = chance(40);
    copy.has_rival = chance(20);
    copy.is_lost = copy.is_away && !copy.is_original && chance(30);
    return copy;
}

static struct rule_facts draw_facts(enum request_source source)
{
    struct rule_facts f = {.traits = request_source_traits(source)};

    f.copy = chance(80) ? draw_copy() : (struct followed_copy){0};
    f.selection.lacks_files = chance(30);
    f.selection.may_widen = chance(50);
    f.listed.is_by_author = chance(90);
    f.listed.goal = chance(20);
    f.has_job_copy = f.traits->is_standing && chance(10);
    f.job_copy_is_used = chance(50);
    f.is_pending = chance(10);
    f.cost = chance(10);
    f.obstacle = chance(20) ? OBSTACLE_FAILED : OBSTACLE_NONE;
    f.is_retry_due = f.obstacle == OBSTACLE_FAILED && chance(50);
    f.needs_look = f.copy.is_newest && f.traits->checks_path;
    f.needs_selection = f.traits->is_standing && f.copy.is_folder &&
                        !f.copy.is_original && chance(20);
    f.has_move = !f.traits->stays_in_directory && chance(10);
    f.is_search_due = chance(50);
    f.knows_absence = chance(50);
    return f;
}

/* Changes the facts as the step would. Returns false if it ends the turn. */
static bool apply(struct rule_facts *f, enum rule_step_kind kind)
{
    switch (kind) {
    case RULE_OPEN:
        return f->copy.is_open = true;
    case RULE_CHECK_PATH:
        f->needs_look = false;
        return true;
    case RULE_CHECK_DIRECTORY:
        return f->is_checking_absence = true;
    case RULE_SEARCH:
        f->is_search_due = false;
        return true;
    case RULE_DEMOTE:
        assert_false(f->copy.is_original);
        f->copy.is_main = false;
        return true;
    case RULE_DEMOTE_JOB_COPY:
        assert_false(f->job_copy_is_used);
        f->has_job_copy = false;
        return true;
    case RULE_FORGET_LOST:
        assert_true(f->copy.is_away);
        return f->copy.is_going = f->has_forgotten = true;
    case RULE_END_MOVE:
        f->has_move = false;
        return true;
    default:
        return false;
    }
}

/* A wait for a download, a check or a removal ends with a change of the row.
 * One for time alone needs an alarm. */
static void assert_ends(const struct rule_facts *f,
                        const struct rule_step *step)
{
    const bool awaits_row = f->copy.is_going || f->is_checking_absence;

    if (step->obstacle == OBSTACLE_IN_PROGRESS && !awaits_row) {
        assert_int_not_equal(step->alarm, ALARM_NONE);
    }
    if (step->obstacle == OBSTACLE_DAMAGED) {
        assert_int_not_equal(step->flaw, FLAW_NONE);
    }
}

static void plan_rule_comes_to_rest(void **state)
{
    unsigned counts[RULE_STEP_KINDS] = {0};

    (void)state;
    for (unsigned n = 0; n < STATES; n++) {
        struct rule_facts f = draw_facts(SOURCE_RULE + n % 4);
        struct rule_step step;
        unsigned steps = 0;

        do {
            step = plan_rule(&f);
            counts[step.kind]++;
            assert_true(++steps < STEPS_MAX);
        } while (apply(&f, step.kind));
        if (step.kind == RULE_WAIT) {
            assert_ends(&f, &step);
        }
        if (step.kind == RULE_DOWNLOAD) {
            assert_false(f.copy.is_away);
            assert_true(f.listed.is_by_author || !f.copy.exists);
        }
    }
    for (enum rule_step_kind kind = 0; kind < RULE_STEP_KINDS; kind++) {
        assert_true(counts[kind] > 0);
    }
}

static void plan_result_table(void **state)
{
    static const struct {
        struct result_facts facts;
        enum result_step step;
    } cases[] = {
        {{OUTCOME_COMPLETE, .has_command = true}, RESULT_ANSWER},
        {{OUTCOME_COMPLETE, .was_obstructed = true}, RESULT_ANSWER},
        {{OUTCOME_COMPLETE, .has_command = true, .was_obstructed = true},
         RESULT_PLAN_AGAIN},
        {{OUTCOME_COMPLETE, .has_command = true, .lacks_asked_files = true},
         RESULT_FAIL},
        {{OUTCOME_COMPLETE, .has_command = true, .lacks_asked_files = true,
          .may_repeat_only = true},
         RESULT_PLAN_AGAIN},
        {{OUTCOME_REPLACED, .takes_next_version = true},
         RESULT_AWAIT_SUCCESSOR},
        {{OUTCOME_REPLACED, .has_command = true}, RESULT_ANSWER},
        {{OUTCOME_FAILED, .has_command = true}, RESULT_ANSWER},
        {{OUTCOME_FAILED, .has_command = true, .was_obstructed = true},
         RESULT_ANSWER},
        {{OUTCOME_FAILED, .has_command = true, .was_obstructed = true,
          .is_being_created = true},
         RESULT_PLAN_AGAIN},
        {{OUTCOME_FAILED, .has_command = false}, RESULT_FAIL},
        {{OUTCOME_NO_ROOM, .has_command = true}, RESULT_FAIL},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (plan_result(&cases[i].facts) != cases[i].step) {
            fail_msg("case %zu", i);
        }
    }
}

static void plan_merge_table(void **state)
{
    const struct source_traits *get = request_source_traits(SOURCE_GET);
    const struct source_traits *rule = request_source_traits(SOURCE_RULE);
    const struct {
        struct merge_facts facts;
        struct merge_plan plan;
    } cases[] = {
        {{.earlier = {get}},
         {true, true, MERGE_ADD_SELECTION, .supersedes = true}},
        {{.earlier = {rule}},
         {false, true, MERGE_ADD_SELECTION, .supersedes = true}},
        {{.earlier = {get, .has_command = true}},
         {true, true, MERGE_ADD_SELECTION, .supersedes = false}},
        {{.earlier = {get, .has_failed = true}},
         {false, true, MERGE_DROP_SELECTION, .supersedes = true}},
        {{.later.names_path = true, .earlier = {get}},
         {.tells_new_path = true, .supersedes = true}},
        {{.later = {.has_only = true, .is_interactive = true},
          .earlier = {get, .awaits_space = true}},
         {true, true, MERGE_REPLACE_SELECTION, .supersedes = true}},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct merge_plan plan = plan_merge(&cases[i].facts);

        assert_int_equal(plan.takes_path, cases[i].plan.takes_path);
        assert_int_equal(plan.takes_keep, cases[i].plan.takes_keep);
        assert_int_equal(plan.selection, cases[i].plan.selection);
        assert_int_equal(plan.tells_new_path, cases[i].plan.tells_new_path);
        assert_int_equal(plan.supersedes, cases[i].plan.supersedes);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plan_rule_stored),
        cmocka_unit_test(plan_rule_job),
        cmocka_unit_test(plan_rule_new_disk_table),
        cmocka_unit_test(plan_rule_comes_to_rest),
        cmocka_unit_test(plan_result_table),
        cmocka_unit_test(plan_merge_table)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
