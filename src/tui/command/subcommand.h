/* SPDX-License-Identifier: MIT */
/* subcommand: splits "p2ptui [OPTION]... COMMAND [ARG]..." into the program's
 * options and the words of one command, and fills in a GROUP that the user has
 * left out. */
#ifndef P2P_TUI_SUBCOMMAND_H
#define P2P_TUI_SUBCOMMAND_H

#include <stdbool.h>
#include <stddef.h>

#include "msgq/rows.h"
#include "tui/command/lineparse.h"
#include "util/err.h"

struct event;

struct subcommand {
    int argc; /* the rest, for options_read() */
    char **argv;
    char **words;                /* the command and its arguments */
    size_t count;                /* 0: there is no subcommand */
    const struct action *action; /* NULL: unknown command */
    bool begins_profile;         /* the guide (guide.h) sets up an account */
    struct lineparse line; /* empty if it does not parse without a GROUP */
    /* Whether subcommand_settle() should look for a missing GROUP. */
    bool may_lack_group;
    /* The list of groups, if the command runs once for each of the user's; else
     * empty. */
    struct rows all_groups;
    size_t next_group;
    /* The error from reading a word as a group, kept while subcommand_retry.h
     * tries that word as an item. */
    struct err no_group;
    char *no_group_word; /* that word, as it was typed */
    /* Whether the command is only useful if the engine keeps running
     * afterwards, as with `share`. */
    bool needs_engine;
};

/* Split the command line into `s`. The command's arguments are wiped from
 * `argv`, since other users can read them in the process list. Release `s` with
 * subcommand_close(). */
void subcommand_take(struct subcommand *s, int argc, char **argv);
void subcommand_close(struct subcommand *s);

/* Parse the words into `line`, and set `may_lack_group` and `needs_engine`.
 * Returns 0, or P2P_EUSAGE with a message in `e`. */
int subcommand_parse(struct subcommand *s, struct err *e);

/* For the first `share` of a new profile: if the word in GROUP's position is a
 * path, as in "share *.jpg", treat it as one more path. Returns 0, or
 * P2P_EUSAGE if the command cannot be read that way. */
int subcommand_check_new_group(struct subcommand *s, struct err *e);

/* Whether `word` (may be NULL) names a group in `groups` (ROWS_GROUPS). */
bool subcommand_is_listed(const struct rows *groups, const char *word);

/* The name of the user's only group in `groups` (ROWS_GROUPS), borrowed.
 * Returns NULL if the user has none or several, or if `word` (may be NULL)
 * already names a listed group. */
const char *subcommand_only_group(const struct rows *groups, const char *word);

/* Sends a command to the engine, and returns the reply. Takes `c`. */
typedef struct event *subcommand_call(void *arg, struct command *c);

/* Complete `line` with the missing GROUP: the user's only group, or else the
 * only one that has the named item. `ls` and `copies` fall back to all groups.
 * `e` must be empty.
 *
 * Returns 0, or P2P_EUSAGE if a group is needed and none can be chosen. The
 * error is P2P_ENOENT for a misplaced piece size, and for a word in GROUP's
 * position that names an item of several groups.
 */
int subcommand_settle(struct subcommand *s, const struct rows *groups,
                      subcommand_call *call, void *arg, struct err *e);

/* Parse `line` again for the user's next group in `all_groups`. Returns false
 * after the last. */
bool subcommand_next_group(struct subcommand *s);

#endif /* P2P_TUI_SUBCOMMAND_H */
