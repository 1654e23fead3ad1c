/* SPDX-License-Identifier: MIT */
/* follow_rule: the data structures of auto-download, and their storage in
 * profile.db. Private to this folder.
 *
 * A rule is one `follow` command: a subscription to a group or to one item. It
 * has a follow_item for each item that it is not done with. An "order" is a
 * pending download (local_copies.h). A "volunteer" is a rule with --copies,
 * which downloads only items that have too few copies in the group.
 */
#ifndef P2P_ENGINE_FOLLOW_RULE_H
#define P2P_ENGINE_FOLLOW_RULE_H

#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/follow/follow_decide.h"
#include "engine/sync/follow/follow_waits.h"
#include "engine/sync/local_copies/local_copies.h"
#include "trust/listing.h"

struct follow_item {
    TAILQ_ENTRY(follow_item) link; /* in rule->dirty, while is_dirty */
    struct follow_rule *rule;
    enum follow_state state;
    struct follow_wait *wait; /* shared with other rules' items; never NULL */
    uint8_t hash[INDEX_HASH]; /* the version being followed */
    struct open_request *request; /* its download; or NULL */
    uint64_t cost;                /* bytes counted against --max */
    /* When the item became FOLLOW_WANTED, and when to examine it again (0: not
     * scheduled). */
    int64_t since_ms, due_ms;
    /* When to resume its failed transfer; 0 if not scheduled. */
    int64_t resume_ms;
    /* Priority with --copies, lowest first; otherwise 0. */
    uint64_t urgency;
    unsigned failures;
    char *why; /* text of the last failure or obstacle */
    /* The search for a moved copy (follow_moved.h): the time of the next search
     * or 0, and the number of finished searches. */
    int64_t search_ms;
    unsigned searches;
    /* A move that awaits its download: the new location or NULL, the old copy,
     * and whether that has files which the new one lacks. */
    char *moved_directory, *moved_name;
    struct index_key moved_from;
    bool moved_lacks_files;
    /* The copy that has vanished with its directory (follow_lost.h), or zeros;
     * `is_lost` until it is forgotten. */
    struct index_key lost;
    uint64_t lost_serial;
    bool is_lost;
    /* For --once (follow_once.h): how often a lost copy was forgotten, and
     * whether it was the main one; whether the download is for a secondary
     * copy; whether it has added to the copy's selection. */
    unsigned refills;
    bool was_main, is_secondary, was_widened;
    struct file_selection *promise; /* see transfer_promise.h; or NULL */
    bool is_dirty, is_told;
    bool needs_look;      /* --once must check the copy on disk first */
    bool may_adopt;       /* it was listed when --adopt was given */
    bool is_skipped;      /* the selection excludes this whole version */
    bool needs_selection; /* the copy lacks the rule's new selection */
    bool is_stuck; /* two downloads have failed, and none has succeeded since */
    int failure;   /* result code of its last download */
    char by[CARD_ID_SIZE];
    char name[];
};

struct follow_rule {
    TAILQ_ENTRY(follow_rule) link;
    struct follows *all;
    struct rule_terms terms;
    bool has_new_selection; /* some copies do not have `words` yet */
    /* The number of --copies, or 0. */
    uint32_t goal;
    bool updates_original; /* names one of the user's own items to update */
    bool is_leaving;       /* the user has asked to leave or delete its group */
    /* With --once, the request that is answered when the rule ends; or 0. */
    uint64_t request;
    struct path_survey *start; /* with --once, else NULL */
    /* If a screen has made that request, else NULL; follows.c frees it. */
    struct follow_accepted *accepted;
    bool needs_stored_list; /* to show such files while the tracker is away */
    bool asks_for_files; /* its command has --only, or clears the exclusions */

    /* The reply to `follow` waits briefly for manifests (follow_answer.h). */
    struct follow_answer *answer; /* NULL once it is sent */
    char *typed_only;             /* the command's --only; or NULL */
    char *typed_exclude;          /* the command's --exclude; or NULL */
    /* The new selection may resume a download that waits for disk space. */
    bool may_unpark;

