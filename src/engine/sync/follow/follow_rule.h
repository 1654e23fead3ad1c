/* SPDX-License-Identifier: MIT */
/* follow_rule: the data structures of auto-download, and their storage in
 * profile.db. Private to this folder and to get/, which makes the rules.
 *
 * A rule is one `follow` command: a subscription to a group or to one item. It
 * has a follow_item for each item that it is not done with. A "volunteer" is a
 * rule with --copies, which downloads only items that have too few copies in
 * the group.
 */
#ifndef P2P_ENGINE_FOLLOW_RULE_H
#define P2P_ENGINE_FOLLOW_RULE_H

#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/follow/follow_waits.h"
#include "engine/sync/local_copies/local_copies.h"
#include "trust/listing.h"

struct follow_item {
    /* It comes first, so that `terms.requests` is a map of items too. */
    struct rule_request request;
    struct follow_rule *rule;
    struct follow_wait *wait; /* shared with other rules' items; never NULL */
    uint64_t urgency;         /* with --copies; the lowest comes first */
    bool is_told;             /* a notice has said why it is not downloaded */
    char name[];
};

/* One of the files that a screen has asked for. */
struct wanted_file {
    bool is_paused, is_removed;
};

/* How a rule reports to the command that made it. */
struct follow_events {
    /* The rule has examined its changed items. The call may end it. */
    void (*on_run)(struct follow_rule *r, bool is_tick);
    /* This entry of `wanted` has changed its pause, or is gone. */
    void (*on_file)(const struct follow_rule *r, const char *by,
                    const char *name);
    /* The rule is about to be freed. */
    void (*on_end)(struct follow_rule *r, int code, const char *text);
};

struct follow_rule {
    TAILQ_ENTRY(follow_rule) link;
    struct follows *all;
    struct rule_terms terms;
    bool has_new_selection; /* some copies do not have `words` yet */
    bool is_leaving; /* the user has asked to leave or delete its group */

    /* The only files that it fetches, each once, and waits for however long
     * that takes: "BY/NAME" -> struct wanted_file. NULL for most rules. */
    struct map *wanted;
    bool needs_stored_list; /* to show those while the tracker is away */
    bool was_canceled;      /* the user has removed one before it arrived */

    /* NULL for a stored rule that an earlier run has made. */
    const struct follow_events *events;
    /* Only get/ uses these three. */
    uint64_t request; /* with --once, it is answered when the rule ends; or 0 */
    struct follow_accepted *accepted; /* the record of `wanted` */
    struct follow_answer *answer; /* the reply to `follow`, until it is sent */

    /* Whether the whole catalog has been scanned; whether a request for the
     * file list is in flight. */
    bool is_walked, is_asking;
    /* A file has left the catalog. A dropped entry has no valid `by`, so every
     * item must be checked. */
    bool has_dropped;
    bool has_lost_item; /* its one item was withdrawn before it arrived */
    /* An item with selected files has been dropped as up to date. */
    bool has_finished_match;
    /* For a command: transfer_pool_writes() when it began, and whether a copy
     * has changed since. */
    uint32_t writes_before;
    bool has_changed_disk;
    bool is_confirmed; /* as the newest, for each item (newest_version.h) */
    bool is_listed;    /* the tracker has sent the file list */
    /* Whether an item waits for its time, and whether the counts of copies have
     * just been refreshed. A volunteer downloads only on fresh counts. */
    bool has_wanted, is_fresh;
    uint32_t entries; /* the roster's `count` at the last list request */
    /* When the last list request ended; the backoff between such requests; when
     * a download was last wanted or making progress. */
    int64_t listed_ms, ask_pause_ms, progress_ms;
};

/* All rules of the engine. */
struct follows {
    struct core *core;
    TAILQ_HEAD(, follow_rule) rules;
    struct follow_waits waits;
    /* When the clocks were last advanced and stored (follow_timing.h), and
     * whether they have run since. */
    int64_t advanced_ms, stored_ms;
    bool has_unsaved_time;
    /* `tick` runs while something moves. Otherwise `alarm` ends the rest at the
     * next retry, or when a clock needs it. */
    struct timer *soon, *tick, *alarm;
    /* The location check at startup has finished; no rule runs before that. */
    bool has_seen_places;
    void (*on_rules)(struct core *c);
};

/* Create a rule and append it to `all->rules`. The strings are copied. */
struct follow_rule *follow_rule_new(struct follows *all, const char *key,
                                    const char *group, const char *by,
                                    const char *name);
/* Unlink and free the rule, and cancel its pending downloads. Its stored record
 * stays. */
void follow_rule_free(struct follow_rule *r);

/* The stored rule for this item of `g`, or with NULL for all of `g`; or NULL.
 */
struct follow_rule *follow_rule_find(const struct core *c,
                                     const struct group *g, const char *by,
                                     const char *name);

/* Set the rule's selection to that of `model`, changed by `inherited` and the
 * command's `only` and `exclude` (one word per line). Each of them may be NULL.
 */
void follow_rule_select(struct follow_rule *r, const struct follow_rule *model,
                        const struct file_selection *inherited,
                        const char *only, const char *exclude);
/* Write the rule to profile.db. */
void follow_rule_store(const struct follow_rule *r);
void follow_rule_delete(const struct follow_rule *r);
void follow_rule_load_all(struct follows *all);

/* The rule's group, or NULL if the user is no longer a member or another user
 * is logged in. Updates `terms.group` if the group's name has changed. */
struct group *follow_rule_group(struct follow_rule *r);

/* The stored rule that follows `after`, or with NULL the first one; or NULL. It
 * skips the rules that a command waits for. `all` may be NULL. */
struct follow_rule *follow_rule_next_stored(const struct follows *all,
                                            const struct follow_rule *after);

/* Tell the clients that the rule has been added, has changed or is ending. */
void follow_rule_show(const struct follow_rule *r);

/* The time of the rule's loop. */
int64_t follow_rule_now_ms(const struct follow_rule *r);

/* Whether the user who is logged in made the rule. */
bool follow_rule_is_mine(const struct follow_rule *r);

/* Find the rule's follow_item. If there is none, creates it when `may_add` is
 * set, and otherwise returns NULL. */
struct follow_item *follow_rule_item(struct follow_rule *r, const char *by,
                                     const char *name, bool may_add);

/* The entry of `wanted` for an item, or NULL. The second finds it only if `row`
 * is in the rule's directory. */
struct wanted_file *follow_rule_wanted(const struct follow_rule *r,
                                       const char *by, const char *name);
struct wanted_file *follow_rule_wanted_row(const struct follow_rule *r,
                                           const struct index_row *row);

/* Add an entry, or remove it because the item needs nothing more. */
void follow_rule_want(struct follow_rule *r, const char *by, const char *name,
                      bool is_paused);
void follow_rule_drop_wanted(struct follow_rule *r, const char *by,
                             const char *name);

/* Queue the item to be examined again. NULL is allowed. */
void follow_rule_touch(struct follow_item *i);

/* Free the item, and cancel its pending download. */
void follow_rule_drop_item(struct follow_item *i);
void follow_rule_drop_items(struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_RULE_H */
