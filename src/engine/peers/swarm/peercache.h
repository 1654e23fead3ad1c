/* SPDX-License-Identifier: MIT */
/* peercache: where each member of a group was last met, a row of the table
 * members. A download that goes on while no tracker answers finds its swarm by
 * it. Only addresses: who answers there proves it by its certificate.
 */
#ifndef P2P_ENGINE_PEERCACHE_H
#define P2P_ENGINE_PEERCACHE_H

#include <stddef.h>

struct profiledb;

enum {
    PEERCACHE_EACH = 4,     /* addresses of a member, for several computers */
    PEERCACHE_MAX = 50,     /* addresses that a swarm gets */
    PEERCACHE_ADDRESS = 64, /* bytes of "[v6]:port" with its NUL */
};

struct peercache {
    char list[PEERCACHE_MAX][PEERCACHE_ADDRESS];
    size_t count;
};

/* All three read the database. */
void peercache_note(struct profiledb *db, const char *group, const char *user,
                    const char *address);
void peercache_forget(struct profiledb *db, const char *group,
                      const char *user);

/* The addresses of the last meetings, newest first. */
void peercache_load(struct profiledb *db, const char *group,
                    struct peercache *out);

#endif /* P2P_ENGINE_PEERCACHE_H */
