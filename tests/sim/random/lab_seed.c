/* SPDX-License-Identifier: MIT */
/* lab_seed: the story of a seed of --lab. Its number chooses the theme. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/lab/lab.h"
#include "sim/random/random.h"
#include "util/mem.h"

enum {
    ACTS = 20,
    FIRST_DOWNLOAD_DAYS = 45, /* at most, since its .part was last deleted */
    ATTEMPTS = 8,
};

enum theme {
    THEME_SCRIPTS, /* without a rule */
    THEME_WORDS,   /* beside a healthy archive */
    THEME_TROUBLES,
    THEME_SINGLE_FILE,
    THEME_FIRST_DOWNLOAD,
};

static bool is_killed;  /* now and then */
static bool names_item; /* `follow` does; otherwise only its group */

static enum theme theme(void)
{
    static const enum theme themes[] = {
        THEME_WORDS,    THEME_TROUBLES,      THEME_SCRIPTS,  THEME_TROUBLES,
        THEME_WORDS,    THEME_SINGLE_FILE,   THEME_TROUBLES, THEME_WORDS,
        THEME_TROUBLES, THEME_FIRST_DOWNLOAD};

    return themes[world->seed % (sizeof themes / sizeof *themes)];
}

static void check(void)
{
    story_do("check");
}

/* ---- Time --------------------------------------------------------------- */

static void do_daily_work(void)
{
    if (lab->trouble == TROUBLE_DUMP) {
        study_replace_dump();
        check();
    }
    if (world->is_folder ? sim_chance(80) : lab->trouble != TROUBLE_DUMP) {
        (void)study_add_photo();
        check();
    }
}

static void pass_days(unsigned days)
{
    const bool is_author_idle =
        sim_chance(15) || (!world->is_folder && lab->trouble == TROUBLE_SLOW);

    for (unsigned n = 0; n < days; n++) {
        if (!is_author_idle) {
            do_daily_work();
        }
        story_do("pass 1d");
    }
}

/* ---- Commands ----------------------------------------------------------- */

/* Mostly one that matches a file. */
static word_set choose_word(unsigned first)
{
    word_set word = 0;

    for (unsigned n = sim_chance(92) ? ATTEMPTS : 1; n > 0; n--) {
        word = 1U << (first + sim_below(LAB_WORDS - first));
        if ((words_match(word) & study_paths()) != 0) {
            break;
        }
    }
    return word;
}

/* A file's exact path would override an exclusion in the same command. */
static struct typed_words choose_words(void)
{
    struct typed_words typed = {0};

    if (!world->is_folder) {
        return typed;
    }
    if (sim_chance(12)) {
        typed.exclude = choose_word(LAB_FILE_WORDS);
    }
    for (unsigned n = sim_chance(70) ? 1 + sim_chance(25) : 0; n > 0; n--) {
        typed.only |= choose_word(typed.exclude != 0 ? LAB_FILE_WORDS : 0);
    }
    return typed;
}

static void send_fetch(unsigned destination, bool is_once,
                       struct typed_words typed)
{
    char *options = words_options(typed);
    const bool pauses = sim_chance(50);

    if (pauses != lab->timeout_pauses) {
        story_do("timeouts %s", pauses ? "pause" : "cancel");
    }
    if (is_once) {
        story_do("$ follow family%s --once --into %s/%s => any",
                 names_item ? " album" : "", files_name(destination), options);
    } else {
        story_do("$ get album %s/%s => any", files_name(destination), options);
    }
    free(options);
}

static void send_follow(struct typed_words typed, bool keeps)
{
    char *options = words_options(typed);

    story_do("$ follow family%s --into %s%s%s", names_item ? " album" : "",
             files_name(LAB_ARCHIVE), options, keeps ? " --keep" : "");
    free(options);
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
        s->is_once = sim_chance(50);
        s->typed = choose_words();
        s->is_written = true;
    }
    send_fetch(n, s->is_once, s->typed);
}

