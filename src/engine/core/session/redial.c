/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/redial.h"

#include <sys/param.h>

#include "tunnel/tunnel.h"

enum { RECORD_TRIES = 2, OFFLINE_REST_MS = 45000 };

void redial_rest(struct redial *r, const struct redial_pace *pace,
                 unsigned others, int64_t now_ms)
{
    int64_t growth;

    if (!r->has_failed) {
        r->has_failed = true;
        r->failing_ms = now_ms;
    }
    growth = MIN((now_ms - r->failing_ms) / pace->share,
                 pace->max_ms - pace->min_ms);
    r->rest_until_ms = now_ms + pace->min_ms + growth * (others + 1);
}

bool redial_count(struct redial *r, const struct tunnel_result *result)
{
    if (result->failure == TUNNEL_NO_RECORD &&
        r->record_tries >= RECORD_TRIES) {
        return false;
    }
    if (result->failure != TUNNEL_NO_RECORD && result->last_seen == 0) {
        redial_renew(r); /* the fault is on our side */
    } else if (result->last_seen == r->record_time) {
        r->record_tries++;
    } else {
        r->record_time = result->last_seen;
        r->record_tries = 1;
    }
    return true;
}

void redial_limit_offline(struct redial *r, const struct tunnel_result *result,
                          int64_t now_ms)
{
    const bool is_offline = result->failure == TUNNEL_DHT_SILENT;

    if (is_offline) {
        r->rest_until_ms = MIN(r->rest_until_ms, now_ms + OFFLINE_REST_MS);
    } else if (r->was_offline) {
        r->failing_ms = r->rest_until_ms = now_ms;
    }
    r->was_offline = is_offline;
}

void redial_renew(struct redial *r)
{
    r->record_tries = MIN(r->record_tries, RECORD_TRIES - 1);
}

void redial_hurry(struct redial *r, int64_t wall)
{
    r->rest_until_ms = 0;
    if (!r->has_searched && wall - r->record_time <= TUNNEL_FRESH_S) {
        redial_renew(r);
    }
}

/* A record from a clock that was ahead must not hide those that follow. */
int64_t redial_newer_than(const struct redial *r, int64_t wall)
{
    if (r->record_tries < RECORD_TRIES) {
        return 0;
    }
    return MAX(MIN(r->record_time, wall), 1);
}
