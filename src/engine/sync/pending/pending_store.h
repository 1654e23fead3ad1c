/* SPDX-License-Identifier: MIT */
/* pending_store: the data structures of pending downloads, the lists that hold
 * them, and their rows in the index and in profile.db. Private to this folder.
 *
 * In the names of this folder, an "order" is a pending download, a "target" is
 * its destination directory, and a "twin" is another pending download for the
 * same copy.
 */
#ifndef P2P_ENGINE_PENDING_STORE_H
#define P2P_ENGINE_PENDING_STORE_H

#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/store/itemrecord.h"
#include "engine/peers/policy/itemwindow.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/path_check/path_verdict.h"
#include "engine/sync/pending/pending_target.h"
#include "engine/sync/pending/pending_request.h"
#include "engine/sync/transfer/transfer_why.h"
#include "trust/listing.h"
#include "util/err.h"

struct manifest;

/* Each pending download is in exactly one of these lists. */
enum pending_list {
    PENDING_SMALL, /* ready to start, and waiting for a slot */
    /* The same for items above TRANSFER_QUEUE_SMALL, which have their own
     * window. */
    PENDING_LARGE,
    PENDING_STARTING, /* an attempt is in progress (pending_run.c) */
    PENDING_RUNNING,  /* has a transfer, and waits for its result */
    PENDING_HELD,     /* blocked until its obstacle is gone */
    PENDING_ASIDE,    /* paused or failed; waits for the user */
    PENDING_LISTS
};
enum { PENDING_WINDOWS = PENDING_LARGE + 1 };

/* The last check of whether a copy's path exists. All zero if there was
 * none. */
struct pending_look {
    struct index_key row;
    enum path_verdict place;
    bool was_away;
};

/* The state that a download has only while it is starting or running. */
struct pending_attempt {
    struct pending_item *order; /* NULL: abandoned; freed by the callback */
    int64_t begun_ms;
    int64_t requested_ms; /* since when it waits for requested blocks, or 0 */
    /* The stage: working towards a transfer (WISH), handed over to a transfer,
     * or waiting for the successor of a replaced version. */
    enum {
        PENDING_HAS_WISH,
        PENDING_HAS_TRANSFER,
        PENDING_HAS_REPLACED_VERSION
    } has;
    struct pending_look look;
    unsigned absences;          /* checks that found the disk unmounted */
    struct index_key forgotten; /* the last copy forgotten in its favour */
    struct index_key row;       /* row of the transfer that it waits for */
    enum item_claim claim;      /* whether a new copy becomes the main one */
    bool has_forgotten_main;    /* one such copy was the main one */
    bool is_busy;               /* a callback is outstanding */
    bool asks_tracker;          /* that callback may wait for the tracker */
    bool is_listed;             /* `listing` is set */
    bool is_new;                /* the transfer was created for it */
    bool has_resumed;     /* the copy that it joined was paused or complete */
    bool is_update;       /* it updates an older version in place */
    bool has_joined_rule; /* it joined a follow rule's update */
    /* The copy that it updates has dotfiles to which the user consented. */
    bool copy_has_consent;
    bool is_stalled;
    bool is_late;                /* itemwindow_is_late() */
    char *words;                 /* the item's name, as typed */
    char *directory, *file_name; /* the copy's path, once chosen */
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    struct manifest *manifest;
    struct err err; /* from the file list, a check or the transfer */
};

/* One pending download. */
struct pending_item {
    TAILQ_ENTRY(pending_item) link;
    TAILQ_ENTRY(pending_item) author_link; /* while it is ready */
    struct pending_author *author;         /* NULL until it has been ready */
    struct pending_set *all;
    enum pending_list list;
    /* The version's hash. Until the typed name is resolved, a placeholder: 16
     * zero bytes, then half of a digest of the group and that name. */
    uint8_t hash[INDEX_HASH];
    struct index_key row;   /* key of its row, if `is_stored` */
    char *group, *group_id; /* NULL until known */
    char *by;               /* the author; NULL while `name` is unresolved */
    char *name;
    uint64_t size, serial;
    struct pending_target *target;
    char *file_name; /* NULL: the item's own name */
    char *only;      /* paths in a folder, one per line; NULL: all */
    struct file_selection *filter; /* changes to the copy's filter, or NULL */
    /* The filter of the copy that this download replaces; or NULL. */
    struct file_selection *inherited_filter;
    struct file_selection *promise; /* see transfer_promise.h; or NULL */
    /* For a script's request without a destination, otherwise NULL: the
     * directory that the item goes to, instead of updating an older copy, if
     * its manifest names no base version. */
    char *anew_directory;
    uint32_t rank;
    uint32_t turn; /* 1 + the queue position for its transfer, or 0 */
    enum keep_choice keep;
    enum obstacle cause;
    char *detail;     /* the message of OBSTACLE_FAILED, or NULL */
    uint64_t request; /* the command that waits for it, or 0 */
    /* A copy of pending_request's, until the file list has been read. */
    struct command *command;
    pending_path_cb *on_path;
    struct pending_attempt *attempt;
    uint8_t ticket[INDEX_HASH]; /* this and `scope`: see pending_request */
    enum pending_scope scope;
    bool is_usual;    /* the user named no destination */
    bool is_pinned;   /* this version, not the newest */
    bool is_anew;     /* it goes to `anew_directory` */
    bool is_unlisted; /* offered by members, not listed by a tracker */
    bool is_sequential, is_interactive;
    bool adopts, updates_original;
    bool takes_hidden; /* consent to dotfiles (pending_hidden.h) */
    bool is_followed;  /* as in struct pending_request */
    bool is_for_link;  /* as in struct pending_request */
    bool restores;     /* likewise */
    bool is_checked;   /* pending_selection_warn() has run */
    bool has_repeated; /* it has asked again for files of its promise */
    bool is_moved;     /* the user has set its position in the queue */
    bool is_stored;    /* has a row; also in profile.db unless followed */
};

