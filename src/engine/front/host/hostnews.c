/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostnews.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/front/command/invitecmd.h"
#include "net/interfaces.h"
#include "util/conf.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

static const char *const reaches[] = {"computer", "home", "vpn", "everywhere"};

static const char *get(const struct conf *c, const char *key)
{
    const char *value = conf_get(c, key);

    return value != NULL ? value : "";
}

/* The user has picked a VPN when the line begins with its address. */
static void find_vpns(struct hostnews *n)
{
    char first[CONTACT_HOST_MAX + 10];

    if (n->reach != HOSTNEWS_HOME ||
        ipscope_text(n->local.host) != IPSCOPE_SELF) {
        return; /* none is needed, or it listens at one address only */
    }
    n->vpn_count = interfaces_of_vpns(n->local.port, n->vpns, HOSTNEWS_VPNS);
    contact_format(&n->line.trackers[0], first, sizeof first);
    for (size_t i = 0; i < n->vpn_count; i++) {
        if (strcmp(n->vpns[i], first) == 0) {
            n->reach = HOSTNEWS_VPN;
        }
    }
}

bool hostnews_read(const char *text, const char *dht, struct hostnews *out)
{
    struct conf *c;
    bool is_read;

    if (conf_parse("bulletin", text, &c, NULL) < 0) {
        return false;
    }
    *out = (struct hostnews){.router = PORTMAP_NONSENSE};
    for (enum portmap_result r = 0; r < PORTMAP_RESULTS; r++) {
        if (strcmp(get(c, "router"), portmap_word(r)) == 0) {
            out->router = r;
        }
    }
    for (enum hostnews_reach r = 0; r <= HOSTNEWS_EVERYWHERE; r++) {
        if (strcmp(get(c, "reach"), reaches[r]) == 0) {
            out->reach = r;
        }
    }
    snprintf(out->inside, sizeof out->inside, "%s", get(c, "inside"));
    out->is_direct = strcmp(get(c, "direct"), "yes") == 0;
    out->is_under_vpn = strcmp(get(c, "vpn"), "yes") == 0;
    out->dht = hostdht_read(c, dht);
    out->relay = strtoull(get(c, "relay"), NULL, 10);
    out->relay_links = (unsigned)strtoul(get(c, "relay-links"), NULL, 10);
    out->relays_for_all = strcmp(get(c, "relay-for"), "all") == 0;
    out->is_confined = strcmp(get(c, "confined"), "yes") == 0;
    out->cannot_confine = strcmp(get(c, "confined"), "unsupported") == 0;
    out->is_on_ecryptfs = strcmp(get(c, "confined"), "ecryptfs") == 0;
    is_read = invitation_find(get(c, "line"), &out->line, NULL) == 0 &&
              contact_parse(get(c, "local"), &out->local, NULL) == 0;
    conf_free(c);
    if (is_read) {
        find_vpns(out);
    }
    return is_read;
}

const char *hostnews_name(const struct hostnews *n)
{
    const char *last = n->line.trackers[n->line.tracker_count - 1].host;

    return tunnel_is_name(last) ? last : NULL;
}

bool hostnews_relies_on_dht(const struct hostnews *n)
{
    return n->dht.state == HOSTDHT_PUBLISHED && !n->is_direct;
}

/* The public IPv6 address in the line, or NULL. */
static const char *ipv6_of(const struct hostnews *n)
{
    for (int i = 0; i < n->line.tracker_count; i++) {
        const char *host = n->line.trackers[i].host;

        if (strchr(host, ':') != NULL && ipscope_text(host) == IPSCOPE_FAR) {
            return host;
        }
    }
    return NULL;
}

static char *news_of(const struct hostnews *n)
{
    const struct contact *best = &n->line.trackers[0];

    if (n->reach == HOSTNEWS_COMPUTER) {
        return mem_strdup(_("Only people at this computer can join yet."));
    }
    if (n->reach == HOSTNEWS_HOME) {
        return mem_strdup(_("Only people in your own network can join yet."));
    }
    if (n->reach == HOSTNEWS_VPN) {
        return mem_printf(
            _("People in your own network or in your VPN (%s) can join."),
            best->host);
    }
    if (hostnews_relies_on_dht(n)) {
        return mem_strdup(
            n->dht.router == TUNNEL_ROUTER_STRICT
                ? _("Friends can join, unless they are behind symmetric NAT "
                    "like you. Then let a friend host ('host ask').")
                : _("Friends can join, even without port forwarding."));
    }
    if (n->router == PORTMAP_OPEN) {
        return mem_printf(_("Your router has opened port %d for friends."),
                          best->port);
    }
    return mem_printf(_("Friends find you at %s, if port %d is open there."),
                      best->host, best->port);
}