    struct map *items; /* `by` and name, joined -> follow_item */
    /* Items that are waiting to be examined. */
    TAILQ_HEAD(, follow_item) dirty;
    /* Whether the whole catalog has been scanned; whether a request for the
     * file list is in flight. */
    bool is_walked, is_asking;
    /* A file has left the catalog. A dropped entry has no valid `by`, so every
     * item must be checked. */
    bool has_dropped;
    bool has_lost_item; /* its one item was withdrawn before it arrived */
    bool has_finished;  /* an item has left `items` as up to date */
    bool is_listed;     /* the tracker has sent the file list */
    /* Whether an item is FOLLOW_WANTED, and whether the counts of copies have
     * just been refreshed. A volunteer orders only on fresh counts. */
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
    struct timer *soon, *tick;
    /* The location check at startup has finished; no rule runs before that. */
    bool has_seen_places;
    void (*on_rules)(struct core *c);
    bool (*is_dismissed)(struct core *c, const struct index_row *row);
};

/* Create a rule and append it to `all->rules`. The strings are copied. */
struct follow_rule *follow_rule_new(struct follows *all, const char *key,
                                    const char *group, const char *by,
                                    const char *name);
/* Unlink and free the rule, and cancel its pending downloads. Its stored record
 * stays. */
void follow_rule_free(struct follow_rule *r);

/* Set the rule's selection to that of `model`, changed by `inherited` and the
 * command's `only` and `exclude` (one word per line). Each of them may be NULL.
 */
void follow_rule_select(struct follow_rule *r, const struct follow_rule *model,
                        const struct file_selection *inherited,
                        const char *only, const char *exclude);
/* Returns the changes (selection.h) that replace a copy's selection by the
 * rule's, but keep its exceptions. Free them with selection_clear(). */
struct file_selection *follow_rule_selection(const struct follow_rule *r);
/* Write the rule to profile.db. */
void follow_rule_store(const struct follow_rule *r);
void follow_rule_delete(const struct follow_rule *r);
void follow_rule_load_all(struct follows *all);

/* The rule's group, or NULL if the user is no longer a member or another user
 * is logged in. Updates `r->group` if the group's name has changed. */
struct group *follow_rule_group(struct follow_rule *r);

/* The time of the rule's loop. */
int64_t follow_rule_now_ms(const struct follow_rule *r);

/* Whether the user who is logged in made the rule. */
bool follow_rule_is_mine(const struct follow_rule *r);

/* Whether the user has a stored rule for just the item of `row`. */
bool follow_rule_names_item(const struct follows *all,
                            const struct index_row *row);

/* An item that the user has removed is "declined": rules do not download it
 * again. This is stored only for groups that were ever followed, which
 * follow_rule_note_group() records. */
void follow_rule_note_group(struct core *c, const char *group_id);
void follow_rule_decline(struct core *c, const char *group_id, const char *by,
                         const char *name, bool is_declined);
bool follow_rule_declines(struct core *c, const char *group_id, const char *by,
                          const char *name);
bool follow_rule_is_declined(struct core *c, const struct listing *l);
/* Decline the item of `row`. For a finished single file, also record where it
 * lay and when; follow_rule_declined_at() returns that path, for free(), or
 * NULL. */
void follow_rule_decline_copy(struct core *c, const struct index_row *row);
char *follow_rule_declined_at(struct core *c, const struct listing *l,
                              int64_t *wall_ms);

/* Have the survey look for each of those files. Blocks. */
void follow_rule_find_declined(struct profiledb *db,
                               struct path_survey *survey);

/* Find the rule's follow_item. If there is none, creates it when `may_add` is
 * set, and otherwise returns NULL. */
struct follow_item *follow_rule_item(struct follow_rule *r, const char *by,
                                     const char *name, bool may_add);
/* Queue the item to be examined again. NULL is allowed. */
void follow_rule_touch(struct follow_item *i);
/* Whether the item's own download is pending or running. */
bool follow_rule_has_order(const struct follow_item *i);
/* The rule's item if that is so, or else NULL. */
struct follow_item *follow_rule_requesting(struct follow_rule *r,
                                           const char *by, const char *name);

/* Cancel that download if it is pending. A running one goes on by itself. */
void follow_rule_cancel_order(struct follow_item *i);
/* Free the item, and cancel its pending download. */
void follow_rule_drop_item(struct follow_item *i);
void follow_rule_drop_items(struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_RULE_H */
