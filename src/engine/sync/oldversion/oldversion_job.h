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
    struct manifest *newest; /* set if it is asked for and has no row */
    char *scratch;           /* directory for the leaves of `content` */

    struct buf answer; /* a frame; empty: nothing is given */
    struct content
        *content; /* OLDVERSION_MSG_OPEN: what is to be served, or NULL */
};

void oldversion_job_run(struct oldversion_job *j); /* may be repeated */
void oldversion_job_close(struct oldversion_job *j);

#endif /* P2P_ENGINE_OLDVERSION_JOB_H */
