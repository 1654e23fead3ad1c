/* SPDX-License-Identifier: MIT */
/* probe: which names the file system of a directory takes, found by trying.
 *
 * Its type would not tell: FUSE hides it, and mount options change the rules.
 * The trials take place in a hidden directory, which is made on first use.
 * Where nothing may be written every name counts as taken. For workers.
 */
#ifndef P2P_ENGINE_PROBE_H
#define P2P_ENGINE_PROBE_H

struct probe;

struct probe *probe_new(const char *directory); /* absolute; borrowed */
void probe_free(struct probe *p);

/* Can a file have this name, beside those reserved since probe_release()? 1 or
 * 0; a code when the disk fails. Each name is asked for once. */
int probe_reserve(struct probe *p, const char *name);
void probe_release(struct probe *p);

/* Does it hold symbolic links? 1, 0 or a code. */
int probe_links(struct probe *p);

#endif /* P2P_ENGINE_PROBE_H */
