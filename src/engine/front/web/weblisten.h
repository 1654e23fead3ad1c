/* SPDX-License-Identifier: MIT */
/* weblisten: opens and closes the web servers (listeners) for browser links, at
 * most one of each enum webserver_kind. It chooses their ports, certificate and
 * port mapping, and the URLs at which guests reach them. Runs on the thread
 * p2p-dl. */
#ifndef P2P_ENGINE_WEBLISTEN_H
#define P2P_ENGINE_WEBLISTEN_H

#include <stdbool.h>

#include "engine/front/web/webports.h"
#include "engine/front/web/webscope.h"
#include "net/ownaddress.h"

struct core;
struct err;
struct webhome;
struct weblisten;
struct webserver;

/* The values of the link.* settings; NULL or "" when not set. */
struct weblisten_settings {
    char *listen, *address, *url, *certificate, *key;
};
void weblisten_settings_close(struct weblisten_settings *s);

/* The URLs at which guests reach a listener. */
struct weblisten_place {
    char *base; /* "https://HOST:PORT", "http://..." or the proxy's URL */
    /* The LAN URL if `base` goes through a port mapping, else NULL. */
    char *base_at_home;
    /* A public IPv6 URL to offer beside a private IPv4 `base`, or NULL. */
    char *base_ipv6;
    char *pin;         /* key hash of a self-signed certificate, or NULL */
    const char *reach; /* "everywhere", "home" or "computer" */
    const char *certificate; /* "self-signed", "own", "proxy" or "none" */
    unsigned port;           /* the local port that is listened on */

    /* The rest is set only for the public listener. */
    struct contact named; /* in `base`; the host is "" behind a proxy */
    struct ownaddress own;
    struct webport way;
    bool is_proxied;
    bool is_by_hand; /* link.url or link.address gives the port */
    bool is_pending; /* the router has yet to answer */
};

/* Opens no listener yet. The settings are copied, and `ops` and `arg` are
 * passed to each web server. `cb` is called whenever the router has answered,
 * or weblisten_awaits_router() may have become false. */
struct weblisten *weblisten_new(struct core *c,
                                const struct weblisten_settings *settings,
                                const struct webserver_ops *ops, void *arg,
                                void (*cb)(struct core *c));
void weblisten_free(struct weblisten *l);

/* Change a link.* setting; returns false for any other key. This may close the
 * public listener, which the next weblisten_keep() opens again. */
bool weblisten_set(struct weblisten *l, const char *key, const char *value);

/* Open or close a listener as `is_wanted` says. While links exist this is
 * called every few seconds, so it also retries a port that was in use, loads a
 * renewed certificate and calls webserver_recheck(). */
void weblisten_keep(struct weblisten *l, enum webserver_kind kind,
                    bool is_wanted);

/* Open the listener of this kind, unless it is open. Earlier links contain its
 * last port, so another is chosen only if that port is in use and `may_move` is
 * set. Returns 0, or a negative error code with a message in `e`. */
int weblisten_open(struct weblisten *l, enum webserver_kind kind, bool may_move,
                   struct err *e);

/* Returns the reason why weblisten_keep() could not open this listener, or
 * NULL. */
const char *weblisten_trouble(const struct weblisten *l,
                              enum webserver_kind kind);

/* Whether this listener still waits for the router: the public one for its port
 * mapping, the home one for the router's MAC address. Both waits time out. */
bool weblisten_awaits_router(const struct weblisten *l,
                             enum webserver_kind kind);

/* Returns the home network that this computer is in now. The result is cached
 * briefly, and later calls overwrite it. */
const struct webhome *weblisten_home(struct weblisten *l);

/* Returns the server of an open listener. */
struct webserver *weblisten_server(const struct weblisten *l,
                                   enum webserver_kind kind);
/* Fill in `out` for an open listener. `named` is the way that an existing
 * public link takes, or NULL. Free the strings with weblisten_place_close(). */
void weblisten_place(const struct weblisten *l, enum webserver_kind kind,
                     const struct webport *named, struct weblisten_place *out);
void weblisten_place_close(struct weblisten_place *p);

/* Of the public listener: its port, or 0 while it is closed; its port mappings,
 * or NULL; and whether it still answers at this IP address. */
uint16_t weblisten_port(const struct weblisten *l);
struct webports *weblisten_ports(const struct weblisten *l);
bool weblisten_answers_at(const struct weblisten *l, const char *host);

/* Returns "https://HOST:PORT"; free() it. */
char *weblisten_base_of(const struct contact *c);

#endif /* P2P_ENGINE_WEBLISTEN_H */
