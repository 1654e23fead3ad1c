/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/tracker_offline_text.h"

#include <stdio.h>
#include <string.h>

#include "engine/core/session/uplink_internal.h"
#include "engine/core/session/uplinks.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/ipscope.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"
#include "engine/core/session/dht_dialer.h"

#define ABSENCE_KEY "absence/%s"

enum { ABSENCE_LONG = 5 * 60 /* seconds; more than a restart takes */ };

static void load(struct uplink_away *a, const struct uplink *u)
{
    char key[sizeof ABSENCE_KEY + sizeof u->known];
    const char *owner;
    json_t *row;

    snprintf(key, sizeof key, ABSENCE_KEY, u->known);
    row = jsonrow_get(profile_db(u->profile), PROFILEDB_META, key, NULL);
    owner = json_string_value(json_object_get(row, "owner"));
    snprintf(a->pin, sizeof a->pin, "%s", u->known);
    snprintf(a->owner, sizeof a->owner, "%s", owner != NULL ? owner : "");
    a->since = json_integer_value(json_object_get(row, "since"));
    a->was_seen = json_is_true(json_object_get(row, "seen"));
    json_decref(row);
}

static void store(const struct uplink_away *a, const struct uplink *u)
{
    char key[sizeof ABSENCE_KEY + sizeof u->known];

    snprintf(key, sizeof key, ABSENCE_KEY, u->known);
    jsonrow_put(profile_db(u->profile), PROFILEDB_META, key,
                json_pack("{s:s, s:I, s:b}", "owner", a->owner, "since",
                          (json_int_t)a->since, "seen", a->was_seen));
}

/* Over all addresses of the tracker. A name may lead anywhere. */
static bool has_route(const struct uplinks *l, const struct uplink *of)
{
    char own[1][ADDRESS_TEXT_MAX];

    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (u != of && !uplinks_has_pin(u, uplink_known_pin(of))) {
            continue;
        }
        if (interfaces_lead_to(u->address) ||
            strcmp(u->tracker.host, "localhost") == 0 ||
            (ipscope_text(u->tracker.host) == IPSCOPE_NONE &&
             interfaces_list("", 1, own, 1) > 0)) {
            return true;
        }
    }
    return false;
}

static void describe(struct uplink_away *a, const struct uplink *u)
{
    int64_t now = clock_wall();
    struct moment when = moment_of(a->since != 0 ? a->since : now, now);
    char since[sizeof when.brief + 32];

    snprintf(since, sizeof since,
             a->since != 0 && a->was_seen ? "%s" : _("%s or earlier"),
             when.brief);
    if (a->owner[0] == '\0') {
        snprintf(a->text, sizeof a->text,
                 _("%s has not answered since %s (%s)"), u->address, since,
                 u->problem != NULL ? u->problem : _("no answer"));
    } else {
        snprintf(a->text, sizeof a->text,
                 _("the tracker on %s's computer has not answered since %s"),
                 a->owner, since);
    }
}

/* Not if a tracker elsewhere answers, or the silent one is on this computer.
 * After the theft of a tracker, no member tells its owner of the lock-out. */
static void blame_network(struct uplink_away *a, const struct uplinks *l,
                          const char *user)
{
    struct err e;

    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (ipscope_text(u->tracker.host) == IPSCOPE_SELF
                ? uplinks_has_pin(u, a->pin)
                : uplink_is_ready(u)) {
            return;
        }
    }
    err_set(&e, P2P_ENOTRACKER,
            text_equal(a->owner, user)
                ? _("no member answers, and %s. If you have locked that "
                    "computer out, log in here with your new recovery note; if "
                    "not, this network may block p2ptui")
                : _("%s, and no member answers. Their computers are offline or "
                    "cannot be reached from here; this network may also block "
                    "p2ptui"),
            a->text);
    memcpy(a->text, e.text, sizeof a->text);
}

/* Of a tracker in somebody else's home. */
static bool may_have_moved(const struct uplink_away *a, const struct uplinks *l)
{
    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (uplinks_has_pin(u, a->pin) &&
            ipscope_text(u->tracker.host) == IPSCOPE_SELF) {
            return false;
        }
    }
    return a->owner[0] != '\0' && a->since != 0 &&
           clock_wall() - a->since >= ABSENCE_LONG;
}

/* `u` is the address of the tracker that was heard last. */
static void track(struct uplink_away *a, const struct uplink *u)
{
    if (strcmp(a->pin, u->known) != 0) {
        load(a, u);
    }
    if (uplink_is_ready(u)) {
        const char *owner = u->logged_in ? u->owner : a->owner;

        if (a->since != 0 || strcmp(a->owner, owner) != 0) {
            a->since = 0;
            memmove(a->owner, owner, sizeof a->owner);
            store(a, u);
        }
    } else if (a->since == 0 && uplink_problem(u) != NULL &&
               uplink_is_silent(u)) {
        a->was_seen = u->heard_ms != 0;
        a->since =
            clock_wall() -
            (a->was_seen ? (loop_now_ms(u->loop) - u->heard_ms) / 1000 : 0);
        store(a, u);
    }
}

