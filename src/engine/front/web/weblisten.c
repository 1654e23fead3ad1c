/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/weblisten.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "engine/core/state/core.h"
#include "engine/front/web/webhome.h"
#include "engine/front/web/webserver.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/server/server.h"
#include "net/loop.h"
#include "net/portmap.h"
#include "trust/invitation.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    PORT_TRIES = 20,
    ROUTER_MS = 15000,        /* that a new link waits for it */
    RENEW_S = 30 * 24 * 3600, /* before a self-signed certificate ends */
    ARP_MS = 1200,     /* that a new home link waits for an unknown router */
    HOME_MS = 100,     /* for which a look at the network holds */
    RECENT_MS = 10000, /* and may stand in while the router is asked */
};

struct weblisten {
    struct core *core;
    struct weblisten_settings set;
    const struct webserver_ops *ops;
    void *arg;
    struct webserver *servers[WEBSERVER_KINDS];
    struct err troubles[WEBSERVER_KINDS];
    /* Of the one at home. */
    struct webhome home, home_bound;
    int64_t home_ms, missed_ms; /* the latter: its router, since; or 0 */
    struct timer *arp;
    /* Of the public one. */
    struct contact bound;
    struct cert *self_signed; /* or NULL */
    uint64_t files_stamp;     /* of the user's certificate when it was read */
    struct webports *ports;   /* NULL if the router is not asked */
    struct timer *patience;   /* runs while the router is waited for */
    void (*on_router)(struct core *c);
};

static bool is_set(const char *setting)
{
    return setting != NULL && setting[0] != '\0';
}

/* ---- Certificates ------------------------------------------------------- */

/* The key is kept for ever, since friends have pinned it. */
static int load_self_signed(struct weblisten *l, struct tlsctx **out,
                            struct err *e)
{
    char *path = mem_join(l->core->state_dir, "link-key"), *pem = NULL;
    int rv =
        fd_read_file(path, (size_t)2 * CERT_PEM_MAX, (uint8_t **)&pem, NULL);
    struct key *k = NULL;
    struct cert *c = NULL;

    if (rv == P2P_ENOENT) {
        k = key_new();
        rv = 0;
    } else if (rv < 0 || key_from_pem(pem, &k, NULL) < 0) {
        rv = err_set(e, P2P_EIO,
                     _("cannot read %s; if you delete it, links get a new key"),
                     path);
    }
    if (rv == 0 && ((c = cert_for_key(k, pem)) == NULL ||
                    cert_not_after(c) - RENEW_S < clock_wall())) {
        char *key = key_to_pem(k), *cert;

        cert_free(c);
        c = cert_make_web(k, clock_wall());
        cert = cert_to_pem(c);
        mem_free_secret(pem);
        pem = mem_printf("%s%s", key, cert);
        rv = profile_write_private(path, pem, e);
        mem_free_secret(key);
        free(cert);
    }
    if (rv == 0) {
        *out = tlsctx_new_web(k, c);
        cert_free(l->self_signed);
        l->self_signed = cert_copy(c);
    }
    cert_free(c);
    key_free(k);
    mem_free_secret(pem);
    free(path);
    return rv;
}

static const char *key_path(const struct weblisten *l)
{
    return is_set(l->set.key) ? l->set.key : l->set.certificate;
}

static uint64_t stamp_of(const char *path)
{
    struct stat st;

    return stat(path, &st) < 0
               ? 0
               : (uint64_t)st.st_ctim.tv_sec * 1000000000 +
                     (uint64_t)st.st_ctim.tv_nsec + (uint64_t)st.st_ino;
}

static uint64_t files_stamp(const struct weblisten *l)
{
    return stamp_of(l->set.certificate) + stamp_of(key_path(l));
}

/* `out` stays NULL behind a proxy. */
static int load_tls(struct weblisten *l, struct tlsctx **out, struct err *e)
{
    if (is_set(l->set.url)) {
        return 0;
    }
    if (!is_set(l->set.certificate)) {
        return load_self_signed(l, out, e);
    }
    l->files_stamp = files_stamp(l);
    return tlsctx_load_web(l->set.certificate, key_path(l), out, e);
}

static void renew_tls(struct weblisten *l)
{
    bool is_due = l->self_signed != NULL
                      ? cert_not_after(l->self_signed) - RENEW_S < clock_wall()
                      : !is_set(l->set.url) && files_stamp(l) != l->files_stamp;
    struct tlsctx *tls = NULL;
    struct err e = {0};

    if (is_due && load_tls(l, &tls, &e) == 0) {
        webserver_set_tls(l->servers[WEBSERVER_PUBLIC], tls);
        webports_set_tls(l->ports, tls);
    } else if (is_due && l->self_signed == NULL) {
        core_notice(l->core, NOTICE_WARNING, NULL, NULL,
                    _("Links keep their old certificate: %s"), e.text);
    }
    tlsctx_unref(tls);
}

