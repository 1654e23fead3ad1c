/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/signpost.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "confine/confine.h"
#include "net/bulletin.h"
#include "net/gateway.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "net/netwatch.h"
#include "net/portmap.h"
#include "net/relay.h"
#include "tracker/cluster/replica.h"
#include "tracker/dhtname.h"
#include "trust/invitation.h"
#include "tunnel/name.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"

enum { SIGNPOST_INTERFACES = 32 };

struct signpost {
    struct signpost_setup setup;
    struct bulletin *bulletin; /* NULL when it could not be made */
    struct portmap *portmap;
    struct dhtname *name;
    struct netwatch *netwatch;
    struct timer *first;
    struct relay_stats relay;
    bool relays_for_owner;
    struct contact others[REPLICA_MEMBERS]; /* host "": a free place */
    char line[INVITATION_MAX];              /* that was logged last */
};

/* The best address of this computer in each family; host "": there is none. */
struct signpost_own {
    struct contact v4, v6;
    struct contact routed; /* of the default route; a VPN's differs from v4 */
    struct contact spare[INVITATION_HOSTS - 1]; /* only without a router */
};

/* Without a router nothing tells which network the friends are in. */
static void find_without_router(uint16_t port, struct signpost_own *own)
{
    char all[INVITATION_HOSTS][ADDRESS_TEXT_MAX];
    const size_t count = interfaces_of_lans(port, all, INVITATION_HOSTS);

    for (size_t i = 0; i < count; i++) {
        (void)contact_parse(all[i], i == 0 ? &own->v4 : &own->spare[i - 1],
                            NULL);
    }
}

/* Bridges of containers and the like have private addresses, too: of those only
 * the one counts that the local router sees. */
static void find_own(const struct contact *listen, struct signpost_own *own)
{
    char all[SIGNPOST_INTERFACES][ADDRESS_TEXT_MAX],
        inside[INET_ADDRSTRLEN] = "", routed[INET_ADDRSTRLEN] = "";
    size_t count =
        interfaces_list(listen->host, listen->port, all, SIGNPOST_INTERFACES);
    struct gateway g;
    struct contact c;
    int best = -1;

    memset(own, 0, sizeof *own);
    if (gateway_find_local(&g)) {
        inet_ntop(AF_INET, g.inside, inside, sizeof inside);
    }
    if (gateway_find(&g)) {
        inet_ntop(AF_INET, g.inside, routed, sizeof routed);
    }
    for (size_t i = 0; i < count && contact_parse(all[i], &c, NULL) == 0; i++) {
        bool is_far = ipscope_text(c.host) == IPSCOPE_FAR;
        int rank = 2 * (strcmp(c.host, inside) == 0) + is_far;

        if (strcmp(c.host, routed) == 0) {
            own->routed = c;
        }
        if (all[i][0] == '[' && is_far) {
            own->v6 = c; /* temporary ones come first */
        } else if (all[i][0] != '[' && rank > best) {
            own->v4 = c;
            best = rank;
        }
    }
    if (inside[0] == '\0' && routed[0] == '\0' &&
        ipscope_text(listen->host) == IPSCOPE_NONE &&
        ipscope_text(own->v4.host) != IPSCOPE_FAR) {
        find_without_router(listen->port, own);
    }
}

static struct contact local_of(const struct signpost *s)
{
    struct contact c = s->setup.listen;

    if (ipscope_text(c.host) == IPSCOPE_NONE) {
        snprintf(c.host, sizeof c.host, "127.0.0.1");
    }
    return c;
}

/* Also of a router that said no: the port may be opened by hand. */
static struct contact outside_of(const struct signpost *s)
{
    const struct portmap_state *router = portmap_state(s->portmap);
    struct contact c = s->setup.address;

    if (c.host[0] == '\0' && ipscope_v4(router->outside) == IPSCOPE_FAR) {
        inet_ntop(AF_INET, router->outside, c.host, sizeof c.host);
        c.port = router->port != 0 ? router->port : s->setup.listen.port;
    }
    return c;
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

/* Returns who can come. The address at home is named, too, since few routers
 * lead from the inside back in. */
static const char *gather(const struct signpost *s,
                          const struct signpost_own *own, struct invitation *i)
{
    bool is_named = s->setup.address.host[0] != '\0';
    bool is_named_far =
        is_named && invitation_scope(s->setup.address.host) == IPSCOPE_FAR;
    bool is_public = ipscope_text(own->v4.host) == IPSCOPE_FAR;

    add(i, outside_of(s));
    if (is_public ? !is_named_far
                  : !contact_same_place(&own->v4, &s->setup.address)) {
        add(i, own->v4);
    }
    if (!is_named) {
        add(i, own->routed); /* for friends in the same VPN */
        is_public |= ipscope_text(own->routed.host) == IPSCOPE_FAR;
    }
    if (is_named_far || is_public ||
        (!is_named && portmap_state(s->portmap)->port != 0)) {
        return "everywhere";
    }
    add(i, own->v6); /* some routers let it through */
    for (size_t n = 0; !is_named && n < INVITATION_HOSTS - 1; n++) {
        add(i, own->spare[n]);
    }
    if (i->tracker_count > 0) {
        return "home";
    }
    add(i, local_of(s));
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
    struct contact local = local_of(s);
    struct signpost_own own;
    char line[INVITATION_MAX], address[CONTACT_HOST_MAX + 10],
        text[BULLETIN_MAX];
    const char *reach;
    bool is_direct = false;

    find_own(&s->setup.listen, &own);
    reach = gather(s, &own, &i);
    for (size_t n = 0; n < REPLICA_MEMBERS; n++) {
        add(&i, s->others[n]);
    }
    if (s->setup.address.host[0] == '\0') {
        add(&i, own.v6); /* for friends who have no IPv4 */
        is_direct = strcmp(reach, "everywhere") == 0;
    }
    reach = add_name(s, reach, &i);
    hex_decode(s->setup.pin, local.pin, sizeof local.pin);
    memcpy(i.pin, local.pin, sizeof i.pin);
    invitation_write(&i, line);
    if (router != PORTMAP_ASKING && strcmp(line, s->line) != 0) {
        log_info("tracker", "its line is %s", line);
        memcpy(s->line, line, sizeof line);
    }
    contact_format(&local, address, sizeof address);
    snprintf(text, sizeof text,
             "line = %s\nlocal = %s,sha256:%s\nrouter = %s\nreach = %s\n"
             "inside = %s\ndirect = %s\n",
             line, address, s->setup.pin, portmap_word(router), reach,
             own.v4.host, is_direct ? "yes" : "no");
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
    s->setup = *setup;
    if (setup->asks_router) {
        s->portmap = portmap_new(l, setup->listen.host, setup->listen.port,
                                 setup->data_dir, post, s);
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
