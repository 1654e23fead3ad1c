/* SPDX-License-Identifier: MIT */
/* lost_content: finds the files that a version keeps from its predecessor
 * although this computer cannot send them. A new member would wait for such a
 * file for ever, so `share` fails. */
#ifndef P2P_ENGINE_LOST_CONTENT_H
#define P2P_ENGINE_LOST_CONTENT_H

struct leftout;
struct manifest;
struct tree;

/* Add those files to `out`, or the directory that is to blame. `m` was built
 * from `t`. Busy files are skipped, and so are those that the scan has reported
 * as unreadable. Blocks. */
void lost_content_find(const struct tree *t, const struct manifest *m,
                       struct leftout *out);

#endif /* P2P_ENGINE_LOST_CONTENT_H */
