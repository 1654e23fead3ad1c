/* SPDX-License-Identifier: MIT */
/* spared: private files whose published content must stay, in a share that has
 * no local record of the previous version, as on a new disk. */
#ifndef P2P_ENGINE_SPARED_H
#define P2P_ENGINE_SPARED_H

struct err;
struct manifest;
struct tree;

/* Check that `t`, scanned with `takes_spared`, neither changes nor withdraws
 * such content of the version `parent`. Returns 0 or P2P_EINVAL. Blocks. */
int spared_check(const struct tree *t, const struct manifest *parent,
                 struct err *e);

#endif /* P2P_ENGINE_SPARED_H */
