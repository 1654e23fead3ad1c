/* SPDX-License-Identifier: MIT */
/* webports: keeps the router's outside ports that links name mapped.
 *
 * Usually all links name one port, which leads to the public listener. After a
 * change of address, the router gives that port to the old address until the
 * lease ends. A link that is made meanwhile needs another port, and must keep
 * it. NAT-PMP allows one mapping for each inside port, so that link also gets
 * an extra listener. Runs on the thread p2p-dl. */
#ifndef P2P_ENGINE_WEBPORTS_H
#define P2P_ENGINE_WEBPORTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct portmap_state;
struct tlsctx;
struct webports;
struct webserver_setup;

enum { WEBPORTS_MAX = 3 /* mappings, with that of the public listener */ };

/* The way from the router to a listener. */
struct webport {
    uint16_t inside;
    uint16_t outside; /* 0: the link does not use a mapping */
    bool is_extra;    /* `inside` is not the public listener's port */
};

/* `setup` is that of the open public listener; its strings must outlive the
 * object. `cb` runs after each answer of the router. Returns NULL on the
 * loopback. All other functions accept NULL. */
struct webports *webports_new(const struct webserver_setup *setup,
                              void (*cb)(void *arg), void *arg);
void webports_free(struct webports *p);

/* Keep the ports that the links name, and give the others back. Earlier entries
 * of `named` win. A port for a new link stays if `is_making_link` is set. */
void webports_keep(struct webports *p, const struct webport *named,
                   size_t count, bool is_making_link);

/* Ask for an extra port, if a new link would only get a substitute. Returns
 * whether the router's answer is now awaited. */
bool webports_prepare(struct webports *p);

/* Whether the router has yet to answer for some port. */
bool webports_is_asking(const struct webports *p);

/* Returns the state of the mapping for a link that names `port`, and sets
 * `port` to what is listened on and mapped now. For a new link, pass zeros. */
const struct portmap_state *webports_find(const struct webports *p,
                                          struct webport *port);

/* As webserver_recheck() and webserver_set_tls(), for the extra listeners. */
void webports_recheck(const struct webports *p);
void webports_set_tls(struct webports *p, struct tlsctx *tls);

/* Returns a random port that suits a listener for links. */
uint16_t webports_random(void);

#endif /* P2P_ENGINE_WEBPORTS_H */
