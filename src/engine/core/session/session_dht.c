/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/session_dht.h"

#include <stdio.h>
#include <string.h>

#include "engine/core/session/dht_dialer.h"
#include "engine/core/session/session_internal.h"
#include "engine/core/session/uplink_internal.h"
#include "net/dial.h"
#include "trust/invitation.h"
#include "util/hex.h"
#include "util/mem.h"

void session_dht_look(struct session *s)
{
    for (size_t i = 0; i < s->list.count; i++) {
        uplink_dht_look(s->list.places[i].uplink);
    }
}

void session_dht_set(struct session *s, const char *setting,
                     void (*on_first_use)(void *arg), void *arg)
{
    dht_dialer_set(s->dht, setting, on_first_use, arg);
}

static bool is_listed(const struct session *s, const char *pin)
{
    for (size_t i = 0; i < s->list.count; i++) {
        if (uplink_dht_has_pin(s->list.places[i].uplink, pin)) {
            return true;
        }
    }
    return false;
}

/* A history may be behind the name that worked last, or ahead of it. What it
 * gains while its tracker answers is the newer. */
bool session_dht_take(struct session *s, const struct contact *c)
{
    char pin[SESSION_PIN_SIZE];

    if (!dial_is_dht_name(c->host) || !(c->has_pin || c->has_half_pin)) {
        return false;
    }
    hex_encode(c->pin, sizeof c->pin, pin);
    if (dht_dialer_add(s->dht, pin, c->host, c->has_half_pin)) {
        if (is_listed(s, pin) && session_is_in_at(s, pin)) {
            dht_dialer_add(s->dht, pin, c->host, true);
            dht_dialer_keep(s->dht, pin);
        }
        session_dht_look(s);
    }
    return is_listed(s, pin);
}

char *session_dht_line(const struct session *s, const char *pin,
                       const char *addresses, const char *name)
{
    const char *all = addresses != NULL ? addresses : session_tracker(s);
    struct invitation line = {.is_tracker = true};
    uint8_t whole[CONTACT_PIN_SIZE];
    char text[INVITATION_MAX];

    if (pin == NULL || hex_decode(pin, whole, sizeof whole) < 0) {
        return NULL;
    }
    name = name != NULL ? name : dht_dialer_name(s->dht, pin);
    if (name == NULL) {
        return NULL;
    }
    snprintf(text, sizeof text, "%.*s", (int)strcspn(all, " "), all);
    line.tracker_count =
        contact_parse(text, line.trackers, NULL) == 0 &&
        invitation_scope(line.trackers[0].host) != IPSCOPE_SELF &&
        !dial_is_dht_name(line.trackers[0].host);
    memcpy(line.pin, whole, sizeof line.pin);
    invitation_add_name(&line, name);
    invitation_write(&line, text);
    return mem_strdup(text);
}

void session_dht_retire(struct session *s, const char *pin)
{
    dht_dialer_retire(s->dht, pin);
}

bool session_dht_is_own(const struct session *s, const char *pin)
{
    for (size_t i = 0; i < s->list.count; i++) {
        const struct uplink *u = s->list.places[i].uplink;

        if (uplink_dht_has_pin(u, pin) &&
            invitation_scope(u->tracker.host) == IPSCOPE_SELF) {
            return true;
        }
    }
    return false;
}

bool session_dht_take_first_use(struct session *s, const char *pin)
{
    return !session_dht_is_own(s, pin) && dht_dialer_take_first_use(s->dht);
}

void session_dht_add(struct session *s, const char *pin, const char *name)
{
    dht_dialer_add(s->dht, pin, name, true);
    session_dht_look(s);
}

bool session_dht_expect(struct session *s, const char *pin, const char *name)
{
    dht_dialer_add(s->dht, pin, name, true);
    dht_dialer_renew(s->dht);
    dht_dialer_hurry(s->dht, pin, false);
    for (size_t i = 0; i < s->list.count; i++) {
        struct uplink *u = s->list.places[i].uplink;

        if (uplink_dht_has_pin(u, pin) && !uplink_is_ready(u)) {
            uplink_dht_want(u);
        }
    }
    return is_listed(s, pin);
}

char *session_dht_pinned_address(const struct session *s, const char *pin)
{
    const char *address = session_address_at(s, pin);
    char *with_name = session_dht_line(s, pin, address, NULL);
    struct invitation line = {.tracker_count = 1, .is_tracker = true};
    uint8_t whole[CONTACT_PIN_SIZE];
    char text[INVITATION_MAX];

    if (with_name != NULL || hex_decode(pin, whole, sizeof whole) < 0 ||
        contact_parse(address, line.trackers, NULL) < 0) {
        return with_name;
    }
    memcpy(line.pin, whole, sizeof line.pin);
    invitation_write(&line, text);
    return mem_strdup(text);
}

void session_dht_keep(struct session *s, const char *pin)
{
    dht_dialer_keep(s->dht, pin);
}

void session_dht_hurry(struct session *s, bool is_forced)
{
    if (is_forced) {
        dht_dialer_renew(s->dht);
    }
    for (size_t i = 0; i < s->list.count; i++) {
        const struct uplink *u = s->list.places[i].uplink;

        if (u->dht.has_failed) {
            dht_dialer_hurry(s->dht, uplink_dht_pin(u), is_forced);
        }
    }
    session_dht_look(s);
}

void session_dht_restart(struct session *s, const char *pin)
{
    dht_dialer_restart(s->dht, pin);
    session_dht_look(s);
}

const char *session_dht_name(const struct session *s, const char *pin)
{
    return dht_dialer_is_retired(s->dht, pin) ? NULL
                                              : dht_dialer_name(s->dht, pin);
}

const char *session_dht_step(const struct session *s, const char *pin)
{
    return dht_dialer_step(s->dht, pin);
}

const char *session_dht_failure(const struct session *s, const char *pin)
{
    return dht_dialer_failure(s->dht, pin);
}

const char *session_dht_name_at(const struct session *s, const char *far_end)
{
    for (size_t i = 0; i < s->list.count; i++) {
        const struct uplink *u = s->list.places[i].uplink;

        if (uplink_is_open(u) && u->dht.is_used &&
            strcmp(uplink_far_end(u), far_end) == 0) {
            return uplink_dht_name(u);
        }
    }
    return NULL;
}

bool session_dht_is_allowed(const struct session *s, const char *pin)
{
    return s != NULL && dht_dialer_is_on(s->dht) &&
           session_dht_name(s, pin) != NULL;
}

struct tunnel *session_dht_use_tunnel(struct session *s, const char *pin)
{
    return session_dht_is_allowed(s, pin) ? dht_dialer_use_tunnel(s->dht)
                                          : NULL;
}
