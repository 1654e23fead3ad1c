/* SPDX-License-Identifier: MIT */
/* pending_store: the structures and lists of pending downloads, and their rows
 * in the index and in profile.db. Private to this folder. */
#ifndef P2P_ENGINE_PENDING_STORE_H
#define P2P_ENGINE_PENDING_STORE_H

#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/place.h"
#include "engine/peers/policy/itemwindow.h"
#include "engine/sync/pending/pending_target.h"
#include "engine/sync/pending/pending_request.h"
#include "trust/listing.h"
#include "util/err.h"

struct manifest;

enum pending_list {
    PENDING_SMALL, /* ready; these two have a window each */
    PENDING_LARGE,
    PENDING_STARTING, /* pending_run.c */
    PENDING_RUNNING,  /* it waits for its transfer */
    PENDING_HELD,     /* until its cause is gone */
    PENDING_ASIDE,    /* until the user acts: its row is paused, or it failed */
    PENDING_LISTS
};
enum { PENDING_WINDOWS = PENDING_LARGE + 1 };

enum pending_cause {
    PENDING_NO_CAUSE,
    PENDING_SLOW_TRACKER, /* of one that is still starting */
    PENDING_NO_TRACKER,
    PENDING_NO_HOLDER,
    PENDING_BEHIND_STALLED,
    PENDING_NO_DISK,
    PENDING_NO_ROOM,
    PENDING_NO_QUOTA,
    PENDING_LOGGED_OUT,
    PENDING_FAILED,
};

/* The last look at the place of a row; all zero: none. */
struct pending_look {
    struct index_key row;
    enum place_state place;
    bool was_away;
};

/* What only a starting or running download needs. */
struct pending_attempt {
    struct pending_item *order; /* NULL: given up; its callback frees it */
    int64_t begun_ms;
    int64_t requested_ms; /* when it was first seen to wait for blocks, or 0 */
    enum { PENDING_HAS_WISH, PENDING_HAS_TRANSFER, PENDING_HAS_WITHDRAWAL } has;
    struct pending_look look;
    unsigned absences;          /* looks that found no disk */
    struct index_key forgotten; /* the last row that it replaces */
    struct index_key row;       /* of the transfer that it waits for */
    enum item_claim claim;      /* of a new copy at the place that it names */
    bool is_busy;               /* a callback will come */
    bool asks_tracker;          /* for that */
    bool is_listed;             /* `listing` is set */
    bool is_new;                /* its transfer was made for it */
    bool has_resumed;           /* or was paused, or had all chosen files */
    bool is_update;             /* of an older version at its target */
    bool has_joined_rule;       /* transfer_is_of_rule() */
    bool copy_has_consent;      /* it holds hidden names that needed it */
    bool is_stalled;
    bool is_late;                /* itemwindow_is_late() */
    char *words;                 /* as typed */
    char *directory, *file_name; /* admitted by its follower, or begun */
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    struct manifest *manifest;
    struct err err; /* of the file list; later the transfer's answer */
};

struct pending_item {
    TAILQ_ENTRY(pending_item) link;
    TAILQ_ENTRY(pending_item) author_link; /* while it is ready */
    struct pending_author *author;         /* NULL until it has been ready */
    struct pending_set *all;
    enum pending_list list;
    /* Until the name is resolved: a digest of group and words, after zeros. */
    uint8_t hash[INDEX_HASH];
    struct index_key row;   /* under which it is stored, if it is */
    char *group, *group_id; /* NULL: any of my groups; not known yet */
    char *by;               /* NULL: `name` is the user's words */
    char *name;
    uint64_t size, serial;
    struct pending_target *target;
    char *file_name; /* NULL: the item's own */
    char *only;      /* paths in a folder, one a line; NULL: all */
    struct file_selection *filter; /* changes to the copy's; or NULL */
    /* The filter of the copy that --adopt replaces; or NULL. */
    struct file_selection *inherited_filter;
    /* For an item whose manifest names no base; NULL: that updates too. */
    char *anew_directory;
    uint32_t rank;
    uint32_t turn; /* 1 + the place in the queue that was asked for; or 0 */
    enum keep_choice keep;
    enum pending_cause cause;
    char *detail;     /* of the cause, or NULL */
    uint64_t request; /* a command that waits, or 0 */
    struct pending_attempt *attempt;
    bool is_usual;    /* nobody asked for this place */
    bool is_pinned;   /* this version, not the newest */
    bool is_anew;     /* it goes to `anew_directory` */
    bool is_unlisted; /* only members have told of it */
    bool is_sequential, is_interactive;
    bool adopts, updates_original;
    bool takes_hidden; /* the consent of pending_hidden.h */
    bool is_followed;  /* as in struct pending_request */
    bool is_checked;   /* by pending_selection_warn() */
    bool is_moved;     /* the user has given it its place in the queue */
    bool is_stored;    /* in profile.db, unless it is followed */
};

