/* SPDX-License-Identifier: MIT */
/* story: the text form of a simulation, and its parser.
 *
 * A file holds stories, each with one act a line. "#" begins a comment line.
 *
 *   story get-waits-for-the-seeder
 *   setup stick
 *   publish add a b, add large d/x
 *   seeder off
 *   $ get album stick/ &backup
 *   rest
 *   expect open backup
 *   seeder on
 *   await backup
 *   expect stick/album is v0
 *
 * The group is "family", and the item "album". Its versions are v0, v1 and so
 * on. Paths begin at home/ (the download directory), stick/ or other/. An act
 * that cannot be played fails the story. The invariants of the simulation are
 * checked throughout.
 *
 * "setup" may follow "story", with any of these words:
 *
 *   plain          the list of files is played, and there is no `status`
 *   lab            the paths, model and checks of lab/lab.h
 *   months, keep   as the options of sim_copy; "keep" adds --keep to downloads
 *   links          each version has symbolic links, whose targets change
 *   author         the user is bob, who also publishes from another computer
 *   survivor       carl is the author, until he leaves and bob continues
 *   single-file    the item is one file, whose path is "album"
 *   stick          stick/ is another disk
 *   archive-on-stick, keeps-inbox   of the lab: its archive is stick/archive,
 *                  not other/archive; an empty inbox/ is published
 *   no-ending      leave out the ending that is described below
 *   schedules=N    try N orders of jobs instead of STORY_SCHEDULES
 *   schedule=N     try only the order with this number
 *
 * "$" begins a command of p2ptui, as typed on its ":" line. The story waits
 * for the answer, which must be a success. The command may end with:
 *
 *   => OUTCOME ["TEXT"]   another result, and a part of its message or JSON.
 *                         OUTCOME is ok, fails, any, or error words such as
 *                         busy|exists.
 *   & or &LABEL           do not wait
 *
 * No command may be unanswered after the last line. Outside the lab, the ending
 * of a seed then follows: "check recovery", a "publish" and "check copies". It
 * finds damage that shows only at the next update.
 *
 * `dismiss` takes the kind of an entry that `status` has shown, or "none".
 * forms.c lists all other acts, the changes of "publish", and the conditions.
 */
#ifndef P2P_TESTS_SIM_STORY_H
#define P2P_TESTS_SIM_STORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct command;
struct err;

#define STORY_GROUP "family"

enum {
    STORY_SCHEDULES = 6,
    STORY_WORDS_MAX = 64,  /* of a phrase; the limit of lineparse_split() */
    STORY_LABEL_SIZE = 32, /* bytes, with the NUL */
};

enum act_kind {
    ACT_COMMAND,
    ACT_AWAIT,
    ACT_CTRL_C,
    ACT_CANCEL,
    ACT_GET_MARKED,
    ACT_ASK_STATUS,
    ACT_PUBLISH,
    ACT_CARL_LEAVES,
    ACT_SEEDER,
    ACT_WRITE,
    ACT_DELETE,
    ACT_MOVE,
    ACT_COPY,
    ACT_CHMOD,
    ACT_PLUG,
    ACT_UNPLUG,
    ACT_REPLACE_STICK,
    ACT_LOSE_PROFILE,
    ACT_COMMIT,
    ACT_START,
    ACT_KILL,
    ACT_KILL_WHEN,
    ACT_KILL_WITHIN,
    ACT_NO_KILL,
    ACT_REST,
    ACT_RUN,
    ACT_PASS,
    ACT_UNTIL,
    ACT_HOLD,
    ACT_RELEASE,
    ACT_EXPECT,
    ACT_END_FAULTS,
    ACT_CHECK_SILENCE,
    ACT_CHECK_CONTINUING,
    ACT_CHECK_RECOVERY,
    ACT_CHECK_COPIES,
    ACT_CHECK_IDLE,
    ACT_CHECK_LAB,
    ACT_CHECK_ARCHIVE,
    ACT_TROUBLE,
    ACT_WITHHOLD,
    ACT_REMEDY,
    ACT_TIMEOUTS,
    ACT_KINDS
};

enum album_change {
    ALBUM_ADD,
    ALBUM_EDIT,
    ALBUM_DELETE,
    ALBUM_MOVE,
    ALBUM_COPY,
    ALBUM_KINDS
};

enum condition_kind {
    CONDITION_OPEN,
    CONDITION_HELD,
    CONDITION_EXISTS,
    CONDITION_IS_MINE,
    CONDITION_IS_OPEN,
    CONDITION_IS_VERSION,
    CONDITION_HAS_FILES,
    CONDITION_TRASH,
    CONDITION_NEWEST,
    CONDITION_STATUS,
    CONDITION_NOTICE,
    CONDITION_VERDICT,
    CONDITION_COPY,
    CONDITION_KINDS
};

/* In the order of their words in forms.c. */
enum hold {
    HOLD_WORKERS,
    HOLD_MANIFESTS,
    HOLD_LIST,
    HOLD_NOTICES,
    HOLD_PUBLICATION,
    HOLD_CONFIRMATION,
    HOLD_NEW_PIECES,
    HOLD_OLD_PIECES,
    HOLD_OBSTACLE,
    HOLDS
};

/* A pattern has literal words, alternatives such as "on|off", and the variables
 * NUMBER, TIME (30s, 5m, 6h, 40d), VERSION, PATH and WORD. A word in brackets
 * may be left out, and a last variable with "..." may be repeated. */
struct form {
    unsigned kind;
    const char *pattern; /* NULL ends a table */
};
extern const struct form act_forms[], change_forms[], condition_forms[];

/* What a line has for each word of a pattern that is no required literal. */
struct phrase {
    unsigned kind;
    size_t count;
    char *words[STORY_WORDS_MAX]; /* owned; NULL if it was left out */
    /* A number, milliseconds, a version, or the index of an alternative. */
    int64_t values[STORY_WORDS_MAX];
};

struct story_act {
    struct phrase phrase;
    struct phrase *parts; /* the changes, or the one condition */
    size_t part_count;
    bool is_negated; /* the condition */

    struct command *command;
    bool is_alone, is_background;
    char *label;
    char *outcome,
        *message; /* of a command or "await"; `message` may be NULL */
};

struct story_setup {
    bool is_plain, is_lab, has_months, keeps, is_author, is_survivor;
    bool is_single_file, has_stick, has_archive_on_stick, keeps_inbox;
    bool has_links, omits_ending;
    uint64_t first_schedule, schedules;
};

struct story {
    char *name;
    struct story_setup setup;
    struct story_line {
        unsigned number; /* in the file */
        char *text;
    } * lines;
    size_t line_count;
};

/* ---- parse_act.c ---- */

/* These return 0, or P2P_EINVAL with the cause in `e`. Close `out` after 0. */
int phrase_parse(const struct form *forms, const char *text, struct phrase *out,
                 struct err *e);
void phrase_close(struct phrase *p);

/* A command's paths are made absolute by the working directory. */
int story_act_parse(const char *text, struct story_act *out, struct err *e);
void story_act_close(struct story_act *a);

/* A decimal number that fits int64_t, and the rest of `word`; else NULL. */
const char *story_read_number(const char *word, int64_t *out);

/* ---- parse_file.c ---- */

/* Checks each act. The cause in `e` begins with the number of its line. */
int stories_parse(const char *text, struct story **out, size_t *count,
                  struct err *e);
void stories_free(struct story *stories, size_t count);

/* The line "setup ..." that gives `s`; free() it. */
char *story_setup_text(const struct story_setup *s);

#endif /* P2P_TESTS_SIM_STORY_H */
