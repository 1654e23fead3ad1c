/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach_text.h"

#include <stdio.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach_parts.h"
#include "engine/group/reach/reach_self.h"
#include "engine/peers/server/server.h"
#include "trust/card.h"
#include "util/intl.h"
#include "util/map.h"

const char *reach_explain(const struct reach *r, const char *group,
                          const char *key, char out[ERR_TEXT_MAX])
{
    const struct reach_outcome *o = map_get_text(r->outcomes, key);
    const struct group *g = group_find(r->core, group);
    const struct card *who = reach_member(g, key);
    const struct card *asked = o != NULL ? reach_member(g, o->asked) : NULL;
    unsigned port = server_port(r->core->server);

    if (o == NULL || who == NULL || o->met == 0 || o->met == P2P_EAGAIN) {
        return NULL;
    }
    if (asked != NULL && o->relayed == P2P_ENOTSUP) {
        snprintf(out, ERR_TEXT_MAX,
                 _("member %s is not reachable, and nobody relays yet; %s was "
                   "asked to, and has not answered"),
                 who->name, asked->name);
    } else if (o->met == P2P_ENOTSUP) {
        snprintf(out, ERR_TEXT_MAX,
                 _("member %s is not reachable: one of you has only IPv4, the "
                   "other only IPv6; a tracker started with --relay can relay"),
                 who->name);
    } else if (r->core->is_double_nat) {
        snprintf(out, ERR_TEXT_MAX,
                 _("member %s is not reachable: your router has no public "
                   "address, and no relay works; ask a reachable member to "
                   "set net.relay"),
                 who->name);
    } else if (o->relayed != P2P_ENOTSUP) {
        snprintf(
            out, ERR_TEXT_MAX,
            _("member %s is not reachable: your routers prevent a connection, "
              "and the relay fails; open TCP port %u at your router"),
            who->name, port);
    } else if (reach_changes_ports(r, group_pin(g))) {
        snprintf(out, ERR_TEXT_MAX,
                 _("member %s is not reachable: you are behind symmetric NAT, "
                   "and nobody relays; open TCP port %u at your router, or ask "
                   "a reachable member to set net.relay"),
                 who->name, port);
    } else {
        snprintf(out, ERR_TEXT_MAX,
                 _("member %s is not reachable: your routers prevent a "
                   "connection, and nobody relays; open TCP port %u at your "
                   "router, or ask a reachable member to set net.relay"),
                 who->name, port);
    }
    return who->name;
}
