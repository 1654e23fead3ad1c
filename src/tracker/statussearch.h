/* SPDX-License-Identifier: MIT */
/* statussearch: finds the user's running tracker when the `status` command does
 * not say which one is meant. */
#ifndef P2P_TRACKER_STATUSSEARCH_H
#define P2P_TRACKER_STATUSSEARCH_H

#include <stdbool.h>

/* Whether a tracker has ever run with this data directory. */
bool statussearch_has_database(const char *dir);

/* Print the status of the first running tracker among: the one in the default
 * data directory, a member of a local cluster, and the one that p2ptui hosts.
 * The last is skipped if the default directory has a database, so that it
 * cannot hide that the default tracker has died. Returns false if none is
 * found. */
bool statussearch_print(void);

#endif /* P2P_TRACKER_STATUSSEARCH_H */
