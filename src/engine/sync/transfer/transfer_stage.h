/* SPDX-License-Identifier: MIT */
/* transfer_stage: what a transfer is made of, and which state follows which;
 * for the files transfer*.c alone.
 *
 * They call each other one way: transfer moves it, transfercheck looks at its
 * files, transferwait answers who waits, transferview reads it, and this is
 * below them all.
 */
#ifndef P2P_ENGINE_TRANSFER_STAGE_H
#define P2P_ENGINE_TRANSFER_STAGE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "engine/local/selection/selection.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/lastcopy.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/transfer_ask.h"
#include "engine/sync/transfer/transfer_events.h"
#include "msgq/event.h"
#include "util/state.h"
#include "engine/sync/transfer/transfer_decide.h"
#include "wire/manifest.h"

struct trashed_copy;
struct core;
struct content;
struct index_row;
struct map;
struct timer;
struct transfer;

/* A waiter may pass to the transfer of another version, so it keeps no index
 * into a manifest. */
struct waiting {
    STAILQ_ENTRY(waiting) link;
    struct transfer *transfer;
    uint64_t request; /* 0: a pending download or the engine wants it */
    enum transfer_goal goal;
    enum transfer_scope scope;
    bool was_whole; /* every file was selected and complete when it came */
    /* These two are as in struct transfer_ask. */
    transfer_end_cb *on_end;
    void *owner;
    bool needs_intact;       /* it fails if a wanted file was changed here */
    struct map *paths;       /* the set of wanted files; NULL: all */
    transfer_reply_fn reply; /* GOAL_SETTLED */
    transfer_repair_fn repair_original; /* SCOPE_REPAIR */
};

/* What becomes of the data when it is removed. */
enum transfer_data {
    TRANSFER_DATA_STAYS,
    TRANSFER_DATA_GOES,
    TRANSFER_DATA_KEPT,     /* it was asked to go, but is an original */
    TRANSFER_DATA_FINISHED, /* only the finished files stay */
};

/* Where it stands in the queue. */
struct transfer_turn {
    bool is_large, is_queued;
    uint64_t large_until; /* pieces that are here, at least */
    uint32_t place;       /* among those that wait, from 1; else 0 */
    int64_t starts_in;    /* seconds; 0: not known */
};

/* A folder's download that may be waiting for a holder. */
struct transfer_stall {
    struct timer *timer; /* or NULL */
    unsigned looks;      /* in a row without a holder */
    bool is_placing;     /* a worker gives complete files their names */
    char *advice;        /* an earlier version that is whole; or NULL */
};

/* A damaged item, whose files may be put back. */
struct transfer_recheck {
    struct timer *timer; /* or NULL */
    unsigned looks;      /* since the last check */
    unsigned checks;     /* that these looks have caused, in a row */
};

/* Who wants to know when its files are open. */
struct opening_waiter {
    struct opening_waiter *next;
    void (*cb)(void *arg);
    void *arg;
};

/* Its timer is made to fire when a transfer has moved, or more can be read. */
struct transfer_watcher {
    LIST_ENTRY(transfer_watcher) link;
    struct timer *timer;
};

enum {
    RENEWALS_MAX = 3, /* openings in a row for files that keep changing */
    POOL_IDLE_MS = 20000,
    POOL_FRESH_MS = 100, /* used since then: it stays in any case */
    POOL_SPARE = 128,    /* idle transfers, beyond which they go early */
};

/* Why the idle items of a group are not offered. */
struct transfer_group {
    struct core *core;
    char *name;
    char *reason; /* or NULL */
    bool is_left; /* else they wait for it */
    bool is_asking;
    bool is_ready; /* its idle items are offered */
};

