/* SPDX-License-Identifier: MIT */
/* ordered_seed: the story of a seed of --ordered, whose result should not
 * depend on the schedule. With an even seed, the engine rests after each act.
 * With an odd one, two or three commands also overlap at a hold. */
#include "config.h"

#include "sim/random/random.h"

enum { ORDERED_ACTS = 12 };

#define CHOOSE(words) (words)[sim_below(sizeof(words) / sizeof *(words))]

static const char *choose_place(void)
{
    return place_name(sim_chance(50) ? 0 : sim_below(SIM_PLACES));
}

static const char *choose_selection(void)
{
    static const char *const words[] = {" --only d", " --only a", " --only b",
                                        " --exclude d", " --exclude="};

    return world->is_folder && sim_chance(35) ? CHOOSE(words) : "";
}

/* ---- Commands ----------------------------------------------------------- */

static void send_get(void)
{
    const char *place = choose_place(), *selection = choose_selection();

    if (sim_chance(10)) {
        story_do("get marked " SIM_ITEM);
    } else if (sim_chance(25)) {
        story_do("$ get " SIM_ITEM "%s &", selection);
    } else {
        story_do("$ get " SIM_ITEM " %s/%s%s &", place, selection,
                 sim_chance(10) ? " --adopt" : "");
    }
}

static void send_follow(void)
{
    static const char *const options[] = {" --adopt", " --keep", " --max 1K",
                                          " --max 1G"};
    const char *item = sim_chance(70) ? " " SIM_ITEM : "";
    const char *place = choose_place(), *selection = choose_selection();
    const char *option = sim_chance(20) ? CHOOSE(options) : "";

    story_do("$ follow family%s --into %s%s%s%s &", item, place, selection,
             option, sim_chance(50) ? " --once" : "");
}

static void send_control(void)
{
    static const char *const verbs[] = {"pause",   "resume",          "resume",
                                        "unshare", "unfollow family", "forget",
                                        "remove",  "verify --repair"};

    story_do("$ %s " SIM_ITEM " &", CHOOSE(verbs));
}

static void send_command(void)
{
    const unsigned kind = sim_below(10);

    if (kind < 4) {
        send_get();
    } else if (kind < 7) {
        send_follow();
    } else if (kind < 9) {
        send_control();
    } else {
        commands_send_one();
    }
    story_do("rest");
}

/* ---- Other acts --------------------------------------------------------- */

static void delete_copy(void)
{
    const unsigned place = sim_below(SIM_PLACES);

    if (place_is_taken(place)) {
        story_do("delete %s/" SIM_ITEM, place_name(place));
    }
}

static void change_world(void)
{
    const unsigned kind = sim_below(10);

    if (kind < 4) {
        seed_publish();
    } else if (kind < 7) {
        seed_touch_copy();
    } else if (kind < 8) {
        delete_copy();
    } else if (kind < 9 && world->has_stick) {
        seed_plug(world->is_unplugged || !world->is_stick_known);
    } else {
        story_do("kill");
    }
    story_do("rest");
}

static void look(void)
{
    story_do("$ downloads &");
    story_do("$ why " SIM_ITEM " &");
    story_do("$ follows &");
    story_do("$ status &");
    story_do("rest");
}

/* A new version gives the commands something to wait for. */
static void overlap(void)
{
    static const char *const holds[][2] = {
        {"hold manifests", "release manifests if-held"},
        {"seeder off", "seeder on"},
        {"hold workers", "release workers if-held"}};
    const char *const *hold = CHOOSE(holds);

    seed_publish();
    story_do("%s", hold[0]);
    story_do("rest");
    for (unsigned n = 2 + sim_below(2); n > 0; n--) {
        send_command();
    }
    look();
    story_do("%s", hold[1]);
    story_do("rest");
}

static void live(void)
{
    story_do("rest");
    while (world->acts_left > 0) {
        seed_begin_act();
        if (world->seed % 2 == 1 && sim_chance(30)) {
            overlap();
        } else if (sim_chance(55)) {
            send_command();
        } else {
            change_world();
        }
        look();
    }
}

void ordered_seed_play(struct story_setup setup)
{
    setup.is_single_file = sim_chance(20);
    setup.has_stick = sim_chance(40);
    setup.is_author = sim_chance(15);
    world->is_ordered = true;
    world->acts_left = ORDERED_ACTS;
    story_begin(&setup);
    seed_publish();
    while (story_live(live)) {
    }
}
