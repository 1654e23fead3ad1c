/* SPDX-License-Identifier: MIT */
/* order_search: which of my groups has a file of this name. Without a tracker
 * the stored lists are searched.
 */
#ifndef P2P_ENGINE_ORDER_SEARCH_H
#define P2P_ENGINE_ORDER_SEARCH_H

struct core;

/* `group` is NULL unless the code is 0. May run inside the call. */
typedef void (*order_search_cb)(void *arg, int code, const char *text,
                                const char *group);

void order_search_start(struct core *c, const char *words, order_search_cb cb,
                        void *arg);

#endif /* P2P_ENGINE_ORDER_SEARCH_H */
