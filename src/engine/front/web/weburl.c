/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/weburl.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/webhome.h"
#include "engine/front/web/weblinktypes.h"
#include "engine/front/web/weblisten.h"
#include "engine/group/history/group.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- What a link names -------------------------------------------------- */

void weburl_remember(struct weblink *l, const struct weblisten_place *p)
{
    const bool is_far = strcmp(p->reach, "everywhere") == 0;
    const char *ipv6 = p->base_ipv6 != NULL ? p->own.ipv6.host : NULL;
    const char *lan = p->base_at_home != NULL ? p->own.lan.host : NULL;

    if (l->kind != WEBSERVER_PUBLIC) {
        return;
    }
    json_decref(l->url);
    l->url = json_pack(
        "{s:s,s:s,s:s*,s:s*,s:i,s:i,s:b,s:b,s:b}", "base", p->base, "host",
        p->named.host, "ipv6", ipv6, "lan", lan, "inside", (int)p->port,
        "outside", p->is_by_hand ? 0 : (int)p->way.outside, "extra",
        p->way.is_extra, "uplink",
        is_far && !p->is_proxied && !p->own.is_under_vpn, "router",
        p->own.outside.host[0] != '\0' &&
            strcmp(p->named.host, p->own.outside.host) == 0);
}

/* Returns "" for a missing field. */
static const char *text_of(json_t *url, const char *key)
{
    const char *text = json_string_value(json_object_get(url, key));

    return text != NULL ? text : "";
}

static bool has_flag(json_t *url, const char *key)
{
    return json_is_true(json_object_get(url, key));
}

/* A link of a release before 0.10 has no `url`. Those releases asked the router
 * for the listener's own port. */
static struct webport port_of(const struct weblinks *w, const struct weblink *l)
{
    if (l->url == NULL) {
        const uint16_t port = weblisten_port(w->listen);

        return (struct webport){.inside = port, .outside = port};
    }
    return (struct webport){
        .inside = (uint16_t)core_json_integer(l->url, "inside"),
        .outside = (uint16_t)core_json_integer(l->url, "outside"),
        .is_extra = has_flag(l->url, "extra")};
}

/* ---- Whether it still leads here ---------------------------------------- */

bool weburl_is_away(const struct weblinks *w, const struct weblink *l)
{
    return l->kind == WEBSERVER_HOME &&
           !text_equal(l->network, weblisten_home(w->listen)->identity);
}

static struct weblink_breakage problem(const char *cause, char *text)
{
    return (struct weblink_breakage){cause, text, .is_problem = true};
}

static char *describe_move(const char *before, const char *now)
{
    return mem_printf(_("%s no longer leads to this computer. Replace it with "
                        "%s in the URL, and send that again."),
                      before, now);
}

static struct weblink_breakage unmapped(json_t *url, uint16_t outside,
                                        const struct weblisten_place *now)
{
    const char *host = text_of(url, "host");

    return problem(
        "not_mapped",
        mem_printf(_("No router forwards %s to this computer. Return to the "
                     "network where you made the link. If you are there, "
                     "forward TCP port %u to %s:%u by hand, and run 'set "
                     "link.address %s:%u'."),
                   text_of(url, "base"), outside, now->own.lan.host, now->port,
                   host, outside));
}

static struct weblink_breakage taken(uint16_t outside,
                                     const struct weblisten_place *now)
{
    return problem(
        "port_taken",
        mem_printf(_("The router forwards port %u to another address, perhaps "
                     "this computer's earlier one. That usually ends within an "
                     "hour; otherwise delete the forwarding in the router. "
                     "Until then, the URL works if it begins with %s."),
                   outside, now->base));
}

/* The router's public address is in the URL, and the router has another. */
static struct weblink_breakage renumbered(json_t *url,
                                          const struct weblisten_place *now)
{
    char *base = weblisten_base_of(&now->own.outside);
    char *text = describe_move(text_of(url, "base"), base);

    free(base);
    return problem("moved", text);
}

