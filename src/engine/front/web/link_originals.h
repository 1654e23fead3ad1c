/* SPDX-License-Identifier: MIT */
/* link_originals: ends a link once its original has been missing for two
 * seconds, so that it never gives the next file of that name.
 *
 * An original is a file or folder that is shared or served from this computer.
 * It is checked when inotify reports its name, and when its link or its row in
 * the index changes. A missing disk or an unreadable directory does not count.
 *
 * If a shared folder is missing as a whole, or the directory of a single file,
 * it may only have been moved. The link then ends when something else takes the
 * path.
 */
#ifndef P2P_ENGINE_LINK_ORIGINALS_H
#define P2P_ENGINE_LINK_ORIGINALS_H

struct core;
struct link_originals;

struct link_originals *link_originals_new(struct core *c);
void link_originals_free(struct link_originals *all);

/* Schedule a check of all originals, after a link or an original's row has
 * changed. */
void link_originals_check_soon(struct link_originals *all);

#endif /* P2P_ENGINE_LINK_ORIGINALS_H */
