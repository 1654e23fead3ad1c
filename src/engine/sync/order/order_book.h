/* SPDX-License-Identifier: MIT */
/* order_book: an order, the lists of all, and their rows in the index and in
 * profile.db; for the files of this folder alone.
 */
#ifndef P2P_ENGINE_ORDER_BOOK_H
#define P2P_ENGINE_ORDER_BOOK_H

#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/place.h"
#include "engine/peers/policy/itemwindow.h"
#include "engine/sync/order/order_target.h"
#include "engine/sync/order/order_wish.h"
#include "trust/listing.h"
#include "util/err.h"

struct manifest;

enum order_list {
    ORDERS_SMALL, /* ready; these two have a window each */
    ORDERS_LARGE,
    ORDERS_STARTING, /* order_run.c */
    ORDERS_RUNNING,  /* it waits for its transfer */
    ORDERS_HELD,     /* until its cause is gone */
    ORDERS_ASIDE,    /* until the user acts: its row is paused, or it failed */
    ORDERS_LISTS
};
enum { ORDERS_WINDOWS = ORDERS_LARGE + 1 };

enum order_cause {
    ORDER_NO_CAUSE,
    ORDER_SLOW_TRACKER, /* of one that is still starting */
    ORDER_NO_TRACKER,
    ORDER_NO_HOLDER,
    ORDER_BEHIND_STALLED,
    ORDER_NO_DISK,
    ORDER_NO_ROOM,
    ORDER_NO_QUOTA,
    ORDER_LOGGED_OUT,
    ORDER_FAILED,
};

/* The last look at the place of a row; all zero: none. */
struct order_look {
    struct index_key row;
    enum place_state place;
    bool was_away;
};

/* What only a starting or running order needs. */
struct order_attempt {
    struct order *order; /* NULL: given up; its callback frees it */
    int64_t begun_ms;
    int64_t requested_ms; /* when it was first seen to wait for blocks, or 0 */
    enum { ORDER_HAS_WISH, ORDER_HAS_TRANSFER, ORDER_HAS_WITHDRAWAL } has;
    struct order_look look;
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
    bool is_stalled;
    bool is_late;                /* itemwindow_is_late() */
    char *words;                 /* as typed */
    char *directory, *file_name; /* admitted by its follower, or begun */
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    struct manifest *manifest;
    struct err err; /* of the file list; later the transfer's answer */
};

struct order {
    TAILQ_ENTRY(order) link;
    TAILQ_ENTRY(order) author_link; /* while it is ready */
    struct order_author *author;    /* NULL until it has been ready */
    struct orders *all;
    enum order_list list;
    /* Until the name is resolved: a digest of group and words, after zeros. */
    uint8_t hash[INDEX_HASH];
    struct index_key row;   /* under which it is stored, if it is */
    char *group, *group_id; /* NULL: any of my groups; not known yet */
    char *by;               /* NULL: `name` is the user's words */
    char *name;
    uint64_t size, serial;
    struct order_target *target;
    char *file_name; /* NULL: the item's own */
    char *only;      /* paths in a folder, one a line; NULL: all */
    /* For an item whose manifest names no base; NULL: that updates too. */
    char *anew_directory;
    uint32_t rank;
    uint32_t turn; /* 1 + the place in the queue that was asked for; or 0 */
    enum keep_choice keep;
    enum order_cause cause;
    char *detail;     /* of the cause, or NULL */
    uint64_t request; /* a command that waits, or 0 */
    struct order_attempt *attempt;
    bool is_usual;    /* nobody asked for this place */
    bool is_pinned;   /* this version, not the newest */
    bool is_anew;     /* it goes to `anew_directory` */
    bool is_unlisted; /* only members have told of it */
    bool is_sequential, is_interactive;
    bool adopts, updates_original;
    bool takes_hidden; /* the consent of order_hidden.h */
    bool is_followed;  /* as in struct order_wish */
    bool is_moved;     /* the user has given it its place in the queue */
    bool is_stored;    /* in profile.db, unless it is followed */
};

TAILQ_HEAD(order_queue, order);

/* The orders for one member's items. Each author has a window, so that a slow
 * one holds back no other. */
struct order_author {
    struct order_queue ready[ORDERS_WINDOWS]; /* sorted like the lists of all */
    size_t active[ORDERS_WINDOWS];
    uint64_t window; /* for small items; see itemwindow.h */
    struct itemwindow_use use;
};

struct orders {
    struct core_orders hooks; /* first: core->orders */
    struct core *core;
    struct order_queue lists[ORDERS_LISTS];
    size_t stored;
    struct order_targets targets;
    struct newer *newer;
    struct map *authors; /* `by` -> struct order_author */
    struct map *stalled; /* `by` -> its stalled transfers, as size_t */
    uint32_t first_rank, last_rank;
    struct timer *soon, *tick, *retry;
    struct order_tally { /* ended unattended, and not told yet */
        unsigned count;
        char *group, *name, *why; /* of the first */
    } done, failed;
    int64_t tallied_ms;
    const struct orders_follower *follower; /* or NULL */
    void *follower_arg;
};

struct orders *order_book_of(const struct core *c);

/* In ORDERS_STARTING, and not stored. */
struct order *order_book_new(struct orders *all, const char *group,
                             const char *words, const char *directory);
void order_book_move(struct order *o, enum order_list list);
void order_book_make_ready(struct order *o);

/* Give it a version; a stored order changes its row. */
void order_book_bind(struct order *o, const struct listing *l);

/* The order that has a row for the same copy, or NULL. */
struct order *order_book_twin(const struct order *o);

/* Without a place of its own it takes its twin's. */
void order_book_inherit_place(struct order *o);

/* Store it and show its row, in place of its twin. False when the item is on
 * this computer, or the index is full (`e`, NULL allowed, says so then). */
bool order_book_keep(struct order *o, struct err *e);

/* To ORDERS_HELD or ORDERS_ASIDE, and order_book_keep(). */
bool order_book_hold(struct order *o, enum order_cause cause,
                     const char *detail);

bool order_book_is_paused(const struct order *o);
void order_book_set_paused(struct order *o, bool is_paused);

/* The next order for this version that has a row; begin with NULL. */
struct order *order_book_next(const struct orders *all,
                              const uint8_t hash[INDEX_HASH],
                              const struct order *after);

/* Its row, until that has a record; or NULL. */
struct index_row *order_book_row(const struct order *o);
void order_book_hide(struct order *o);

/* End it for good; or only in memory. */
void order_book_drop(struct order *o);
void order_book_free(struct order *o);
void order_book_free_attempt(struct order_attempt *a);

/* Count it for the next notice, or tell its follower; `code` is 0 when the file
 * is here. */
void order_book_tally(struct order *o, int code, const char *why);

void order_book_load(struct orders *all);
/* `why` a download waits for the tracker, and what comes next; to be freed. */
char *order_book_awaits(const struct order *o, const char *why);
enum transfer_state order_book_fill(const struct order *o,
                                    struct row_transfer *row);

#endif /* P2P_ENGINE_ORDER_BOOK_H */
