/* SPDX-License-Identifier: MIT */
/* statussearch: finds the user's tracker for a `status` that names none. */
#ifndef P2P_TRACKER_STATUSSEARCH_H
#define P2P_TRACKER_STATUSSEARCH_H

#include <stdbool.h>

/* Whether a tracker has ever run with this data directory. */
bool statussearch_has_database(const char *dir);

/* Print the status of the first of the user's trackers that runs: the usual
 * one, a member of a local cluster, or the one that p2ptui hosts. The last must
 * not answer for a usual one that has died. */
bool statussearch_print(void);

#endif /* P2P_TRACKER_STATUSSEARCH_H */
