/* SPDX-License-Identifier: MIT */
/* forms: everything that a story can say. story.h explains the patterns. */
#include "config.h"

#include "sim/story/story.h"

/* A small file has 100 bytes, a medium one two blocks, and a large one three
 * pieces. Similar files of about one age differ only in their first block. The
 * later blocks of a padded file are uniform. */
#define CONTENT "[padded] [similar] [small|medium|large|empty]"

/* workers       the present or else next jobs hang, and the rest of their lanes
 * manifests     the tracker answers no request for a manifest
 * list          nor for the list of files
 * notices       it does not tell of new versions
 * publication   a share does not reach it
 * confirmation  it lists a share, but its answer does not arrive
 * new-pieces    the lab's seeder sends only pieces that the user has deleted
 * old-pieces    it sends only the others
 * obstacle      whatever holds a download back is replaced (obstacles.c) */
#define HOLD                                                   \
    "workers|manifests|list|notices|publication|confirmation|" \
    "new-pieces|old-pieces|obstacle"

const struct form act_forms[] = {
    /* Commands that were sent with "&". A missing label means the newest open
     * one. "await" may end with an outcome, as a command may. */
    {ACT_AWAIT, "await WORD"},
    {ACT_CTRL_C, "ctrl-c [WORD]"},
    {ACT_CANCEL, "cancel [WORD]"},       /* the same without the pause */
    {ACT_GET_MARKED, "get marked WORD"}, /* as the TUI sends several items */
    {ACT_ASK_STATUS,
     "ask status"}, /* its answer is checked whenever it comes */

    /* The group. "publish" is followed by changes, with commas between them. */
    {ACT_PUBLISH, "publish"},
    {ACT_CARL_LEAVES, "carl leaves"}, /* after a kill; bob publishes next */
    {ACT_SEEDER, "seeder on|off"},

    /* The user's files and disks. "album.part" names the partial data. */
    {ACT_WRITE, "write " CONTENT " PATH"},
    {ACT_DELETE, "delete PATH"},
    {ACT_MOVE, "move PATH PATH"}, /* a whole copy */
    {ACT_COPY, "copy PATH PATH"},
    {ACT_CHMOD, "chmod 555|755 PATH"}, /* only the lab gives up root */
    {ACT_PLUG, "plug"},
    {ACT_UNPLUG, "unplug"},
    {ACT_REPLACE_STICK, "replace stick [lost+found]"}, /* the unplugged one */
    {ACT_LOSE_PROFILE, "lose profile"},                /* after a kill */

    /* The engine also starts at any act that needs it. "kill when" runs it, and
     * tests a condition before each step, rename, unlink and sync. "kill
     * within" lets the story go on until the schedule picks one of those
     * moments. */
    {ACT_START, "start"},
    {ACT_COMMIT, "commit profile"}, /* as its timer may at any moment */
    {ACT_KILL, "kill"},
    {ACT_KILL_WHEN, "kill when"},
    {ACT_KILL_WITHIN, "kill within NUMBER steps"},
    {ACT_NO_KILL, "no kill"},

    /* Time. A step is one half of a job, or a timer. The schedule picks how
     * many run, so that each schedule tries another overlap. */
    {ACT_REST, "rest"}, /* for 30 seconds */
    {ACT_RUN, "run up to NUMBER steps [within] [TIME]"},
    {ACT_PASS, "pass TIME"}, /* the clock jumps, and the engine then rests */
    {ACT_UNTIL, "until"},    /* a condition follows */
    {ACT_HOLD, "hold " HOLD},
    /* Without the last word, it fails if the hold has caught nothing. */
    {ACT_RELEASE, "release " HOLD " [if-held]"},

    /* Checks; final_checks.c has those that end a seed. */
    {ACT_EXPECT, "expect"},
    {ACT_END_FAULTS, "end faults"},
    {ACT_CHECK_SILENCE, "check silent tracker [refreshing]"},
    {ACT_CHECK_CONTINUING,
     "check continuing PATH"}, /* share an orphan's copy */
    {ACT_CHECK_RECOVERY,
     "check recovery"},                 /* commands end, the rule catches up */
    {ACT_CHECK_COPIES, "check copies"}, /* get the newest version everywhere */
    {ACT_CHECK_IDLE, "check idle"},     /* see idleness.c */

    /* Of the lab. Its model expects a check after each change. A trouble sets
     * the link's state, or says what the next acts do to the archive. */
    {ACT_CHECK_LAB, "check"},
    {ACT_CHECK_ARCHIVE,
     "check archive"}, /* it lacked nothing at the last check */
    {ACT_WITHHOLD, "trouble withheld PATH"},
    {ACT_TROUBLE,
     "trouble "
     "seeder-off|dump|unplugged|unwritable|vanished|new-disk|slow"},
    {ACT_REMEDY, "remedy"},
    {ACT_TIMEOUTS, "timeouts cancel|pause"}, /* a command, after two minutes */
    {0, NULL},
};

/* Their paths are those of album_paths. A file replaces whatever is in its way.
 */
const struct form change_forms[] = {
    {ALBUM_ADD, "add " CONTENT " PATH..."},
    {ALBUM_EDIT, "edit PATH..."}, /* the first block */
    {ALBUM_DELETE, "delete PATH..."},
    {ALBUM_MOVE, "move PATH PATH"},
    {ALBUM_COPY, "copy PATH PATH"},
    {0, NULL},
};

/* Each may begin with "not". */
const struct form condition_forms[] = {
    {CONDITION_OPEN, "open WORD"}, /* the command with that label */
    {CONDITION_HELD, "held " HOLD},
    {CONDITION_EXISTS, "exists PATH"},
    {CONDITION_NEWEST, "newest VERSION"}, /* at the tracker */
    {CONDITION_TRASH, "trash has VERSION PATH"},
    {CONDITION_NOTICE, "notice WORD"}, /* one since the start has this text */

    {CONDITION_VERDICT, "verdict WORD"}, /* of path_verdict.h; no other */
    /* An entry, or one with this kind or cause, or with these quoted words in
       its message. */
    {CONDITION_STATUS, "status problem|note|entry [WORD]"},

    /* The engine's view of the copy at PATH: a word of conditions.c, such as
     * "main" or "locked", or a state of `downloads --json`. */
    {CONDITION_COPY, "copy PATH is WORD"},

    {CONDITION_IS_MINE, "PATH is mine"}, /* the user wrote that file */
    {CONDITION_IS_OPEN, "PATH is open"}, /* in the engine, for writing */
    /* A whole copy, or one file, which had the last PATH in that version. */
    {CONDITION_IS_VERSION, "PATH is VERSION [PATH]"},
    {CONDITION_HAS_FILES, "PATH has only PATH..."},
    {0, NULL},
};
