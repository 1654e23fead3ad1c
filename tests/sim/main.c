/* SPDX-License-Identifier: MIT */
/* sim_copy [--print | --record] [--links] [--turns | --scenes | --lab |
 *          --ordered | [--months] (--all | --keep)] [SEEDS [FIRST [SCHEDULE]]]
 * sim_copy --stories FILE...
 * sim_copy --story FILE [NAME [SCHEDULE]]
 *
 * An author publishes versions, while a user gives commands, changes her
 * copies, unplugs one and has the engine killed. No byte of hers is lost,
 * success is true, no command changes a place that it does not name, a rule
 * catches up by itself, and in the end each place gives the same result,
 * whatever its past.
 *
 * A seed makes up a story (story/story.h), and prints it if it fails, or with
 * --print. One seed alone shows its log, and keeps its files. So does --story,
 * which plays one story under one schedule. --stories plays each under all of
 * its schedules.
 *
 * With --all the user gives every command that can be played (commands.c).
 * --keep is --all with that option on each download (keeping.c). --months adds
 * reused names and jumps of the clock (months.c). --lab checks destinations,
 * selections and the follower's clock (lab/lab.h). Two modes have no text: with
 * --turns the author has two computers (turns.c), and with --scenes each seed
 * plays one rare order of events (scenes.c).
 *
 * With --links the author also publishes and changes symbolic links.
 *
 * --record prints what the user sees (record.c), to compare two builds. The
 * stories of --ordered are made for that (ordered_seed.c). SCHEDULE gives each
 * seed another order of jobs, which shows the stories that depend on it.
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

#include "sim/random/random.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    TALLY_SEEDS = 300,  /* in so many, each command succeeds */
    KEEP_SEEDS = 20,    /* in so many of --keep, a file is kept */
    COUNTER_SEEDS = 30, /* in so many of --months --keep, no counter stays 0 */
    LAB_SEEDS = 60,     /* the same for the first of --lab */
    STORY_FILE_MAX = 16 << 20, /* bytes */
    EXIT_USAGE = 2,
};

struct world *world;

static const char *parent; /* of each run's directory */
static const struct story *story;
static struct mode {
    struct story_setup setup;
    void (*play)(struct story_setup setup);
    bool prints;
    uint64_t schedule_offset;
} mode = {.setup = {.is_plain = true, .schedules = 1}, .play = seed_play};

int sim_in_child(void (*run)(void))
{
    int status = 0;
    pid_t pid;

    (void)fflush(stdout);
    pid = fork();
    if (pid == 0) {
        run();
        _exit(EXIT_SUCCESS);
    }
    if (pid < 0 || waitpid(pid, &status, 0) < 0 || !WIFEXITED(status)) {
        sim_fail("the engine has ended by signal %d", WTERMSIG(status));
    }
    return WEXITSTATUS(status);
}

static _Noreturn void refuse(const char *text)
{
    (void)fprintf(stderr, "%s\n", text);
    exit(EXIT_USAGE);
}

static uint64_t read_number(const char *word)
{
    int64_t number;

    if (!text_equal(story_read_number(word, &number), "")) {
        refuse(mem_printf("'%s' is neither a mode nor a number", word));
    }
    return (uint64_t)number;
}

/* ---- One run ------------------------------------------------------------ */

static void open_simulation(void)
{
    if (world->takes_turns) {
        parent = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
    } else {
        parent = realpath(repeatable_start(), NULL);
    }
    commands_check_table();
    log_set_level(LOG_LEVEL_WARN);
    played_group_init();
}

static void make_top(uint64_t seed)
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

/* A seed's schedule has its number, but not its stream. */
static void begin_world(uint64_t seed, bool is_verbose)
{
    *world = (struct world){.seed = seed,
                            .act_stream = seed,
                            .schedule_stream = ~(seed + mode.schedule_offset),
                            .is_recorded = world->is_recorded,
                            .is_verbose = is_verbose,
                            .takes_turns = world->takes_turns,
                            .kept_count = world->kept_count,
                            .tally = world->tally,
                            .acts_left = SIM_ACTS,
                            .last_content = CONTENT_EMPTY,
                            .kills = world->kills,
                            .successes = world->successes,
                            .holds = world->holds,
                            .steps = world->steps};
    make_top(seed);
    memcpy(world->root, world->top, sizeof world->top);
}

