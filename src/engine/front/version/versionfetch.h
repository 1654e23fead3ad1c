/* SPDX-License-Identifier: MIT */
/* versionfetch: brings from the members what an author's versionjob waits for:
 * their lists, a manifest, or files. Those of a revert go into its staging, and
 * it waits for a holder who has gone; others lie in a scratch directory until
 * the end. */
#ifndef P2P_ENGINE_VERSIONFETCH_H
#define P2P_ENGINE_VERSIONFETCH_H

#include <stdbool.h>

struct core;
struct err;
struct versionfetch;
struct versionjob;

bool versionfetch_is_author(struct core *c, const struct versionjob *j);

/* Asks for the lists. `on_ready`: the job can go on. */
struct versionfetch *versionfetch_start(struct core *c, struct versionjob *j,
                                        void (*on_ready)(void *arg), void *arg);

/* After a run of the job: false when it waits for nothing. */
bool versionfetch_continue(struct versionfetch *f);

/* Why a revert could not store what it fetched; else NULL. */
const struct err *versionfetch_failure(const struct versionfetch *f);

/* Who gave nothing, and why; or NULL. */
const char *versionfetch_obstacles(const struct versionfetch *f);
void versionfetch_free(struct versionfetch *f); /* NULL is allowed. */

#endif /* P2P_ENGINE_VERSIONFETCH_H */
