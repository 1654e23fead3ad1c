/* SPDX-License-Identifier: MIT */
/* listcache: caches the manifests that a search fetches for folders that are
 * not on this computer. The TUI searches again at every keystroke, so they stay
 * in memory for a while. */
#ifndef P2P_ENGINE_LISTCACHE_H
#define P2P_ENGINE_LISTCACHE_H

#include <stdbool.h>

struct core;
struct listcache;
struct listing;
struct manifest;

enum {
    LISTCACHE_KEEP_MS = 20000, /* the cache is emptied after this idle time */
    /* Limit on the files of all cached manifests. Above it, a manifest is
     * dropped after one use. */
    LISTCACHE_FILES = 200000,
};

/* `on_fetched` is called whenever a fetch ends. Free the cache only after
 * inquiry_cancel_all(). */
struct listcache *listcache_new(struct core *c,
                                void (*on_fetched)(struct core *c));
void listcache_free(struct listcache *k);

/* Queue a request for the manifest of `l`, unless it is cached or being
 * fetched. inquiry_flush() sends the requests. */
void listcache_want(struct listcache *k, const struct listing *l);

/* Returns false while the manifest is being fetched. Otherwise returns true and
 * sets *out to a reference for manifest_free(), or to NULL if the fetch failed
 * or never began. */
bool listcache_take(struct listcache *k, const char *hash,
                    struct manifest **out);

#endif /* P2P_ENGINE_LISTCACHE_H */
