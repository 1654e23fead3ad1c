/* SPDX-License-Identifier: MIT */
/* family: a file and its sidecars (disk/sidecar.h) are published as they were
 * at one moment, or all keep their old entries. Workers.
 */
#ifndef P2P_ENGINE_FAMILY_H
#define P2P_ENGINE_FAMILY_H

struct err;
struct manifest;
struct map;
struct tree;

/* Between tree_finish() and carry_keep(): leave out each family of which one
 * member is held, is in the set `recent`, or has changed since the scan. `base`
 * and `recent` may be NULL. */
int family_hold(struct tree *t, const struct manifest *base,
                const struct map *recent, struct err *e);

#endif /* P2P_ENGINE_FAMILY_H */
