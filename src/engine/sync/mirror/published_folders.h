/* SPDX-License-Identifier: MIT */
/* published_folders: the directories whose files this computer publishes, now
 * or at the next `share`. A file that is put there without being a download
 * goes to that directory's group. */
#ifndef P2P_ENGINE_PUBLISHED_FOLDERS_H
#define P2P_ENGINE_PUBLISHED_FOLDERS_H

struct core;
struct published_folders;

/* Returns the shared folders, the served directories, and the downloads whose
 * additions are shared; or NULL if there are none. No I/O. */
struct published_folders *published_folders_list(const struct core *c);
void published_folders_free(struct published_folders *p); /* NULL is allowed */

/* Returns the folder that is `directory` or contains it, also by way of a
 * symbolic link; or NULL. `directory` need not exist, and `p` may be NULL. The
 * result belongs to `p`. Blocks. */
const char *published_folders_find(struct published_folders *p,
                                   const char *directory);

#endif /* P2P_ENGINE_PUBLISHED_FOLDERS_H */
