/* SPDX-License-Identifier: MIT */
/* typedname: the names in a command, respelled as they are stored here.
 *
 * Handlers look up what is on this computer by exact name. A typed name that
 * only resembles one of those may be the name of another file of the group, so
 * the group's catalog is asked before it is respelled.
 */
#ifndef P2P_ENGINE_TYPEDNAME_H
#define P2P_ENGINE_TYPEDNAME_H

#include "engine/front/command/errand.h"

/* What happens to a command before its handler runs. Its row in handlers.c has
 * these bits. */
enum command_trait {
    TRAIT_NEW_GROUP = 1 << 0,   /* it names a group that the user is not in */
    TRAIT_FINDS_GROUP = 1 << 1, /* without a group, all lists are searched */
    TRAIT_NO_ITEM = 1 << 2,     /* its `name` is not looked up */
    TRAIT_EXACT_NAME = 1 << 3,  /* without a list, no similar name is taken */
    TRAIT_OWN_PATH = 1 << 4,    /* it resolves `path` itself, links included */
    TRAIT_TEXT_PATH = 1 << 5,   /* its `text` is a path */
    TRAIT_MAIN_ONLY = 1 << 6,   /* the path of a further copy is refused */
    TRAIT_UNOPENED = 1 << 7,    /* an idle copy stays idle */
    TRAIT_LOOKS = 1 << 8,       /* the copy's place is examined first */
    TRAIT_NEEDS_FILES = 1 << 9, /* the same, and a missing place is an error */
    TRAIT_VERSIONS = 1 << 10,   /* with --version it works on the history */
    TRAIT_ENDS_FETCH = 1 << 11, /* commands that fetch for the copy end */
    TRAIT_MUST_SAVE = 1 << 12,  /* see commit_wait_require() */
    /* It begins only when the disks of its paths answer. */
    TRAIT_AWAITS_DISK = 1 << 13,
};

/* The label of my group that `typed` is another composition of, or with
 * `takes_owner` names as NAME@OWNER; else `typed`, which may be NULL. `e` is
 * set if several groups fit. free(). */
char *typedname_group(struct core *c, const char *typed, bool takes_owner,
                      struct err *e);

/* Give the command to `handler`, now or later, with its user and file as they
 * are stored; or refuse it as ambiguous. */
void typedname_run(struct core *c, const struct command *command,
                   unsigned traits, errand_handler handler);

#endif /* P2P_ENGINE_TYPEDNAME_H */
