/* SPDX-License-Identifier: MIT */
/* newer: estimates how much a local copy differs from the newest version of its
 * item, so that file lists can show the size of the update. The new manifests
 * are fetched in the background, one at a time, at 10 kB/s on average. */
#ifndef P2P_ENGINE_NEWER_H
#define P2P_ENGINE_NEWER_H

struct catalog_file;
struct core;
struct index_row;
struct newer;
struct row_file;

/* Call newer_free() only after the workers, the manifest fetches (inquiry.h)
 * and the file lists have ended. */
struct newer *newer_new(struct core *c);
void newer_free(struct newer *n);

/* Call when the catalog entry `f` has changed or is displayed. If it is newer
 * than a local copy, schedules an estimate and fills `row`, which may be NULL:
 * `has_update`, the update_ fields as far as they are known, and for an
 * outdated original also `cause` and `reason`. Returns that copy, or NULL. */
struct index_row *newer_note(struct newer *n, const struct catalog_file *f,
                             struct row_file *row);

#endif /* P2P_ENGINE_NEWER_H */
