/* SPDX-License-Identifier: MIT */
/* localcluster: a cluster whose members one user runs on one computer, from a
 * trackers file that has only loopback addresses and no secret.
 *
 * Its files are in the user's default data directory:
 *   cluster-key/     the secret. It outlives a cluster, so that clients
 *                    recognize the next one and restore their accounts there.
 *                    Clients of every release know the file names in it, and
 *                    therefore never share it.
 *   cluster/members  the addresses, to detect a changed trackers file; a member
 *                    with its own data directory keeps this file there
 *   cluster/third*   see thirdmember.h
 *   cluster/ID/      the data of each member
 */
#ifndef P2P_TRACKER_LOCALCLUSTER_H
#define P2P_TRACKER_LOCALCLUSTER_H

#include <stdbool.h>

struct charter;
struct err;

/* Whether all addresses of `c` are loopback addresses. */
bool localcluster_fits(const struct charter *c);

/* Load or create the cluster's secret and put it in `c`. If *data_dir is NULL,
 * set it to this member's directory; the caller frees it. With `wants_third`, a
 * new cluster of two in the default directory gets a third member. Returns 0 or
 * a negative error code: P2P_EINVAL if the addresses differ from those of the
 * stored cluster. */
int localcluster_prepare(struct charter *c, const char *state_dir,
                         bool wants_third, char **data_dir, struct err *e);

/* The data directory of the first running member, or NULL; free() it. */
char *localcluster_find(const char *state_dir);

#endif /* P2P_TRACKER_LOCALCLUSTER_H */
