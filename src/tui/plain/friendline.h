/* SPDX-License-Identifier: MIT */
/* friendline: builds the command lines that the user passes on to a friend.
 *
 * The friend may have other groups and items of the same names, and may know
 * this group by another label. So an item is written AUTHOR/ITEM, and a group
 * NAME@OWNER. The friendline_get functions return the words after "p2ptui",
 * quoted for a shell; the caller frees them.
 */
#ifndef P2P_TUI_FRIENDLINE_H
#define P2P_TUI_FRIENDLINE_H

#include "msgq/command.h"

struct event;

/* A blocking way to query the engine. */
struct friendline {
    /* Sends `c`, taking ownership, and returns the engine's reply. */
    struct event *(*call)(void *arg, struct command *c);
    void *arg;
};

/* Send a command of this kind about `group` (may be NULL). Returns the reply,
 * for event_free(). */
struct event *friendline_ask(const struct friendline *f, enum command_kind kind,
                             const char *group);

/* The command that downloads the item that the user has just shared. */
char *friendline_get(const struct friendline *f, const char *group,
                     const char *name, const char *hash);

/* The same for an item of `author` that is still being hashed. Returns NULL if
 * the group has items, since `get` waits only for a group's first one. */
char *friendline_get_first(const struct friendline *f, const char *group,
                           const char *author, const char *name);

/* The command that downloads all items of the group. */
char *friendline_get_all(const struct friendline *f, const char *group);

#endif /* P2P_TUI_FRIENDLINE_H */
