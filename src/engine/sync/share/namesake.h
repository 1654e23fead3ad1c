/* SPDX-License-Identifier: MIT */
/* namesake: find the item of a group that has the name and content of what was
 * just hashed. Dates are part of an item's hash, so the manifests are compared.
 */
#ifndef P2P_ENGINE_NAMESAKE_H
#define P2P_ENGINE_NAMESAKE_H

#include <stdbool.h>

struct core;
struct manifest;
struct namesake;

enum { NAMESAKE_FETCHES_MAX = 16 /* manifests read for one search */ };

struct namesake_setup {
    struct core *core;
    const char *group;
    const struct manifest *own;
    const struct manifest *held; /* of an item that is here, or NULL */
    bool is_catalog_fresh;       /* no need to ask what is new */
    /* Without an equal item, one is of interest that has litter besides, or
     * other pieces. */
    bool allows_litter, allows_other_pieces;
    /* Once, perhaps inside namesake_start(). `m` is the caller's; NULL when
     * there is none. */
    void (*on_done)(void *arg, struct manifest *m);
    void *arg;
};

/* *handle is set while the search runs, and NULL from on_done on. */
void namesake_start(const struct namesake_setup *setup,
                    struct namesake **handle);
void namesake_cancel(
    struct namesake *n); /* No call follows. NULL is allowed. */

#endif /* P2P_ENGINE_NAMESAKE_H */
