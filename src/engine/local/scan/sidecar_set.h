/* SPDX-License-Identifier: MIT */
/* sidecar_set: makes a scan publish a file and its sidecars (disk/sidecar.h),
 * together called a family, as one consistent snapshot. If that is not
 * possible, all of them keep their entries from the previous version. For
 * worker threads. */
#ifndef P2P_ENGINE_SIDECAR_SET_H
#define P2P_ENGINE_SIDECAR_SET_H

struct err;
struct manifest;
struct map;
struct tree;

/* Call this between tree_finish() and hash_reuse_keep(). It leaves out each
 * family that has a member in t->held, a member that has changed since the
 * scan, or a member of the previous version `base` that is in the set `recent`.
 * `base` and `recent` may be NULL. Returns 0 or a negative error code. */
int sidecar_set_hold(struct tree *t, const struct manifest *base,
                     const struct map *recent, struct err *e);

#endif /* P2P_ENGINE_SIDECAR_SET_H */
