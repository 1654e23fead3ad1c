/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/signpost.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "confine/confine.h"
#include "net/bulletin.h"
#include "net/loop.h"
#include "net/netwatch.h"
#include "net/ownaddress.h"
#include "net/portmap.h"
#include "net/relay.h"
#include "tracker/cluster/replica.h"
#include "tracker/dhtname.h"
#include "trust/invitation.h"
#include "tunnel/name.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    /* A port that is taken for longer than two leases is not held by our own
     * earlier address, and will not come back. */
    SIGNPOST_SUBSTITUTE_MS = 2 * 3600 * 1000,
    SIGNPOST_PORTS_TEXT = sizeof "65535 65535\n",
};

struct signpost {
    struct loop *loop;
    struct signpost_setup setup;
    struct bulletin *bulletin; /* NULL when it could not be made */
    struct portmap *portmap;
    uint16_t outside_port;    /* that invitations name, or 0 */
    int64_t substitute_until; /* when a substitute replaces it, or 0 */
    struct dhtname *name;
    struct netwatch *netwatch;
    struct timer *first;
    struct relay_stats relay;
    bool relays_for_owner;
    struct contact others[REPLICA_MEMBERS]; /* host "": a free place */
    char line[INVITATION_MAX];              /* that was logged last */
};

/* The file has the listener's port, and the outside port that it got. */
static void load_outside_port(struct signpost *s)
{
    char *path = mem_join(s->setup.data_dir, "outside-port"), *text = NULL, *at;

    if (fd_read_file(path, SIGNPOST_PORTS_TEXT, (uint8_t **)&text, NULL) == 0 &&
        strtoul(text, &at, 10) == s->setup.listen.port) {
        s->outside_port = (uint16_t)strtoul(at, NULL, 10);
    }
    free(text);
    free(path);
}

static void store_outside_port(const struct signpost *s)
{
    char *path = mem_join(s->setup.data_dir, "outside-port");
    char *text = mem_printf("%u %u\n", s->setup.listen.port, s->outside_port);
    const int rv = fd_replace_file(path, text, strlen(text), 0600);

    if (rv < 0) {
        log_warn("tracker", "cannot write %s: %s", path, err_text(rv));
    }
    free(text);
    free(path);
}

/* Invitations that were sent name the first port that the router gave. */
static void keep_outside_port(struct signpost *s)
{
    const uint16_t mapped = portmap_state(s->portmap)->port;
    const int64_t now = loop_now_ms(s->loop);

    if (mapped == 0 || mapped == s->outside_port) {
        s->substitute_until = 0;
    } else if (s->outside_port != 0 && s->substitute_until == 0) {
        s->substitute_until = now + SIGNPOST_SUBSTITUTE_MS;
    } else if (now >= s->substitute_until) {
        s->outside_port = mapped;
        s->substitute_until = 0;
        store_outside_port(s);
        portmap_want(s->portmap, mapped);
    }
}

static void add(struct invitation *i, struct contact c)
{
    for (int n = 0; n < i->tracker_count; n++) {
        if (contact_same_place(&i->trackers[n], &c)) {
            return;
        }
    }
    if (c.host[0] != '\0' && i->tracker_count < INVITATION_HOSTS) {
        i->trackers[i->tracker_count++] = c;
    }
}

/* A substitute port is given back once the router frees the usual one. So an
 * invitation that is made meanwhile names both. */
static void add_usual_port(const struct signpost *s,
                           const struct ownaddress *own, struct invitation *i)
{
    struct contact usual = own->outside;

    if (own->is_mapped && s->outside_port != 0) {
        usual.port = s->outside_port;
        add(i, usual);
    }
}

/* Returns who can come. The address at home is named, too, since few routers
 * lead from the inside back in. */
static const char *gather(const struct signpost *s,
                          const struct ownaddress *own, struct invitation *i)
{
    bool is_named = s->setup.address.host[0] != '\0';
    bool is_named_far =
        is_named && invitation_scope(s->setup.address.host) == IPSCOPE_FAR;
    bool is_lan_far = ipscope_text(own->lan.host) == IPSCOPE_FAR;

    add(i, is_named ? s->setup.address : own->outside);
    if (!is_lan_far || !is_named_far) {
        add(i, own->lan);
    }
    if (!is_named) {
        add_usual_port(s, own, i);
        add(i, own->routed); /* for friends in the same VPN */
    }
    if (is_named ? is_named_far || (is_lan_far && own->is_public)
                 : own->is_public || own->is_mapped) {
        return "everywhere";
    }
    add(i, own->ipv6); /* some routers let it through */
    for (size_t n = 0; !is_named && n < OWNADDRESS_SPARES; n++) {
        add(i, own->spares[n]);
    }
    if (i->tracker_count > 0) {
        return "home";
    }
    add(i, own->local);
    return "computer";
}

/* Returns who can come with the help of the DHT. A name stays
 * in the line while the router is open: members need it when that closes. */
static const char *add_name(struct signpost *s, const char *reach,
                            struct invitation *i)
{
    const bool is_named = s->setup.address.host[0] != '\0';
    const bool has_use = !is_named && strcmp(reach, "computer") != 0;
    const bool is_closed = strcmp(reach, "home") == 0 &&
                           portmap_state(s->portmap)->result != PORTMAP_ASKING;

