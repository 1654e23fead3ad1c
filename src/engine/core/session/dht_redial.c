/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/dht_redial.h"

#include <sys/param.h>

#include "crypto/random.h"
#include "tunnel/tunnel.h"

enum { RECORD_TRIES = 2, OFFLINE_REST_MS = 45000, JITTER = 25 /* percent */ };

void dht_redial_rest(struct dht_redial *r, const struct dht_redial_pace *pace,
                     unsigned others, int64_t now_ms)
{
    int64_t growth;

    if (!r->has_failed) {
        r->has_failed = true;
        r->failing_ms = now_ms;
    }
    growth = (now_ms - r->failing_ms) / pace->share;
    /* Members who lost the tracker together must not stay in step. */
    growth += growth * ((int64_t)random_below(2 * JITTER + 1) - JITTER) / 100;
    growth = MIN(growth, pace->max_ms - pace->min_ms);
    r->rest_until_ms = now_ms + pace->min_ms + growth * (others + 1);
}

bool dht_redial_count(struct dht_redial *r, const struct tunnel_result *result)
{
    if (result->failure == TUNNEL_NO_RECORD &&
        r->record_tries >= RECORD_TRIES) {
        return false;
    }
    if (result->failure != TUNNEL_NO_RECORD && result->last_seen == 0) {
        dht_redial_renew(r); /* the fault is on our side */
    } else if (result->last_seen == r->record_time) {
        r->record_tries++;
    } else {
        r->record_time = result->last_seen;
        r->record_tries = 1;
    }
    return true;
}

void dht_redial_limit_offline(struct dht_redial *r,
                              const struct tunnel_result *result,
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

void dht_redial_renew(struct dht_redial *r)
{
    r->record_tries = MIN(r->record_tries, RECORD_TRIES - 1);
}

void dht_redial_hurry(struct dht_redial *r, int64_t wall)
{
    r->rest_until_ms = 0;
    if (!r->has_searched && wall - r->record_time <= TUNNEL_FRESH_S) {
        dht_redial_renew(r);
    }
}

/* A record from a clock that was ahead must not hide those that follow. */
int64_t dht_redial_newer_than(const struct dht_redial *r, int64_t wall)
{
    if (r->record_tries < RECORD_TRIES) {
        return 0;
    }
    return MAX(MIN(r->record_time, wall), 1);
}
