/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/uplink_internal.h"

#include "net/conn.h"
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
    return u->is_vain;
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

bool uplink_lacks(const struct uplink *u, enum ability ability)
{
    return uplink_is_ready(u) && (u->abilities & ABILITY_BIT(ability)) == 0;
}

const char *uplink_version(const struct uplink *u)
{
    return u->version;
}

const char *uplink_problem(const struct uplink *u)
{
    return u->problem;
}

int uplink_problem_code(const struct uplink *u)
{
    return u->problem_code;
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
                       : _("the tracker %s (version %s) is too old for this; "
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
