/* SPDX-License-Identifier: MIT */
/* transfer_decide: the next step of a copy that has a transfer, from its wish
 * and its state. No I/O. */
#ifndef P2P_ENGINE_TRANSFER_DECIDE_H
#define P2P_ENGINE_TRANSFER_DECIDE_H

#include <stdbool.h>

/* Its files are open in all but the first two. */
enum transfer_stage {
    STAGE_OPENING,
    STAGE_LOST,    /* away: they cannot be opened, and are tried again */
    STAGE_QUEUED,  /* runs when its group and its last swarm let it */
    STAGE_WAITING, /* for its group, or for room on the disk */
    STAGE_LOADING,
    STAGE_PAUSED,  /* by its row; with a reason: it has left its group */
    STAGE_SHARING, /* by the server thread */
    STAGE_FAILED,
    STAGE_LOOKING,  /* nothing is verified: are the files as they were? */
    STAGE_HASHING,  /* and those that are not are hashed */
    STAGE_REMOVING, /* nothing may use it any more */
    STAGE_FORGETTING,
};

struct transfer_facts {
    enum transfer_stage stage;
    bool is_stopping; /* the engine */
    bool is_open, is_complete;
    bool is_active; /* it is offered, or has a swarm */
    bool has_job, has_ending_swarm, asks_group;
    bool is_unchecked;    /* its last check failed */
    bool is_new_share;    /* a success only once its group has it */
    bool is_standby;      /* another copy has the swarm of its version */
    bool is_back;         /* its place, after it was away */
    bool waits_for_share; /* which may store another version at its place */

    bool wants_run, wants_fill, wants_files, wants_check, wants_repair,
        wants_answer;
};

enum transfer_step {
    STEP_NONE, /* until the next event */
    STEP_CLOSE,
    STEP_OPEN,
    STEP_RELEASE, /* end all use of its files, before they are opened anew */
    STEP_FILL,    /* from this computer, without a swarm */
    STEP_START,
    STEP_STOP,
    STEP_ANSWER,
    STEP_CHECK,
    STEP_REFUSE_CHECK,
    STEP_REPAIR,
    STEP_FORGET,
};

/* Each step ends the fact that calls for it, so a loop over this ends. */
enum transfer_step transfer_decide(const struct transfer_facts *f);

#endif /* P2P_ENGINE_TRANSFER_DECIDE_H */
