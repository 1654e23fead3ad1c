/* SPDX-License-Identifier: MIT */
/* seed: the story of a seed in every mode but --lab and --turns. */
#include "config.h"

#include <errno.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/index/index.h"
#include "sim/random/random.h"
#include "util/mem.h"

enum { OFF_VERSIONS = 24 }; /* none is published between lives after so many */

void seed_begin_act(void)
{
    world->acts_left--;
    world->act_stream = world->seed * SIM_ACTS + world->acts_left;
}

void seed_plug(bool is_in)
{
    if (is_in == world->is_unplugged) {
        story_do(is_in ? "plug" : "unplug");
    }
}

/* ---- The author --------------------------------------------------------- */

static void change(void)
{
    const unsigned from = sim_below(SIM_PATHS), to = draft_choose_path();
    const unsigned kind = sim_below(10);

    if (kind == 9) {
        draft_add(to, "empty");
    } else if (kind > 6) {
        draft_add_any(to, true);
    } else if (draft[from] != CONTENT_NONE && kind < 2) {
        draft_delete(from);
    } else if (draft[from] != CONTENT_NONE) {
        (kind < 5 ? draft_move : draft_copy)(from, to);
    }
}

void seed_publish(void)
{
    draft_begin();
    for (unsigned n = world->version_count > 0 ? sim_below(4) : 12;
         n > 0 && world->is_folder; n--) {
        change();
    }
    draft_add_any(draft_choose_path(), true);
    draft_publish();
}

/* ---- The user's files --------------------------------------------------- */

/* A path in the copy or partial data `top`, as a story names it; free(). */
static char *choose_file(const char *top)
{
    const unsigned path = sim_below(album_path_count());

    return world->is_folder ? mem_join(top, album_paths[path])
                            : mem_strdup(top);
}

static bool is_file(const char *typed, bool may_be_missing)
{
    char *path = story_path(typed);
    struct stat status;
    const bool is = stat(path, &status) == 0
                        ? S_ISREG(status.st_mode)
                        : may_be_missing && errno == ENOENT;

    free(path);
    return is;
}

static void write_below(const char *top)
{
    char *path = choose_file(top);

    if (is_file(path, true)) {
        story_do("write %s %s", draft_choose_content(true), path);
    }
    free(path);
}

static void write_in_staging(void)
{
    glob_t found;

    if (glob("*/" SIM_ITEM ".*.part", 0, NULL, &found) == 0) {
        const char *first = found.gl_pathv[0];
        char *top = mem_printf("%.*s/" SIM_ITEM ".part",
                               (int)strcspn(first, "/"), first);

        write_below(top);
        free(top);
        globfree(&found);
    }
}

void seed_touch_copy(void)
{
    const unsigned place = sim_chance(60) ? 0 : sim_below(SIM_PLACES);
    const unsigned kind = sim_below(14), other = sim_below(SIM_PLACES);
    char *top = mem_join(place_name(place), SIM_ITEM);
    char *path = choose_file(top);

    if (kind >= 10) {
        write_in_staging();
    } else if (kind < 6 && place_is_taken(place)) {
        write_below(top);
    } else if (kind < 8 && is_file(path, false)) {
        story_do("delete %s", path);
    } else if (kind >= 8 && place_is_taken(place) && !place_is_taken(other) &&
               !stick_is_absent(other)) {
        story_do("%s %s %s/" SIM_ITEM, kind == 8 ? "move" : "copy", top,
                 place_name(other));
    }
    free(path);
    free(top);
}

/* ---- The user's commands ------------------------------------------------ */

static void control(void)
{
    static const char *const verbs[] = {"pause",           "resume", "resume",
                                        "verify --repair", "forget", "remove"};

    story_do("$ %s %s &", verbs[sim_below(sizeof verbs / sizeof *verbs)],
             model_item_name());
}

static void name_place(unsigned place, bool is_alone)
{
    static const char *const verbs[] = {"verify --repair", "verify --repair",
                                        "forget", "remove"};
    const unsigned count = sizeof verbs / sizeof *verbs;
    const unsigned n = sim_below(3 * count);
    const char *before = is_alone ? "alone " : "";
    const char *after = is_alone ? "=> any" : "&";

    if (n < count) {
        story_do("%s$ %s %s --at %s/album %s", before, verbs[n],
                 model_item_name(), place_name(place), after);
    } else {
        story_do("%s$ get %s %s/%s %s", before, model_item_name(),
                 place_name(place),
                 n == count && world->is_folder ? " --only d" : "", after);
    }
}

static void act_with_stick(void)
{
    const unsigned kind = sim_below(10), place = sim_below(SIM_PLACES);

    if (kind < 3) {
        seed_plug(world->is_unplugged || !world->is_stick_known);
    } else if (kind < 6) {
        name_place(place, false);
    } else {
        story_do("rest");
        /* A command waits for the disk of a main copy. */
        if (apart_is_at_rest() && !stick_is_absent(place)) {
            name_place(place, true);
        }
    }
}

