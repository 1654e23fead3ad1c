/* SPDX-License-Identifier: MIT */
/* thumbwarm: fills the thumbnail cache for the first page of a new link, so
 * that the first guest does not wait for photo tiles and folder covers. Its
 * requests are routed like a guest's (webroute.h), but run one at a time and
 * start no download. Runs on the thread p2p-web. */
#ifndef P2P_ENGINE_THUMBWARM_H
#define P2P_ENGINE_THUMBWARM_H

struct thumbwarm;
struct webbodies_setup;

struct thumbwarm *thumbwarm_new(const struct webbodies_setup *setup);
void thumbwarm_free(struct thumbwarm *w);

/* Queue the first page of the link that has this token. */
void thumbwarm_add(struct thumbwarm *w, const char *token);

/* Continue after p2p-dl has answered a route whose `response` is `w`. */
void thumbwarm_answer(struct thumbwarm *w);

#endif /* P2P_ENGINE_THUMBWARM_H */
