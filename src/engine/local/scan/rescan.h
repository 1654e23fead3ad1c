/* SPDX-License-Identifier: MIT */
/* rescan: which directories of a watched folder must be read for its next
 * version: those above and below a changed path. The entries of the others,
 * and the status of unchanged files, come from the last version.
 */
#ifndef P2P_ENGINE_RESCAN_H
#define P2P_ENGINE_RESCAN_H

#include <stdbool.h>
#include <stddef.h>

struct hash_reuse;
struct leftout;
struct rescan;
struct tree;
struct tree_setup;

struct rescan *rescan_new(void);
void rescan_free(struct rescan *r); /* NULL is allowed */

/* A changed path of `size` bytes; the empty one stands for all. */
void rescan_add(struct rescan *r, const char *path, size_t size);
void rescan_add_all(struct rescan *r);
bool rescan_is_all(const struct rescan *r);

/* The report of the last scan. What failed there counts as changed. */
void rescan_add_left_out(struct rescan *r, const struct leftout *l);

/* tree_scan() for those directories; once. False, with `t` closed, when it
 * takes a whole scan. */
bool rescan_run(struct rescan *r, const struct hash_reuse *base, struct tree *t,
                const struct tree_setup *setup);

#endif /* P2P_ENGINE_RESCAN_H */
