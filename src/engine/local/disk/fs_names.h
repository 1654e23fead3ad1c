/* SPDX-License-Identifier: MIT */
/* fs_names: finds by trial which file names a file system accepts.
 *
 * Its type would not tell: FUSE hides it, and mount options change the rules.
 * The trials take place in a hidden directory, which is made on first use.
 * Where nothing may be written every name counts as taken. For workers.
 */
#ifndef P2P_ENGINE_FS_NAMES_H
#define P2P_ENGINE_FS_NAMES_H

struct fs_names;

struct fs_names *fs_names_new(const char *directory); /* absolute; borrowed */
void fs_names_free(struct fs_names *p);

/* Can a file have this name, beside those reserved since fs_names_release()? 1
 * or 0; a code when the disk fails. Each name is asked for once. */
int fs_names_reserve(struct fs_names *p, const char *name);
void fs_names_release(struct fs_names *p);

/* Does it hold symbolic links? 1, 0 or a code. */
int fs_names_links(struct fs_names *p);

#endif /* P2P_ENGINE_FS_NAMES_H */