/* ---- Listening ---------------------------------------------------------- */

static void on_router(void *arg)
{
    struct weblisten *l = arg;

    if (!webports_is_asking(l->ports)) {
        timer_stop(l->patience);
    }
    l->on_router(l->core);
}

/* Links name the port, so it is kept in the profile. */
static int listen_at_last_port(struct weblisten *l, struct webserver_setup *s,
                               bool may_move, struct err *e)
{
    static const char *const keys[WEBSERVER_KINDS] = {
        "link-port", "link-port-local", "link-port-home"};
    struct profiledb *db = profile_db(l->core->profile);
    const char *key = keys[s->kind];
    json_t *row = jsonrow_get(db, PROFILEDB_META, key, NULL);
    uint16_t last = (uint16_t)core_json_integer(row, "port");
    struct webserver **out = &l->servers[s->kind];
    int rv;

    json_decref(row);
    s->port = last;
    rv = last != 0 ? webserver_new(s, out, e) : P2P_EBUSY;
    for (int i = 0;
         i < PORT_TRIES && rv == P2P_EBUSY && (may_move || last == 0); i++) {
        s->port = webports_random();
        rv = webserver_new(s, out, e);
    }
    if (rv == 0 && s->port != last) {
        jsonrow_put(db, PROFILEDB_META, key,
                    json_pack("{s:i}", "port", s->port));
    }
    return rv;
}

static int open_public(struct weblisten *l, struct webserver_setup *s,
                       bool may_move, struct err *e)
{
    struct core *c = l->core;
    int rv = 0;

    l->bound = (struct contact){0};
    if (is_set(l->set.listen)) {
        rv = contact_parse_listen(l->set.listen, &l->bound, e);
    }
    if (l->bound.host[0] == '\0') {
        snprintf(l->bound.host, sizeof l->bound.host, "%s",
                 is_set(l->set.url) ? "127.0.0.1" : server_host(c->server));
    }
    rv = rv == 0 ? load_tls(l, &s->tls, e) : rv;
    s->url = l->set.url;
    s->host = l->bound.host;
    s->port = l->bound.port;
    if (rv == 0) {
        rv = s->port != 0 ? webserver_new(s, &l->servers[WEBSERVER_PUBLIC], e)
                          : listen_at_last_port(l, s, may_move, e);
    }
    l->bound.port = s->port;
    /* The plain port behind a proxy is never opened to the world. */
    if (rv == 0 && c->asks_router && s->tls != NULL) {
        l->ports = webports_new(s, on_router, l);
    }
    if (webports_is_asking(l->ports)) {
        timer_start(l->patience, ROUTER_MS);
    }
    tlsctx_unref(s->tls);
    return rv;
}

/* The kernel forgets an idle router now and then. That is no other network,
 * unless another router answers, or none in time. */
static void look_at_home(struct weblisten *l, int64_t now)
{
    const struct webhome h = webhome_find(server_host(l->core->server));

    l->missed_ms = !h.awaits_router    ? 0
                   : l->missed_ms != 0 ? l->missed_ms
                                       : now;
    if (!h.awaits_router || h.address != l->home.address ||
        now - l->missed_ms >= ARP_MS || now - l->home_ms >= RECENT_MS) {
        l->home = h;
    }
    l->home_ms = now;
}

const struct webhome *weblisten_home(struct weblisten *l)
{
    int64_t now = loop_now_ms(l->core->loop);

    if (l->home_ms == 0 || now - l->home_ms >= HOME_MS) {
        look_at_home(l, now);
    }
    return &l->home;
}

static void on_wait_over(void *arg)
{
    const struct weblisten *l = arg;

    l->on_router(l->core);
}

static int open_home(struct weblisten *l, struct webserver_setup *s,
                     bool may_move, struct err *e)
{
    l->home_bound = *weblisten_home(l);
    if (l->home_bound.host[0] == '\0') {
        return err_set(e, P2P_EINVAL,
                       _("this computer is in no home network (private IPv4); "
                         "connect it to the same network as the phone"));
    }
    if (l->home_bound.awaits_router) {
        timer_start(l->arp, ARP_MS);
    }
    s->host = l->home_bound.host;
    return listen_at_last_port(l, s, may_move, e);
}

static void close_if_moved(struct weblisten *l)
{
    if (l->servers[WEBSERVER_HOME] != NULL &&
        strcmp(l->home_bound.host, weblisten_home(l)->host) != 0) {
        webserver_free(l->servers[WEBSERVER_HOME]);
        l->servers[WEBSERVER_HOME] = NULL;
    }
}

