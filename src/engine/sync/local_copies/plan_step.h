/* SPDX-License-Identifier: MIT */
/* plan_step: chooses the next step of a download request from the facts. No
 * I/O. A step only adds facts or changes one copy, so the planner can be asked
 * again at any time. docs/internals/download.md has the flow. */
#ifndef P2P_ENGINE_PLAN_STEP_H
#define P2P_ENGINE_PLAN_STEP_H

#include "engine/sync/local_copies/plan_facts.h"

enum step_kind {
    STEP_WAIT,

    /* Learn more. */
    STEP_OPEN,
    STEP_QUERY_PATHS,
    STEP_CHECK_PATH,
    STEP_CHECK_PATH_AGAIN,
    STEP_CHECK_DESTINATION,
    STEP_FETCH_LINEAGE,
    STEP_FETCH_MANIFEST, /* from `copy`, if there is one */
    STEP_FETCH_GROUP,

    /* Settle what the request means. */
    STEP_TAKE_VERSION,
    STEP_TAKE_PATH,
    STEP_CHOOSE_PATH,
    STEP_TAKE_CHOSEN_NAME,

    /* Change a copy. */
    STEP_GIVE_WAY,
    STEP_DEMOTE,
    STEP_FORGET,
    STEP_JOIN,     /* select the files in `copy`, and wait for them */
    STEP_DOWNLOAD, /* a new copy, or an update of `base` */

    /* End the attempt. */
    STEP_DEFER,
    STEP_REFUSE,
    STEP_KINDS
};

enum step_refusal {
    REFUSAL_NOT_LISTED, /* the file list's own error */
    REFUSAL_FORBIDDEN,
    REFUSAL_DELETED,
    REFUSAL_NO_DISK,
    REFUSAL_ORIGINAL,
    REFUSAL_PART_OF_ORIGINAL,
    REFUSAL_KEEP_ORIGINAL,
    REFUSAL_EXCLUDE_ORIGINAL,
    REFUSAL_NOT_FORGOTTEN,
    REFUSAL_DESTINATION_BUSY,
};

/* Which part of a forgotten copy's file selection its replacement inherits. */
enum step_inheritance { INHERIT_NOTHING, INHERIT_EXCLUSIONS, INHERIT_ALL };

/* The pointers are into the facts, or NULL. */
struct copy_step {
    enum step_kind kind;
    const struct copy_facts *copy;
    enum planned_role role; /* the request's from now on */
    /* The existing copy that the request is for; it gets --keep or --no-keep.
     */
    const struct copy_facts *meant;

    /* The manifest must pass its checks first, as an update of `base`, or as a
     * copy of `source`. */
    bool checks_manifest;
    const struct copy_facts *base, *source;
    bool checks_signer; /* of the update */

    /* STEP_WAIT and STEP_DEFER have one. After a STEP_JOIN with one, the
     * request is planned again once the copy is complete. */
    enum obstacle obstacle;
    bool voids_verdict;                /* STEP_WAIT: the path may change */
    bool looks_inside;                 /* STEP_CHECK_PATH */
    enum step_inheritance inheritance; /* STEP_FORGET */
    bool replaces_selection; /* STEP_JOIN, STEP_DOWNLOAD: an abandoned one */
    bool is_main;            /* STEP_DOWNLOAD: the role at first */
    bool becomes_main; /* STEP_DOWNLOAD: once the secondary copy is open */
    enum step_refusal refusal; /* STEP_REFUSE */
};

struct copy_step plan_step(const struct item_facts *f);

/* For logs, such as "fetch the manifest". */
const char *plan_step_name(enum step_kind kind);

#endif /* P2P_ENGINE_PLAN_STEP_H */
