/* SPDX-License-Identifier: MIT */
/* dht_dialer: connects to trackers behind NAT, by their names in the DHT.
 *
 * The dialer knows the names of each tracker and owns the tunnel
 * (tunnel/tunnel.h). It installs itself as the hook of net/dial on its loop, so
 * that dialling such a name opens a stream on the one UDP path to that tracker.
 * uplink_dht.c decides when a name is dialled.
 *
 * A failure starts a backoff (a "rest", dht_redial.h), during which dialling
 * that tracker fails at once.
 *
 * A `pin` is a tracker's fingerprint in hex. Only its first half is compared.
 */
#ifndef P2P_ENGINE_DHT_DIALER_H
#define P2P_ENGINE_DHT_DIALER_H

#include <stdbool.h>
#include <stdint.h>

struct dht_dialer;
struct loop;
struct profile;
struct tunnel;

enum {
    DHT_DIALER_PIN_DIGITS = 32,
    DHT_DIALER_NAMES = 4, /* per tracker; they are tried in turn */
    /* How many backoffs dht_dialer_hurry() may cut short in a burst; after
     * that, one an hour. */
    DHT_DIALER_HURRIES = 5,
};

/* Create a dialer, which is off until dht_dialer_set(). `on_new_step` is called
 * when an attempt reaches a new step; see dht_dialer_step(). */
struct dht_dialer *dht_dialer_new(struct loop *l, struct profile *p,
                                  void (*on_new_step)(void *arg), void *arg);
void dht_dialer_free(struct dht_dialer *d); /* after all dials */

/* Turn the dialer on if `setting`, the value of net.dht, allows it; NULL means
 * on. `on_first_use` runs before the first packet that this profile ever sends
 * to the DHT. */
void dht_dialer_set(struct dht_dialer *d, const char *setting,
                    void (*on_first_use)(void *arg), void *arg);
bool dht_dialer_is_on(const struct dht_dialer *d);

/* Returns the tunnel to a caller that is about to use the DHT, so
 * `on_first_use` may run. The dialer must be on. */
struct tunnel *dht_dialer_use_tunnel(struct dht_dialer *d);

/* Returns true only once in the life of a profile, and only if the dialer is
 * on. The caller must then tell the user that the DHT is used, since
 * `on_first_use` will not run. */
bool dht_dialer_take_first_use(struct dht_dialer *d);

/* Add a DHT name of the tracker. With `is_first` that name is tried next.
 * Returns false if the name was already known, or is malformed. */
bool dht_dialer_add(struct dht_dialer *d, const char *pin, const char *name,
                    bool is_first);

/* The name to dial next; NULL if the tracker has none. */
const char *dht_dialer_name(struct dht_dialer *d, const char *pin);

/* Stop dialling the tracker by name until one is added again, and delete its
 * stored name. An open path stays open. */
void dht_dialer_retire(struct dht_dialer *d, const char *pin);
bool dht_dialer_is_retired(struct dht_dialer *d, const char *pin);

/* Store the tracker's current name in the profile, for the next start. */
void dht_dialer_keep(struct dht_dialer *d, const char *pin);

/* Forget the tracker's failures, because it has answered by some route. */
void dht_dialer_reached(struct dht_dialer *d, const char *pin);

/* The remaining backoff time, or 0. */
int64_t dht_dialer_rest_ms(struct dht_dialer *d, const char *pin);

/* End the current backoff, if DHT_DIALER_HURRIES allows it or `is_forced`. */
void dht_dialer_hurry(struct dht_dialer *d, const char *pin, bool is_forced);

/* End the backoff and reset its growth, because the tracker is reported to be
 * online again. */
void dht_dialer_restart(struct dht_dialer *d, const char *pin);

/* Call dht_redial_renew() for every tracker. */
void dht_dialer_renew(struct dht_dialer *d);

/* Messages for the user, translated and without a final period, or NULL. The
 * step says what the running attempt is doing. The failure says why the last
 * attempt failed, or why none can be made, and what to do about it. */
const char *dht_dialer_step(struct dht_dialer *d, const char *pin);
const char *dht_dialer_failure(struct dht_dialer *d, const char *pin);

/* Whether the last failure suggests that the tracker is switched off. */
bool dht_dialer_seems_offline(struct dht_dialer *d, const char *pin);

#endif /* P2P_ENGINE_DHT_DIALER_H */
