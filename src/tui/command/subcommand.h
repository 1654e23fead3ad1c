/* SPDX-License-Identifier: MIT */
/* subcommand: "p2ptui [OPTION]... COMMAND [ARG]...", parted into the program's
 * options and the words of a command.
 */
#ifndef P2P_TUI_SUBCOMMAND_H
#define P2P_TUI_SUBCOMMAND_H

#include <stdbool.h>
#include <stddef.h>

#include "msgq/rows.h"
#include "tui/command/lineparse.h"
#include "util/err.h"

struct event;

struct subcommand {
    int argc; /* what is left for options_read() */
    char **argv;
    char **words;                /* the command and its arguments */
    size_t count;                /* 0: there is no subcommand */
    const struct action *action; /* NULL: mistyped */
    const char *host;      /* a command's name in the form HOST PORT; or NULL */
    bool begins_profile;   /* the guide asks for the account */
    struct lineparse line; /* empty while only a GROUP can complete it */
    bool may_lack_group;
    struct rows all_groups; /* if it runs for each of them; else empty */
    size_t next_group;
    struct err no_group; /* why WORD was no group (subcommand_retry.h) */
    char *no_group_word; /* that WORD, as it was typed */
    bool needs_engine;   /* what it begins is of no use once that has ended */
};

/* The arguments are wiped from `argv`, since others can list processes. Release
 * with subcommand_close(). */
void subcommand_take(struct subcommand *s, int argc, char **argv);
void subcommand_close(struct subcommand *s);

/* Fill `line` and the fields after it. P2P_EUSAGE with a sentence. */
int subcommand_parse(struct subcommand *s, struct err *e);

/* A first "share *.jpg" names no group. P2P_EUSAGE if it cannot be read so. */
int subcommand_check_new_group(struct subcommand *s, struct err *e);

/* Does `word` (or NULL) name one of these ROWS_GROUPS? */
bool subcommand_is_listed(const struct rows *groups, const char *word);

/* Of ROWS_GROUPS: the user's only group, unless `word` (or NULL) names one. */
const char *subcommand_only_group(const struct rows *groups, const char *word);

/* Sends a command to the engine, and returns the reply. Takes `c`. */
typedef struct event *subcommand_call(void *arg, struct command *c);

/* Put that group in, or else the only one that has the item. P2P_EUSAGE if one
 * is needed and there is no such one, and P2P_ENOENT for a misplaced piece
 * size. `e` must be empty. */
int subcommand_settle(struct subcommand *s, const struct rows *groups,
                      subcommand_call *call, void *arg, struct err *e);

/* Make `line` that of the next of `all_groups`. False after the last. */
bool subcommand_next_group(struct subcommand *s);

#endif /* P2P_TUI_SUBCOMMAND_H */