/* ---- Files -------------------------------------------------------------- */

/* Do "VERB DESTINATION/REST", if that path exists. */
static void act_on(const char *verb, unsigned destination, const char *rest)
{
    char *typed = mem_printf("%s%s", files_name(destination), rest);
    char *path = story_path(typed);

    if (access(path, F_OK) == 0) {
        story_do("%s %s", verb, typed);
    }
    free(path);
    free(typed);
}

static void delete_file(unsigned destination)
{
    const struct files *files = &lab->destinations[destination].files;
    unsigned i = sim_below(SIM_PATHS_MAX), left = SIM_PATHS_MAX;
    char *rest;

    while (files->at[i] == CONTENT_NONE && --left > 0) {
        i = (i + 1) % SIM_PATHS_MAX;
    }
    rest = mem_join("/" SIM_ITEM, album_paths[i]);
    if (left > 0) {
        act_on("delete", destination, world->is_folder ? rest : "/" SIM_ITEM);
    }
    free(rest);
}

/* The whole directory, or only the folder in it. */
static void delete_destination(unsigned destination)
{
    act_on("delete", destination,
           world->is_folder && sim_chance(40) ? "/" SIM_ITEM : "");
}

static void delete_part(void)
{
    act_on("delete", LAB_ARCHIVE, "/" SIM_ITEM ".part");
}

static void delete_something(void)
{
    const unsigned kind = sim_below(10);

    if (kind < 5) {
        delete_destination(choose_job());
    } else if (kind < 8) {
        delete_file(choose_job());
    } else if (follower_is_current()) {
        delete_file(LAB_ARCHIVE);
    }
}

/* ---- Troubles ----------------------------------------------------------- */

/* Publish a file that the archive selects, if there is a name for one. Returns
 * its path. */
static unsigned add_wanted_file(void)
{
    const path_set wanted = destinations_wanted(LAB_ARCHIVE);
    const path_set unused = wanted & ~study_paths();

    if (!world->is_folder || unused == 0 ||
        (wanted & lab_path(STUDY_FIRST_PHOTO)) != 0) {
        return study_add_photo();
    }
    draft_begin();
    draft_add((unsigned)__builtin_ctzll(unused), "small");
    draft_publish();
    return (unsigned)__builtin_ctzll(unused);
}

static void forbid_writing(void)
{
    if (!world->is_folder || sim_chance(30)) {
        act_on("chmod 555", LAB_ARCHIVE, "");
    }
    if (world->is_folder && sim_chance(30)) {
        act_on("chmod 555", LAB_ARCHIVE, "/" SIM_ITEM);
    } else if (world->is_folder) {
        char *rest = mem_join("/" SIM_ITEM, album_paths[add_wanted_file()]);

        *strrchr(rest, '/') = '\0';
        act_on("chmod 555", LAB_ARCHIVE, rest);
        free(rest);
    }
}

static void withhold_file(void)
{
    const unsigned path = add_wanted_file();

    story_do("trouble withheld %s",
             world->is_folder ? album_paths[path] : SIM_ITEM);
}

static void replace_disk(void)
{
    story_do("unplug");
    if (sim_chance(50)) {
        story_do("rest");
    }
    story_do("replace stick%s", sim_chance(50) ? " lost+found" : "");
}

/* A single file that has vanished was filed away, and is no trouble. */
static void begin_trouble(enum trouble trouble)
{
    if (trouble == TROUBLE_WITHHELD) {
        withhold_file();
    } else if (trouble == TROUBLE_DUMP) {
        story_do("trouble dump");
        study_replace_dump();
    } else if (trouble == TROUBLE_UNPLUGGED && lab->is_on_stick) {
        story_do("trouble unplugged");
        story_do("unplug");
    } else if (trouble == TROUBLE_UNWRITABLE) {
        story_do("trouble unwritable");
        forbid_writing();
    } else if (trouble == TROUBLE_VANISHED && world->is_folder) {
        story_do("trouble vanished");
        delete_destination(LAB_ARCHIVE);
    } else if (trouble == TROUBLE_NEW_DISK && lab->is_on_stick) {
        story_do("trouble new-disk");
        replace_disk();
    } else if (trouble == TROUBLE_SLOW) {
        story_do("trouble slow");
        study_add_backlog();
    } else {
        story_do("trouble seeder-off");
    }
}

