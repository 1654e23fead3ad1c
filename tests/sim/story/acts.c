/* SPDX-License-Identifier: MIT */
/* acts: the table of acts, and those about time, kills, disks and checks. */
#include "config.h"

#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "sim/lab/lab.h"
#include "sim/story/play.h"

enum { STEP_MS = 1000 };

static enum act_kind previous_kind; /* in this life of the engine */

static void require(bool is_possible, const char *what)
{
    if (!is_possible) {
        sim_fail("the act needs %s", what);
    }
}

/* ---- The group and the disks -------------------------------------------- */

static void act_carl_leaves(const struct story_act *a)
{
    (void)a;
    require(world->role == ROLE_SURVIVOR && world->is_folder &&
                world->orphan_versions == 0 && world->version_count > 0,
            "a folder of carl's");
    world->orphan_versions = world->version_count;
    world->has_left_rule = true;
}

static void act_seeder(const struct story_act *a)
{
    world->is_holder_off = strcmp(a->phrase.words[0], "off") == 0;
}

static void act_plug(const struct story_act *a)
{
    const bool is_in = a->phrase.kind == ACT_PLUG;

    require(world->has_stick && world->is_unplugged == is_in,
            is_in ? "an unplugged stick" : "a stick that is plugged in");
    stick_plug(is_in);
}

static void act_replace_stick(const struct story_act *a)
{
    require(world->is_unplugged, "an unplugged stick");
    stick_replace(a->phrase.words[0] != NULL);
    if (lab->is_on_stick) {
        destinations_note_emptied(LAB_ARCHIVE);
    }
}

static void act_lose_profile(const struct story_act *a)
{
    (void)a;
    world->is_stick_known = false;
    user_lose_profile();
}

/* ---- Kills -------------------------------------------------------------- */

static const struct story_act *kill_act;

/* play.c starts the engine. */
static void act_start(const struct story_act *a)
{
    (void)a;
}

static void act_commit(const struct story_act *a)
{
    (void)a;
    require(profiledb_flush(profile_db(sim_core()->profile), NULL) == 0,
            "a profile that can be written");
}

static void act_kill(const struct story_act *a)
{
    (void)a;
    if (sim_is_running()) {
        holds_check_caught();
        _exit(SIM_KILLED);
    }
}

static bool is_kill_due(void)
{
    const bool is_due = condition_holds(kill_act);

    if (is_due) {
        holds_check_caught();
    }
    return is_due;
}

static void act_kill_when(const struct story_act *a)
{
    const int64_t until_ms = world->now_ms + SIM_PATIENCE_MS;

    require(a->parts[0].kind != CONDITION_STATUS,
            "a condition that sends no command");
    require(!condition_holds(a), "a condition that does not hold yet");
    kill_act = a;
    sim_kill_when(is_kill_due);
    while (sim_run_step(until_ms)) {
    }
    condition_explain(a);
    sim_fail("the condition never holds");
}

static void act_kill_within(const struct story_act *a)
{
    world->kill_in = 1 + schedule_below((unsigned)a->phrase.values[0]);
}

static void act_no_kill(const struct story_act *a)
{
    (void)a;
    world->kill_in = 0;
}

/* ---- Time --------------------------------------------------------------- */

static void act_rest(const struct story_act *a)
{
    (void)a;
    if (world->plays_lab) {
        lab_settle();
        return;
    }
    sim_run_for(SIM_REST_MS);
    if (previous_kind == ACT_PUBLISH) {
        following_end_event();
    }
}

static void act_run(const struct story_act *a)
{
    const bool has_end = a->phrase.words[2] != NULL;
    const int64_t end_ms = world->now_ms + a->phrase.values[2];
    unsigned steps = schedule_below((unsigned)a->phrase.values[0] + 1);

    while (steps-- > 0 &&
           sim_run_step(has_end ? end_ms : world->now_ms + STEP_MS)) {
    }
}

