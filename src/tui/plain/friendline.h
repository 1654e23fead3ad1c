/* SPDX-License-Identifier: MIT */
/* friendline: the commands that are printed for a friend.
 *
 * The friend may have other groups and items of the same names, and may know
 * this group by another label. So an item is written AUTHOR/ITEM, and a group
 * NAME@OWNER. Each function returns the words after "p2ptui", quoted for a
 * shell; free().
 */
#ifndef P2P_TUI_FRIENDLINE_H
#define P2P_TUI_FRIENDLINE_H

#include "msgq/command.h"

struct event;

struct friendline {
    /* Takes `c`, and returns the engine's answer. */
    struct event *(*call)(void *arg, struct command *c);
    void *arg;
};

struct event *friendline_ask(const struct friendline *f, enum command_kind kind,
                             const char *group);

/* Download the item that the user has just shared. */
char *friendline_get(const struct friendline *f, const char *group,
                     const char *name, const char *hash);

/* Download all items of the group. */
char *friendline_get_all(const struct friendline *f, const char *group);

#endif /* P2P_TUI_FRIENDLINE_H */
