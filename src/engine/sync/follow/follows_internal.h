/* SPDX-License-Identifier: MIT */
/* follows_internal: what the commands (follows_command.c) need of follows.c,
 * which runs and ends the rules. */
#ifndef P2P_ENGINE_FOLLOWS_INTERNAL_H
#define P2P_ENGINE_FOLLOWS_INTERNAL_H

#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "util/err.h"

/* A disk job that checks the directories of rules, and adds any problem to the
 * `reason` of their rows. */
struct rule_look {
    struct core *core;
    struct profiledb *db;
    uint64_t request; /* gets `rows` as its reply; or 0 */
    struct rows rows;
    /* The rule was just created. With a `request`, a new disk is accepted. */
    bool begins;
    /* Fail if the disk is missing, since the files then only seem to be
     * removed. */
    bool needs_disk;
    bool has_new_disk;
    struct err err;
};

/* Check the directory of the rule `only`, or with NULL those of all the user's
 * stored rules. The caller sets only `request`, `begins` and `needs_disk`. */
void follows_look(struct core *c, struct follow_rule *only, struct rule_look l);

/* Tell the clients that the rule has been added, has changed or is ending. */
void follows_show(const struct follow_rule *r);

/* End and free the rule; its stored record stays. A --once request is answered
 * with `code` and `text`. */
void follows_end_rule(struct follow_rule *r, int code, const char *text);

/* Cancel a --once rule. Downloads that have begun continue without it, and so
 * do all accepted ones (follow_accepted.h). */
void follows_cancel(void *rule);

#endif /* P2P_ENGINE_FOLLOWS_INTERNAL_H */
