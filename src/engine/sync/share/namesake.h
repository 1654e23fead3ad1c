/* SPDX-License-Identifier: MIT */
/* namesake: finds the item of a group that has the same name and content as
 * files that were just hashed. Modification times are part of an item's hash,
 * so manifests are fetched and compared. */
#ifndef P2P_ENGINE_NAMESAKE_H
#define P2P_ENGINE_NAMESAKE_H

#include <stdbool.h>

struct core;
struct manifest;
struct namesake;

/* Most manifests fetched per search. If more items have the name, a share may
 * publish a duplicate; `get` onto the file seeds the existing item instead. */
enum { NAMESAKE_FETCHES_MAX = 16 };

struct namesake_setup {
    struct core *core;
    const char *group;
    const struct manifest *own;
    const struct manifest *held; /* of a local item of that name, or NULL */
    bool is_catalog_fresh;       /* the cached file list is up to date */
    /* If no item is equal, accept one that has additional junk files (litter),
     * or another piece length. */
    bool allows_litter, allows_other_pieces;
    /* It may have any further files, which were left out here as private. */
    bool allows_private;
    /* Called once, perhaps inside namesake_start(). `m` is the match, or NULL;
     * the callee frees it. */
    void (*on_done)(void *arg, struct manifest *m);
    void *arg;
};

/* Start a search. `*handle` is set while it runs, and is NULL again when
 * `on_done` is called. */
void namesake_start(const struct namesake_setup *setup,
                    struct namesake **handle);
/* Cancel a search; `on_done` is not called. NULL is allowed. */
void namesake_cancel(struct namesake *n);

#endif /* P2P_ENGINE_NAMESAKE_H */
