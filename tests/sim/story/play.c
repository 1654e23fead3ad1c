/* SPDX-License-Identifier: MIT */
/* play: the lines of a story, and the lives of the engine that they span. */
#include "config.h"

#include "sim/story/play.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/lab/lab.h"
#include "tui/command/lineparse.h"
#include "util/err.h"

static const struct story *stored; /* NULL for a seed */
static void (*current_life)(void);

void story_begin(const struct story_setup *setup)
{
    world->setup = *setup;
    world->sends_all = !setup->is_plain;
    world->plays_lab = setup->is_lab;
    world->plays_months = setup->has_months;
    world->keeps = setup->keeps;
    world->is_folder = !setup->is_single_file;
    world->has_stick = setup->has_stick || setup->is_lab;
    world->role = setup->is_survivor ? ROLE_SURVIVOR : ROLE_MEMBER;
    if (setup->is_author) {
        world->role = ROLE_AUTHOR;
        for (unsigned i = 0; i < SIM_ADDED_FILES; i++) {
            world->added[i] = album_new_content();
        }
    }
    if (setup->has_months) {
        album_paths[SIM_HIDDEN_PATH] = ".git/c";
    }
    places_make_all();
    if (chdir(world->root) < 0) {
        sim_fail("cannot enter %s", world->root);
    }
    if (setup->is_lab) {
        lab_open();
    }
}

static void parse(const char *text, struct story_act *out)
{
    struct err e = {0};

    if (story_act_parse(text, out, &e) < 0) {
        sim_fail("%s", e.text);
    }
}

/* Whether a kill in the middle of the act would skip what it expects. */
static bool has_expectation(const struct story_act *a)
{
    return a->phrase.kind == ACT_UNTIL ||
           (a->outcome != NULL && strcmp(a->outcome, "any") != 0);
}

static void perform(const char *text)
{
    struct story_act act;

    sim_trace("> %s", text);
    record_line(text);
    parse(text, &act);
    world->is_expecting = has_expectation(&act);
    act_perform(&act);
    world->is_expecting = false;
    story_act_close(&act);
}

void story_do(const char *format, ...)
{
    char line[LINEPARSE_LINE_MAX];
    const size_t room = sizeof world->transcript - world->transcript_length;
    va_list args;
    int length;

    va_start(args, format);
    length = vsnprintf(line, sizeof line, format, args);
    va_end(args);
    if ((size_t)length >= sizeof line || (size_t)length + 1 >= room) {
        sim_fail("the story is too long");
    }
    world->transcript_length += (size_t)snprintf(
        world->transcript + world->transcript_length, room, "%s\n", line);
    perform(line);
}

/* ---- Lives -------------------------------------------------------------- */

static void live(void)
{
    if (world->version_count == world->orphan_versions) {
        sim_fail("the engine needs a published version to start with");
    }
    if (world->plays_lab) {
        lab_drop_privileges();
    }
    (void)sim_start_engine();
    sim_trace_rows();
    current_life();
    holds_check_caught();
}

static void check_after_kill(void)
{
    if (world->is_expecting) {
        sim_fail("the engine was killed before the act had its result");
    }
    world->kills++;
    if (world->plays_lab) {
        follower_note_kill();
        troubles_forget_pieces();
        return;
    }
    world->killed_shares |= world->open_shares;
    check_nothing_lost();
    check_files_whole();
    apart_release_all();
}

static bool run_life(void (*life)(void))
{
    int status;

    current_life = life;
    status = sim_in_child(live);
    world->kill_in = 0;
    if (status == SIM_KILLED) {
        check_after_kill();
        return true;
    }
    if (world->plays_lab) {
        troubles_allow_writing();
    }
    if (status != EXIT_SUCCESS) {
        _exit(status);
    }
    if (!world->plays_lab) {
        check_nothing_lost();
    }
    return false;
}

bool story_live(void (*life)(void))
{
    story_do("start");
    if (!run_life(life)) {
        return false;
    }
    story_do("kill"); /* under another schedule it may still be running here */
    return true;
}

/* ---- Stored stories ----------------------------------------------------- */

static void play_next_line(void)
{
    const struct story_line *line = &stored->lines[world->next_line++];

    world->line_number = line->number;
    perform(line->text);
}

static bool needs_ending(void)
{
    return !stored->setup.is_lab && !stored->setup.omits_ending;
}

/* Damage may show when a file is replaced, or when it is kept. So the schedule
 * picks whether the usual files of a story change. */
static void play_ending(void)
{
    perform("check recovery");
    if (!world->is_folder) {
        perform("publish add " SIM_ITEM);
    } else if (schedule_below(2) == 0) {
        perform("publish add a b d/x");
    } else {
        perform("publish add d/y");
    }
    perform("check copies");
}

static void play_to_end(void)
{
    while (world->next_line < stored->line_count) {
        play_next_line();
    }
    holds_check_caught();
    if (sim_unanswered() != 0) {
        sim_fail("the story ends while command %u is open", sim_unanswered());
    }
    if (needs_ending()) {
        play_ending();
    }
}

static enum act_kind next_kind(void)
{
    struct story_act act;
    enum act_kind kind;

    parse(stored->lines[world->next_line].text, &act);
    kind = act.phrase.kind;
    story_act_close(&act);
    return kind;
}

void story_play(const struct story *s)
{
    bool has_ended = false;

    stored = s;
    story_begin(&s->setup);
    while (world->next_line < s->line_count) {
        const enum act_kind kind = next_kind();

        if (!act_needs_engine(kind)) {
            play_next_line();
        }
        if (act_needs_engine(kind) || kind == ACT_START) {
            has_ended = !run_life(play_to_end);
        }
    }
    if (!has_ended && needs_ending()) {
        (void)run_life(play_to_end);
    }
}
