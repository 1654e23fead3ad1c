/* SPDX-License-Identifier: MIT */
/* webbody: answers a guest's request for a page, a file, a scaled photo or a
 * ZIP. It has p2p-dl check the request (webroute.h), and then sends the
 * response as fast as the guest, the data source and the rate limits allow.
 * Runs on the thread p2p-web. */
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

/* Limits on what one listener's responses hold in memory for slow guests.
 * Beyond a limit the oldest such responses are aborted. */
enum {
    WEBBODY_SCALED_MAX = 32 * 1024 * 1024, /* bytes of scaled photos */
    WEBBODY_LISTED_MAX = 1000000 /* entries of streamed folder listings */
};

struct webbodies_setup {
    struct loop *loop;
    struct websources *sources;
    struct webthumbs *thumbs;
    bool is_direct; /* no reverse proxy: the TCP peer is the guest */
    /* Pass a route to p2p-dl. Each route is passed twice: first to be answered,
     * and later to be freed. */
    void (*send)(void *arg, struct webroute *r);
    void *arg;
};

struct webbodies *webbodies_new(const struct webbodies_setup *setup);
void webbodies_free(struct webbodies *all); /* call after httpd_free() */

/* Act on the flags that p2p-dl has set in the routes: abort responses that may
 * not continue, and route again those whose version was replaced or withheld
 * (webrenewal.h). `b` becomes the rate limits (NULL: none); this takes over the
 * caller's reference. */
void webbodies_check(struct webbodies *all, struct budget *b);

/* Start handling a request. Fits on_request of struct httpd_setup, with the
 * struct webbodies as `arg`. */
void webbody_request(void *arg, struct httpd_exchange *x, struct httpreq *r);
/* Continue the response after p2p-dl has answered its route `r`. */
void webbody_answer(struct webbodies *all, struct webroute *r);

#endif /* P2P_ENGINE_WEBBODY_H */