TAILQ_HEAD(pending_queue, pending_item);

/* The downloads of one author's items. Each author has a separate window, so
 * that a slow author does not delay the others. */
struct pending_author {
    struct pending_queue
        ready[PENDING_WINDOWS]; /* in the order of pending_set.lists */
    size_t active[PENDING_WINDOWS];
    uint64_t window; /* bytes of small items at once; see itemwindow.h */
    struct itemwindow_use use;
};

/* All pending downloads of the engine. */
struct pending_set {
    struct core_pending hooks; /* must be first: core->pending points here */
    struct core *core;
    struct pending_queue lists[PENDING_LISTS];
    size_t stored;
    struct pending_targets targets;
    struct newer *newer;
    struct map *authors; /* `by` -> struct pending_author */
    struct map *stalled; /* `by` -> size_t, the number of stalled transfers */
    uint32_t first_rank, last_rank;
    struct timer *soon, *tick, *retry;
    struct pending_tally { /* results that await their notice */
        unsigned count;
        char *group, *name, *why; /* of the first result */
    } done, failed;
    int64_t tallied_ms;
    const struct pending_follower *follower; /* or NULL */
    void *follower_arg;
};

struct pending_set *pending_store_of(const struct core *c);

/* Creates a download of the item that the user calls `words`. It begins in
 * PENDING_STARTING, and is not stored. `group` may be NULL. */
struct pending_item *pending_store_new(struct pending_set *all,
                                       const char *group, const char *words,
                                       const char *directory);
/* Moves `o` to the end of `list`. That ends its attempt, unless the list is
 * PENDING_STARTING or PENDING_RUNNING. */
void pending_store_move(struct pending_item *o, enum pending_list list);
/* Moves `o` to PENDING_SMALL or PENDING_LARGE, and clears its cause. */
void pending_store_make_ready(struct pending_item *o);

/* Sets the item and version of `o` to those of `l`. A stored download is stored
 * again, with a new row. Does nothing if the hash is unchanged. */
void pending_store_bind(struct pending_item *o, const struct listing *l);

/* Whether `o` concerns the copy at its destination, and not the main copy. */
bool pending_store_names_place(const struct pending_item *o);
/* Whether a new copy for `o` is secondary even if the item has no main copy: by
 * its scope, or because a follow rule or a waiting download has another place
 * for that. */
bool pending_store_stays_secondary(const struct pending_item *o);

/* Returns the twin of `o`, or NULL: another pending download that has a row,
 * and wants either the same version as the main copy, or the same item at the
 * same path. */
struct pending_item *pending_store_twin(const struct pending_item *o);

/* If the user named no destination for `o`, gives it that of its twin, unless
 * the twin has failed or belongs to a follow rule. */
void pending_store_inherit_place(struct pending_item *o);

/* Stores `o` and gives it a row in the index. It replaces its twin, which may
 * be freed. Returns false if a copy of this version already exists, or if the
 * index is full. Only the latter sets `e`, which may be NULL. */
bool pending_store_keep(struct pending_item *o, struct err *e);

/* Records why `o` cannot start, moves it to PENDING_HELD (PENDING_ASIDE for
 * OBSTACLE_FAILED), and makes sure that it is stored. Returns false if
 * pending_store_keep() does. */
bool pending_store_hold(struct pending_item *o, enum obstacle cause,
                        const char *detail);

bool pending_store_is_paused(const struct pending_item *o);
void pending_store_set_paused(struct pending_item *o, bool is_paused);

/* Iterates over the pending downloads of this version that have a row. Begin
 * with `after` NULL; returns NULL at the end. */
struct pending_item *pending_store_next(const struct pending_set *all,
                                        const uint8_t hash[INDEX_HASH],
                                        const struct pending_item *after);

/* Returns the index row that stands for `o` until its transfer begins, or
 * NULL. */
struct index_row *pending_store_row(const struct pending_item *o);
/* Removes that row from the index. The entry in profile.db stays. */
void pending_store_hide(struct pending_item *o);

/* Cancels `o` for good: tells its follower, deletes its row and its entry in
 * profile.db, and frees it. */
void pending_store_drop(struct pending_item *o);
/* Frees `o`, and touches neither the index nor profile.db. */
void pending_store_free(struct pending_item *o);
void pending_store_free_attempt(struct pending_attempt *a);

/* Records the result of a download that no command waits for: tells its
 * follower, or else counts it for the next summary notice. `code` is 0 on
 * success. */
void pending_store_tally(struct pending_item *o, int code, const char *why);

/* Restores the downloads that are stored in profile.db. */
void pending_store_load(struct pending_set *all);
/* Returns the message for a download that waits for the tracker: `why`,
 * followed by what will happen next. The caller frees it. */
char *pending_store_awaits(const struct pending_item *o, const char *why);
/* The hook core->pending->describe. */
int pending_store_describe(const struct pending_item *o, char **reason);

#endif /* P2P_ENGINE_PENDING_STORE_H */