    dhtname_set_needed(
        s->name,
        has_use && (is_closed || tunnel_setting_is_always(s->setup.dht)));
    if (has_use && dhtname_get(s->name)[0] != '\0') {
        invitation_add_name(i, dhtname_get(s->name));
    }
    return dhtname_is_published(s->name) ? "everywhere" : reach;
}

static void post(void *arg)
{
    struct signpost *s = arg;
    enum portmap_result router = portmap_state(s->portmap)->result;
    struct invitation i = {.is_tracker = true};
    struct ownaddress own;
    char line[INVITATION_MAX], address[CONTACT_HOST_MAX + 10],
        text[BULLETIN_MAX];
    const char *reach;
    bool is_direct = false;

    keep_outside_port(s);
    ownaddress_find(&s->setup.listen, portmap_state(s->portmap), &own);
    reach = gather(s, &own, &i);
    for (size_t n = 0; n < REPLICA_MEMBERS; n++) {
        add(&i, s->others[n]);
    }
    if (s->setup.address.host[0] == '\0') {
        add(&i, own.ipv6); /* for friends who have no IPv4 */
        is_direct = strcmp(reach, "everywhere") == 0;
    }
    reach = add_name(s, reach, &i);
    hex_decode(s->setup.pin, own.local.pin, sizeof own.local.pin);
    memcpy(i.pin, own.local.pin, sizeof i.pin);
    invitation_write(&i, line);
    if (router != PORTMAP_ASKING && strcmp(line, s->line) != 0) {
        log_info("tracker", "its line is %s", line);
        memcpy(s->line, line, sizeof line);
    }
    contact_format(&own.local, address, sizeof address);
    snprintf(text, sizeof text,
             "line = %s\nlocal = %s,sha256:%s\nrouter = %s\nreach = %s\n"
             "inside = %s\ndirect = %s\nvpn = %s\n",
             line, address, s->setup.pin, portmap_word(router), reach,
             own.lan.host, is_direct ? "yes" : "no",
             own.is_under_vpn ? "yes" : "no");
    snprintf(text + strlen(text), sizeof text - strlen(text),
             "relay = %llu\nrelay-links = %u\nrelay-for = %s\nconfined = %s\n",
             (unsigned long long)s->relay.rate, s->relay.links,
             s->relays_for_owner ? "owner" : "all", confine_result());
    dhtname_format(s->name, text + strlen(text), sizeof text - strlen(text));
    if (s->bulletin != NULL) {
        bulletin_post(s->bulletin, text);
    }
}

void signpost_set_relay(struct signpost *s, const struct relay_stats *relay,
                        bool is_for_owner)
{
    if (s != NULL &&
        (relay->rate != s->relay.rate || relay->links != s->relay.links ||
         is_for_owner != s->relays_for_owner)) {
        s->relay = *relay;
        s->relays_for_owner = is_for_owner;
        timer_start(s->first, 0);
    }
}

void signpost_set_members(struct signpost *s,
                          const struct replica_status *cluster)
{
    for (size_t n = 0; n < REPLICA_MEMBERS; n++) {
        struct contact c = {.port = 0};

        if (n < cluster->count && !cluster->members[n].is_self) {
            (void)contact_parse(cluster->members[n].address, &c, NULL);
        }
        if (!contact_same_place(&c, &s->others[n])) {
            s->others[n] = c;
            timer_start(s->first, 0);
        }
    }
}

void signpost_reload(struct signpost *s)
{
    if (s != NULL) {
        dhtname_reload(s->name);
        post(s);
    }
}

void signpost_expect_calls(struct signpost *s)
{
    if (s != NULL) {
        dhtname_expect_calls(s->name);
    }
}

struct signpost *signpost_new(struct loop *l,
                              const struct signpost_setup *setup)
{
    const struct dhtname_setup name = {setup->dht, setup->data_dir, setup->pin,
                                       setup->accept, setup->accept_arg};
    struct signpost *s = mem_calloc(1, sizeof *s);
    int rv = bulletin_new(l, setup->data_dir, &s->bulletin);

    if (rv < 0) {
        log_warn("tracker", "'line' and 'stop' will not find it: %s",
                 err_text(rv));
    }
    s->loop = l;
    s->setup = *setup;
    if (setup->asks_router) {
        s->portmap = portmap_new(l, setup->listen.host, setup->listen.port,
                                 setup->data_dir, post, s);
        load_outside_port(s);
        portmap_want(s->portmap, s->outside_port);
    }
    s->name = dhtname_new(l, &name, post, s);
    s->netwatch = netwatch_new(l, post, s);
    s->first = timer_new(l, post, s);
    timer_start(s->first, 0);
    return s;
}

void signpost_free(struct signpost *s)
{
    if (s == NULL) {
        return;
    }
    portmap_free(s->portmap);
    dhtname_free(s->name);
    netwatch_free(s->netwatch);
    timer_free(s->first);
    bulletin_free(s->bulletin);
    free(s);
}
