/* SPDX-License-Identifier: MIT */
/* versionjob_parts: the job laid open to the files of its folder. */
#ifndef P2P_ENGINE_VERSIONJOB_PARTS_H
#define P2P_ENGINE_VERSIONJOB_PARTS_H

#include "engine/core/state/copylock.h"
#include "engine/core/state/task.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/update/revert.h"
#include "engine/local/update/versions.h"
#include "msgq/rows.h"
#include "util/err.h"

/* The .p2pignore of a revert: versionignore.h. */
struct revert_ignore {
    struct exclusion rules;
    struct map *spared;  /* as in struct apply_task */
    unsigned unreverted; /* files of the version among those */
    bool is_named;       /* by --only */
    bool is_suspect;     /* its text looks like a ransom note or ciphertext */
    bool has_syntax;     /* it has a line like "*.xmp" or "private/" */
    uint8_t present[32]; /* its root, if it was in doubt */
    bool is_lost;
    bool is_unsure; /* `rules` may not cover all private files */

    /* The search for a sound one. */
    const struct version *target; /* the job's own meanwhile; else NULL */
    struct manifest *manifest;    /* of that */
    size_t next;                  /* in the job's list */
    bool has_missed;
    uint8_t missed[32]; /* the root of the newest that nobody gave */
    uint8_t *data;      /* what was found, or NULL */
    size_t size;
    int64_t mtime;
};

/* All but `db`, `command` and `version` is owned. */
struct versionjob {
    struct task task;
    struct profiledb *db;
    struct command *command; /* the task's */
    struct listing item;     /* as it is listed, or else held */
    struct manifest *newest; /* of that, when it has no row; or NULL */
    struct index_key held;   /* its row; zeros: none */
    bool is_served;
    struct versionpast *past; /* only for its author; else NULL */

    /* Set by versionjob_open(). */
    struct item_record *copy; /* or NULL */
    struct versions list;
    struct versionfiles *files;
    const struct version *version; /* that the command names, or NULL */
    struct manifest *manifest;     /* of that */

    /* Of a revert. */
    struct copylock lock, staging;
    task_fn *on_locked;
    struct revert revert;
    char *downloads; /* as in struct tree_setup */
    struct revert_ignore ignore;
    size_t strays; /* versionexact.h; counted only where they matter */
    struct map *publishable; /* a set of paths, if strays may be private */
    struct map *left_out;    /* a set of stems (sidecar.h), for --partial */
    bool is_stalled;         /* its watch, when the job ran last */
    bool has_watch;          /* that may not have seen the disk yet */
    bool has_vanished;       /* it waits until that watch is stalled */

    /* Of `revert --local`. */
    bool had_copy;              /* when the command came */
    struct transfer *suspended; /* or NULL */
    task_fn *on_reverted;

    struct rows rows; /* the answer, unless there is an error */
    char *text;
    char *missing; /* the files that the error has no room to name, or NULL */
    struct err err;
};

#endif /* P2P_ENGINE_VERSIONJOB_PARTS_H */
