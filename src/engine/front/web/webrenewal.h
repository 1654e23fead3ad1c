/* SPDX-License-Identifier: MIT */
/* webrenewal: routes a request anew whose response is under way, so that it can
 * go on from the next version of an item. On p2p-web.
 */
#ifndef P2P_ENGINE_WEBRENEWAL_H
#define P2P_ENGINE_WEBRENEWAL_H

#include <stdbool.h>
#include <stddef.h>

struct loop;
struct webrenewal;
struct webroute;
struct webroute_item;

/* An old version may end a moment before the next one is listed. */
enum { WEBRENEWAL_GRACE_S = 5 };

struct webrenewal_host {
    struct loop *loop;
    void (*send)(void *arg, struct webroute *r); /* to p2p-dl */
    void *arg;
};

struct webrenewal_setup {
    const struct webrenewal_host *web;
    const struct webroute *first; /* with which the response began */
    size_t from;                  /* its first item that is still needed */
    const struct webroute_item *failed; /* will not do again; or NULL */
    bool has_grace;                     /* else it asks only once */
    /* The renewal is gone then. Takes `r`, and `items`: which of its items
     * stands for each of the first route's. Both are NULL if some is missing.
     */
    void (*on_done)(void *arg, struct webroute *r,
                    struct webroute_item **items);
    void *arg;
};

/* What the setup points to must last until the end. */
struct webrenewal *webrenewal_start(const struct webrenewal_setup *setup);
void webrenewal_cancel(struct webrenewal *n); /* NULL is allowed. */

/* For a route with is_renewal. */
void webrenewal_answer(const struct webrenewal_host *web, struct webroute *r);

#endif /* P2P_ENGINE_WEBRENEWAL_H */