static void end_world(void)
{
    if (world->is_verbose) {
        (void)fprintf(stderr, "the files are in %s\n", world->top);
    } else {
        places_delete_tree(world->top);
    }
}

/* ---- Stored stories ----------------------------------------------------- */

static struct story *read_stories(const char *path, size_t *count)
{
    struct story *stories;
    struct err e = {0};
    uint8_t *data;
    size_t size;
    char *text;
    const int rv = fd_read_file(path, STORY_FILE_MAX, &data, &size);

    if (rv < 0) {
        refuse(mem_printf("%s: %s", path, err_file_text(rv)));
    }
    text = mem_strndup((const char *)data, size);
    if (strlen(text) != size) {
        refuse(mem_printf("%s: the file has a NUL byte", path));
    }
    if (stories_parse(text, &stories, count, &e) < 0) {
        refuse(mem_printf("%s:%s", path, e.text));
    }
    free(text);
    free(data);
    return stories;
}

static void play_story(void)
{
    story_play(story);
}

static bool run_story(const char *path, uint64_t schedule, bool is_verbose)
{
    bool has_passed;

    begin_world(schedule, is_verbose);
    world->story_file = path;
    world->story_name = story->name;
    has_passed = sim_in_child(play_story) == EXIT_SUCCESS;
    if (!has_passed && !is_verbose) {
        (void)fprintf(stderr, "  its log: sim_copy --story %s %s %llu\n", path,
                      story->name, (unsigned long long)schedule);
    }
    end_world();
    return has_passed;
}

