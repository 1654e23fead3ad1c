/* SPDX-License-Identifier: MIT */
/* localcluster: a cluster whose members one user runs on one computer, from a
 * trackers file that has only loopback addresses and no secret.
 *
 * In the user's default data directory:
 *   cluster-key/     the secret. It outlives a cluster, so that clients know
 *                    the next one and bring their accounts back. Clients of
 *                    every release know the names in it, and never share it.
 *   cluster/members  the addresses, to notice a changed file; a member with a
 *                    data directory of its own choice has them there
 *   cluster/third*   see thirdmember.h
 *   cluster/ID/      the data of each member
 */
#ifndef P2P_TRACKER_LOCALCLUSTER_H
#define P2P_TRACKER_LOCALCLUSTER_H

#include <stdbool.h>

struct charter;
struct err;

/* Are all its addresses on the loopback? */
bool localcluster_fits(const struct charter *c);

/* Give `c` its secret, and set *data_dir if that is NULL. P2P_EINVAL if the
 * addresses are not those of the stored cluster. With `wants_third`, a new
 * cluster of two in the default directory gets a third member. */
int localcluster_prepare(struct charter *c, const char *state_dir,
                         bool wants_third, char **data_dir, struct err *e);

/* The data directory of the first member that runs, or NULL; free() it. */
char *localcluster_find(const char *state_dir);

#endif /* P2P_TRACKER_LOCALCLUSTER_H */
