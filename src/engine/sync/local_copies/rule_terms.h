/* SPDX-License-Identifier: MIT */
/* rule_terms: which items a follow rule covers, and what it allows their
 * downloads. The rule fills this in, and each of its requests points to it. */
#ifndef P2P_ENGINE_RULE_TERMS_H
#define P2P_ENGINE_RULE_TERMS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "engine/sync/local_copies/request_source.h"

struct core;
struct file_selection;
struct listed_files;
struct map;
struct path_survey;
struct served_subtree;
struct timer;
struct word_check;

/* The space that a rule's copies take below its directory, in bytes. */
struct rule_budget {
    uint64_t max;       /* --max; 0: no limit */
    uint64_t used;      /* an upper bound, with all reservations */
    uint64_t trash;     /* the trash's part of `used` at the last count */
    bool is_counted;    /* `used` needs no recount */
    int64_t recount_ms; /* earliest time to measure kept files again */
};

struct rule_terms {
    TAILQ_ENTRY(rule_terms) link;
    struct core *core;
    const struct source_traits *traits;
    char *key, *group; /* group_key(), and the group's last known name */
    char *by, *name;   /* the item's author and name; NULL: the whole group */
    struct served_subtree *subtree; /* for `get` of a directory; else NULL */
    char *directory;
    struct file_selection *words; /* --only and --exclude; or NULL */
    struct rule_budget budget;
    uint32_t goal;         /* the number of --copies, or 0 */
    bool updates_original; /* it names one of the user's own items to update */
    bool takes_hidden;
    bool keeps_deleted; /* --keep, for copies without their own setting */

    /* Of the command that made it. */
    char *typed_only, *typed_exclude; /* or NULL */
    /* It has --only, clears the exclusions, or has its own directory. */
    bool asks_for_files;
    struct path_survey *survey; /* its directory before it began; or NULL */

    /* Its requests (rule_request.h), by their joined `by` and name. Those whose
     * facts have changed are also in `dirty`, and `wake` is started for them.
     */
    struct map *requests;
    TAILQ_HEAD(, rule_request) dirty;
    struct timer *wake;

    /* What the manifests of its requests have shown so far. */
    struct word_check *check; /* checks --only and --exclude; or NULL */
    uint32_t excluded_files;
    uint64_t excluded_size;
    bool may_unpark; /* its selection may end a wait for disk space */

    /* A cache for the steps; or NULL. */
    struct listed_files *known;
    int64_t known_ms;
};

/* The group's part of `key`, which begins the id that listings have. */
const char *rule_terms_group_id(const struct rule_terms *terms);

/* Whether the rule is for this item or for its whole group. `group_id` is the
 * id that listings have. */
bool rule_terms_cover(const struct rule_terms *terms, const char *group_id,
                      const char *by, const char *name);

/* Returns the changes (selection.h) that replace a copy's selection by the
 * rule's, but keep its exceptions. Free them with selection_clear(). */
struct file_selection *rule_terms_selection(const struct rule_terms *terms);

/* Drop the cache if it is too old at `now_ms`. */
void rule_terms_expire(struct rule_terms *terms, int64_t now_ms);

#endif /* P2P_ENGINE_RULE_TERMS_H */
