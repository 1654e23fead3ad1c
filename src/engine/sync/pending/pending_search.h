/* SPDX-License-Identifier: MIT */
/* pending_search: finds which of the user's groups has a file of a given name.
 * While the tracker is offline, the cached lists are searched. */
#ifndef P2P_ENGINE_PENDING_SEARCH_H
#define P2P_ENGINE_PENDING_SEARCH_H

struct core;

/* `group` is NULL unless the code is 0. May run inside the call. */
typedef void (*pending_search_cb)(void *arg, int code, const char *text,
                                  const char *group);

void pending_search_start(struct core *c, const char *words,
                          pending_search_cb cb, void *arg);

#endif /* P2P_ENGINE_PENDING_SEARCH_H */
