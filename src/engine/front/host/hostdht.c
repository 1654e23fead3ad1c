/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostdht.h"

#include <stdlib.h>
#include <stdio.h>

#include "engine/core/state/core.h"
#include "engine/front/command/invitecmd.h"
#include "engine/group/history/group.h"
#include "trust/roster.h"
#include "util/conf.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* clang-format off */
static const struct {
    const char *word;   /* in the bulletin and in JSON */
    const char *advice; /* N_() */
} states[HOSTDHT_STATES] = {
    [HOSTDHT_UNSUPPORTED] = {"unsupported",
        N_("This p2ptui was built without ngtcp2, so friends cannot reach you through the DHT.")},
    [HOSTDHT_OFF] = {"off",
        N_("To let friends find you through BitTorrent's public DHT, use 'set net.dht on', then 'quit' and start again.")},
    [HOSTDHT_UNASKED] = {"unasked",
        N_("To let friends find you through BitTorrent's public DHT, type 'host start' on a terminal, or set net.dht.")},
    [HOSTDHT_UNUSED] = {"unused", NULL},
    [HOSTDHT_TRYING] = {"trying", NULL},
    [HOSTDHT_PUBLISHED] = {"published", NULL},
    [HOSTDHT_SILENT] = {"dht_silent",
        N_("BitTorrent's public DHT does not answer here.")},
    [HOSTDHT_NOT_STORED] = {"not_stored",
        N_("BitTorrent's public DHT has not stored your address yet. Invitations will work once it has.")},
    [HOSTDHT_NOT_SAVED] = {"not_saved",
        N_("Your tracker cannot save its DHT name; its log says why.")},
    [HOSTDHT_NO_HELPER] = {"no_helper",
        N_("Your tracker's DHT process is not running; its log says why.")},
};
/* clang-format on */

static unsigned read_count(const struct conf *bulletin, const char *key)
{
    const char *value = conf_get(bulletin, key);

    return value != NULL ? (unsigned)strtoul(value, NULL, 10) : 0;
}

struct hostdht hostdht_read(const struct conf *bulletin, const char *setting)
{
    struct hostdht d = {.state = HOSTDHT_UNASKED,
                        .answered = read_count(bulletin, "dht-answered"),
                        .stored = read_count(bulletin, "dht-stored")};
    const unsigned cause = read_count(bulletin, "dht-cause");

    if (cause > TUNNEL_CAUSE_NONE && cause < TUNNEL_CAUSES) {
        d.cause = (enum tunnel_cause)cause;
        snprintf(d.cause_text, sizeof d.cause_text, "%s.",
                 _(tunnel_cause_text(d.cause)));
    }
    if (!tunnel_is_supported()) {
        d.state = HOSTDHT_UNSUPPORTED;
    } else if (text_equal(setting, "off")) {
        d.state = HOSTDHT_OFF;
    }
    /* A tracker that says "off", or nothing, does not know why. */
    for (enum hostdht_state s = HOSTDHT_UNUSED; s < HOSTDHT_STATES; s++) {
        if (text_equal(conf_get(bulletin, "dht"), states[s].word)) {
            d.state = s;
        }
    }
    for (enum tunnel_router r = 0; r <= TUNNEL_ROUTER_STRICT; r++) {
        if (text_equal(conf_get(bulletin, "dht-router"),
                       tunnel_router_word(r))) {
            d.router = r;
        }
    }
    return d;
}

const char *hostdht_advice(const struct hostdht *d)
{
    const char *advice = states[d->state].advice;

    if (d->cause != TUNNEL_CAUSE_NONE) {
        return d->cause_text;
    }
    return advice != NULL ? _(advice) : NULL;
}

void hostdht_add_state(const struct hostdht *d, struct rows *rows)
{
    const char *news = NULL;

    if (d->state == HOSTDHT_UNUSED) {
        news = _("If port forwarding fails, BitTorrent's public DHT is used.");
    } else if (d->state == HOSTDHT_PUBLISHED) {
        news = invitecmd_dht_news();
    } else if (d->state == HOSTDHT_TRYING) {
        news = _("Your address is being published in BitTorrent's public DHT.");
    } else if (d->state > HOSTDHT_TRYING) {
        news = _("Your tracker keeps trying BitTorrent's public DHT.");
    }
    core_add_field(rows, "dht", "DHT", states[d->state].word);
    if (news != NULL) {
        core_add_field(rows, "dht_news", _("Note"), news);
    }
}

void hostdht_add_figures(const struct hostdht *d, struct rows *rows)
{
    if (d->state >= HOSTDHT_TRYING) {
        core_add_number(rows, "dht_answered", _("Nodes answered"), d->answered);
        core_add_number(rows, "dht_stored", _("Nodes stored"), d->stored);
        core_add_field(rows, "router_kind", _("Kind of router"),
                       tunnel_router_word(d->router));
    }
}

/* It is shown before the renaming and after it. free() the result. */
static char *cut_off_text(const char *groups, unsigned invitations)
{
    char *members, *lines, *text;

    if (groups == NULL) {
        return mem_strdup(
            _("Earlier invitations and recovery notes will work only in your "
              "own network. Rewrite yours with 'note'."));
    }
    members = mem_printf(_("Members of %s who are offline now will need "
                           "'tracker add' with your new address. Everybody "
                           "must rewrite their recovery note ('note')."),
                         groups);
    if (invitations == 0) {
        return members;
    }
    lines = mem_printf(
        ngettext("%u open invitation will work only in your own network.",
                 "%u open invitations will work only in your own network.",
                 invitations),
        invitations);
    text = mem_printf("%s %s", members, lines);
    free(members);
    free(lines);
    return text;
}

void hostdht_add_cut_off(const struct core *c, const char *pin,
                         struct rows *rows)
{
    char *groups = NULL, *text;
    const struct group *g;
    unsigned invitations = 0;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (text_equal(group_pin(g), pin)) {
            char *before = groups;

            groups = before != NULL
                         ? mem_printf("%s, %s", before, group_name(g))
                         : mem_strdup(group_name(g));
            invitations += (unsigned)group_roster(g)->invite_count;
            free(before);
        }
    }
    text = cut_off_text(groups, invitations);
    core_add_field(rows, "groups", _("Groups"), groups);
    core_add_number(rows, "invitations", _("Invitations"), invitations);
    core_add_field(rows, "cuts_off", _("Note"), text);
    free(text);
    free(groups);
}