/* ---- Acts --------------------------------------------------------------- */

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
        send_follow(choose_words(), false);
    } else {
        pass_days(1);
    }
}

static void act_with_troubles(void)
{
    const unsigned kind = sim_below(20);

    if (lab->trouble == TROUBLE_NONE) {
        if (kind < 10) {
            begin_trouble(1 + sim_below(TROUBLES - 1));
            check();
            pass_days(sim_chance(30) ? 4 : 0); /* most would end too soon */
        } else {
            act_as_usual();
        }
    } else if (kind < 8) {
        pass_days(1 + sim_below(4));
    } else if (kind < 12) {
        story_do("remedy");
    } else if (kind < 14 && troubles_affect_link()) {
        delete_part();
    } else if (kind < 17) {
        fetch();
    } else if (lab->trouble != TROUBLE_SLOW) {
        study_change();
    }
}

/* ---- A life ------------------------------------------------------------- */

static void set_up(void)
{
    const bool has_words = sim_chance(theme() == THEME_WORDS ? 70 : 15);
    const bool keeps = sim_chance(30);
    const unsigned job = choose_job();

    if (theme() == THEME_SCRIPTS) {
        return;
    }
    if (theme() == THEME_FIRST_DOWNLOAD) {
        story_do("trouble slow");
    } else if (theme() != THEME_WORDS && sim_chance(20)) {
        story_do("trouble %s", sim_chance(50) ? "slow" : "seeder-off");
    } else if (sim_chance(25)) {
        send_fetch(LAB_ARCHIVE, false, choose_words());
    } else if (sim_chance(35)) {
        send_fetch(job, true, choose_words());
    }
    send_follow(has_words ? choose_words() : (struct typed_words){0}, keeps);
}

static void download_for_weeks(void)
{
    while (destinations_lacked(LAB_ARCHIVE) != 0 &&
           world->now_ms / SIM_DAY_MS <= FIRST_DOWNLOAD_DAYS) {
        if (world->now_ms / SIM_DAY_MS < 8 && sim_chance(5)) {
            delete_part();
        }
        pass_days(1);
    }
    story_do("check archive");
    counters_add(COUNT_WEEKS, world->now_ms > 14 * SIM_DAY_MS);
}

static void live(void)
{
    if (!lab->is_set_up) {
        set_up();
        lab->is_set_up = true;
    }
    if (is_killed) {
        story_do("kill within 4000 steps");
    }
    if (lab->is_remedied) {
        story_do("remedy");
    }
    check();
    if (theme() == THEME_FIRST_DOWNLOAD) {
        download_for_weeks();
    }
    while (world->acts_left > 0) {
        seed_begin_act();
        (theme() >= THEME_TROUBLES ? act_with_troubles : act_as_usual)();
        check();
    }
    story_do("no kill");
    story_do("remedy");
    study_change();
    check();
}

void lab_seed_play(struct story_setup setup)
{
    setup.is_single_file = theme() == THEME_SINGLE_FILE;
    setup.has_archive_on_stick = sim_chance(70);
    setup.keeps_inbox = sim_chance(50) && !setup.is_single_file;
    is_killed = sim_chance(30);
    names_item = sim_chance(50);
    world->acts_left = theme() == THEME_FIRST_DOWNLOAD ? 0 : ACTS;
    story_begin(&setup);
    study_begin(theme() == THEME_FIRST_DOWNLOAD);
    while (story_live(live)) {
    }
}
