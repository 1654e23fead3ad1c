/* SPDX-License-Identifier: MIT */
/* sim_copy [--turns | --scenes | --lab | [--months] (--all | --keep)] [SEEDS
 * [FIRST]]: an author publishes versions, while a user gives commands, changes
 * her copies, unplugs one and has the engine killed. No byte of hers is lost,
 * success is true, no command changes a place that it does not name, a rule
 * catches up by itself, and in the end each place gives the same result,
 * whatever its past. One seed alone shows its log, and keeps its files. With
 * --turns the author has two computers (turns.c). With --all the user gives
 * every command that can be played (commands.c). With --scenes each seed plays
 * one rare order of events (scenes.c). --keep is --all with that option on each
 * download (keeping.c). --months adds reused names and jumps of the clock
 * (months.c). --lab checks destinations, selections and the follower's clock
 * (lab/lab.h).
 */
#include "config.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/sim.h"
#include "util/log.h"

enum {
    TALLY_SEEDS = 300,  /* in so many, each command succeeds */
    KEEP_SEEDS = 20,    /* in so many of --keep, a file is kept */
    COUNTER_SEEDS = 30, /* in so many of --months --keep, no counter stays 0 */
    LAB_SEEDS = 60,     /* the same for the first of --lab */
    OFF_VERSIONS = 24,  /* none is published between two lives after so many */
};

struct world *world;

int sim_in_child(void (*run)(void))
{
    const pid_t pid = fork();
    int status = 0;

    if (pid == 0) {
        run();
        _exit(EXIT_SUCCESS);
    }
    if (pid < 0 || waitpid(pid, &status, 0) < 0 || !WIFEXITED(status)) {
        sim_fail("the engine has ended by signal %d", WTERMSIG(status));
    }
    return WEXITSTATUS(status);
}

static void run_seed(void)
{
    int status;

    places_make_all();
    world->is_folder = sim_chance(80) || world->keeps || world->plays_months;
    world->has_stick = (world->seed & 16) != 0;
    world->role = world->sends_all ? world->seed % ROLES : ROLE_MEMBER;
    if (world->plays_scenes) {
        scenes_prepare();
    }
    for (unsigned i = 0; world->role == ROLE_AUTHOR && i < SIM_ADDED_FILES;
         i++) {
        world->added[i] = album_new_content();
    }
    album_publish();
    while ((status = sim_in_child(world->plays_scenes ? sim_live_scene
                                                      : sim_live)) ==
           SIM_KILLED) {
        world->kills++;
        world->killed_shares |= world->open_shares;
        check_nothing_lost();
        check_files_whole();
        apart_release_all();
        if (!world->plays_scenes && (world->seed & 8) != 0 && sim_chance(15)) {
            stick_plug(true);
            world->is_stick_known = false;
            user_lose_profile();
        }
        if (world->role == ROLE_SURVIVOR && world->orphan_versions == 0 &&
            world->is_folder) {
            sim_trace("carl leaves, and bob continues his folder");
            world->orphan_versions = world->version_count;
            world->has_left_rule = true;
            album_publish();
        } else if (sim_chance(20) && world->version_count < OFF_VERSIONS) {
            album_publish();
        }
    }
    if (status != EXIT_SUCCESS) {
        _exit(status);
    }
    check_nothing_lost();
}

/* The keys of copies depend on the path, and so does the course of a seed,
 * except with --all. */
static void make_top(const char *parent, uint64_t seed)
{
    for (unsigned attempt = 0;; attempt++) {
        (void)snprintf(world->top, sizeof world->top, "%s/p2p-sim-%llun%u",
                       parent, (unsigned long long)seed, attempt);
        if (mkdir(world->top, 0700) == 0) {
            return;
        }
        if (errno != EEXIST) {
            sim_fail("cannot make %s", world->top);
        }
    }
}

