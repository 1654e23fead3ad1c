/* SPDX-License-Identifier: MIT */
/* rescan: an incremental scan of a watched folder. It reads only the
 * directories above and below changed paths. The entries of the other
 * directories, and the stat() results of unchanged files, come from the
 * previous version. */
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

/* Add a changed relative path of `size` bytes. The empty path, or too many
 * paths, mean that everything has changed. */
void rescan_add(struct rescan *r, const char *path, size_t size);
void rescan_add_all(struct rescan *r);
bool rescan_is_all(const struct rescan *r);

/* Add what the previous scan left out. Entries that were not excluded on
 * purpose count as changed, so they are tried again. If the list is truncated,
 * or a file has moved to a hidden name, everything counts as changed. */
void rescan_add_left_out(struct rescan *r, const struct leftout *l);

/* Like tree_scan(), but incremental against the previous version `base`. Call
 * it only once for each `r`. Returns false, with nothing in `t` to close, if a
 * full scan is needed instead. */
bool rescan_run(struct rescan *r, const struct hash_reuse *base, struct tree *t,
                const struct tree_setup *setup);

#endif /* P2P_ENGINE_RESCAN_H */
