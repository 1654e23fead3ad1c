/* SPDX-License-Identifier: MIT */
/* thirdmember: the third Raft voter of a local cluster (localcluster.h) whose
 * trackers file has two lines. Two voters alone cannot fail over.
 *
 * It is an ordinary member in a detached process. The two trackers, its
 * supervisors, start it whenever it is missing, and it exits once neither runs.
 *
 * In the cluster's directory:
 *   third.txt   a trackers file with all three lines; removed to retire it
 *   third.lock  record locks that show which of the three processes run
 *   third/      its data and its log
 */
#ifndef P2P_TRACKER_THIRDMEMBER_H
#define P2P_TRACKER_THIRDMEMBER_H

#include <stdbool.h>

struct charter;
struct err;
struct replica_status;
struct thirdmember;
struct tracker_options;

/* Give a new cluster of two a third member, unless the other tracker already
 * runs without one. */
int thirdmember_create(const char *cluster_dir, const struct charter *c,
                       struct err *e);

bool thirdmember_exists(const char *cluster_dir);

/* Take this tracker's role, as a supervisor or as the third member, and add the
 * third address to its charter. *out is NULL if its cluster has no such member;
 * the next three functions allow that. Borrows `o`. */
int thirdmember_open(struct tracker_options *o, struct thirdmember **out,
                     struct err *e);

/* Call once a second while the tracker runs. */
void thirdmember_tick(struct thirdmember *t, const struct replica_status *s);

/* Make the third member read the configuration file again. */
void thirdmember_reload(const struct thirdmember *t);

/* The last supervisor stops the third member, and waits for it. */
void thirdmember_close(struct thirdmember *t);

/* The same for `stop`, once the tracker of `data_dir` has stopped. */
void thirdmember_stop_if_unused(const char *data_dir);

/* Promote the tracker of `data_dir`, and retire any third member. */
int thirdmember_promote(const char *data_dir, struct err *e);

#endif /* P2P_TRACKER_THIRDMEMBER_H */
