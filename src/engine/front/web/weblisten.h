/* SPDX-License-Identifier: MIT */
/* weblisten: the listeners for links, their ports, certificate and address.
 * Lives on p2p-dl.
 */
#ifndef P2P_ENGINE_WEBLISTEN_H
#define P2P_ENGINE_WEBLISTEN_H

#include <stdbool.h>

#include "engine/front/web/webscope.h"

struct core;
struct err;
struct webhome;
struct weblisten;
struct webserver;

/* The settings link.*; NULL or "" when not set. */
struct weblisten_settings {
    char *listen, *address, *url, *certificate, *key;
};
void weblisten_settings_close(struct weblisten_settings *s);

/* Where guests find a listener. */
struct weblisten_place {
    char *base;              /* "https://HOST:PORT" */
    char *base_at_home;      /* the same behind our router, or NULL */
    char *base_ipv6;         /* a public one beside a private `base`, or NULL */
    char *pin;               /* of a self-signed certificate, or NULL */
    const char *reach;       /* "everywhere", "home" or "computer" */
    const char *certificate; /* "self-signed", "own", "proxy" or "none" */
    unsigned port;           /* on this computer */
};

/* The settings are copied. `cb` runs when weblisten_is_asking() may have
 * ceased to be true. */
struct weblisten *weblisten_new(struct core *c,
                                const struct weblisten_settings *settings,
                                const struct webserver_ops *ops, void *arg,
                                void (*cb)(struct core *c));
void weblisten_free(struct weblisten *l);

/* A setting has changed; weblisten_keep() applies it. False: none of ours. */
bool weblisten_set(struct weblisten *l, const char *key, const char *value);

/* Listen, or not any more. While links exist this is called every few seconds:
 * it tries a port again that was taken, and loads a renewed certificate. */
void weblisten_keep(struct weblisten *l, enum webserver_kind kind,
                    bool is_wanted);

/* Listen for a new link. The port of earlier ones is given up only when it is
 * taken and `may_move`. */
int weblisten_open(struct weblisten *l, enum webserver_kind kind, bool may_move,
                   struct err *e);

/* Why a listener that is wanted does not listen, or NULL. */
const char *weblisten_trouble(const struct weblisten *l,
                              enum webserver_kind kind);

/* The router has yet to answer for this listener. */
bool weblisten_is_asking(const struct weblisten *l, enum webserver_kind kind);

/* The network that this computer is in now. */
const struct webhome *weblisten_home(struct weblisten *l);

/* Of one that is open. */
struct webserver *weblisten_server(const struct weblisten *l,
                                   enum webserver_kind kind);
void weblisten_place(const struct weblisten *l, enum webserver_kind kind,
                     struct weblisten_place *out);
void weblisten_place_close(struct weblisten_place *p);

#endif /* P2P_ENGINE_WEBLISTEN_H */
