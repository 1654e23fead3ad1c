/* SPDX-License-Identifier: MIT */
/* tree_entries: turns a hashed tree into the entries of a manifest. */
#ifndef P2P_ENGINE_TREE_ENTRIES_H
#define P2P_ENGINE_TREE_ENTRIES_H

#include <stdint.h>

struct hash_reuse;
struct manifest_source;
struct tree;

/* Fill source->files, which has room for the files and extras of `t`. `pieces`
 * has the hashes of the files that were read, and `known` those of the others;
 * it may be NULL. The entries borrow from all of these, and from `layers`,
 * which has a slot for each file and may get memory that the caller frees. */
void tree_entries_fill(struct tree *t, const struct hash_reuse *known,
                       uint8_t (*pieces)[32], struct manifest_source *source,
                       uint8_t **layers);

#endif /* P2P_ENGINE_TREE_ENTRIES_H */