int weblisten_open(struct weblisten *l, enum webserver_kind kind, bool may_move,
                   struct err *e)
{
    struct webserver_setup s = {.core = l->core,
                                .host = "127.0.0.1",
                                .kind = kind,
                                .ops = l->ops,
                                .arg = l->arg};

    close_if_moved(l);
    if (l->servers[kind] != NULL) {
        if (kind == WEBSERVER_PUBLIC && webports_prepare(l->ports)) {
            timer_start(l->patience, ROUTER_MS);
        }
        return 0;
    }
    return kind == WEBSERVER_HOME    ? open_home(l, &s, may_move, e)
           : kind == WEBSERVER_LOCAL ? listen_at_last_port(l, &s, may_move, e)
                                     : open_public(l, &s, may_move, e);
}

static void shut(struct weblisten *l, enum webserver_kind kind)
{
    webserver_free(l->servers[kind]);
    l->servers[kind] = NULL;
    l->troubles[kind].code = 0;
    if (kind == WEBSERVER_PUBLIC) {
        webports_free(l->ports);
        l->ports = NULL;
        cert_free(l->self_signed);
        l->self_signed = NULL;
        if (timer_is_running(l->patience)) {
            timer_start(l->patience, 0);
        }
    }
}

void weblisten_keep(struct weblisten *l, enum webserver_kind kind,
                    bool is_wanted)
{
    struct err *trouble = &l->troubles[kind];
    bool was_told = trouble->code != 0;

    close_if_moved(l);
    if (!is_wanted) {
        shut(l, kind);
    } else if (l->servers[kind] == NULL) {
        trouble->code = weblisten_open(l, kind, false, trouble);
        if (trouble->code != 0 && !was_told) {
            core_notice(l->core, NOTICE_WARNING, NULL, NULL,
                        _("Your links do not work now: %s"), trouble->text);
        }
    } else {
        trouble->code = 0;
        webserver_recheck(l->servers[kind]);
        if (kind == WEBSERVER_PUBLIC) {
            webports_recheck(l->ports);
            renew_tls(l);
        }
    }
}

const char *weblisten_trouble(const struct weblisten *l,
                              enum webserver_kind kind)
{
    return l->troubles[kind].code != 0 ? l->troubles[kind].text : NULL;
}

bool weblisten_awaits_router(const struct weblisten *l,
                             enum webserver_kind kind)
{
    return kind != WEBSERVER_LOCAL &&
           timer_is_running(kind == WEBSERVER_HOME ? l->arp : l->patience);
}

/* ---- Addresses ---------------------------------------------------------- */

char *weblisten_base_of(const struct contact *c)
{
    char text[CONTACT_HOST_MAX + 10];

    contact_format(c, text, sizeof text);
    return mem_printf(
        "https://%.*s",
        (int)(strlen(text) - (c->port == 443 ? strlen(":443") : 0)), text);
}

/* Read link.address into `out`. A port in it is forwarded by hand. */
static bool read_named(const struct weblisten *l, struct weblisten_place *out)
{
    struct contact named;

    if (!is_set(l->set.address) ||
        contact_parse_listen_or(l->set.address, 0, &named, NULL) < 0) {
        return false;
    }
    out->is_by_hand = named.port != 0;
    out->named = named;
    if (!out->is_by_hand) {
        out->named.port = out->own.outside.port;
    }
    return true;
}

static const char *reach_of(enum ipscope scope)
{
    if (scope == IPSCOPE_FAR) {
        return "everywhere";
    }
    return scope == IPSCOPE_SELF ? "computer" : "home";
}

static enum ipscope scope_of_best(const struct weblisten *l,
                                  const struct ownaddress *own)
{
    const enum ipscope scope = ipscope_text(own->best.host);
    /* A firewall stops calls to the peer port, or a VPN takes the answers. */
    const bool is_blocked = l->core->callable > CALLABLE_OPEN ||
                            (own->is_under_vpn && !own->is_public);

    return scope == IPSCOPE_FAR && !own->is_mapped && is_blocked ? IPSCOPE_HOME
                                                                 : scope;
}

