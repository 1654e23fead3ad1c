/* SPDX-License-Identifier: MIT */
/* sidecar_set: publishes a file and its sidecars (disk/sidecar.h) as one
 * consistent snapshot, or keeps all their old entries. Workers. */
#ifndef P2P_ENGINE_SIDECAR_SET_H
#define P2P_ENGINE_SIDECAR_SET_H

struct err;
struct manifest;
struct map;
struct tree;

/* Between tree_finish() and hash_reuse_keep(): leave out each family of which
 * one member is held, is in the set `recent`, or has changed since the scan.
 * `base` and `recent` may be NULL. */
int sidecar_set_hold(struct tree *t, const struct manifest *base,
                     const struct map *recent, struct err *e);

#endif /* P2P_ENGINE_SIDECAR_SET_H */
