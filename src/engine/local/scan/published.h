/* SPDX-License-Identifier: MIT */
/* published: keeps the limits of a file system from being published as the
 * user's changes. A copy may have substitute names, no symbolic links, no
 * executable bits or rounded mtimes. This module gives the entries of a scanned
 * tree the values that they had in the previous version, `base`. For worker
 * threads. */
#ifndef P2P_ENGINE_PUBLISHED_H
#define P2P_ENGINE_PUBLISHED_H

struct hash_reuse;
struct err;
struct item_layout;
struct manifest;
struct map;
struct tree;

/* Restore the published values in `t`. Call it last before building the
 * manifest, because afterwards the tree's paths may differ from those on disk.
 * Each path that differs is added to `local`, with the path on disk as a value
 * that the caller frees. Returns 0 or a negative error code. */
int published_restore(const struct hash_reuse *base, struct tree *t,
                      struct map *local, struct err *e);

/* Returns the layout that maps `m`, the manifest built from `t`, to the paths
 * on disk. Release it with layout_unref(). */
struct item_layout *published_layout(const struct hash_reuse *base,
                                     const struct tree *t,
                                     const struct manifest *m,
                                     const struct map *local);

#endif /* P2P_ENGINE_PUBLISHED_H */
