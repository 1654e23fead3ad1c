/* SPDX-License-Identifier: MIT */
/* outage: tells the operator which members of a cluster are down, and what to
 * do when the majority is lost.
 */
#ifndef P2P_TRACKER_OUTAGE_H
#define P2P_TRACKER_OUTAGE_H

#include "tracker/cluster/replica.h"

/* What outage_log() last reported. Zero it before the first call. */
struct outage {
    char down[REPLICA_MEMBERS * (RAFTLOG_ADDRESS + 2)];
    bool has_advised;
};

/* The addresses of the members that are down, separated by commas; free() the
 * result. Returns NULL if all are up. */
char *outage_members(const struct replica_status *s);

/* The sentence that tells the operator to upgrade a member; free() it. */
char *outage_too_old(const char *address, uint64_t version);

/* Advice for the operator: upgrade a running member that is too old; or, when
 * too few are up for a majority, start the others, or run `promote` on
 * `data_dir` if they are lost for good. free() it. Returns NULL in any other
 * state. */
char *outage_advice(const struct replica_status *s, const char *data_dir);

/* Log the members that are down whenever that set changes, and the advice once
 * for each loss of the majority. */
void outage_log(struct outage *o, const struct replica_status *s,
                const char *data_dir);

#endif /* P2P_TRACKER_OUTAGE_H */