static void act_pass(const struct story_act *a)
{
    const int64_t ms = a->phrase.values[0];

    if (world->plays_lab) {
        require(ms % LAB_SLICE_MS == 0, "a multiple of 6h in the lab");
        for (int64_t n = ms / LAB_SLICE_MS; n > 0; n--) {
            lab_pass_slice();
        }
        return;
    }
    counters_add(COUNT_JUMPS, 1);
    world->disturbances++;
    world->now_ms += ms;
    sim_run_for(SIM_REST_MS);
    if (ms > 30 * SIM_DAY_MS) {
        archive_count_outlasted();
    }
}

static void act_expect(const struct story_act *a)
{
    if (!condition_holds(a)) {
        condition_explain(a);
        sim_fail("the condition does not hold");
    }
}

static void act_until(const struct story_act *a)
{
    const int64_t until_ms = world->now_ms + SIM_PATIENCE_MS;

    while (!condition_holds(a) && sim_run_step(until_ms)) {
    }
    act_expect(a);
}

static void act_hold(const struct story_act *a)
{
    const enum hold hold = (enum hold)a->phrase.values[0];
    const int64_t until_ms = world->now_ms + SIM_REST_MS;

    while (hold == HOLD_WORKERS && !sim_has_jobs() && sim_run_step(until_ms)) {
    }
    holds_begin(hold);
}

static void act_release(const struct story_act *a)
{
    const enum hold hold = (enum hold)a->phrase.values[0];

    require(holds_has_caught(hold) || a->phrase.words[1] != NULL,
            "a hold that has caught something");
    holds_end(hold);
}

/* ---- Checks ------------------------------------------------------------- */

static void act_ask_status(const struct story_act *a)
{
    (void)a;
    sim_status_ask();
}

static void act_end_faults(const struct story_act *a)
{
    (void)a;
    final_end_faults();
}

static void act_check_silence(const struct story_act *a)
{
    listing_try_silence(a->phrase.words[0] != NULL);
}

static void act_check_continuing(const struct story_act *a)
{
    sim_status_check_continuing(story_path(a->phrase.words[0]));
}

static void act_check_recovery(const struct story_act *a)
{
    (void)a;
    if (previous_kind != ACT_END_FAULTS) {
        final_end_faults();
    }
    final_check_recovery();
}

static void act_check_copies(const struct story_act *a)
{
    (void)a;
    final_check_copies();
}

/* ---- The lab ------------------------------------------------------------ */

static void act_check_lab(const struct story_act *a)
{
    (void)a;
    lab_check();
}

static void act_check_archive(const struct story_act *a)
{
    const path_set lacked = destinations_lacked(LAB_ARCHIVE);

    (void)a;
    if (lacked != 0) {
        lab_fail("complete", "the archive lacks %s", files_first(lacked));
    }
}

static void act_check_idle(const struct story_act *a)
{
    (void)a;
    idleness_check();
}

static void act_trouble(const struct story_act *a)
{
    static const enum trouble troubles[] = {
        TROUBLE_SEEDER_OFF, TROUBLE_DUMP,     TROUBLE_UNPLUGGED,
        TROUBLE_UNWRITABLE, TROUBLE_VANISHED, TROUBLE_NEW_DISK,
        TROUBLE_SLOW};

    require(lab->trouble == TROUBLE_NONE, "a remedy for the last trouble");
    if (a->phrase.kind == ACT_WITHHOLD) {
        lab->withheld = study_newest()[changes_find_path(a->phrase.words[0])];
        require(lab->withheld != CONTENT_NONE, "a published file");
        troubles_begin(TROUBLE_WITHHELD);
    } else {
        troubles_begin(troubles[a->phrase.values[0]]);
    }
}

static void act_remedy(const struct story_act *a)
{
    (void)a;
    troubles_remedy();
}

static void act_timeouts(const struct story_act *a)
{
    lab->timeout_pauses = strcmp(a->phrase.words[0], "pause") == 0;
}

/* ---- The table ---------------------------------------------------------- */

enum {
    ENGINE = 1, /* it is started if necessary */
    NO_ENGINE = 2,
    LAB = 4,
    NO_LAB = 8,
    NO_PLAIN = 16,
};

