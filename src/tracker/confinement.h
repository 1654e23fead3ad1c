/* SPDX-License-Identifier: MIT */
/* confinement: the files that a tracker keeps with --sandbox: its data
 * directory, its configuration, and the targets of its key, certificate and
 * database if those are symbolic links.
 */
#ifndef P2P_TRACKER_CONFINEMENT_H
#define P2P_TRACKER_CONFINEMENT_H

struct err;

/* Step 1 of confine/confine.h. It fails if the database is out of reach then.
 */
int confinement_enter(const char *data_dir, const char *config, struct err *e);

#endif /* P2P_TRACKER_CONFINEMENT_H */