/* Takes `more`. */
static void append(char **text, char *more)
{
    char *before = *text;

    *text = mem_printf("%s %s", before, more);
    free(before);
    free(more);
}

/* Takes `remedy`. */
static char *closed_port(const struct hostnews *n, char *remedy)
{
    char *text =
        mem_printf(n->router == PORTMAP_OFF
                       ? _("p2ptui has not asked your router to open port %d.")
                       : _("Your router did not open port %d."),
                   n->local.port);

    append(&text, remedy);
    return text;
}

static char *router_advice(const struct hostnews *n)
{
    const char *first = n->line.trackers[0].host;

    if (n->is_under_vpn) {
        return mem_strdup(_("A VPN takes this computer's traffic, so your "
                            "router cannot let friends in while it runs."));
    }
    if (n->router == PORTMAP_HIDDEN || n->inside[0] == '\0') {
        return mem_strdup(_("Your router has no public IPv4 address of its "
                            "own. Your provider may give you one."));
    }
    if (ipscope_text(first) == IPSCOPE_FAR) {
        return closed_port(
            n, mem_printf(_("Open it by hand (TCP, to %s)."), n->inside));
    }
    if (strcmp(first, n->inside) != 0) {
        return mem_printf(_("%s is a private address that you have named; "
                            "'host start auto' undoes that."),
                          first);
    }
    /* The line lacks the router's address, which may be a private one. */
    return closed_port(
        n, mem_printf(_("If its status page shows a public address, open the "
                        "port by hand (TCP, to %s) and name that address with "
                        "'host start ADDRESS:%d'."),
                      n->inside, n->local.port));
}

static char *advice_of(const struct hostnews *n, const char *dir)
{
    char *text;

    if (n->reach == HOSTNEWS_COMPUTER) {
        return mem_printf(_("This computer is in no network, or 'listen' in "
                            "%s/p2p-tracker.conf keeps others out."),
                          dir);
    }
    text = router_advice(n);
    if (hostdht_advice(&n->dht) != NULL) {
        append(&text, mem_strdup(hostdht_advice(&n->dht)));
    }
    if (ipv6_of(n) != NULL) {
        append(&text,
               mem_printf(_("Friends who have IPv6 can join if your router's "
                            "firewall lets them reach %s, TCP port %d."),
                          ipv6_of(n), n->local.port));
    }
    for (size_t i = 0; i < n->vpn_count; i++) {
        append(&text, mem_printf(_("For friends in your VPN: 'host start %s'."),
                                 n->vpns[i]));
    }
    append(&text, mem_strdup(invitecmd_ways_out()));
    return text;
}

static char *addresses_of(const struct hostnews *n)
{
    const int count = n->line.tracker_count - (hostnews_name(n) != NULL);
    char all[INVITATION_MAX] = "";
    size_t at = 0;

    for (int i = 0; i < count; i++) {
        all[at++] = ' ';
        contact_format(&n->line.trackers[i], all + at, sizeof all - at);
        at = strlen(all);
    }
    return mem_strdup(all + 1);
}

/* Takes `value`. */
static void add(struct rows *rows, const char *key, const char *label,
                char *value)
{
    core_add_field(rows, key, label, value);
    free(value);
}

void hostnews_add_addresses(const struct hostnews *n, const char *label,
                            struct rows *rows)
{
    add(rows, "addresses", label, addresses_of(n));
}

static void add_advice(const struct hostnews *n, const char *dir,
                       struct rows *rows)
{
    if (n->reach < HOSTNEWS_VPN) {
        add(rows, "advice", _("What to do"), advice_of(n, dir));
    }
    if (n->reach == HOSTNEWS_HOME && n->vpn_count > 0) {
        char *all = mem_strdup(n->vpns[0]);

        for (size_t i = 1; i < n->vpn_count; i++) {
            append(&all, mem_strdup(n->vpns[i]));
        }
        add(rows, "vpns", _("Your VPNs"), all);
    }
}

