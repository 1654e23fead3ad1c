/* SPDX-License-Identifier: MIT */
/* webrenewal: routes a request again (webroute.h) while its response is being
 * sent, so that the response can continue from a newer version of its item.
 * Runs on the thread p2p-web. */
#ifndef P2P_ENGINE_WEBRENEWAL_H
#define P2P_ENGINE_WEBRENEWAL_H

#include <stdbool.h>
#include <stddef.h>

struct loop;
struct webrenewal;
struct webroute;
struct webroute_item;

/* How long a renewal keeps retrying, since an old version may be withdrawn a
 * moment before the next one is listed. Then the guest's download aborts. */
enum { WEBRENEWAL_GRACE_S = 5 };

struct webrenewal_host {
    struct loop *loop;
    void (*send)(void *arg, struct webroute *r); /* passes a route to p2p-dl */
    void *arg;
};

struct webrenewal_setup {
    const struct webrenewal_host *web;
    const struct webroute *first; /* the route with which the response began */
    size_t from; /* index of the first item of `first` still needed */
    /* An item whose read has failed, and which must not be chosen again; or
     * NULL. */
    const struct webroute_item *failed;
    bool has_grace; /* retry for WEBRENEWAL_GRACE_S; else ask only once */
    /* Called with the result, after the renewal has been freed. `r` is the new
     * route, and `items[i]`, from `from` on, is its replacement for item i of
     * `first`. The callee frees the array, and has `r` ended through `send`.
     * Both are NULL if a needed item has no replacement. */
    void (*on_done)(void *arg, struct webroute *r,
                    struct webroute_item **items);
    void *arg;
};

/* Start a renewal. Everything that `setup` points to must stay valid until
 * on_done is called, or the renewal is cancelled. */
struct webrenewal *webrenewal_start(const struct webrenewal_setup *setup);
void webrenewal_cancel(struct webrenewal *n); /* NULL is allowed. */

/* Continue after p2p-dl has answered a route that has `is_renewal` set. */
void webrenewal_answer(const struct webrenewal_host *web, struct webroute *r);

#endif /* P2P_ENGINE_WEBRENEWAL_H */
