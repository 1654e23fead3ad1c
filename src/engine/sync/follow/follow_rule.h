/* SPDX-License-Identifier: MIT */
/* follow_rule: a rule, the items that it is not done with, and its rows in
 * profile.db; for the files of this folder alone.
 */
#ifndef P2P_ENGINE_FOLLOW_RULE_H
#define P2P_ENGINE_FOLLOW_RULE_H

#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/follow/follow_decide.h"
#include "trust/listing.h"

/* How long an item has been behind without a piece, in running time. It
 * outlasts causes, versions, rules and restarts. follow_status.c advances it.
 */
struct follow_clock {
    json_int_t waited_ms; /* set it to 0 when the item is no longer behind */
    int64_t seen_ms;   /* when it was last advanced; 0 while it stands still */
    int64_t queued_ms; /* how long the download has been in the queue */
    unsigned entry;    /* 1 + the cause of its last entry in `status`; or 0 */
};

struct follow_item {
    TAILQ_ENTRY(follow_item) link; /* while is_dirty */
    struct follow_rule *rule;
    enum follow_state state;
    struct follow_clock clock;
    uint8_t hash[INDEX_HASH]; /* the version that the rest is about */
    uint64_t cost;            /* bytes */
    uint64_t held_size;       /* of the version that its update replaces */
    int64_t since_ms, due_ms; /* wanted since; 0 or the next look */
    int64_t resume_ms;        /* 0 or the next try of its failed transfer */
    uint64_t urgency;         /* for a volunteer: lowest first */
    unsigned failures;
    char *why; /* of the last failure */
    /* follow_moved.h: the time of the next search or 0, the number of finished
     * ones, and the copy's new place, or NULL. */
    int64_t search_ms;
    unsigned searches;
    char *moved_directory, *moved_name;
    bool is_dirty, is_update, is_told;
    bool needs_look;      /* --once believes no copy without one */
    bool may_adopt;       /* it was listed when --adopt was given */
    bool awaits_list;     /* its file list may show that it needs consent */
    bool is_skipped;      /* the selection leaves nothing of this version */
    bool needs_selection; /* its copy has yet to get the rule's new one */
    bool is_stuck; /* two downloads have failed, and none has succeeded since */
    int failure;   /* the code of its last download */
    char by[CARD_ID_SIZE];
    char name[];
};

struct follow_rule {
    TAILQ_ENTRY(follow_rule) link;
    struct follows *all;
    char *key, *group; /* group_key(), and its last known label */
    char *by, *name;   /* NULL: the whole group */
    char *directory;
    struct file_selection *words; /* --only and --exclude; or NULL */
    bool has_new_selection;       /* some copies have yet to get it */
    uint64_t max;                 /* 0: none */
    uint32_t goal;
    bool takes_hidden;
    bool keeps_deleted;    /* for its copies that have no choice yet */
    bool updates_original; /* it is for one item of the user's own */
    bool is_leaving;       /* the user has asked to leave or delete its group */
    uint64_t once;         /* the command that it ends with; 0: it is stored */

    /* The answer to `follow` waits a little for the items' file lists. */
    uint64_t request;        /* 0 once it is answered */
    struct rows answer;      /* empty until the disk has been looked at */
    int64_t answer_ms;       /* its deadline */
    uint32_t excluded_files; /* in the lists that have arrived */
    uint64_t excluded_size;
    struct word_check *check; /* of the command's words; or NULL */
    char *typed_exclude;      /* the command's --exclude; or NULL */
    bool names_directory;     /* the command had --into */
    bool may_unpark; /* its selection may end the wait of a download for room */

    struct map *items; /* `by` and name, joined -> follow_item */
    TAILQ_HEAD(, follow_item) dirty;
    uint64_t used;  /* at least what follow_run_count() would find */
    uint64_t trash; /* of that, when it was counted */
    bool is_counted, is_walked, is_asking;
    bool has_dropped; /* some file has left the catalog; it has no `by` then */
    bool has_lost_item; /* its one item was withdrawn before it arrived */
    bool is_listed;     /* the tracker has answered */
    bool has_wanted, is_fresh; /* a volunteer orders only right after a list */
    uint32_t entries;          /* of the roster, when the list was asked for */
    int64_t listed_ms, ask_pause_ms, moved_ms;
    struct follow_known *known; /* while admissions ask for it; or NULL */
    int64_t known_ms;
    int64_t recount_ms; /* when its kept files may be measured again */
};

struct follows {
    struct core *core;
    TAILQ_HEAD(, follow_rule) rules;
    struct map *ordered; /* hash -> its follow_item */
    json_t *clocks;      /* as stored, and those of dropped items */
    int64_t store_ms; /* when they are due to be stored; INT64_MAX: unchanged */
    struct timer *soon, *tick;
    bool has_seen_places;
    void (*on_rules)(struct core *c);
    bool (*is_dismissed)(struct core *c, const struct index_row *row);
};

struct follow_rule *follow_rule_new(struct follows *all, const char *key,
                                    const char *group, const char *by,
                                    const char *name);
void follow_rule_free(struct follow_rule *r);

/* It gets the selection of `model`, and the command's lines; each may be NULL.
 */
void follow_rule_select(struct follow_rule *r, const struct follow_rule *model,
                        const char *only, const char *exclude);
void follow_rule_store(const struct follow_rule *r);
void follow_rule_delete(const struct follow_rule *r);
void follow_rule_store_clocks(struct follows *all);
void follow_rule_load_all(struct follows *all);

/* NULL while the user is not in it, or another is logged in. */
struct group *follow_rule_group(struct follow_rule *r);

/* Was it made by the user who is logged in? */
bool follow_rule_is_mine(const struct follow_rule *r);

/* Does it name the item or its group? `group_id` as in a listing. */
bool follow_rule_covers(const struct follow_rule *r, const char *group_id,
                        const char *by, const char *name);

/* What the user removes from a group that was ever followed is remembered. */
void follow_rule_note_group(struct core *c, const char *group_id);
void follow_rule_decline(struct core *c, const char *group_id, const char *by,
                         const char *name, bool is_declined);
bool follow_rule_is_declined(struct core *c, const struct listing *l);

/* NULL unless it is there or `may_add`. */
struct follow_item *follow_rule_item(struct follow_rule *r, const char *by,
                                     const char *name, bool may_add);
void follow_rule_touch(struct follow_item *i); /* NULL is allowed */
void follow_rule_drop_item(struct follow_item *i);
void follow_rule_drop_items(struct follow_rule *r);

/* The item's list has arrived, and the selection excludes so much of it. */
void follow_rule_count_excluded(struct follow_item *i, uint32_t files,
                                uint64_t bytes);

#endif /* P2P_ENGINE_FOLLOW_RULE_H */