static void begin_world(const char *parent, uint64_t seed, bool is_verbose)
{
    *world = (struct world){.seed = seed,
                            .random = seed,
                            .is_verbose = is_verbose,
                            .takes_turns = world->takes_turns,
                            .sends_all = world->sends_all,
                            .plays_scenes = world->plays_scenes,
                            .plays_months = world->plays_months,
                            .plays_lab = world->plays_lab,
                            .keeps = world->keeps,
                            .kept_count = world->kept_count,
                            .tally = world->tally,
                            .acts_left = SIM_ACTS,
                            .last_content = CONTENT_EMPTY,
                            .kills = world->kills,
                            .successes = world->successes,
                            .holds = world->holds,
                            .steps = world->steps};
    make_top(parent, seed);
    memcpy(world->root, world->top, sizeof world->top);
}

static void (*choose_mode(void))(void)
{
    if (world->plays_lab) {
        return lab_run_seed;
    }
    return world->takes_turns ? turns_run_seed : run_seed;
}

/* Whether each event and check of this mode has happened, in a long run. */
static bool check_counters(unsigned long first, unsigned long seeds)
{
    if (world->plays_lab && first == 0 && seeds >= LAB_SEEDS) {
        return counters_print(COUNT_APART, COUNTERS);
    }
    if (world->plays_months && world->keeps && seeds >= COUNTER_SEEDS) {
        return counters_print(0, COUNT_APART);
    }
    return counters_print(0, 0);
}

int main(int argc, char **argv)
{
    const bool plays_months = argc > 2 && strcmp(argv[1], "--months") == 0;
    const char *mode = argc > 1 ? argv[1 + plays_months] : "";
    const bool takes_turns = strcmp(mode, "--turns") == 0;
    const bool plays_scenes = strcmp(mode, "--scenes") == 0;
    const bool keeps = strcmp(mode, "--keep") == 0;
    const bool plays_lab = strcmp(mode, "--lab") == 0;
    const bool sends_all =
        keeps || plays_lab || plays_scenes || strcmp(mode, "--all") == 0;
    const int at = 1 + plays_months + (takes_turns || sends_all);
    const unsigned long seeds = argc > at ? strtoul(argv[at], NULL, 10) : 1;
    const unsigned long first =
        argc > at + 1 ? strtoul(argv[at + 1], NULL, 10) : 0;
    const char *parent = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
    unsigned long failures = 0;

    world = mmap(NULL, sizeof *world, PROT_READ | PROT_WRITE,
                 MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (world == MAP_FAILED) {
        return EXIT_FAILURE;
    }
    world->takes_turns = takes_turns;
    world->sends_all = sends_all;
    world->keeps = keeps;
    world->plays_scenes = plays_scenes;
    world->plays_months = plays_months;
    world->plays_lab = plays_lab;
    if (plays_months) {
        album_paths[SIM_HIDDEN_PATH] = ".git/c";
    }
    commands_check_table();
    if (sends_all) {
        parent = repeatable_start();
    }
    log_set_level(LOG_LEVEL_WARN);
    played_group_init();
    for (unsigned long seed = first; seed < first + seeds; seed++) {
        begin_world(parent, seed, seeds == 1);
        failures += sim_in_child(choose_mode()) != EXIT_SUCCESS;
        world->kill_in = 0;
        if (seeds > 1) {
            places_delete_tree(world->top);
        }
    }
    if (sends_all && !plays_scenes && !plays_months && !plays_lab &&
        seeds >= TALLY_SEEDS && !commands_check_tally()) {
        return EXIT_FAILURE;
    }
    printf("%lu seeds, %lu failed: %lu steps, %lu kills, %lu successes and %lu "
           "untouched places checked\n",
           seeds, failures, world->steps, world->kills, world->successes,
           world->holds);
    if (keeps) {
        printf("%lu kept files checked\n", world->kept_count);
        failures += seeds >= KEEP_SEEDS && world->kept_count == 0;
    }
    failures += !check_counters(first, seeds);
    return failures == 0 && world->successes > 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
