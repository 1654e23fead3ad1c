/* SPDX-License-Identifier: MIT */
/* lab: the course of a seed. Its number chooses one of the stories. */
#include "config.h"

#include "sim/lab/lab.h"

#include <linux/capability.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "util/err.h"

enum {
    ACTS = 20,
    REST_MS = 30000,
    COMMAND_MS = 120000, /* until the user interrupts it */
    SLICES_A_DAY = SIM_DAY_MS / LAB_SLICE_MS,
    FIRST_DOWNLOAD_DAYS = 45, /* at most, since its .part was last deleted */
};

enum story {
    STORY_SCRIPTS, /* without a rule */
    STORY_WORDS,   /* beside a healthy archive */
    STORY_TROUBLES,
    STORY_SINGLE_FILE,
    STORY_FIRST_DOWNLOAD,
};

struct lab *lab;

static enum story story(void)
{
    static const enum story stories[] = {
        STORY_WORDS,    STORY_TROUBLES,      STORY_SCRIPTS,  STORY_TROUBLES,
        STORY_WORDS,    STORY_SINGLE_FILE,   STORY_TROUBLES, STORY_WORDS,
        STORY_TROUBLES, STORY_FIRST_DOWNLOAD};

    return stories[world->seed % (sizeof stories / sizeof *stories)];
}

void lab_fail(const char *invariant, const char *format, ...)
{
    char text[512];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    sim_trace_rows();
    sim_fail("invariant \"%s\": %s", invariant, text);
}

/* ---- Time --------------------------------------------------------------- */

void lab_settle(void)
{
    const int64_t until_ms = world->now_ms + REST_MS;

    while (sim_run_step(until_ms)) {
    }
    /* A slow step may have used up the time in the middle of an update. */
    while (sim_has_jobs() && sim_run_step(INT64_MAX)) {
    }
}

void lab_check(void)
{
    lab_settle();
    destinations_check();
    if (lab->has_rule) {
        follower_check();
    }
}

void lab_pass_slice(void)
{
    sim_trace("a slice passes");
    world->now_ms += LAB_SLICE_MS;
    troubles_pass_slice();
    lab_check();
}

static void do_daily_work(void)
{
    if (lab->trouble == TROUBLE_DUMP) {
        study_replace_dump();
        lab_check();
    }
    if (world->is_folder ? sim_chance(80) : lab->trouble != TROUBLE_DUMP) {
        (void)study_add_photo();
        lab_check();
    }
}

static void pass_days(unsigned days)
{
    const bool is_author_idle =
        sim_chance(15) || (!world->is_folder && lab->trouble == TROUBLE_SLOW);

    for (unsigned n = 0; n < days * SLICES_A_DAY; n++) {
        if (n % SLICES_A_DAY == 0 && !is_author_idle) {
            do_daily_work();
        }
        lab_pass_slice();
    }
}

/* ---- Acts --------------------------------------------------------------- */

int lab_run(struct command command, bool may_pause)
{
    const int64_t until_ms = world->now_ms + COMMAND_MS;
    const unsigned request = sim_send(command);

    while (sim_unanswered() == request && sim_run_step(until_ms)) {
    }
    if (sim_unanswered() == request) {
        (void)sim_await(sim_send((struct command){
            .kind = COMMAND_CANCEL,
            .number = request,
            .options =
                may_pause && sim_chance(50) ? COMMAND_OPTION_PAUSE : 0}));
    }
    return sim_await(request);
}

static unsigned choose_job(void)
{
    return 1 + sim_below(sim_chance(60) ? 2 : LAB_DESTINATIONS - 1);
}

/* Half of the commands repeat the last one for their destination, as a script
 * does. */
static void fetch(void)
{
    const bool names_archive = lab->has_rule && sim_chance(15);
    const unsigned n = names_archive ? LAB_ARCHIVE : choose_job();
    struct script *s = &lab->destinations[n].script;

    if (!s->is_written || sim_chance(50)) {
        s->kind = sim_chance(50) ? COMMAND_FOLLOW : COMMAND_DOWNLOAD_FILE;
        s->typed = words_choose();
        s->is_written = true;
    }
    destinations_fetch(n, s->kind, s->typed);
}

static void delete_something(void)
{
    const unsigned kind = sim_below(10);

    if (kind < 5) {
        destinations_delete(choose_job());
    } else if (kind < 8) {
        destinations_delete_file(choose_job());
    } else if (follower_is_current()) {
        destinations_delete_file(LAB_ARCHIVE);
    }
}

