/* SPDX-License-Identifier: MIT */
/* webbody: p2p-web's part of a request: a page, a file or a ZIP, sent as fast
 * as the guest, the source and the speed limits allow.
 */
#ifndef P2P_ENGINE_WEBBODY_H
#define P2P_ENGINE_WEBBODY_H

#include <stdbool.h>

struct budget;
struct httpd_exchange;
struct httpreq;
struct loop;
struct webbodies;
struct webroute;
struct websources;
struct webthumbs;

enum {
    WEBBODY_SCALED_MAX = 32 * 1024 * 1024, /* bytes of photos being sent */
    WEBBODY_LISTED_MAX = 1000000 /* entries of lists that are being sent */
};

struct webbodies_setup {
    struct loop *loop;
    struct websources *sources;
    struct webthumbs *thumbs;
    bool is_direct; /* no proxy: the caller's address is the guest's */
    /* Hand a route to p2p-dl: first to be answered, then to be ended. */
    void (*send)(void *arg, struct webroute *r);
    void *arg;
};

struct webbodies *webbodies_new(const struct webbodies_setup *setup);
void webbodies_free(struct webbodies *all); /* after the httpd */

/* End the responses that are cut, renew the stale. Takes `b`; NULL: no limits.
 */
void webbodies_check(struct webbodies *all, struct budget *b);

/* on_request of struct httpd_setup, with the bodies as `arg`. */
void webbody_request(void *arg, struct httpd_exchange *x, struct httpreq *r);
void webbody_answer(struct webbodies *all, struct webroute *r);

#endif /* P2P_ENGINE_WEBBODY_H */
