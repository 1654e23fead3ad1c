/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupplace.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/trackernews.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/profile/profile.h"
#include "trust/roster.h"
#include "util/contact.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

static void bring_account(struct core *c, const struct roster_place *place,
                          const char *label)
{
    struct err e = {0};

    if (profile_add_tracker(c->profile, place->pin, &e) < 0) {
        log_warn("group", "%s: %s", label, e.text);
        return;
    }
    session_renew(c->session);
    core_notice(
        c, NOTICE_INFO, label, NULL,
        _("%s uses the tracker %s now, and your account follows. Should a "
          "login on another computer fail, change your password on this one."),
        label, place->addresses[0]);
}

void groupplace_follow(struct core *c, const struct roster *r,
                       const char *label)
{
    const struct roster_place *place = &r->place;
    char name[TUNNEL_NAME_SIZE];
    struct contact at;

    if (place->pin[0] == '\0' || c->session == NULL ||
        profile_user(c->profile) == NULL) {
        return;
    }
    if (profile_deposit(c->profile, place->pin) == NULL) {
        bring_account(c, place, label);
    }
    if (groupplace_name(r, name)) {
        trackernews_foretell_dht(c, place->pin, label);
    }
    for (int i = 0; i < ROSTER_ADDRESSES_MAX && place->addresses[i] != NULL;
         i++) {
        if (contact_parse_tracker(place->addresses[i], &at, NULL) == 0 &&
            hex_decode(place->pin, at.pin, sizeof at.pin) == 0) {
            at.has_pin = true;
            session_suggest(c->session, &at);
        }
    }
}

bool groupplace_name(const struct roster *r, char out[TUNNEL_NAME_SIZE])
{
    char *const *addresses = r->place.addresses;
    struct contact at;

    for (int i = 0; i < ROSTER_ADDRESSES_MAX && addresses[i] != NULL; i++) {
        if (contact_parse_tracker(addresses[i], &at, NULL) == 0 &&
            tunnel_is_name(at.host)) {
            memcpy(out, at.host, TUNNEL_NAME_SIZE);
            return true;
        }
    }
    return false;
}

const struct roster *groupplace_source(const struct core *c,
                                       const struct group *g)
{
    const char *pin = g->pin;
    size_t cursor = 0;

    while (g != NULL && strcmp(g->history->roster->place.pin, pin) != 0) {
        g = map_next(c->groups, &cursor, NULL, NULL);
    }
    return g != NULL ? g->history->roster : NULL;
}

char *groupplace_label(const struct core *c, const struct roster *r,
                       const char *pin)
{
    const char *name = r->name;
    char *label = mem_strdup(name);

    /* A name such as lab@HOST must not pass for the lab of that tracker. */
    if (c->session != NULL &&
        (map_get_text(c->groups, label) != NULL ||
         (strchr(label, '@') != NULL &&
          session_pin_of(c->session, strrchr(label, '@') + 1) != NULL))) {
        free(label);
        label = mem_printf("%s@%s", name, session_host_at(c->session, pin));
    }
    if (map_get_text(c->groups, label) != NULL) {
        free(label);
        label = mem_printf("%s@%s", name, r->group);
    }
    return label;
}