struct transfer_pool {
    struct map *groups; /* name -> struct transfer_group */
    struct timer *sweep, *trim;
    size_t changes; /* of rows, since `trim` was last put off */
    size_t settled; /* transfers that came to rest since the last sweep */
    size_t waking;
    bool is_pressed;
    void (*reconcile)(struct transfer *t); /* for transfer_touch() */
    const struct transfer_events *events;  /* or NULL */
    LIST_HEAD(, transfer_watcher) watchers;
    uint64_t large_drops;
    const struct transfer_observer *observer; /* or NULL */
    void *observer_arg;
    uint32_t writes;         /* see transfer_pool_writes() */
    uint64_t swarms;         /* begun so far */
    int64_t piece_ms;        /* when a peer last gave a verified piece, or 0 */
    struct map *reading;     /* key -> struct record_job */
    struct map *verifying;   /* a set of copies, see transfer_pool_expect() */
    bool has_failed;         /* the last of those */
    struct record_job *lent; /* during a callback of transfer_read_first() */
};

struct transfer {
    struct core *core;
    struct index_row *row;
    uint64_t swarm_serial; /* the pool's `swarms` when its swarm began */
    char hex[2 * MANIFEST_HASH + 1];
    uint8_t hash[MANIFEST_HASH];
    struct item_record *record; /* its manifest is the content's */
    enum filejob_origin origin;
    bool is_served;          /* of a directory that is served */
    struct content *content; /* NULL while opening */
    struct state stage;
    char *reason;         /* of the stage, for people; or NULL */
    unsigned jobs;        /* callbacks that will still come */
    bool waits_for_group; /* that of group_need() will, too */
    bool is_reconciling;
    bool is_unsaved; /* its record has changed during the opening */

    struct swarm *swarm;  /* loading, or serving those it had */
    struct swarm *ending; /* the last one, until it has stopped */
    struct swarm_stats loaded, served;
    uint64_t given_before; /* bytes served before it was withdrawn last */
    uint32_t rates_down[EVENT_HISTORY], rates_up[EVENT_HISTORY]; /* as there */
    int64_t rates_ms, told_ms;
    struct timer *report; /* of new pieces to the tracker; or NULL */

    /* transfer_pool.c */
    bool is_waking;     /* it was idle, and its files are being opened */
    bool awaits_server; /* the answer to server_rest() */
    bool is_leaving;    /* nobody has used it since that question */
    int64_t used_ms;
    struct opening_waiter *on_open; /* the newest first */

    /* transfer_receipt.c */
    struct receipt *receipt;
    int64_t receipt_due_ms;  /* when it is to be written; 0: it is */
    int64_t receipt_rest_ms; /* until then no peer's end has it written */

    /* transfer_choice.c */
    struct bitfield *more; /* files to be added once nothing runs; or NULL */
    enum item_mode mode;   /* for that opening */
    struct file_selection *filter_changes; /* likewise; or NULL */
    bool is_reopening;
    bool gives_way;           /* transfer_choice_give_way() */
    bool is_finishing;        /* complete, but not stored so */
    bool is_update;           /* of another version, until it is complete */
    struct choice_tally *sum; /* of a folder whose files are open */
    unsigned renewals;        /* since an update last ended */

    /* transfer_secondary.c */
    uint32_t to_fill; /* the next piece; BITFIELD_NONE: none */

    /* transfer_check.c */
    struct bitfield *known; /* pieces that need not be hashed; NULL when no
                               check is due */
    struct filejob_verify *verify;
    uint64_t verify_done;
    bool is_damaged;  /* complete once, but not every piece fits */
    char *unreadable; /* why: pieces could not be read; NULL: changed */
    int unreadable_code;
    struct transfer_recheck recheck;

    /* While it is away, or may be. */
    int failure;      /* why the disk was last given up: a code */
    bool is_emptied;  /* a folder whose top is there, but no file */
    bool comes_back;  /* when its last swarm has stopped */
    bool lacks_files; /* at the last look: a download brings them again */

    /* transfer_stall.c */
    struct transfer_stall stall;

    /* transfer_queue.c */
    struct transfer_turn turn;

    /* transfer_wait.c */
    STAILQ_HEAD(, waiting) waiters[GOALS];
    bool is_explained; /* who waits knows why nothing comes */

    enum transfer_data data;
    struct lastcopy_order last_copy;
    uint64_t remove_request;
    /* Takes over `remove_request` (transfer.h), or is NULL. */
    void (*on_trashed)(struct core *c, const struct trashed_copy *copy);
};