static void find_public(const struct weblisten *l, struct weblisten_place *out)
{
    const struct portmap_state *router = webports_find(l->ports, &out->way);
    const struct ownaddress *own = &out->own;
    struct contact listen = l->bound;
    enum ipscope scope;

    if (out->way.is_extra) {
        out->port = listen.port = out->way.inside;
    }
    out->is_pending = router->result == PORTMAP_ASKING;
    ownaddress_find(&listen, router, &out->own);
    if (read_named(l, out)) {
        scope = invitation_scope(out->named.host);
    } else {
        out->named = own->best;
        scope = scope_of_best(l, own);
        if (own->is_mapped && own->lan.host[0] != '\0') {
            /* Few routers lead from the inside back in. */
            out->base_at_home = weblisten_base_of(&own->lan);
        }
    }
    out->base = weblisten_base_of(&out->named);
    out->reach = reach_of(scope);
    if (scope != IPSCOPE_FAR && scope != IPSCOPE_SELF &&
        strchr(out->named.host, ':') == NULL && own->ipv6.host[0] != '\0') {
        out->base_ipv6 = weblisten_base_of(&own->ipv6);
    }
}

uint16_t weblisten_port(const struct weblisten *l)
{
    return l->servers[WEBSERVER_PUBLIC] != NULL ? l->bound.port : 0;
}

struct webports *weblisten_ports(const struct weblisten *l)
{
    return l->ports;
}

bool weblisten_answers_at(const struct weblisten *l, const char *host)
{
    return ownaddress_answers_at(&l->bound, host);
}

struct webserver *weblisten_server(const struct weblisten *l,
                                   enum webserver_kind kind)
{
    return l->servers[kind];
}

void weblisten_place(const struct weblisten *l, enum webserver_kind kind,
                     const struct webport *named, struct weblisten_place *out)
{
    *out = (struct weblisten_place){.port = webserver_port(l->servers[kind])};
    if (kind == WEBSERVER_HOME) {
        out->base = mem_printf("http://%s:%u", l->home_bound.host, out->port);
        out->reach = "home";
        out->certificate = "none";
    } else if (kind == WEBSERVER_LOCAL) {
        out->base = mem_printf("http://127.0.0.1:%u", out->port);
        out->reach = "computer";
        out->certificate = "none";
    } else if (is_set(l->set.url)) {
        size_t length = strlen(l->set.url);

        out->base =
            mem_strndup(l->set.url, length - (l->set.url[length - 1] == '/'));
        out->reach = "everywhere";
        out->certificate = "proxy";
        out->is_proxied = out->is_by_hand = true;
    } else {
        if (named != NULL) {
            out->way = *named;
        }
        find_public(l, out);
        out->pin = l->self_signed != NULL ? cert_key_pin(l->self_signed) : NULL;
        out->certificate = out->pin != NULL ? "self-signed" : "own";
    }
}

void weblisten_place_close(struct weblisten_place *p)
{
    free(p->base);
    free(p->base_at_home);
    free(p->base_ipv6);
    free(p->pin);
}

/* ---- Life --------------------------------------------------------------- */

bool weblisten_set(struct weblisten *l, const char *key, const char *value)
{
    char **setting = text_equal(key, "link.listen")        ? &l->set.listen
                     : text_equal(key, "link.address")     ? &l->set.address
                     : text_equal(key, "link.url")         ? &l->set.url
                     : text_equal(key, "link.certificate") ? &l->set.certificate
                     : text_equal(key, "link.key")         ? &l->set.key
                                                           : NULL;

    if (setting == NULL) {
        return false;
    }
    if (setting != &l->set.address && !text_equal(*setting, value)) {
        shut(l, WEBSERVER_PUBLIC);
    }
    mem_set_string(setting, value);
    return true;
}

static void copy_settings(struct weblisten_settings *to,
                          const struct weblisten_settings *from)
{
    mem_set_string(&to->listen, from->listen);
    mem_set_string(&to->address, from->address);
    mem_set_string(&to->url, from->url);
    mem_set_string(&to->certificate, from->certificate);
    mem_set_string(&to->key, from->key);
}

void weblisten_settings_close(struct weblisten_settings *s)
{
    copy_settings(s, &(struct weblisten_settings){0});
}

struct weblisten *weblisten_new(struct core *c,
                                const struct weblisten_settings *settings,
                                const struct webserver_ops *ops, void *arg,
                                void (*cb)(struct core *c))
{
    struct weblisten *l = mem_calloc(1, sizeof *l);

    l->core = c;
    l->ops = ops;
    l->arg = arg;
    l->on_router = cb;
    l->arp = timer_new(c->loop, on_wait_over, l);
    l->patience = timer_new(c->loop, on_wait_over, l);
    copy_settings(&l->set, settings);
    return l;
}

void weblisten_free(struct weblisten *l)
{
    for (enum webserver_kind k = 0; k < WEBSERVER_KINDS; k++) {
        shut(l, k);
    }
    timer_free(l->arp);
    timer_free(l->patience);
    weblisten_settings_close(&l->set);
    free(l);
}