bool tracker_offline_is_stopped(const struct uplinks *l, const char *pin)
{
    return l->stopped[0] != '\0' && text_equal(l->stopped, pin);
}

static void update(struct uplink_away *a, const struct uplinks *l,
                   const struct uplink *u)
{
    bool is_ours = profile_deposit(u->profile, u->known) != NULL;

    a->text[0] = '\0';
    a->may_have_moved = false;
    if (is_ours) {
        track(a, u);
    }
    if (uplink_problem_code(u) == P2P_EPIN) {
        snprintf(a->text, sizeof a->text,
                 _("something else answers at %s, perhaps this network's login "
                   "page"),
                 u->address);
    } else if (uplink_problem_code(u) == P2P_ENOTSUP) {
        snprintf(a->text, sizeof a->text, "%s", uplink_problem(u));
    }
    if (uplink_is_ready(u) || !uplink_is_silent(u)) {
        return;
    }
    if (tracker_offline_is_stopped(l, u->known)) {
        snprintf(a->text, sizeof a->text, "%s",
                 _("your tracker is off; 'host start' starts it"));
    } else if (uplink_problem(u) != NULL && !has_route(l, u)) {
        snprintf(a->text, sizeof a->text,
                 _("this computer has no route to the tracker %s; check "
                   "your network"),
                 u->address);
    } else if (is_ours) {
        describe(a, u);
        if (uplink_dht_failure(u) != NULL) {
            size_t length = strlen(a->text);

            snprintf(a->text + length, sizeof a->text - length, ". %s",
                     uplink_dht_failure(u));
        } else if (l->is_isolated) {
            blame_network(a, l, profile_user(u->profile));
        }
        a->may_have_moved = may_have_moved(a, l);
    }
}

void tracker_offline_update(const struct uplinks *l)
{
    for (size_t i = 0; i < l->count; i++) {
        struct uplink *u = l->places[i].uplink;
        const struct uplink *first = u, *best = u;

        for (size_t k = l->count; k-- > 0;) {
            const struct uplink *other = l->places[k].uplink;

            if (uplinks_has_pin(other, uplink_known_pin(u))) {
                first = other;
                if (uplink_is_ready(other) ||
                    (!uplink_is_ready(best) &&
                     other->heard_ms > best->heard_ms)) {
                    best = other;
                }
            }
        }
        if (first != u) {
            u->absence = first->absence;
            u->absence.may_have_moved = false;
        } else {
            update(&u->absence, l, best);
        }
    }
}

int64_t tracker_offline_seconds(const struct uplink *u)
{
    return uplink_problem(u) != NULL && u->absence.since != 0
               ? clock_wall() - u->absence.since
               : 0;
}

int64_t tracker_offline_seconds_at(const struct uplinks *l, const char *pin)
{
    const struct uplink *u = uplinks_serving(l, pin);

    return u != NULL && uplink_problem(u) != NULL && uplink_is_silent(u) &&
                   u->absence.since != 0
               ? tracker_offline_seconds(u)
               : -1;
}

char *tracker_offline_summary(const struct uplinks *l, const char *pin)
{
    const struct uplink *u = tracker_offline_seconds_at(l, pin) >= 0
                                 ? uplinks_serving(l, pin)
                                 : NULL;

    if (u != NULL && tracker_offline_is_stopped(l, u->known)) {
        return mem_strdup(_("Your tracker is off; 'host start' starts it."));
    }
    if (u == NULL || uplink_owner(u) == NULL ||
        text_equal(uplink_owner(u), profile_user(u->profile)) ||
        !has_route(l, u) ||
        (uplink_dht_failure(u) != NULL &&
         !dht_dialer_seems_offline(u->dht.calls, uplink_dht_pin(u)))) {
        return NULL;
    }
    return mem_printf(
        l->is_isolated
            ? _("%s's computer is offline, and no other member answers.")
            : _("%s's computer is offline. Files still come from other "
                "members."),
        uplink_owner(u));
}

/* A name in the DHT follows every address. */
char *tracker_offline_advice(const struct uplink *u)
{
    return u->absence.may_have_moved && uplink_dht_caller(u) == NULL
               ? mem_printf(
                     _("If %s's computer is on, its address may have changed: "
                       "ask for the tracker address that 'host' shows there, "
                       "and type 'tracker add TRACKER'"),
                     u->absence.owner)
               : NULL;
}
