/* SPDX-License-Identifier: MIT */
/* oldversion_job: the worker job that answers an authorized query about earlier
 * versions, from the item's history, copies and trash. */
#ifndef P2P_ENGINE_OLDVERSION_JOB_H
#define P2P_ENGINE_OLDVERSION_JOB_H

#include "engine/local/index/indexrow.h"
#include "engine/sync/oldversion/oldversion_msg.h"
#include "util/buf.h"

struct content;
struct manifest;
struct profiledb;

/* The job owns all its fields except `db`. */
struct oldversion_job {
    struct profiledb *db;
    struct oldversion_msg_query query;
    struct index_key held;   /* the item's row */
    struct manifest *newest; /* the listed manifest, if needed and not stored */
    char *scratch;           /* directory for the block hashes of `content` */

    /* Result: one frame, or empty if there is nothing to give. */
    struct buf answer;
    /* Result of OLDVERSION_MSG_OPEN: the files to seed, or NULL. */
    struct content *content;
};

/* Compute the results, replacing those of an earlier run. Blocks. */
void oldversion_job_run(struct oldversion_job *j);
/* Free the fields of `j`, but not `j` itself. */
void oldversion_job_close(struct oldversion_job *j);

#endif /* P2P_ENGINE_OLDVERSION_JOB_H */