static const struct {
    void (*perform)(const struct story_act *a);
    unsigned needs;
} acts[ACT_KINDS] = {
    [ACT_COMMAND] = {act_command, ENGINE},
    [ACT_AWAIT] = {act_await, ENGINE},
    [ACT_CTRL_C] = {act_cancel, ENGINE},
    [ACT_CANCEL] = {act_cancel, ENGINE},
    [ACT_GET_MARKED] = {act_get_marked, ENGINE | NO_LAB},
    [ACT_ASK_STATUS] = {act_ask_status, ENGINE | NO_PLAIN},
    [ACT_PUBLISH] = {act_publish, 0},
    [ACT_CARL_LEAVES] = {act_carl_leaves, NO_ENGINE},
    [ACT_SEEDER] = {act_seeder, NO_LAB},
    [ACT_WRITE] = {act_write, NO_LAB},
    [ACT_DELETE] = {act_delete, 0},
    [ACT_MOVE] = {act_move_or_copy, NO_LAB},
    [ACT_COPY] = {act_move_or_copy, NO_LAB},
    [ACT_CHMOD] = {act_chmod, LAB},
    [ACT_PLUG] = {act_plug, 0},
    [ACT_UNPLUG] = {act_plug, 0},
    [ACT_REPLACE_STICK] = {act_replace_stick, LAB},
    [ACT_LOSE_PROFILE] = {act_lose_profile, NO_ENGINE | NO_LAB},
    [ACT_START] = {act_start, NO_ENGINE},
    [ACT_COMMIT] = {act_commit, ENGINE},
    [ACT_KILL] = {act_kill, 0},
    [ACT_KILL_WHEN] = {act_kill_when, ENGINE},
    [ACT_KILL_WITHIN] = {act_kill_within, 0},
    [ACT_NO_KILL] = {act_no_kill, 0},
    [ACT_REST] = {act_rest, ENGINE},
    [ACT_RUN] = {act_run, ENGINE},
    [ACT_PASS] = {act_pass, ENGINE},
    [ACT_UNTIL] = {act_until, ENGINE},
    [ACT_HOLD] = {act_hold, ENGINE},
    [ACT_RELEASE] = {act_release, ENGINE},
    [ACT_EXPECT] = {act_expect, ENGINE},
    [ACT_END_FAULTS] = {act_end_faults, ENGINE | NO_LAB},
    [ACT_CHECK_SILENCE] = {act_check_silence, ENGINE | NO_LAB | NO_PLAIN},
    [ACT_CHECK_CONTINUING] = {act_check_continuing, ENGINE | NO_LAB | NO_PLAIN},
    [ACT_CHECK_RECOVERY] = {act_check_recovery, ENGINE | NO_LAB},
    [ACT_CHECK_COPIES] = {act_check_copies, ENGINE | NO_LAB},
    [ACT_CHECK_IDLE] = {act_check_idle, ENGINE | NO_LAB},
    [ACT_CHECK_LAB] = {act_check_lab, ENGINE | LAB},
    [ACT_CHECK_ARCHIVE] = {act_check_archive, LAB},
    [ACT_TROUBLE] = {act_trouble, LAB},
    [ACT_WITHHOLD] = {act_trouble, LAB},
    [ACT_REMEDY] = {act_remedy, ENGINE | LAB},
    [ACT_TIMEOUTS] = {act_timeouts, LAB},
};

bool act_needs_engine(enum act_kind kind)
{
    return (acts[kind].needs & ENGINE) != 0;
}

void act_perform(const struct story_act *a)
{
    const unsigned needs = acts[a->phrase.kind].needs;

    require((needs & NO_ENGINE) == 0 || !sim_is_running(), "a kill before it");
    require((needs & LAB) == 0 || world->plays_lab, "the set-up 'lab'");
    require((needs & NO_LAB) == 0 || !world->plays_lab,
            "a set-up other than 'lab'");
    require((needs & NO_PLAIN) == 0 || world->sends_all,
            "a set-up other than 'plain'");
    /* A scene does not tell the model which places it names. */
    if (sim_is_running() && !world->plays_lab && !world->plays_scenes) {
        apart_hold_secondary_copies();
    }
    acts[a->phrase.kind].perform(a);
    previous_kind = a->phrase.kind;
}