/* Whether the URL's host and port are the listener's own or the router's, even
 * if a new link would name others. */
static bool is_still_valid(const struct weblinks *w, json_t *url,
                           const struct weblisten_place *now)
{
    struct contact own = {.port = (uint16_t)now->port};
    char *outside = weblisten_base_of(&now->own.outside), *inside;
    bool is_valid;

    snprintf(own.host, sizeof own.host, "%s", text_of(url, "host"));
    inside = weblisten_base_of(&own);
    is_valid = text_equal(text_of(url, "base"), outside) ||
               (text_equal(text_of(url, "base"), inside) &&
                weblisten_answers_at(w->listen, own.host));
    free(inside);
    free(outside);
    return is_valid && !now->is_proxied;
}

static struct weblink_breakage judge_main_url(const struct weblinks *w,
                                              const struct weblink *l,
                                              const struct weblisten_place *now)
{
    const struct webport named = port_of(w, l);
    const char *base = text_of(l->url, "base");
    const char *public_host = now->own.outside.host;
    const bool is_same = strcmp(base, now->base) == 0;
    const bool needs_mapping = named.outside != 0 && !now->is_by_hand;

    if (has_flag(l->url, "uplink") && now->own.is_under_vpn) {
        return problem("vpn", mem_printf(_("A VPN takes this computer's "
                                           "traffic, so %s gets no answer. "
                                           "Turn the VPN off."),
                                         base));
    }
    if (!is_same && strcmp(now->reach, "computer") == 0 &&
        now->own.lan.host[0] == '\0') {
        return problem("offline", mem_strdup(_("This computer is in no network "
                                               "that the link can use.")));
    }
    if (needs_mapping && !now->own.is_mapped && !now->own.is_public) {
        return unmapped(l->url, named.outside, now);
    }
    if (has_flag(l->url, "router") && public_host[0] != '\0' &&
        strcmp(public_host, text_of(l->url, "host")) != 0) {
        return renumbered(l->url, now);
    }
    if (is_same || is_still_valid(w, l->url, now)) {
        return (struct weblink_breakage){0};
    }
    if (needs_mapping && now->own.is_mapped && named.inside == now->port &&
        named.outside != now->way.outside) {
        return taken(named.outside, now);
    }
    return problem("moved", describe_move(base, now->base));
}

/* The URL for IPv6 or for the LAN, whose host is in the field `key`. Returns
 * NULL if the link has none, or it works. */
static char *judge_other_url(const struct weblinks *w, json_t *url,
                             const char *key, const struct contact *now)
{
    struct contact before = {.port = now->port};
    char *old_base, *new_base, *text;

    snprintf(before.host, sizeof before.host, "%s", text_of(url, key));
    if (before.host[0] == '\0' ||
        weblisten_answers_at(w->listen, before.host)) {
        return NULL;
    }
    before.port = (uint16_t)core_json_integer(url, "inside");
    old_base = weblisten_base_of(&before);
    new_base = weblisten_base_of(now);
    text = now->host[0] != '\0'
               ? describe_move(old_base, new_base)
               : mem_printf(_("%s no longer leads to this computer. Return to "
                              "the network where you made the link, and turn "
                              "any VPN off."),
                            old_base);
    free(old_base);
    free(new_base);
    return text;
}

static struct weblink_breakage judge_urls(const struct weblinks *w,
                                          const struct weblink *l,
                                          const struct weblisten_place *now)
{
    struct weblink_breakage b = judge_main_url(w, l, now);

    if (b.text == NULL) {
        b = problem("moved",
                    judge_other_url(w, l->url, "ipv6", &now->own.ipv6));
    }
    if (b.text == NULL) { /* guests elsewhere notice nothing of this one */
        b.cause = "lan_moved";
        b.text = judge_other_url(w, l->url, "lan", &now->own.lan);
        b.is_problem = false;
    }
    return b;
}

