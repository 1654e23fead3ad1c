/* SPDX-License-Identifier: MIT */
/* confinement: restricts the file access of a tracker that runs with --sandbox.
 * It keeps access to its data directory, its configuration file and, if its
 * key, certificate or database is a symbolic link, to the link's target. */
#ifndef P2P_TRACKER_CONFINEMENT_H
#define P2P_TRACKER_CONFINEMENT_H

struct err;

/* Restrict this process's file access: step 1 of confine/confine.h. Returns 0,
 * or a negative error code if tracker.db is a link whose target is then
 * inaccessible, as it is in a directory that also holds unrelated files. */
int confinement_enter(const char *data_dir, const char *config, struct err *e);

#endif /* P2P_TRACKER_CONFINEMENT_H */
