/* SPDX-License-Identifier: MIT */
/* versionfetch: fetches from other members what the versionjob of an item's
 * author needs: their lists of versions, a manifest, or files.
 *
 * A revert downloads files into its staging directory, and waits for a seeder
 * that has gone offline. Other commands download them into scratch directories
 * that last until versionfetch_free().
 */
#ifndef P2P_ENGINE_VERSIONFETCH_H
#define P2P_ENGINE_VERSIONFETCH_H

#include <stdbool.h>

struct core;
struct err;
struct versionfetch;
struct versionjob;

/* Whether the user is the author of the job's item, with at least the role of
 * member in its group. */
bool versionfetch_is_author(struct core *c, const struct versionjob *j);

/* Create j->past, and ask the members for their lists of versions. `on_ready`
 * is called whenever a fetch has ended and the job can run again. */
struct versionfetch *versionfetch_start(struct core *c, struct versionjob *j,
                                        void (*on_ready)(void *arg), void *arg);

/* After a run of the job, start fetching what it asked for. Returns false if it
 * waits for nothing. */
bool versionfetch_continue(struct versionfetch *f);

/* Returns the error if a revert could not write what it fetched, or NULL. `f`
 * may be NULL. */
const struct err *versionfetch_failure(const struct versionfetch *f);

/* Returns a text that says which members supplied nothing and why, or NULL. The
 * text belongs to `f`, which may be NULL. */
const char *versionfetch_obstacles(const struct versionfetch *f);
void versionfetch_free(struct versionfetch *f); /* NULL is allowed. */

#endif /* P2P_ENGINE_VERSIONFETCH_H */