void transfer_stage_init(struct transfer *t);

/* Go to `stage`, or stay there; `reason` (copied) is shown, or NULL. */
void transfer_move(struct transfer *t, enum transfer_stage stage,
                   const char *reason);

/* Takes `advice`, which names a command, and adds --at if that is needed. */
char *transfer_advise(const struct transfer *t, char *advice);

/* A person at a shell reads `brief` instead, unless it is NULL. Takes both. */
void transfer_post_warning(const struct transfer *t, char *text, char *brief);

/* The row becomes standby (index.h), and its swarm and its offer end. */
void transfer_deactivate(struct core *c, struct index_row *row);

/* These call the owner (transfer_events.h), if there is one. */
struct transfer_locks transfer_find_locks(const struct transfer *t);
bool transfer_awaits_share(const struct transfer *t, uint64_t request);
void transfer_tell_changed(struct core *c, const struct index_row *row);
void transfer_tell_completed(struct transfer *t);
void transfer_tell_unawaited(struct transfer *t);
void transfer_tell_repair(struct transfer *t);
void transfer_tell_key(struct transfer *t, struct index_key key);
void transfer_tell_failed(struct transfer *t);

/* Its wish or its state has changed: the reconciler takes the next steps. */
void transfer_touch(struct transfer *t);

/* The same, and it tries again what it could not: its group, its swarm. */
void transfer_run(struct transfer *t);

/* Store that, and transfer_run(), also after a failure. */
void transfer_set_paused(struct transfer *t, bool is_paused);

/* Readers may go on, or must end; `transfer` is one. */
void transfer_tell_progress(void *transfer);

/* Its row says what its record does, unless a worker has that. */
void transfer_update_row(struct transfer *t);

/* Is it in a stage that a row can stand for? */
bool transfer_is_at_rest(const struct transfer *t);

/* Call `cb` when its files are open, or it goes: who ends the opening takes
 * t->on_open first, and passes it to transfer_tell_opened(). */
void transfer_after_opening(struct transfer *t, void (*cb)(void *arg),
                            void *arg);
void transfer_tell_opened(struct opening_waiter *list);

/* The word for it that people know. */
enum transfer_state transfer_stage_shown(const struct transfer *t);

bool transfer_is_in(const struct transfer *t, enum transfer_stage stage);
bool transfer_is_checking(const struct transfer *t);
bool transfer_check_is_due(const struct transfer *t); /* it failed last time */
void transfer_check_end(struct transfer *t);          /* stop hashing */

bool transfer_is_awaited(const struct transfer *t, enum transfer_goal goal);

/* Does a command wait for it, and not just a pending download? */
bool transfer_has_command(const struct transfer *t);

/* The files that are wanted, and what is here of them. */
struct choice_sum transfer_sum(const struct transfer *t);

/* Add what the loop knows for the opening of `r`, which is of its item. */
void transfer_fill_wish(const struct transfer *t, const struct item_record *r,
                        struct filejob_wish *w);

/* Its record has changed: store it (commit_wait.h). */
void transfer_remember(struct transfer *t);

/* Let go of its content, which nothing may use any more. */
void transfer_close_files(struct transfer *t);

/* Of a row that is offered or downloaded: end its dealings with other
 * computers, unless it is standby and has none. */
void transfer_go_offline(struct core *c, const struct index_row *row);

/* A further copy that is paused leaves its disk free soon. */
bool transfer_is_spare(const struct transfer *t);

/* Offer it no longer. */
void transfer_withdraw(struct transfer *t);

/* Its swarm becomes the ending one, which calls on_stopped: then forget it. */
void transfer_end_swarm(struct transfer *t);
void transfer_swarm_ended(struct transfer *t);

void transfer_forget_group_wait(struct transfer *t);

/* End its offer, its swarm and its wait for the group. */
void transfer_release(struct transfer *t);

/* Have a worker take the stamps of what was hashed, and store them. */
void transfer_store_stamps(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_STAGE_H */
