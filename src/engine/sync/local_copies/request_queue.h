/* SPDX-License-Identifier: MIT */
/* request_queue: the open download requests, and the lists that hold them. */
#ifndef P2P_ENGINE_REQUEST_QUEUE_H
#define P2P_ENGINE_REQUEST_QUEUE_H

#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/store/itemrecord.h"
#include "engine/peers/policy/itemwindow.h"
#include "engine/sync/local_copies/item_queue.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/path_check/path_query.h"
#include "engine/sync/path_check/path_verdict.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/copy_request.h"
#include "engine/sync/transfer/transfer_why.h"
#include "trust/listing.h"
#include "util/err.h"

struct group;
struct manifest;

/* Each pending download is in exactly one of these lists. */
enum request_list {
    REQUESTS_SMALL, /* ready to start, and waiting for a slot */
    /* The same for items above TRANSFER_QUEUE_SMALL, which have their own
     * window. */
    REQUESTS_LARGE,
    REQUESTS_STARTING, /* an attempt is in progress (request_run.c) */
    REQUESTS_RUNNING,  /* has a transfer, and waits for its result */
    REQUESTS_HELD,     /* blocked until its obstacle is gone */
    REQUESTS_ASIDE,    /* paused or failed; waits for the user */
    REQUEST_LISTS
};
enum { REQUEST_WINDOWS = REQUESTS_LARGE + 1 };

/* The last check of whether a copy's path exists. All zero if there was
 * none. */
struct path_finding {
    struct index_key row;
    enum path_verdict place;
    bool was_away;
};

/* A plan concerns an abandoned download, a main copy and a secondary one. */
enum { UNREADABLE_MAX = 3 };

/* Results that consecutive steps share. They are reset after every wait. */
struct request_turn {
    const struct group *group; /* once it is ready */
    bool is_planning;          /* the facts are gathered for a step */
    bool has_valid_manifest;
    bool has_path; /* the attempt's `directory` is up to date */
    struct index_key unreadable[UNREADABLE_MAX];
    size_t unreadable_count;
};

enum attempt_stage {
    ATTEMPT_PLANNING,
    ATTEMPT_HANDED_OVER,   /* to a transfer */
    ATTEMPT_AWAITING_NEXT, /* its version was replaced */
};

