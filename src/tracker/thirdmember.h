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

/* Join the third-member arrangement of this tracker's cluster, as a supervisor
 * or as the third member itself. A supervisor's charter gets the third address.
 * *out is NULL if the cluster has no third member; tick, reload and close
 * accept NULL. Borrows `o`. Returns 0 or a negative error code. */
int thirdmember_open(struct tracker_options *o, struct thirdmember **out,
                     struct err *e);

/* Call once a second while the tracker runs. A supervisor starts the third
 * member if it is missing; the third member exits if no supervisor is left or
 * it was retired. */
void thirdmember_tick(struct thirdmember *t, const struct replica_status *s);

/* Make the third member read the configuration file again. */
void thirdmember_reload(const struct thirdmember *t);

/* Free `t`. The last supervisor to close also stops the third member, and waits
 * for it to exit. */
void thirdmember_close(struct thirdmember *t);

/* For the `stop` command, after the tracker of `data_dir` has stopped: stop the
 * third member if no supervisor is left. */
void thirdmember_stop_if_unused(const char *data_dir);

/* The `promote` command: make the tracker of `data_dir` continue alone, and
 * retire the third member if there is one. Returns 0 or a negative error
 * code. */
int thirdmember_promote(const char *data_dir, struct err *e);

#endif /* P2P_TRACKER_THIRDMEMBER_H */
