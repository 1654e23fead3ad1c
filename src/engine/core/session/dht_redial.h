/* SPDX-License-Identifier: MIT */
/* dht_redial: the backoff for dialling a DHT name again after a failure.
 *
 * A name resolves to an address record in the DHT. A full connection attempt
 * costs about 160 kB and, behind a symmetric NAT, one of the few port searches
 * allowed per hour. So each record is tried only twice. Later attempts just
 * look for a newer record, which a computer writes when it comes back online.
 *
 * The backoff (a "rest") is a fraction of the time for which the name has been
 * failing. It is multiplied by the number of failing names, so that many names
 * cost as much as one, and it varies at random. No I/O, no clock.
 */
#ifndef P2P_ENGINE_DHT_REDIAL_H
#define P2P_ENGINE_DHT_REDIAL_H

#include <stdbool.h>
#include <stdint.h>

struct tunnel_result;

struct dht_redial_pace {
    int64_t min_ms, max_ms; /* backoff range while only one name fails */
    /* The backoff grows by the time since the first failure, divided by
     * this. */
    int share;
};

/* All zero: nothing has failed. */
struct dht_redial {
    bool has_failed;
    bool was_offline; /* the last attempt did not reach the DHT */
    /* When the first failure happened, and when the backoff ends. */
    int64_t failing_ms, rest_until_ms;
    int64_t record_time; /* of the record tried last; 0: none was found */
    unsigned record_tries;
    /* Whether an attempt needed a port search. The caller sets this. */
    bool has_searched;
};

/* Start the backoff after a failure. `others` is the number of other names that
 * are failing. */
void dht_redial_rest(struct dht_redial *r, const struct dht_redial_pace *pace,
                     unsigned others, int64_t now_ms);

/* Count a failed attempt against the record that it tried. Returns false if the
 * attempt only found that there is no newer record, so that the reason for the
 * earlier failure still applies. */
bool dht_redial_count(struct dht_redial *r, const struct tunnel_result *result);

/* Call after dht_redial_rest(). An attempt that did not reach the DHT put no
 * load on anybody, so this caps its backoff. The first attempt that reaches the
 * DHT again resets the backoff. */
void dht_redial_limit_offline(struct dht_redial *r,
                              const struct tunnel_result *result,
                              int64_t now_ms);

/* Allow one more full attempt with the same record, which may work now. */
void dht_redial_renew(struct dht_redial *r);

/* End the backoff because somebody is waiting. Also calls dht_redial_renew() if
 * the record is recent and no port search was needed. */
void dht_redial_hurry(struct dht_redial *r, int64_t wall);

/* The `newer_than` argument for tunnel_call(): 0 while the current record may
 * still be tried. `wall` is in seconds since 1970. */
int64_t dht_redial_newer_than(const struct dht_redial *r, int64_t wall);

#endif /* P2P_ENGINE_DHT_REDIAL_H */
