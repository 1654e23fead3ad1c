/* SPDX-License-Identifier: MIT */
/* dht_redial: the backoff for dialling a DHT name again after a failure.
 *
 * A whole attempt costs about 160 kB, and behind a strict router one of the few
 * searches of an hour. So one record is tried only twice. Later attempts just
 * look for a newer one, which a computer writes when it comes back.
 *
 * Between attempts the name rests for a share of the time that it has failed.
 * That is multiplied by the number of failing names, so that many cost as much
 * as one. No I/O, no clock.
 */
#ifndef P2P_ENGINE_DHT_REDIAL_H
#define P2P_ENGINE_DHT_REDIAL_H

#include <stdbool.h>
#include <stdint.h>

struct tunnel_result;

struct dht_redial_pace {
    int64_t min_ms, max_ms; /* of a rest, while only one name fails */
    int share;              /* the divisor of the time that it has failed */
};

/* All zero: nothing has failed. */
struct dht_redial {
    bool has_failed;
    bool was_offline; /* in the last attempt */
    int64_t failing_ms, rest_until_ms;
    int64_t record_time; /* of the record that was tried last; 0: none found */
    unsigned record_tries;
    bool has_searched; /* an attempt had to search ports; the owner sets it */
};

/* `others`: how many other names are failing. */
void dht_redial_rest(struct dht_redial *r, const struct dht_redial_pace *pace,
                     unsigned others, int64_t now_ms);

/* Count a failed attempt against its record. False if it only found that there
 * is no newer one, so that the earlier failure still holds. */
bool dht_redial_count(struct dht_redial *r, const struct tunnel_result *result);

/* After dht_redial_rest(). An attempt that did not reach the DHT cost nobody
 * anything, so its rest is short. Once one does, the rests begin anew. */
void dht_redial_limit_offline(struct dht_redial *r,
                              const struct tunnel_result *result,
                              int64_t now_ms);

/* The same record may work now: try it once more. */
void dht_redial_renew(struct dht_redial *r);

/* Somebody waits: end the rest, and renew a fresh record if it needs no search.
 */
void dht_redial_hurry(struct dht_redial *r, int64_t wall);

/* For tunnel_call(); `wall` is in seconds since 1970. */
int64_t dht_redial_newer_than(const struct dht_redial *r, int64_t wall);

#endif /* P2P_ENGINE_DHT_REDIAL_H */