static void act_as_usual(void)
{
    const unsigned kind = sim_below(20);

    if (kind < 9) {
        fetch();
    } else if (kind < 16) {
        study_change();
    } else if (kind < 18) {
        delete_something();
    } else if (kind == 18 && follower_is_current()) {
        destinations_follow(words_choose(), 0);
    } else {
        pass_days(1);
    }
}

static void act_with_troubles(void)
{
    const unsigned kind = sim_below(20);

    if (lab->trouble == TROUBLE_NONE) {
        if (kind < 10) {
            troubles_begin(1 + sim_below(TROUBLES - 1));
        } else {
            act_as_usual();
        }
    } else if (kind < 8) {
        pass_days(1 + sim_below(4));
    } else if (kind < 12) {
        troubles_remedy();
    } else if (kind < 14 && troubles_affect_link()) {
        troubles_delete_part();
    } else if (kind < 17) {
        fetch();
    } else if (lab->trouble != TROUBLE_SLOW) {
        study_change();
    }
}

/* ---- A life ------------------------------------------------------------- */

static void set_up(void)
{
    const bool has_words =
        story() == STORY_WORDS ? sim_chance(70) : sim_chance(15);
    const struct typed_words none = {0};

    if (story() == STORY_SCRIPTS) {
        return;
    }
    if (story() == STORY_FIRST_DOWNLOAD) {
        lab->trouble = TROUBLE_SLOW;
    } else if (story() != STORY_WORDS && sim_chance(20)) {
        lab->trouble = sim_chance(50) ? TROUBLE_SLOW : TROUBLE_SEEDER_OFF;
    } else if (sim_chance(25)) {
        destinations_fetch(LAB_ARCHIVE, COMMAND_DOWNLOAD_FILE, words_choose());
    } else if (sim_chance(35)) {
        destinations_fetch(choose_job(), COMMAND_FOLLOW, words_choose());
    }
    destinations_follow(has_words ? words_choose() : none,
                        sim_chance(30) ? COMMAND_OPTION_KEEP : 0);
}

static void download_for_weeks(void)
{
    const struct files *archive = &lab->destinations[LAB_ARCHIVE].files;

    while (files_lacked(archive, destinations_wanted(LAB_ARCHIVE)) != 0) {
        const int64_t day = world->now_ms / SIM_DAY_MS;

        if (day > FIRST_DOWNLOAD_DAYS) {
            lab_fail("complete", "the first download does not end");
        }
        if (day < 8 && sim_chance(5)) {
            troubles_delete_part();
        }
        pass_days(1);
    }
    counters_add(COUNT_WEEKS, world->now_ms > 14 * SIM_DAY_MS);
}

/* Otherwise root could write to any directory. */
static void drop_privileges(void)
{
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct none[_LINUX_CAPABILITY_U32S_3] = {0};

    if (syscall(SYS_capset, &header, none) < 0) {
        sim_fail("cannot give up privileges");
    }
}

static void live(void)
{
    drop_privileges();
    (void)sim_start_engine();
    if (!lab->is_set_up) {
        set_up();
        lab->is_set_up = true;
    }
    world->kill_in = lab->is_killed ? 1 + sim_below(4000) : 0;
    if (lab->is_remedied) {
        troubles_remedy();
    }
    lab_check();
    if (story() == STORY_FIRST_DOWNLOAD) {
        download_for_weeks();
    }
    while (world->acts_left > 0) {
        world->acts_left--;
        world->random = world->seed * SIM_ACTS + world->acts_left;
        (story() >= STORY_TROUBLES ? act_with_troubles : act_as_usual)();
        lab_check();
    }
    world->kill_in = 0;
    troubles_remedy();
    study_change();
    lab_check();
}

void lab_run_seed(void)
{
    int status;

    lab = mmap(NULL, sizeof *lab, PROT_READ | PROT_WRITE,
               MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (lab == MAP_FAILED) {
        sim_fail("out of memory");
    }
    places_make_all();
    world->is_folder = story() != STORY_SINGLE_FILE;
    world->acts_left = story() == STORY_FIRST_DOWNLOAD ? 0 : ACTS;
    world->has_stick = true;
    lab->is_on_stick = sim_chance(70);
    lab->is_killed = sim_chance(30);
    lab->names_item = sim_chance(50);
    study_begin(story() == STORY_FIRST_DOWNLOAD);
    while ((status = sim_in_child(live)) == SIM_KILLED) {
        world->kills++;
        follower_note_kill();
        troubles_forget_pieces();
    }
    world->kill_in = 0;
    troubles_allow_writing();
    _exit(status);
}