TAILQ_HEAD(pending_queue, pending_item);

/* The downloads for one member's items. Each author has a window, so that a
 * slow one holds back no other. */
struct pending_author {
    struct pending_queue
        ready[PENDING_WINDOWS]; /* sorted like the lists of all */
    size_t active[PENDING_WINDOWS];
    uint64_t window; /* for small items; see itemwindow.h */
    struct itemwindow_use use;
};

struct pending_set {
    struct core_pending hooks; /* first: core->pending */
    struct core *core;
    struct pending_queue lists[PENDING_LISTS];
    size_t stored;
    struct pending_targets targets;
    struct newer *newer;
    struct map *authors; /* `by` -> struct pending_author */
    struct map *stalled; /* `by` -> its stalled transfers, as size_t */
    uint32_t first_rank, last_rank;
    struct timer *soon, *tick, *retry;
    struct pending_tally { /* ended unattended, and not told yet */
        unsigned count;
        char *group, *name, *why; /* of the first */
    } done, failed;
    int64_t tallied_ms;
    const struct pending_follower *follower; /* or NULL */
    void *follower_arg;
};

struct pending_set *pending_store_of(const struct core *c);

/* In PENDING_STARTING, and not stored. */
struct pending_item *pending_store_new(struct pending_set *all,
                                       const char *group, const char *words,
                                       const char *directory);
void pending_store_move(struct pending_item *o, enum pending_list list);
void pending_store_make_ready(struct pending_item *o);

/* Give it a version; a stored download changes its row. */
void pending_store_bind(struct pending_item *o, const struct listing *l);

/* The download that has a row for the same copy, or NULL. */
struct pending_item *pending_store_twin(const struct pending_item *o);

/* Without a place of its own it takes its twin's. */
void pending_store_inherit_place(struct pending_item *o);

/* Store it and show its row, in place of its twin. False when the item is on
 * this computer, or the index is full (`e`, NULL allowed, says so then). */
bool pending_store_keep(struct pending_item *o, struct err *e);

/* To PENDING_HELD or PENDING_ASIDE, and pending_store_keep(). */
bool pending_store_hold(struct pending_item *o, enum pending_cause cause,
                        const char *detail);

bool pending_store_is_paused(const struct pending_item *o);
void pending_store_set_paused(struct pending_item *o, bool is_paused);

/* The next download for this version that has a row; begin with NULL. */
struct pending_item *pending_store_next(const struct pending_set *all,
                                        const uint8_t hash[INDEX_HASH],
                                        const struct pending_item *after);

/* Its row, until that has a record; or NULL. */
struct index_row *pending_store_row(const struct pending_item *o);
void pending_store_hide(struct pending_item *o);

/* End it for good; or only in memory. */
void pending_store_drop(struct pending_item *o);
void pending_store_free(struct pending_item *o);
void pending_store_free_attempt(struct pending_attempt *a);

/* Count it for the next notice, or tell its follower; `code` is 0 when the file
 * is here. */
void pending_store_tally(struct pending_item *o, int code, const char *why);

void pending_store_load(struct pending_set *all);
/* `why` a download waits for the tracker, and what comes next; to be freed. */
char *pending_store_awaits(const struct pending_item *o, const char *why);
enum transfer_state pending_store_fill(const struct pending_item *o,
                                       struct row_transfer *row);

#endif /* P2P_ENGINE_PENDING_STORE_H */