static int run_stories(char *const *paths)
{
    unsigned long total = 0, runs = 0, failures = 0;

    open_simulation();
    for (; *paths != NULL; paths++) {
        size_t count;
        struct story *stories = read_stories(*paths, &count);

        for (story = stories; story < stories + count; story++, total++) {
            bool has_passed = true;

            for (uint64_t i = 0; i < story->setup.schedules && has_passed;
                 i++) {
                has_passed =
                    run_story(*paths, story->setup.first_schedule + i, false);
                runs++;
            }
            failures += !has_passed;
        }
        stories_free(stories, count);
    }
    printf("%lu stories, %lu failed: %lu runs, %lu steps, %lu kills\n", total,
           failures, runs, world->steps, world->kills);
    return failures == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

static int run_one_story(const char *path, const char *name,
                         const char *schedule)
{
    size_t count;
    struct story *stories = read_stories(path, &count);
    bool has_passed;

    story = stories;
    while (name != NULL && strcmp(story->name, name) != 0) {
        if (++story == stories + count) {
            refuse(mem_printf("%s has no story %s", path, name));
        }
    }
    open_simulation();
    has_passed = run_story(path,
                           schedule != NULL ? read_number(schedule)
                                            : story->setup.first_schedule,
                           true);
    stories_free(stories, count);
    return has_passed ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* ---- Seeds -------------------------------------------------------------- */

static bool has_text(void)
{
    return !world->takes_turns && mode.play != seed_play_scene;
}

static void play_seed(void)
{
    if (world->takes_turns) {
        turns_run_seed();
    } else {
        mode.setup.first_schedule = world->seed + mode.schedule_offset;
        mode.setup.omits_ending = true; /* a seed writes out its own */
        mode.play(mode.setup);
    }
}

static bool run_seed(uint64_t seed, bool is_verbose)
{
    bool has_passed;

    begin_world(seed, is_verbose);
    if (world->is_recorded) {
        printf("story seed-%llu\n", (unsigned long long)seed);
    }
    has_passed = sim_in_child(play_seed) == EXIT_SUCCESS;
    if (has_text() && (!has_passed || mode.prints)) {
        char *setup = story_setup_text(&world->setup);

        printf("story seed-%llu\n%s\n%s\n", (unsigned long long)seed, setup,
               world->transcript);
        free(setup);
    }
    end_world();
    return has_passed;
}

/* Whether each event and check of this mode has happened, in a long run. */
static bool check_counters(uint64_t first, uint64_t seeds)
{
    const struct story_setup *s = &mode.setup;

    if (mode.play == seed_play && !s->is_plain && !s->has_months &&
        seeds >= TALLY_SEEDS && !commands_check_tally()) {
        return false;
    }
    if (s->keeps) {
        printf("# %lu kept files checked\n", world->kept_count);
        if (seeds >= KEEP_SEEDS && world->kept_count == 0) {
            return false;
        }
    }
    if (s->is_lab && first == 0 && seeds >= LAB_SEEDS) {
        return counters_print(COUNT_APART, COUNTERS);
    }
    if (s->has_months && s->keeps && seeds >= COUNTER_SEEDS) {
        return counters_print(0, COUNT_APART);
    }
    return counters_print(0, 0);
}

static int run_seeds(uint64_t first, uint64_t seeds)
{
    unsigned long failures = 0;

    open_simulation();
    for (uint64_t seed = first; seed < first + seeds; seed++) {
        failures += !run_seed(seed, seeds == 1);
    }
    /* As comments, so that the output is a file of stories. */
    printf(
        "# %lu seeds, %lu failed: %lu steps, %lu kills, %lu successes and %lu "
        "untouched places checked\n",
        (unsigned long)seeds, failures, world->steps, world->kills,
        world->successes, world->holds);
    return check_counters(first, seeds) && failures == 0 && world->successes > 0
               ? EXIT_SUCCESS
               : EXIT_FAILURE;
}

static bool take(char ***words, const char *option)
{
    const bool is_there = text_equal(**words, option);

    *words += is_there;
    return is_there;
}

/* Returns the words after the options. */
static char **read_mode(char **words)
{
    struct story_setup *s = &mode.setup;

    mode.prints = take(&words, "--print");
    world->is_recorded = take(&words, "--record");
    s->has_links = take(&words, "--links");
    s->has_months = take(&words, "--months");
    s->keeps = take(&words, "--keep");
    s->is_plain = !s->keeps && !take(&words, "--all");
    if (s->is_plain && s->has_months) {
        refuse("--months needs --all or --keep");
    }
    if (s->is_plain && take(&words, "--lab")) {
        *s = (struct story_setup){
            .is_lab = true, .has_links = s->has_links, .schedules = 1};
        mode.play = lab_seed_play;
    } else if (s->is_plain && take(&words, "--ordered")) {
        s->is_plain = false;
        mode.play = ordered_seed_play;
    } else if (s->is_plain && take(&words, "--scenes")) {
        mode.play = seed_play_scene;
    } else if (s->is_plain) {
        world->takes_turns = take(&words, "--turns");
    }
    return words;
}

int main(int argc, char **argv)
{
    char **numbers;

    world = mmap(NULL, sizeof *world, PROT_READ | PROT_WRITE,
                 MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (world == MAP_FAILED) {
        return EXIT_FAILURE;
    }
    if (argc > 2 && strcmp(argv[1], "--stories") == 0) {
        return run_stories(argv + 2);
    }
    if (argc > 2 && strcmp(argv[1], "--story") == 0) {
        return run_one_story(argv[2], argv[3], argc > 4 ? argv[4] : NULL);
    }
    numbers = read_mode(argv + 1);
    if (numbers[0] == NULL) {
        return run_seeds(0, 1);
    }
    if (numbers[1] != NULL && numbers[2] != NULL) {
        mode.schedule_offset = read_number(numbers[2]);
    }
    return run_seeds(numbers[1] != NULL ? read_number(numbers[1]) : 0,
                     read_number(numbers[0]));
}
