/* SPDX-License-Identifier: MIT */
/* predecessor_search: finds the file of the old version that a file of the new
 * version was made from, also if it was both renamed and edited. It compares
 * only the manifests, so callers must verify the data that they take. */
#ifndef P2P_ENGINE_PREDECESSOR_SEARCH_H
#define P2P_ENGINE_PREDECESSOR_SEARCH_H

#include <stdint.h>

#include "engine/local/update/diff.h"

struct bitfield;

struct predecessor_task {
    const struct manifest *old, *new;
    const struct bitfield *available; /* files of `old`; NULL: all */
    const struct bitfield *wanted;    /* files of `new` */
};

/* Both functions return, for each file of `new`, the index of its predecessor
 * or DIFF_NONE. The caller frees the array. */

/* Pair only files that have the same Merkle root, or pieces in common. No old
 * file is used twice. */
uint32_t *predecessor_find(const struct predecessor_task *t);

/* Pair the other files too, by their names and sizes. */
uint32_t *predecessor_guess(const struct predecessor_task *t);

#endif /* P2P_ENGINE_PREDECESSOR_SEARCH_H */
