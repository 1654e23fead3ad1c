/* SPDX-License-Identifier: MIT */
/* group_search: finds which of the user's groups has a file of a given name.
 * While the tracker is offline, the cached lists are searched. */
#ifndef P2P_ENGINE_GROUP_SEARCH_H
#define P2P_ENGINE_GROUP_SEARCH_H

struct core;

/* On success `code` is 0, and `group` is valid during the call. Otherwise
 * `group` is NULL, and `text` says why: for example, no group has the item
 * (P2P_ENOENT), or several do (P2P_EINVAL). */
typedef void (*group_search_cb)(void *arg, int code, const char *text,
                                const char *group);

/* Searches for the item that the user calls `words`. Calls `cb` once, possibly
 * before this function returns. */
void group_search_start(struct core *c, const char *words, group_search_cb cb,
                        void *arg);

/* The same, but served paths (catalog_paths.h) do not match. */
void group_search_items(struct core *c, const char *words, group_search_cb cb,
                        void *arg);

#endif /* P2P_ENGINE_GROUP_SEARCH_H */
