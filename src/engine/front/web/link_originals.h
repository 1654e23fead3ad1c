/* SPDX-License-Identifier: MIT */
/* link_originals: ends a link once its original has been missing for two
 * seconds, so that it never gives the next file of that name.
 *
 * An original is a file or folder that is shared or served from this computer.
 * It is checked when inotify reports its name, and when its link or its row in
 * the index changes. A missing disk or an unreadable directory does not count.
 *
 * A file that appears within the two seconds was saved, and keeps the link.
 * After any other absence only the very same files do. That applies to a shared
 * folder that is missing as a whole, or the directory of a single file, which
 * may have been moved and has no time limit. It also applies to an absence that
 * spans a start or a stop of p2ptui, since its length is unknown. Each absence
 * is therefore stored with the link.
 */
#ifndef P2P_ENGINE_LINK_ORIGINALS_H
#define P2P_ENGINE_LINK_ORIGINALS_H

struct core;
struct link_originals;

struct link_originals *link_originals_new(struct core *c);
void link_originals_free(struct link_originals *all);

/* Check all originals now, after the links were loaded. */
void link_originals_start(struct link_originals *all);
/* Schedule a check of all originals, after a link or an original's row has
 * changed. */
void link_originals_check_soon(struct link_originals *all);

#endif /* P2P_ENGINE_LINK_ORIGINALS_H */