/* The state that a download has only while it is starting or running. */
struct request_attempt {
    struct open_request *owner; /* NULL: abandoned; freed by the callback */
    struct queue_entry entry;
    int64_t begun_ms;
    int64_t requested_ms; /* since when it waits for requested blocks, or 0 */
    enum attempt_stage stage;
    /* Continues it after the answer to a step. */
    void (*on_answer)(struct open_request *o, const struct group *ready);
    struct request_turn turn;
    struct path_finding look;
    struct path_queries queries; /* as old as `look` */
    unsigned absences;           /* checks that found the disk unmounted */
    struct index_key forgotten;  /* the last copy forgotten in its favour */
    struct index_key row;        /* row of the transfer that it waits for */
    enum planned_role role;
    bool is_busy;        /* a callback is outstanding */
    bool asks_tracker;   /* that callback may wait for the tracker */
    bool is_listed;      /* `listing` is set */
    bool is_confirmed;   /* as the newest (newest_version.h) */
    bool is_folder;      /* that is a folder's */
    bool has_raw_target; /* request_path_fix_target() awaits `queries` */
    bool is_new;         /* the transfer was created for it */
    bool has_resumed;    /* the copy that it joined was paused or complete */
    bool is_interrupted; /* local_copies_interrupt() */
    bool is_update;      /* it updates an older version in place */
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
struct open_request {
    TAILQ_ENTRY(open_request) link;
    TAILQ_ENTRY(open_request) author_link; /* while it is ready */
    struct author_window *author;          /* NULL until it has been ready */
    struct local_copies *all;
    enum request_list list;
    /* The version's hash. Until the typed name is resolved, a placeholder: 16
     * zero bytes, then half of a digest of the group and that name. */
    uint8_t hash[INDEX_HASH];
    struct index_key row;   /* key of its row, if `is_stored` */
    char *group, *group_id; /* NULL until known */
    char *by;               /* the author; NULL while `name` is unresolved */
    char *name;
    uint64_t size, serial;
    const struct source_traits *traits;
    enum copy_target target;
    struct destination *destination;
    char *file_name; /* NULL: the item's own name */
    /* The command's own --only, which no merge changes; or NULL. */
    struct file_selection *asked;
    /* The selection, with that of an earlier download (request_merge.h). */
    char *only; /* paths in a folder, one per line; NULL: all */
    struct file_selection *filter; /* changes to the copy's filter, or NULL */
    /* The filter of the copy that this download replaces; or NULL. */
    struct file_selection *inherited_filter;
    struct file_selection *goal; /* see request_goal.h; or NULL */
    /* For a script's request without a destination, otherwise NULL: the
     * directory that the item goes to, instead of updating an older copy, if
     * its manifest names no base version. */
    char *anew_directory;
    uint32_t writes_before; /* transfer_pool_writes() at its submission */
    uint32_t rank;
    uint32_t turn; /* 1 + the queue position for its transfer, or 0 */
    struct request_options options;
    struct request_wait wait;
    uint64_t request; /* the command that waits for it, or 0 */
    /* A copy of copy_request's, until the file list has been read. */
    struct command *command;
    served_path_cb *on_path;
    struct request_attempt *attempt;
    /* All zero without a rule, and once that has its result or has canceled. */
    struct rule_demand rule;
    bool is_pinned;    /* this version, not the newest */
    bool is_anew;      /* it goes to `anew_directory` */
    bool is_unlisted;  /* offered by members, not listed by a tracker */
    bool is_checked;   /* request_selection_warn() has run */
    bool is_reordered; /* the user has set its position in the queue */
    bool is_stored; /* has a row; also in profile.db if its source is stored */
};

TAILQ_HEAD(request_queue, open_request);

/* The downloads of one author's items. Each author has a separate window, so
 * that a slow author does not delay the others. */
struct author_window {
    struct request_queue
        ready[REQUEST_WINDOWS]; /* in the order of local_copies.lists */
    size_t active[REQUEST_WINDOWS];
    uint64_t window; /* bytes of small items at once; see itemwindow.h */
    struct itemwindow_use use;
};

/* All pending downloads of the engine. */
struct local_copies {
    struct core *core;
    struct request_queue lists[REQUEST_LISTS];
    size_t stored;
    struct destinations targets;
    struct newer *newer;
    struct item_queues items;
    struct copylocks *locks;
    struct map *authors; /* `by` -> struct author_window */
    struct map *stalled; /* `by` -> size_t, the number of stalled transfers */
    uint32_t first_rank, last_rank;
    struct timer *tick;    /* of schedule.c */
    int64_t tick_ms;       /* when that fires */
    int64_t review_ms;     /* when held downloads are due; or INT64_MAX */
    struct timer *turn;    /* of step_active.c */
    struct request_tally { /* results that await their notice */
        unsigned count;
        char *group, *name, *why; /* of the first result */
    } done, failed;
    int64_t tallied_ms;
    TAILQ_HEAD(, rule_terms) rules;
};

/* Creates a download of the item that the user calls `words`. It begins in
 * REQUESTS_STARTING, and is not stored. `group` may be NULL. */
struct open_request *request_queue_new(struct local_copies *all,
                                       const char *group, const char *words,
                                       const char *directory);
/* The same for a stored one, whose caller fills in the rest. */
struct open_request *request_queue_add(struct local_copies *all,
                                       const char *name, const char *directory);

/* Moves `o` to the end of `list`. That ends its attempt, unless the list is
 * REQUESTS_STARTING or REQUESTS_RUNNING. */
void request_queue_move(struct open_request *o, enum request_list list);
/* Moves `o` to REQUESTS_SMALL or REQUESTS_LARGE, and clears its cause. */
void request_queue_make_ready(struct open_request *o);

/* Has the held downloads examined again soon, instead of after their delay. */
void request_queue_review_held(struct core *c);

/* Puts the attempt of `o`, if it has one, into the queue of its item. */
void request_queue_enter_item(struct open_request *o);

/* Returns the index row that stands for `o` until its transfer begins, or
 * NULL. */
struct index_row *request_queue_row(const struct open_request *o);

/* Gives the rule of `o` its result, unless it has none or has had it. */
void request_queue_answer_rule(struct open_request *o,
                               struct request_result result);

/* Frees `o`, and tells an owner that still waits. It touches neither the index
 * nor profile.db. */
void request_queue_free(struct open_request *o);
void request_queue_free_attempt(struct request_attempt *a);

/* Records the result of a download that no command waits for: tells its
 * rule, or else counts it for the next summary notice. `code` is 0 on
 * success. */
void request_queue_tally(struct open_request *o, int code, const char *why);

/* The request that `row` stands for. NULL for a copy, and for NULL. */
struct open_request *request_queue_of(const struct index_row *row);

/* Compares a field of a pending row, in which "" is not resolved yet and
 * matches anything. */
bool request_queue_differs(const char *a, const char *b);

/* The name of the copy that `o` would make, as far as it is known. */
const char *request_queue_file_name(const struct open_request *o);
bool request_queue_has_same_path(const struct open_request *a,
                                 const struct open_request *b);

/* Both strings are copied. `file_name` may be NULL. */
void request_queue_set_destination(struct open_request *o,
                                   const char *directory,
                                   const char *file_name);

/* Notes for this turn that a copy cannot be read. Returns false if too many
 * cannot, so that the turn must end. */
bool request_queue_note_unreadable(struct open_request *o,
                                   const struct index_key *key);

#endif /* P2P_ENGINE_REQUEST_QUEUE_H */
