/* SPDX-License-Identifier: MIT */
/* outage: tells the operator which members of a cluster are down, and what to
 * do when the majority is lost.
 */
#ifndef P2P_TRACKER_OUTAGE_H
#define P2P_TRACKER_OUTAGE_H

#include "tracker/cluster/replica.h"

/* What the log has been told; begins as zero. */
struct outage {
    char down[REPLICA_MEMBERS * (RAFTLOG_ADDRESS + 2)];
    bool has_advised;
};

/* The addresses of the members that are down, with commas; NULL if all are up.
 * free() it. */
char *outage_members(const struct replica_status *s);

/* The `promote` command for `data_dir` and its condition; NULL unless too few
 * members are up for a majority. free() it. */
char *outage_advice(const struct replica_status *s, const char *data_dir);

/* Log both whenever they have changed. */
void outage_log(struct outage *o, const struct replica_status *s,
                const char *data_dir);

#endif /* P2P_TRACKER_OUTAGE_H */