void hostnews_add_reach(const struct hostnews *n, const char *dir,
                        struct rows *rows)
{
    core_add_field(rows, "reach", _("Reach"), reaches[n->reach]);
    if (n->reach == HOSTNEWS_HOME && hostnews_name(n) != NULL) {
        core_add_field(
            rows, "limit", _("Limit"),
            _("This invitation works only in your own network, for now."));
    } else if (n->reach == HOSTNEWS_HOME) {
        core_add_field(
            rows, "limit", _("Limit"),
            ipv6_of(n) == NULL
                ? _("This invitation works only in your own network.")
                : _("Works only in your own network, unless IPv6 connects."));
    } else if (n->reach != HOSTNEWS_EVERYWHERE) {
        add(rows, "limit", _("Limit"), news_of(n));
    }
    add_advice(n, dir, rows);
    if (n->dht.state >= HOSTDHT_UNUSED) {
        hostdht_add_state(&n->dht, rows);
    }
}

char *hostnews_relay(const struct hostnews *n)
{
    char rate[UNITS_TEXT];

    if (n->relay == 0) {
        return mem_strdup(_("Your tracker does not relay; 'host relay on' "
                            "lets it."));
    }
    return mem_printf(
        n->relays_for_all
            ? _("Your tracker relays up to %s for anybody with an account; "
                "'host relay off' stops that.")
            : _("Your tracker relays up to %s for your groups; 'host relay "
                "off' stops that."),
        units_rate(n->relay, rate));
}

static void add_confinement(const struct hostnews *n, struct rows *rows)
{
    core_add_field(rows, "confined", _("Confined"),
                   n->is_confined ? "yes" : "no");
    if (n->is_on_ecryptfs) {
        core_add_field(
            rows, "risk", _("Risk"),
            _("A break-in at your tracker could reach your files. It "
              "cannot be confined, because its data is on eCryptfs."));
    } else if (!n->is_confined) {
        core_add_field(
            rows, "risk", _("Risk"),
            n->cannot_confine
                ? _("A break-in at your tracker could reach your files. "
                    "Confining it needs Landlock (Linux 5.13), seccomp, and a "
                    "profile outside /usr and /etc.")
                : _("A break-in at your tracker could reach your files. 'host "
                    "stop' and 'host start' confine it."));
    }
}

static void suggest_always(const struct hostnews *n, struct rows *rows)
{
    if (n->is_direct &&
        (n->dht.state == HOSTDHT_UNUSED || n->dht.state == HOSTDHT_UNASKED)) {
        core_add_field(
            rows, "tip", _("Tip"),
            _("A firewall or a new IP address can cut friends off. To let them "
              "find you through BitTorrent's public DHT too, use 'set net.dht "
              "always', then 'quit' and start again."));
    }
}

void hostnews_describe_renamed(const struct hostnews *n, struct rows *rows)
{
    char *news = mem_strdup(_("Your tracker has a new DHT name."));
    char line[INVITATION_MAX];

    append(&news, news_of(n));
    invitation_write(&n->line, line);
    rows_init(rows, ROWS_FIELDS);
    add(rows, "news", _("Now"), news);
    core_add_field(rows, "line", _("Address"), line);
}

void hostnews_describe(const struct hostnews *n, const char *dir,
                       struct rows *rows)
{
    char text[INVITATION_MAX];

    rows_init(rows, ROWS_FIELDS);
    core_add_field(rows, "state", _("State"),
                   n != NULL ? "running" : "stopped");
    if (n == NULL) {
        core_add_field(
            rows, "news", _("Now"),
            _("No tracker of yours runs here; 'host start' starts it."));
    } else {
        add(rows, "news", _("Now"), news_of(n));
        add_advice(n, dir, rows);
        invitation_write(&n->line, text);
        core_add_field(rows, "line", _("Address"), text);
        /* Friends elsewhere use the name in the DHT, not these addresses. */
        hostnews_add_addresses(n,
                               hostnews_relies_on_dht(n) ? _("In your network")
                                                         : _("For friends"),
                               rows);
        contact_format(&n->local, text, sizeof text);
        core_add_field(rows, "tracker", _("For you"), text);
        core_add_field(rows, "reach", _("Reach"), reaches[n->reach]);
        core_add_field(rows, "router", _("Router"), portmap_word(n->router));
        hostdht_add_state(&n->dht, rows);
        hostdht_add_figures(&n->dht, rows);
        suggest_always(n, rows);
        add(rows, "relay", _("Relay"), hostnews_relay(n));
        core_add_number(rows, "relay_rate", _("Relay limit"), n->relay);
        core_add_number(rows, "relay_links", _("Relayed now"), n->relay_links);
        add_confinement(n, rows);
    }
    core_add_field(rows, "data", _("Its data"), dir);
}
