/* SPDX-License-Identifier: MIT */
/* published: what a disk cannot store is no change by the user. The entries of
 * a scanned tree get back the names, links, modes and dates that they were
 * published with, where this copy has always had others. Workers.
 */
#ifndef P2P_ENGINE_PUBLISHED_H
#define P2P_ENGINE_PUBLISHED_H

struct hash_reuse;
struct err;
struct item_layout;
struct manifest;
struct map;
struct tree;

/* The last step before the manifest: the tree's paths may no longer be those on
 * disk. `local` maps each one that is not to that on disk, for free(). */
int published_restore(const struct hash_reuse *base, struct tree *t,
                      struct map *local, struct err *e);

/* Where the entries of `m`, the manifest of that tree, lie. */
struct item_layout *published_layout(const struct hash_reuse *base,
                                     const struct tree *t,
                                     const struct manifest *m,
                                     const struct map *local);

#endif /* P2P_ENGINE_PUBLISHED_H */
