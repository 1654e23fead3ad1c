/* SPDX-License-Identifier: MIT */
/* typedname: replaces the names typed in a command with the spelling that is
 * stored on this computer.
 *
 * Handlers look up local items by exact name. A typed name that only resembles
 * a local one may be the exact name of another item of the group, so the
 * group's catalog is checked before the name is replaced.
 */
#ifndef P2P_ENGINE_TYPEDNAME_H
#define P2P_ENGINE_TYPEDNAME_H

#include "engine/front/command/errand.h"

/* Flags that say how a command is prepared before its handler runs. The table
 * in handlers.c sets them for each command. */
enum command_trait {
    TRAIT_NEW_GROUP = 1 << 0,   /* its group is one to create or join */
    TRAIT_FINDS_GROUP = 1 << 1, /* without a group, all lists are searched */
    TRAIT_NO_ITEM = 1 << 2,     /* its `name` is not looked up */
    /* Without a current file list, a name that is merely similar is refused. */
    TRAIT_EXACT_NAME = 1 << 3,
    TRAIT_OWN_PATH = 1 << 4,    /* it resolves `path` itself, links included */
    TRAIT_TEXT_PATH = 1 << 5,   /* its `text` is a path */
    TRAIT_MAIN_ONLY = 1 << 6,   /* a secondary copy's path is refused */
    TRAIT_UNOPENED = 1 << 7,    /* an idle copy is not opened */
    TRAIT_LOOKS = 1 << 8,       /* the copy's path is checked first */
    TRAIT_NEEDS_FILES = 1 << 9, /* the same; a missing copy is an error */
    TRAIT_VERSIONS = 1 << 10,   /* with --version, versioncmd.h runs it */
    TRAIT_ENDS_FETCH = 1 << 11, /* it ends the item's fetches (fetches.h) */
    /* It fails if the profile cannot be saved (commit_wait_require()). */
    TRAIT_MUST_SAVE = 1 << 12,
    /* It waits until the disks of its paths respond. */
    TRAIT_AWAITS_DISK = 1 << 13,
    /* Its answer warns if downloads, or uploads, are paused. */
    TRAIT_DOWNLOADS = 1 << 14,
    TRAIT_UPLOADS = 1 << 15,
    TRAIT_SWITCH = 1 << 16, /* with --all, limitcmd_switch() runs it */
};

/* Returns the name of the user's group that `typed` means; free() it. The two
 * may differ in Unicode composition, and with `takes_owner`, `typed` may be
 * NAME@OWNER. If no group matches, returns a copy of `typed`, or NULL for NULL.
 * Sets `e` if several match. */
char *typedname_group(struct core *c, const char *typed, bool takes_owner,
                      struct err *e);

/* Pass the command to `handler`, now or later, with its user and item names
 * spelled as they are stored. Replies with an error instead if the name is
 * ambiguous, or if a condition of `traits` is not met. */
void typedname_run(struct core *c, const struct command *command,
                   unsigned traits, errand_handler handler);

#endif /* P2P_ENGINE_TYPEDNAME_H */
