/* SPDX-License-Identifier: MIT */
/* transfer_decide: the state machine of a transfer, as a pure function. It
 * chooses the next step from the transfer's state and from what commands want
 * of it. transfer_reconcile.c carries the steps out. */
#ifndef P2P_ENGINE_TRANSFER_DECIDE_H
#define P2P_ENGINE_TRANSFER_DECIDE_H

#include <stdbool.h>

/* The transfer's files are open in all stages but the first two. A transfer
 * that is removed from one of those two may have no open files either. */
enum transfer_stage {
    STAGE_OPENING,
    STAGE_LOST,   /* the files are unavailable (away), and are tried again */
    STAGE_QUEUED, /* starts once its group is ready and its old swarm is gone */
    STAGE_WAITING, /* for its group, or for room on the disk */
    STAGE_LOADING,
    STAGE_PAUSED,  /* by row->is_paused; with a reason: the group was left */
    STAGE_SHARING, /* seeding, on the server thread */
    STAGE_FAILED,
    STAGE_LOOKING,  /* a check reads the stamps; nothing counts as verified */
    STAGE_HASHING,  /* the check hashes the files that may have changed */
    STAGE_REMOVING, /* waits for its jobs and its swarm to end */
    /* Its record, and perhaps its data, are being deleted. */
    STAGE_FORGETTING,
};

struct transfer_facts {
    enum transfer_stage stage;
    bool is_stopping; /* the engine is shutting down */
    bool is_open, is_complete;
    bool is_active; /* it is offered, or has a swarm */
    bool has_job, has_ending_swarm, asks_group;
    bool is_unchecked; /* its last check failed */
    /* The transfer is a share, which succeeds only once its group is ready. */
    bool is_new_share;
    bool is_standby; /* another copy is active, or the copy's lock is wanted */
    bool is_back;    /* its missing path has returned */
    bool waits_for_share; /* a share may store another version at its path */

    bool wants_run, wants_fill, wants_files, wants_check, wants_repair,
        wants_answer;
};

enum transfer_step {
    STEP_NONE, /* until the next event */
    STEP_CLOSE,
    STEP_OPEN,
    STEP_RELEASE, /* stop using the files, before they are reopened */
    STEP_FILL,    /* copy pieces from local files, without a swarm */
    STEP_START,
    STEP_STOP,
    STEP_ANSWER,
    STEP_CHECK,
    STEP_REFUSE_CHECK,
    STEP_REPAIR,
    STEP_FORGET,
};

/* Returns the next step, or STEP_NONE. Each step clears the condition that
 * called for it, so a loop that takes steps until STEP_NONE terminates. */
enum transfer_step transfer_decide(const struct transfer_facts *f);

#endif /* P2P_ENGINE_TRANSFER_DECIDE_H */
