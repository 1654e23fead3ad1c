/* SPDX-License-Identifier: MIT */
/* mirrordisks: the mounts that a served directory lay on, kept in the profile.
 *
 * Where a scan finds another mount, or none, the files there are away rather
 * than removed. That ends when the old mount is back, or a known file is found.
 */
#ifndef P2P_ENGINE_MIRRORDISKS_H
#define P2P_ENGINE_MIRRORDISKS_H

#include <stdbool.h>

struct dirscan;
struct mirrordisks;
struct profiledb;

struct mirrordisks *mirrordisks_open(struct profiledb *db, const char *group,
                                     const char *top);
void mirrordisks_close(struct mirrordisks *d);  /* NULL is allowed */
void mirrordisks_forget(struct mirrordisks *d); /* it is served no longer */

struct mirrordisks_ops {
    /* Do shared files lie below the relative `path`, and was none found? */
    bool (*has_lost_all)(void *arg, const char *path);
    /* `path` was not away before. */
    void (*on_away)(void *arg, const char *path);
    void *arg;
};

/* Learn from a scan of all. */
void mirrordisks_update(struct mirrordisks *d, const struct dirscan *found,
                        const struct mirrordisks_ops *ops);

/* Did a scan of some paths meet only what is known and here? */
bool mirrordisks_agree(const struct mirrordisks *d,
                       const struct dirscan *found);

/* Is the relative `path` ("": the top) on a mount that is away? */
bool mirrordisks_is_away(const struct mirrordisks *d, const char *path);

#endif /* P2P_ENGINE_MIRRORDISKS_H */
