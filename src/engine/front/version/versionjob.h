/* SPDX-License-Identifier: MIT */
/* versionjob: what a worker does for versioncmd: list the versions of an item,
 * and the files or the changes of one. */
#ifndef P2P_ENGINE_VERSIONJOB_H
#define P2P_ENGINE_VERSIONJOB_H

#include <stdatomic.h>

#include "engine/local/update/versions.h"
#include "msgq/rows.h"
#include "util/err.h"

/* All but `db` and `version` is owned. */
struct versionjob {
    struct profiledb *db;
    struct command *command;
    struct listing item;     /* as it is listed, or else held */
    struct manifest *newest; /* of that, when it has no row; or NULL */
    uint8_t held[32];        /* its row; zeros: none */
    bool is_served;
    atomic_bool is_canceled;

    /* Set by versionjob_open(). */
    struct item_record *copy; /* or NULL */
    struct versions list;
    struct versionfiles *files;
    const struct version *version; /* that the command names, or NULL */
    struct manifest *manifest;     /* of that */

    struct rows rows; /* the answer, unless there is an error */
    char *text;
    char *missing; /* the files that the error has no room to name, or NULL */
    struct err err;
};

int versionjob_open(struct versionjob *j);
void versionjob_close(struct versionjob *j);

void versionjob_list(struct versionjob *j);
void versionjob_changes(struct versionjob *j);
void versionjob_contents(struct versionjob *j);

#endif /* P2P_ENGINE_VERSIONJOB_H */
