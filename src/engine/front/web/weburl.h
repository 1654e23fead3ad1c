/* SPDX-License-Identifier: MIT */
/* weburl: remembers which address and port a link's URLs name, and reports when
 * they no longer lead to this computer. It compares them with what a new link
 * would name; it cannot test them from outside. Runs on the thread p2p-dl. */
#ifndef P2P_ENGINE_WEBURL_H
#define P2P_ENGINE_WEBURL_H

#include <stdbool.h>

struct core;
struct rows;
struct weblink;
struct weblinks;
struct weblisten_place;

/* Set l->url for a link whose URLs were made from `p`. */
void weburl_remember(struct weblink *l, const struct weblisten_place *p);

/* Whether `l` is a `--home` link, and this computer is not at the address and
 * in the network where it was made. */
bool weburl_is_away(const struct weblinks *w, const struct weblink *l);

/* Keep the ports that the links name mapped, and update each link's `breakage`.
 * Call it after the listeners were opened or closed. */
void weburl_review(struct core *c);

/* Add an entry for each link that has a breakage. */
void weburl_add_status(struct core *c, struct rows *list);

#endif /* P2P_ENGINE_WEBURL_H */
