/* SPDX-License-Identifier: MIT */
/* step: the functions that carry out the planner's steps (plan_step.h). They
 * choose no copy, but a step may find a lock taken or a manifest invalid.
 * Private to this folder. */
#ifndef P2P_ENGINE_STEP_H
#define P2P_ENGINE_STEP_H

#include "engine/sync/local_copies/plan_step.h"

struct index_row;
struct open_request;

/* A step, with the rows that its copies stand for; each may be NULL. */
struct running_step {
    struct open_request *request;
    const struct copy_step *plan;
    struct index_row *row, *base;
};

enum step_end {
    STEP_DONE,     /* plan the next one at once */
    STEP_RETURNED, /* an event continues the request, which may be freed */
};

typedef enum step_end step_fn(const struct running_step *s);

/* These end a step. The request is planned again when `obstacle` has ended, or
 * in a later turn of the event loop. */
enum step_end step_wait_for(struct open_request *o, enum obstacle obstacle);
enum step_end step_yield(struct open_request *o);

/* step_learn.c */
step_fn step_learn_wait, step_learn_open, step_learn_queries, step_learn_path,
    step_learn_path_again, step_learn_destination, step_learn_lineage,
    step_learn_manifest, step_learn_group;

/* step_settle.c */
step_fn step_settle_version, step_settle_path, step_settle_new_path,
    step_settle_name;

/* step_change.c */
step_fn step_change_give_way, step_change_demote, step_change_forget,
    step_change_join, step_change_download;

/* step_refuse.c */
step_fn step_refuse_defer, step_refuse;

/* Checks the manifest before a step that has `checks_manifest`. Returns false
 * if the request has been refused, and so may be freed. */
bool step_refuse_check_manifest(const struct running_step *s);

#endif /* P2P_ENGINE_STEP_H */