/* The bits of the seed leave kinds of acts out, so that the checks which these
 * excuse are made often enough. */
static void act(void)
{
    const unsigned kind = sim_below(20), place = sim_below(SIM_PLACES);
    const bool may_touch = (world->seed & 1) != 0;
    const bool may_control = (world->seed & 2) != 0;

    if (world->plays_months && sim_chance(50)) {
        months_act();
    } else if (world->sends_all && sim_chance(45)) {
        commands_send_some();
    } else if (world->sends_all && sim_chance(2)) {
        story_do("check silent tracker%s", sim_chance(50) ? " refreshing" : "");
    } else if (world->has_stick && sim_chance(30)) {
        act_with_stick();
    } else if (kind < 5) {
        seed_publish();
    } else if (kind < 7) {
        story_do("seeder %s", sim_chance(30) ? "off" : "on");
    } else if (kind < 9) {
        story_do("$ get %s &", model_item_name());
    } else if (kind < 12) {
        story_do("$ get %s %s/%s &", model_item_name(), place_name(place),
                 may_control && sim_chance(10) ? " --adopt" : "");
    } else if (kind < 16 && may_touch) {
        seed_touch_copy();
    } else if (kind == 16 && may_control && world->is_folder) {
        story_do("$ get %s --only d &", model_item_name());
    } else if (kind > 16 && may_control) {
        control();
    }
}

/* ---- A life ------------------------------------------------------------- */

static bool has_orphan(unsigned place)
{
    const struct index_row *row = apart_row(sim_core(), place);

    return row != NULL && row->role == INDEX_MAIN &&
           row->state == INDEX_COMPLETE &&
           strcmp(row->by, played_group_first_author()) == 0;
}

/* Have the user continue the orphan herself. False if she has no copy of it. */
static bool try_continuing(void)
{
    unsigned place = 0;
    char *top;

    while (place < SIM_PLACES && !has_orphan(place)) {
        place++;
    }
    if (place == SIM_PLACES) {
        return false;
    }
    top = mem_join(place_name(place), SIM_ITEM);
    if (place_is_taken(place)) {
        write_below(top);
    }
    story_do("check continuing %s", top);
    free(top);
    return true;
}

static void finish(void)
{
    story_do("end faults");
    if (world->orphan_versions > 0 && sim_unanswered() == 0 &&
        try_continuing()) {
        return; /* her item now takes the name at that place */
    }
    story_do("check recovery");
    seed_publish();
    story_do("check copies");
    if (world->plays_months) {
        months_finish();
    }
}

static void live(void)
{
    static const unsigned pauses[] = {4, 30, 30, 300};

    if (((world->seed & 4) != 0 || world->plays_months) && !world->has_rule) {
        story_do("$ follow family %s --into home => any", model_item_name());
    }
    /* Later, some `get` has usually given its consent. */
    if (world->plays_months && world->seed % 4 == 2 && !world->has_hidden) {
        author_publish_hidden();
    }
    while (world->acts_left > 0) {
        seed_begin_act();
        act();
        if (world->sends_all) {
            story_do("ask status");
        }
        story_do("run up to %u steps within 30s", pauses[sim_below(4)]);
    }
    finish();
}

static void live_scene(void)
{
    scenes_play();
    finish();
}

static void act_after_kill(void)
{
    if (!world->plays_scenes && (world->seed & 8) != 0 && sim_chance(15)) {
        seed_plug(true);
        story_do("lose profile");
    }
    if (world->role == ROLE_SURVIVOR && world->orphan_versions == 0 &&
        world->is_folder) {
        story_do("carl leaves");
        seed_publish();
    } else if (sim_chance(20) && world->version_count < OFF_VERSIONS) {
        seed_publish();
    }
}

void seed_play(struct story_setup setup)
{
    setup.is_single_file = sim_chance(20) && !setup.keeps && !setup.has_months;
    setup.has_stick = (world->seed & 16) != 0;
    setup.is_author = !setup.is_plain && world->seed % ROLES == ROLE_AUTHOR;
    setup.is_survivor = !setup.is_plain && world->seed % ROLES == ROLE_SURVIVOR;
    story_begin(&setup);
    seed_publish();
    for (;;) {
        if (sim_chance(85)) {
            story_do("kill within 800 steps");
        }
        if (!story_live(live)) {
            return;
        }
        act_after_kill();
    }
}

void seed_play_scene(struct story_setup setup)
{
    scenes_prepare(&setup);
    story_begin(&setup);
    seed_publish();
    while (story_live(live_scene)) {
        act_after_kill();
    }
}
