/* SPDX-License-Identifier: MIT */
/* listcache: the manifests that searches fetch for folders that are not here.
 * A screen searches anew at every key, so they stay in memory for a while.
 */
#ifndef P2P_ENGINE_LISTCACHE_H
#define P2P_ENGINE_LISTCACHE_H

#include <stdbool.h>

struct core;
struct listcache;
struct listing;
struct manifest;

enum {
    LISTCACHE_KEEP_MS = 20000, /* after the last use */
    LISTCACHE_FILES = 200000,  /* in all; further manifests are used once */
};

/* `on_fetched` runs whenever a fetch has ended. Free the cache after
 * inquiry_cancel_all(). */
struct listcache *listcache_new(struct core *c,
                                void (*on_fetched)(struct core *c));
void listcache_free(struct listcache *k);

/* Begin to fetch it, unless that is done or under way. inquiry_flush() sends
 * the requests. */
void listcache_want(struct listcache *k, const struct listing *l);

/* False while it is being fetched. Otherwise *out is for manifest_free(), or
 * NULL if the fetch failed or never began. */
bool listcache_take(struct listcache *k, const char *hash,
                    struct manifest **out);

#endif /* P2P_ENGINE_LISTCACHE_H */
