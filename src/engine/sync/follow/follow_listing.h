/* SPDX-License-Identifier: MIT */
/* follow_listing: the rows of `follows`, which are also the reply to `follow`.
 * A worker checks each rule's directory for them. */
#ifndef P2P_ENGINE_FOLLOW_LISTING_H
#define P2P_ENGINE_FOLLOW_LISTING_H

#include "engine/sync/follow/follow_rule.h"
#include "util/err.h"

/* A disk job that checks the directories of rules, and adds any problem to the
 * `reason` of their rows. */
struct rule_look {
    struct core *core;
    struct profiledb *db;
    uint64_t request; /* gets `rows` as its reply; or 0 */
    struct rows rows;
    /* Sends that reply, and may take the contents of `rows`; NULL: at once. */
    void (*reply)(struct core *c, uint64_t request, struct rows *rows);
    /* The rule was just created. With a `request`, a new disk is accepted. */
    bool begins;
    /* Fail if the disk is missing, since the files then only seem to be
     * removed. */
    bool needs_disk;
    bool has_new_disk;
    struct err err;
};

/* Check the directory of the rule `only`, or with NULL those of all the user's
 * stored rules. The caller sets only `request`, `reply`, `begins` and
 * `needs_disk`. */
void follow_listing_check(struct core *c, struct follow_rule *only,
                          struct rule_look l);

/* The reasons of all the rule's items, as "a: why; b: why; and 7 more", or NULL
 * if there are none; free(). Items that the user has removed are included only
 * `with_removed`. */
char *follow_listing_explain(const struct follow_rule *r, bool with_removed);

/* A sentence that names the items which wait for --hidden, or NULL; free(). */
char *follow_listing_explain_hidden(const struct follow_rule *r);

/* The rule's items that are neither current nor removed by the user. */
uint32_t follow_listing_count_behind(const struct follow_rule *r);

/* Whether --adopt would help an item whose path is occupied. */
bool follow_listing_is_adoptable(const struct follow_rule *r);

/* Why a rule has no group, for messages. */
const char *follow_listing_why_no_group(const struct core *c);

#endif /* P2P_ENGINE_FOLLOW_LISTING_H */
