/* SPDX-License-Identifier: MIT */
/* keepers: the names of the members who have the files that a screen shows.
 * One request covers many files, and is repeated only for those whose counts
 * change. */
#ifndef P2P_ENGINE_KEEPERS_H
#define P2P_ENGINE_KEEPERS_H

#include <stdbool.h>

struct core;
struct group;

enum {
    KEEPERS_MAX = 50, /* names for a file, online and offline each */
    /* A served directory's row needs the names for all of its files. In a group
     * with more files or members that answer would be large, so only the
     * selected file is asked for. */
    KEEPERS_FILES = 1000,
    KEEPERS_MEMBERS = 26,
};

/* Ask the tracker for those that are not known; the rows of files tell them. */
void keepers_ask(struct core *c);

/* A name that a tracker says, or NULL: is it a member's, and not mine? */
bool keepers_is_other_member(const struct group *g, const char *user);

#endif /* P2P_ENGINE_KEEPERS_H */
