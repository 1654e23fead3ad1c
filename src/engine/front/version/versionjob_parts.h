/* SPDX-License-Identifier: MIT */
/* versionjob_parts: struct versionjob, the state of one command about an item's
 * versions, which the files of this directory share. */
#ifndef P2P_ENGINE_VERSIONJOB_PARTS_H
#define P2P_ENGINE_VERSIONJOB_PARTS_H

#include "engine/core/state/task.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/rules/rules.h"
#include "engine/local/update/revert.h"
#include "engine/local/update/versions.h"
#include "engine/sync/local_copies/copy_lock.h"
#include "msgq/rows.h"
#include "util/err.h"

/* The .p2pignore that a revert obeys (versionignore.h). */
struct revert_ignore {
    char *patterns; /* of the top .p2pignore that is obeyed; or NULL */
    struct rules *rules;
    struct map *spared;  /* paths that the revert leaves alone */
    unsigned unreverted; /* files of the version among those paths */
    bool is_named;       /* --only names .p2pignore itself */
    bool is_suspect;     /* its text looks like a ransom note or ciphertext */
    bool has_syntax;     /* it has a line like "*.xmp" or "private/" */
    uint8_t present[32]; /* Merkle root of the file, if it was in doubt */
    /* The file was deleted or overwritten. */
    bool is_lost;
    bool is_unsure; /* `rules` may not cover all private files */

    /* The remaining fields belong to the search for an intact .p2pignore in the
     * item's versions. While it runs, `target` is the version to revert to;
     * otherwise it is NULL. */
    const struct version *target;
    struct manifest *manifest; /* of `target` */
    size_t next;               /* next index in the job's `list` */
    bool has_missed;
    uint8_t missed[32]; /* Merkle root of the newest one that nobody supplied */
    uint8_t *data;      /* the content that was found, or NULL */
    size_t size;
    int64_t mtime;
};

/* The job owns what its pointers refer to, except for `db`, `command`,
 * `version`, `ignore.target` and `suspended`. */
struct versionjob {
    struct task task;
    struct profiledb *db;
    struct command *command; /* the task's */
    struct listing item;     /* from the file list, or else from the copy */
    struct manifest *newest; /* of `item` if that is not here; or NULL */
    struct index_key held;   /* the main copy's key; zeros if there is none */
    /* The copy belongs to a served directory. */
    bool is_served;
    struct versionpast *past; /* NULL unless the user is the author */

    /* Set by versionjob_open(). */
    struct item_record *copy; /* or NULL */
    struct versions list;
    struct versionfiles *files;
    const struct version *version; /* the one the command names, or NULL */
    struct manifest *manifest;     /* of `version` */

    /* Used by `get --version` without a destination; may be NULL. */
    struct published_folders *published;

    /* Used by `revert`. */
    struct copylock lock, staging;
    task_fn *on_locked;
    struct revert revert;
    char *downloads; /* as in struct tree_setup */
    struct revert_ignore ignore;
    size_t strays; /* versionexact.h */
    /* If there are strays, the set of paths that may be published; else NULL.
     */
    struct map *publishable;
    bool may_expose;      /* strays may be private, so a watch has to wait */
    struct map *left_out; /* stems (sidecar.h) that --partial leaves out */
    bool is_stalled;      /* the copy's watch was stalled at the last run */
    /* A watch is active, and may not have seen the damage yet. */
    bool has_watch;
    /* Most files are gone, so the job must run again once that watch is
     * stalled. */
    bool has_vanished;

    /* Used by `revert --local`. */
    bool had_copy; /* a copy existed when the command arrived */
    /* The copy's transfer while its files are closed, or NULL. */
    struct transfer *suspended;
    task_fn *on_reverted;

    struct rows rows; /* the answer, unless there is an error */
    char *text;
    /* Names of missing files, for a warning when the error or reply has no room
     * for them; or NULL. */
    char *missing;
    struct err err;
};

#endif /* P2P_ENGINE_VERSIONJOB_PARTS_H */
