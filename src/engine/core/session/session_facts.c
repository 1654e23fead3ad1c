/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/session_internal.h"
#include "engine/core/session/tracker_offline_text.h"

size_t session_count(const struct session *s)
{
    return s->list.count;
}

size_t session_connected(const struct session *s)
{
    return uplinks_count(&s->list, uplink_is_ready);
}

size_t session_answering(const struct session *s)
{
    return uplinks_count(&s->list, uplinks_answers);
}

size_t session_logins(const struct session *s)
{
    return uplinks_count(&s->list, uplinks_is_in);
}

const struct uplink *session_uplink(const struct session *s, size_t n)
{
    return s->list.places[n].uplink;
}

size_t session_primary(const struct session *s)
{
    return s->list.primary;
}

bool session_is_connected(const struct session *s)
{
    return uplink_is_ready(primary(s));
}

bool session_is_logged_in(const struct session *s)
{
    return uplink_is_logged_in(primary(s));
}

const char *session_tracker(const struct session *s)
{
    return uplink_address(primary(s));
}

const char *session_problem(const struct session *s)
{
    const struct uplink *cause = uplinks_failure(&s->list, s->list.primary);

    return uplink_problem(cause != NULL ? cause : primary(s));
}

int session_others(const struct session *s, const char *pin,
                   struct contact *out, int room)
{
    return uplinks_others(&s->list, pin, out, room);
}

const char *session_pin(const struct session *s)
{
    return uplink_known_pin(primary(s));
}

int64_t session_time(const struct session *s, const char *pin)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);

    return uplink_time(u != NULL ? u : s->nowhere);
}

const char *session_pin_of(const struct session *s, const char *host)
{
    return uplinks_pin_of(&s->list, host);
}

const char *session_host_at(const struct session *s, const char *pin)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);

    return u != NULL && session_pin_of(s, uplink_contact(u)->host) != NULL
               ? uplink_contact(u)->host
               : session_address_at(s, pin);
}

bool session_is_in_at(const struct session *s, const char *pin)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);

    return u != NULL && uplinks_is_in(u);
}

bool session_is_writable_at(const struct session *s, const char *pin)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);

    return u != NULL && uplinks_is_in(u) && !uplink_vigil(u)->is_read_only;
}

const char *session_address_at(const struct session *s, const char *pin)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);

    return u != NULL ? uplink_address(u) : pin;
}

const char *session_refusal_at(const struct session *s, const char *pin)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);

    return u != NULL ? uplink_refusal(u) : NULL;
}

int64_t session_absent_seconds(const struct session *s, const char *pin)
{
    return s != NULL ? tracker_offline_seconds_at(&s->list, pin) : -1;
}

char *session_absence_summary(const struct session *s, const char *pin)
{
    return tracker_offline_summary(&s->list, pin);
}

bool session_is_stopped_at(const struct session *s, const char *pin)
{
    return tracker_offline_is_stopped(&s->list, pin);
}

const char *session_absence(const struct session *s, const char *pin)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);

    return u != NULL ? uplink_absence(u) : NULL;
}
