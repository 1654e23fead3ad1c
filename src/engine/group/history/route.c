/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/route.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/uplinks.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group_parts.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

static struct route route_to(const char *pin, const char *name, size_t length)
{
    struct route r = {.pin = ""};

    snprintf(r.pin, sizeof r.pin, "%s", pin);
    if (length < sizeof r.name) {
        memcpy(r.name, name, length);
    }
    if (!text_is_name(r.name)) {
        r.name[0] = '\0';
    }
    return r;
}

struct route route_of(const struct core *c, const char *label)
{
    const struct group *g;
    const char *at, *pin;

    label = label != NULL ? label : "";
    g = map_get_text(c->groups, label);
    if (g != NULL) {
        return route_to(g->pin, g->history->roster->name,
                        strlen(g->history->roster->name));
    }
    at = strrchr(label, '@');
    pin = at != NULL && c->session != NULL ? session_pin_of(c->session, at + 1)
                                           : NULL;
    return pin != NULL ? route_to(pin, label, (size_t)(at - label))
                       : route_to("", label, strlen(label));
}

struct group *route_group(const struct core *c, const char *pin,
                          const char *name)
{
    struct group *g;
    size_t cursor = 0;

    if (pin[0] == '\0' && c->session != NULL) {
        pin = session_pin(c->session);
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(g->history->roster->name, name) == 0 &&
            text_equal(g->pin, pin)) {
            break;
        }
    }
    return g;
}

/* No tracker can make it the label of a group at another one. */
void route_relabel(const struct core *c, const char *pin, json_t *object)
{
    const char *name = json_string_value(json_object_get(object, "group"));
    const struct group *g = name != NULL ? route_group(c, pin, name) : NULL;
    char *label;

    if (g != NULL) {
        json_object_set_new(object, "group", json_string(g->name));
    } else if (name != NULL && (!text_equal(pin, session_pin(c->session)) ||
                                route_of(c, name).pin[0] != '\0')) {
        label = mem_printf("%s@%s", name, session_host_at(c->session, pin));
        json_object_del(object, "group");
        if (map_get_text(c->groups, label) == NULL) {
            json_object_set_new(object, "group", json_string(label));
        }
        free(label);
    }
}

bool route_is_open(const struct core *c, const char *label)
{
    struct route r = route_of(c, label);

    return c->session != NULL && session_is_in_at(c->session, r.pin);
}

bool route_is_connecting(const struct core *c, const char *label)
{
    const struct session *s = c->session;
    struct route r = route_of(c, label);

    for (size_t i = 0; s != NULL && i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (uplinks_has_pin(u, r.pin) && !uplinks_is_clear(u) &&
            !uplink_is_unheard(u) && !session_is_guess(s, i)) {
            return !route_is_open(c, label);
        }
    }
    return false;
}

bool route_is_read_only(const struct core *c, const char *label)
{
    return route_is_open(c, label) && !route_is_writable(c, label);
}

bool route_is_writable(const struct core *c, const char *label)
{
    struct route r = route_of(c, label);

    return c->session != NULL && session_is_writable_at(c->session, r.pin);
}

/* A change times out if the majority is lost while it is under way. */
bool route_must_defer(const struct core *c, const char *label, int code)
{
    return code == P2P_ENOTRACKER || code == P2P_EPIN ||
           code == P2P_ENOMAJORITY ||
           (code == P2P_ETIMEDOUT && route_is_read_only(c, label));
}

const char *route_absence(const struct core *c, const char *label)
{
    struct route r = route_of(c, label);
    const char *text =
        c->session != NULL ? session_absence(c->session, r.pin) : NULL;

    return text != NULL ? text : _(err_text(P2P_ENOTRACKER));
}

const char *route_state_text(const struct core *c, const char *label)
{
    return route_is_connecting(c, label) ? _("connecting to the tracker")
                                         : route_absence(c, label);
}

int64_t route_time(const struct core *c, const char *label)
{
    struct route r = route_of(c, label);

    return session_time(c->session, r.pin);
}

const char *route_owner(const struct core *c, const char *pin)
{
    for (size_t i = 0; c->session != NULL && i < session_count(c->session);
         i++) {
        const struct uplink *u = session_uplink(c->session, i);

        if (u != NULL && text_equal(uplink_known_pin(u), pin)) {
            return uplink_owner(u);
        }
    }
    return NULL;
}

int64_t route_heard_ms(const struct core *c, const char *label)
{
    struct route r = route_of(c, label);
    int64_t last = 0;

    for (size_t i = 0; r.pin[0] != '\0' && c->session != NULL &&
                       i < session_count(c->session);
         i++) {
        const struct uplink *u = session_uplink(c->session, i);

        if (u != NULL && text_equal(uplink_known_pin(u), r.pin) &&
            uplink_heard_ms(u) > last) {
            last = uplink_heard_ms(u);
        }
    }
    return last;
}

static json_t *with_name(const struct route *r, json_t *params)
{
    if (json_object_get(params, "group") != NULL) {
        json_object_set_new(params, "group", json_string(r->name));
    }
    return params;
}

void route_call(const struct core *c, const char *label, const char *method,
                json_t *params, session_answer_cb cb, void *arg)
{
    struct route r = route_of(c, label);

    if (c->session == NULL) { /* the profile has lost its list of trackers */
        json_decref(params);
        cb(arg, P2P_ENOTRACKER, err_text(P2P_ENOTRACKER), NULL);
        return;
    }
    session_call_to(c->session, r.pin, method, with_name(&r, params), cb, arg);
}

void route_write(const struct core *c, const char *label, const char *method,
                 json_t *params, session_answer_cb cb, void *arg)
{
    struct route r = route_of(c, label);

    session_write(c->session, r.pin, method, with_name(&r, params), cb, arg);
}
