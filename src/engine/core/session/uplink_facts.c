/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/uplink_internal.h"

#include <string.h>

#include "engine/core/session/dht_dialer.h"
#include "engine/core/session/uplinks.h"
#include "engine/local/profile/profile.h"
#include "net/conn.h"
#include "net/loop.h"
#include "trust/invitation.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/package.h"

bool uplink_is_renewing(const struct uplink *u)
{
    return u->is_renewing;
}

bool uplink_is_ready(const struct uplink *u)
{
    return u->state.now == UPLINK_READY;
}

bool uplink_is_logged_in(const struct uplink *u)
{
    return u->logged_in;
}

bool uplink_is_open(const struct uplink *u)
{
    return u->conn != NULL;
}

bool uplink_is_vain(const struct uplink *u)
{
    return u->is_vain && !uplink_dht_is_awaited(u);
}

const struct vigil *uplink_vigil(const struct uplink *u)
{
    return &u->vigil;
}

const struct contact *uplink_contact(const struct uplink *u)
{
    return &u->tracker;
}

const char *uplink_address(const struct uplink *u)
{
    return u->address;
}

const char *uplink_version(const struct uplink *u)
{
    return u->version;
}

/* Whether the DHT name is needed and has not failed yet. */
static bool uplink_dht_may_answer(const struct uplink *u)
{
    const struct uplink *caller = uplink_dht_caller(u);

    return caller != NULL && !caller->dht.has_failed &&
           dht_dialer_is_on(u->dht.calls);
}

/* A private address that is the tracker's at home may be anybody's here. */
static bool is_stranger(const struct uplink *u)
{
    return u->problem_code == P2P_EPIN && uplink_dht_may_answer(u);
}

const char *uplink_problem(const struct uplink *u)
{
    if (uplink_problem_code(u) == 0) {
        return NULL;
    }
    if (uplink_is_silent(u) && uplink_dht_failure(u) != NULL) {
        return uplink_dht_failure(u);
    }
    return is_stranger(u) ? _("no answer") : u->problem;
}

int uplink_problem_code(const struct uplink *u)
{
    if (u->problem == NULL || uplink_dht_is_awaited(u)) {
        return 0;
    }
    return is_stranger(u) ? P2P_ECONNECT : u->problem_code;
}

bool uplink_is_silent(const struct uplink *u)
{
    const int code = uplink_problem_code(u);

    return code == 0 || code == P2P_ECONNECT || code == P2P_ECLOSED ||
           code == P2P_ETIMEDOUT;
}

const char *uplink_pin(const struct uplink *u)
{
    return u->pin[0] != '\0' ? u->pin : NULL;
}

const char *uplink_known_pin(const struct uplink *u)
{
    return u->known[0] != '\0' ? u->known : NULL;
}

const char *uplink_refusal(const struct uplink *u)
{
    return u->greeting.news == GREETING_REFUSED ? u->greeting.refusal : NULL;
}

int64_t uplink_time(const struct uplink *u)
{
    return clock_wall() + u->clock_ahead;
}

int64_t uplink_cert_until(const struct uplink *u)
{
    return u->cert_until;
}

int32_t uplink_delay_ms(const struct uplink *u)
{
    return u->delay_ms;
}

const char *uplink_far_end(const struct uplink *u)
{
    return conn_address(u->conn);
}

uint16_t uplink_own_port(const struct uplink *u)
{
    return conn_own_port(u->conn);
}

int uplink_explain_mismatch(const struct uplink *u, bool is_tracker_newer,
                            struct err *e)
{
    char version[PACKAGE_VERSION_SIZE];

    package_format_version(package_parse_version(u->version), version);
    return err_set(e, P2P_ENOTSUP,
                   is_tracker_newer
                       ? _("this client is too old for the tracker %s (version "
                           "%s); upgrade p2ptui")
                       : _("the tracker %s (version %s) is too old; "
                           "its operator must upgrade p2p-tracker"),
                   u->address, version);
}

int64_t uplink_heard_ms(const struct uplink *u)
{
    return u->heard_ms;
}

const char *uplink_absence(const struct uplink *u)
{
    return u->absence.text[0] != '\0' ? u->absence.text : NULL;
}

const char *uplink_owner(const struct uplink *u)
{
    return u->absence.owner[0] != '\0' ? u->absence.owner : NULL;
}

const struct deposit *uplink_deposit(const struct uplink *u)
{
    return u->key == NULL ? profile_deposit(u->profile, u->known) : NULL;
}

bool uplink_may_know_us(const struct uplink *u)
{
    return uplink_refusal(u) == NULL && uplink_deposit(u) != NULL;
}

/* Of its tracker's name in the DHT. */

const char *uplink_dht_pin(const struct uplink *u)
{
    return u->known[0] != '\0' ? u->known : u->half;
}

bool uplink_dht_has_pin(const struct uplink *u, const char *pin)
{
    return pin[0] != '\0' &&
           strncmp(uplink_dht_pin(u), pin, DHT_DIALER_PIN_DIGITS) == 0;
}

const char *uplink_dht_name(const struct uplink *u)
{
    const char *pin = uplink_dht_pin(u);

    return u->dht.calls != NULL && pin[0] != '\0'
               ? dht_dialer_name(u->dht.calls, pin)
               : NULL;
}

/* Who is to call the name of the tracker of `u`. NULL if there is none, if the
 * tracker answers, or if it runs on this computer. An uplink with a key of its
 * own is not in the list, and needs the name while the list does. */
const struct uplink *uplink_dht_caller(const struct uplink *u)
{
    const struct uplinks *l = u->dht.list;
    const struct uplink *caller = u->key != NULL ? u : NULL;

    if (uplink_is_ready(u) || uplink_dht_name(u) == NULL ||
        dht_dialer_is_retired(u->dht.calls, uplink_dht_pin(u))) {
        return NULL;
    }
    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *other = l->places[i].uplink;

        if (!uplink_dht_has_pin(other, uplink_dht_pin(u))) {
            continue;
        }
        if ((uplink_is_ready(other) &&
             (u->key == NULL || !other->dht.is_used)) ||
            invitation_scope(other->tracker.host) == IPSCOPE_SELF) {
            return NULL;
        }
        caller = caller != NULL ? caller : other;
    }
    return caller;
}

bool uplink_dht_is_awaited(const struct uplink *u)
{
    const struct uplink *caller = uplink_dht_caller(u);

    return uplink_dht_may_answer(u) &&
           (caller->dht.is_wanted || timer_is_running(caller->dht.wait) ||
            uplink_deposit(caller) == NULL);
}

const char *uplink_dht_failure(const struct uplink *u)
{
    return uplink_dht_caller(u) != NULL
               ? dht_dialer_failure(u->dht.calls, uplink_dht_pin(u))
               : NULL;
}
