/* SPDX-License-Identifier: MIT */
/* thumbwarm: warms the cache with the tiles and covers of a new link's first
 * page, so that its first guest does not wait for them. It routes its requests
 * as a guest would, but one at a time, and downloads nothing. On p2p-web.
 */
#ifndef P2P_ENGINE_THUMBWARM_H
#define P2P_ENGINE_THUMBWARM_H

struct thumbwarm;
struct webbodies_setup;

struct thumbwarm *thumbwarm_new(const struct webbodies_setup *setup);
void thumbwarm_free(struct thumbwarm *w);

void thumbwarm_add(struct thumbwarm *w, const char *token);

/* For a route whose `response` is `w`. */
void thumbwarm_answer(struct thumbwarm *w);

#endif /* P2P_ENGINE_THUMBWARM_H */