/* An old link most likely names what a new one would, once that works from
 * everywhere and has the listener's own port. */
static void guess_url(struct weblink *l, const struct weblisten_place *now)
{
    const bool has_own_port =
        now->way.outside == 0 || now->way.outside == now->port;

    if (has_own_port && strcmp(now->reach, "everywhere") == 0) {
        weburl_remember(l, now);
        l->has_new_pins = true;
    }
}

static struct weblink_breakage judge_public(const struct weblinks *w,
                                            struct weblink *l)
{
    const struct webport named = port_of(w, l);
    struct weblink_breakage b = {0};
    struct weblisten_place now;

    weblisten_place(w->listen, WEBSERVER_PUBLIC, &named, &now);
    if (!now.is_pending && l->url == NULL) {
        guess_url(l, &now);
    } else if (!now.is_pending) {
        b = judge_urls(w, l, &now);
    }
    weblisten_place_close(&now);
    return b;
}

static struct weblink_breakage judge(const struct weblinks *w,
                                     struct weblink *l)
{
    const char *trouble = weblisten_trouble(w->listen, l->kind);

    if (weburl_is_away(w, l)) {
        return (struct weblink_breakage){
            "other_network",
            mem_strdup(_("It was made in another network, or at another "
                         "address. Make a new link.")),
            .is_problem = false};
    }
    if (trouble != NULL) {
        return problem("no_listener", mem_strdup(trouble));
    }
    if (l->kind == WEBSERVER_PUBLIC && weblisten_port(w->listen) != 0) {
        return judge_public(w, l);
    }
    return (struct weblink_breakage){0};
}

/* ---- All links ---------------------------------------------------------- */

static void keep_ports(const struct weblinks *w)
{
    struct webport *named = mem_calloc(w->count + 1, sizeof *named);
    const struct weblink *l;
    size_t count = 0;

    TAILQ_FOREACH(l, &w->list, entry)
    {
        if (l->kind == WEBSERVER_PUBLIC) {
            named[count++] = port_of(w, l);
        }
    }
    webports_keep(weblisten_ports(w->listen), named, count,
                  !LIST_EMPTY(&w->commands));
    free(named);
}

/* Most links name the same, and each verdict asks the kernel many times. */
static bool shares_verdict(const struct weblink *l, const struct weblink *other)
{
    return other != NULL && l->url != NULL && json_equal(l->url, other->url);
}

void weburl_review(struct core *c)
{
    const struct weblink *last = NULL;
    struct weblink *l;

    keep_ports(c->web);
    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        struct weblink_breakage b;

        if (shares_verdict(l, last)) {
            b = last->breakage;
            b.text = mem_strdup(b.text);
        } else {
            b = judge(c->web, l);
        }
        if (text_compare(b.text, l->breakage.text) != 0) {
            core_touch_status(c);
        }
        free(l->breakage.text);
        l->breakage = b;
        last = l->url != NULL ? l : last;
    }
}

static void add_entry(struct rows *list, const struct weblink *l,
                      const char *group)
{
    const struct weblink_breakage *b = &l->breakage;
    char *id = mem_printf("%08" PRIx32, l->id);
    /* An entry that was dismissed returns with the next change. */
    char *key = mem_printf("%s %s", id, b->text);

    status_add(list, (struct status_entry){
                         .kind = STATUS_LINK_BROKEN,
                         .key = key,
                         .group = group,
                         .name = l->name,
                         .cause = b->cause,
                         .is_problem = b->is_problem,
                         .message = mem_printf(
                             _("Link %s to %s: %s"), id,
                             l->name != NULL ? l->name : group, b->text)});
    free(key);
    free(id);
}

void weburl_add_status(struct core *c, struct rows *list)
{
    const struct weblink *l;

    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        const struct group *g = group_find_id(c, l->group_id);

        if (l->breakage.text != NULL && !l->is_for_player && g != NULL &&
            !webcover_is_removed(l)) {
            add_entry(list, l, group_name(g));
        }
    }
}
